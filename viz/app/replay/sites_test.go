package replay

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestTheAdviceForTwoSites(t *testing.T) {
	advice := func(w *world.World) string {
		var ids []string
		for _, a := range Advise(w) {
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
			"drain-mirror rescue-records move-together"},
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
		return fmt.Sprint(drainMirror.suits(w), switchClients.suits(w), restoreAccess.suits(w),
			flush.suits(w))
	}
	scenario.Check(t, scenario.Mirrored, suiting, []scenario.Row{
		{"all is well", "", "true false false true"},
		{"writes wait for a dead source", "outage begin; send shop orders; wait 6s",
			"false true false true"},
	})
}

func TestAChangeBringsWhatItNeeds(t *testing.T) {
	assert.Contains(t, change("enable.auto.commit=false").configs(ofConsumer),
		lesson.Setting{Name: "highwater.commit.sync", Value: "true"})
	assert.Contains(t, change("enable.auto.commit=true").configs(ofConsumer),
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
	dropped := &Measures[measureIndex("dropped")]
	assert.Zero(t, Pair{Own: world.Outcome{Dropped: noise}}.Compare(dropped))
	assert.Negative(t, Pair{Own: world.Outcome{Dropped: noise + 1}}.Compare(dropped))
}

func TestARestartWaitsThreeSecondsForItsBuffer(t *testing.T) {
	for commands, want := range map[string]bool{
		"producer p linger.ms=2900; send p t":          true,
		"producer p linger.ms=3200; send p t":          false,
		"producer p linger.ms=1000; send p t; crash p": false,
		"producer p": false,
	} {
		c := cursor{player: played(t, "cluster; topic t; "+commands)}
		before := c.player.World().Now
		assert.NoError(t, c.flush("p"))
		assert.Equal(t, want, c.player.World().Now > before, commands)
	}
}

func TestOnlySimulatedAdviceThatKeepsItsGuaranteesIsPromising(t *testing.T) {
	lost := &Measures[measureIndex("lost")]
	once := judge([]Pair{{Own: world.Outcome{Lost: 9}, Other: world.Outcome{Lost: 9}},
		{Own: world.Outcome{Lost: 9}}}, false)
	acks := change("acks=all")
	assert.True(t, (&Advice{Change: acks, Measure: lost, Effect: &once}).Promising())
	assert.False(t, (&Advice{Change: acks, weakens: true}).Promising())
	assert.False(t, new(Advice).Promising())
	assert.Empty(t, new(Study).Ranked(nil))
}
