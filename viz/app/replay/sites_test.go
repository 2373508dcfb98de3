package replay

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/lesson"
	"highwater/core/configs"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestTheAdviceForTwoSites(t *testing.T) {
	advice := func(w *world.World) string {
		var ids []string
		for _, a := range advise(w) {
			ids = append(ids, a.ID)
		}
		return strings.Join(ids, " ")
	}
	const (
		uncopied = "network cut 1 2; produce shop orders; "
		stop     = "mirror ab stop; wait 3s; "
		leftInB  = "restart shop on=2; produce shop orders; restart shop on=1"
	)
	scenario.Check(t, scenario.Mirrored, advice, []scenario.Row{
		{"a level copy needs none", "", ""},
		{"a standby is ready", "outage begin", "fail-over"},
		{"a running source could have been drained", uncopied + stop,
			"drain-mirror rescue-records"},
		{"a dead one could not", uncopied + "outage begin; outage begin on=2", ""},
		{"the producer has stayed", stop + "produce shop orders", "move-together rescue-records"},
		{"a mirror can copy back", stop + leftInB, "copy-back rescue-records"},
	})
	scenario.Check(t, scenario.ByMaker, advice, []scenario.Row{
		{"so can MirrorMaker 2", leftInB, "maker-back read-both rescue-records"},
		{"a group overlooks the copy", "consumer c orders group=g; wait 4s; restart c on=2",
			"read-both sync-groups"},
	})
	suiting := func(w *world.World) string {
		return fmt.Sprint(suits("drain-mirror", w), suits("switch-clients", w),
			suits("restore-access", w),
			suits("flush", w))
	}
	scenario.Check(t, scenario.Mirrored, suiting, []scenario.Row{
		{"all is well", "", "true false false true"},
		{"writes wait for a dead source", "outage begin; send shop orders; wait 6s",
			"false true false true"},
	})
}

func TestAChangeBringsWhatItNeeds(t *testing.T) {
	assert.Contains(t, change("enable.auto.commit=false").settings(configs.Consumer),
		lesson.Setting{Name: "highwater.commit.sync", Value: "true"})
	assert.Contains(t, change("enable.auto.commit=true").settings(configs.Consumer),
		lesson.Setting{Name: "highwater.commit.sync", Value: "false"})

	maker, err := line.Parse("mirrormaker m from=1 A->B." + groupSyncKey + "=false tasks.max=2")
	assert.NoError(t, err)
	var settings []string
	for _, arg := range change("sync.group.offsets.enabled=true").apply(world.New(),
		maker).Extra() {
		settings = append(settings, arg.Key+"="+arg.Text())
	}
	slices.Sort(settings)
	assert.Equal(t, []string{"sync.group.offsets.enabled=true", "tasks.max=2"}, settings)
}

func TestAFewDroppedRecordsAreNoGain(t *testing.T) {
	dropped := world.MeasureOf("dropped")
	assert.Zero(t, Pair{Own: world.Outcome{Dropped: noise}}.Compare(dropped))
	assert.Negative(t, Pair{Own: world.Outcome{Dropped: noise + 1}}.Compare(dropped))
}

func TestOnlySimulatedAdviceThatKeepsItsGuaranteesIsPromising(t *testing.T) {
	lost := world.MeasureOf("lost")
	once := judge([]Pair{{Own: world.Outcome{Lost: 9}, Other: world.Outcome{Lost: 9}},
		{Own: world.Outcome{Lost: 9}}}, false)
	acks := change("acks=all")
	assert.True(t, (&Advice{Change: acks, Measure: lost, Effect: &once}).Promising())
	assert.False(t, (&Advice{Change: acks, weakens: true}).Promising())
	assert.False(t, new(Advice).Promising())
	assert.Empty(t, new(Study).Ranked(nil))
}
