package shown

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/broker"
	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/why"
)

func TestOnlyAnObstacleListsItsChanges(t *testing.T) {
	check := cleaner.Check{Answer: cleaner.Red, Changes: []cleaner.Change{
		{Kind: cleaner.WaitMs, Value: 5}, {Kind: cleaner.SetConfig, Key: "segment.ms", Value: 7}}}
	line := Check(&check)
	assert.Regexp(t, ` 5, \S+ segment.ms=7$`, line.Codes)
	assert.Equal(t, []Fact{fact("change.wait", "ms", int64(5)), fact("show.or"),
		fact("change.set", "setting", "segment.ms=7")}, line.Facts[1:])
	check.Answer = cleaner.Green
	assert.Len(t, Check(&check).Facts, 1)
}

func TestAnUncleanableReplicaSaysSo(t *testing.T) {
	r := broker.Replica{Log: log.New("t-0", log.DefaultConfig(), 1), Uncleanable: true}
	assert.Equal(t, []Fact{fact("why.marked-uncleanable")}, Cleaner(&r, 0)[2].Facts)
}

func TestALineWithoutAReasonHasNoFacts(t *testing.T) {
	assert.Equal(t, Line{Codes: "codes"}, Because("codes", why.None))
}
