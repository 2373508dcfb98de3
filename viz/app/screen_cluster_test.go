package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestClusterScreenSaysWhatHappened(t *testing.T) {
	for _, c := range []struct{ moves, shown, hidden string }{
		{"cut b1 ctl; wait 20s", "still acts as leader", "mirror A"},
		{"variant challenge-failover; view cluster; wait 2s", "mirror A → B · lag", "link is cut"},
		{"variant mirroring; traffic shop orders stop; wait 10s; network cut 1 2; " +
			"produce shop orders count=3; outage begin on=1; wait 15s; view cluster",
			"B · lag 3", "B · lag 0"},
		{"cluster brokers=1; mirrormaker mm from=1 on=2 topics=(orders); wait 10s; view cluster",
			"MirrorMaker 2: A → B · lag", "mirror A"},
		{"variant challenge-failover; cut b1 2b1; cut b2 2b2; wait 40s", "link is cut", "behind"},
		{"kill b1; wait 20s; kill b2; wait 20s; kill b3; wait 20s; start b1; wait 20s", "no leader",
			"|leader|"},
	} {
		text := stageText(operate(t, c.moves+"; pause"), draw.P(1440, 620))
		assert.Contains(t, text, c.shown, c.moves)
		assert.NotContains(t, text, c.hidden, c.moves)
	}
}

func TestKeptRecordsStayInViewThroughBothPasses(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson compaction", "variant short")
	for _, stop := range []string{"before", "guess", "pass", "second"} {
		do(t, s, "seek stop="+stop)
		for _, size := range pageStages {
			for _, picture := range []string{"subject", "full"} {
				do(t, s, "picture "+picture)
				assert.GreaterOrEqual(t, strings.Count(stageText(s, size), "key-1|"), 4,
					"%s %v %s", stop, size, picture)
			}
		}
		assert.GreaterOrEqual(t, strings.Count(stageText(s, pageStages[0]), "key-3|round"), 4,
			"at %s, the full picture also keeps a key that the subject does not name", stop)
	}
}
