package world_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestEachCopyAndEachGroupHasAnAccountOfItsOwn(t *testing.T) {
	const both = "consumer c orders group=g; consumer d orders group=h; wait 4s; "
	scenario.Check(t, scenario.ByMaker, accounts, []scenario.Row{
		{"a mirror under MirrorMaker's name",
			"topic t; mirror ab start from=1 on=2 topics=(t); wait 3s", "ab; ab"},
		{"a group that moves while another stays", both + "restart c on=2", "ab Uncounted:[g]"},
	})
}

func TestAPartitionCountsByItsLeaderOrElseItsLongestLog(t *testing.T) {
	onlyInSource := func(w *world.World) string { return fmt.Sprint(w.Mirroring()[0].OnlyInSource) }
	const beginning = "cluster brokers=2; cluster mirror.version=1; " +
		"topic orders assignment=(b2:b1); producer shop acks=1; produce shop orders; " +
		"mirror ab start from=1 on=2; wait 3s; network cut 1 2; network cut b1 b2; " +
		"produce shop orders count=2; "
	scenario.Check(t, beginning, onlyInSource, []scenario.Row{
		{"the longer log of one epoch", "outage begin; wait 15s", "2"},
		{"a leader, though a dead broker has more", "kill b2; wait 15s", "0"},
	})
}

func TestRecordsThatAreCopiedBackAreNotStranded(t *testing.T) {
	stranded := func(w *world.World) string { return fmt.Sprint(w.Mirroring()[0].StrandedInTarget) }
	const cutOff = "network cut 1 2; " + writeInB + "restart shop on=1; "
	beginning := scenario.TwoSites + "mirrormaker ab from=1 on=2" + identity + "wait 2s"
	scenario.Check(t, beginning, stranded, []scenario.Row{
		{"nothing copies them", cutOff, "1"},
		{"the way back does", cutOff + "mirrormaker ba from=2 on=1" + identity, "0"},
		{"a way to a third site does not",
			cutOff + "cluster; mirrormaker bc from=2 on=3" + identity, "1"},
		{"nor does another topic's", cutOff + "topic t on=2; mirrormaker ba from=2 on=1 topics=(t)",
			"1"},
	})
}

func TestAGroupThatHasGoneHomeWaitsForNothingInTheCopy(t *testing.T) {
	stalled := func(w *world.World) string { return fmt.Sprint(w.Outcome().Reads.Open) }
	const left = "consumer c A.orders group=g on=2; wait 4s; crash c; "
	const later = "; produce shop orders; wait 9s"
	scenario.Check(t, scenario.ByMaker+left, stalled, []scenario.Row{
		{"it has gone nowhere", later, "true"},
		{"it reads the source", "consumer d orders group=g" + later, "false"},
		{"it reads another copied topic",
			"topic t; mirrormaker other from=1 on=2 topics=(t); consumer d t group=g" + later,
			"true"},
	})
}

func TestAnUncopiedRecordHasAnAge(t *testing.T) {
	age := func(w *world.World) string {
		return seconds(w.Mirroring()[0].Partitions[0].Age).String()
	}
	scenario.Check(t, scenario.Mirrored, age, []scenario.Row{
		{"a level copy has none", "", "0s"},
		{"the first one counts", uncopied + "wait 2s; produce shop orders; wait 3s", "5s"},
	})
}

func TestARiskTakesNoAgeFromAPartitionThatIsCopied(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), scenario.TwoSites+"alter orders partitions=2; "+
		"mirror ab start from=1 on=2; wait 3s; network cut 1 2; produce shop orders partition=0; "+
		"wait 2s")
	assert.Equal(t, 2*api.Second, seconds(w.AtRisk(0).Span))
}

func TestAWorldsHashHasItsPeaksAndCustomers(t *testing.T) {
	seen := map[uint64]bool{}
	for _, traffic := range []world.Traffic{{}, {PeakEvery: 1}, {PeakUntil: 1}, {Customers: true}} {
		hash := (&world.World{Traffic: []world.Traffic{traffic}}).Hash()
		assert.False(t, seen[hash], traffic)
		seen[hash] = true
	}
}
