package world_test

import (
	"strings"
	"testing"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// waitingFor names the members that have a deadline of a kind.
func waitingFor(kind world.DeadlineKind) func(*world.World) string {
	return func(w *world.World) string {
		var names []string
		for _, d := range w.Deadlines() {
			if d.Kind == kind {
				names = append(names, w.Name(d.Node))
			}
		}
		return strings.Join(names, " ")
	}
}

func TestAGroupsOffsetsExpireForAMemberOfItsOwnSite(t *testing.T) {
	const beginning = "cluster offsets.retention.minutes=60; cluster; topic t; topic t on=2; " +
		"producer p; produce p t; "
	const reader = "consumer c t group=g auto.offset.reset=earliest; wait 4s; "
	scenario.Check(t, beginning, waitingFor(world.OffsetExpiry), []scenario.Row{
		{"not while it runs", reader, ""},
		{"once it has closed", reader + "close c; wait 1s", "c"},
		{"not for another group's", "consumer d t group=h; " + reader + "close c; wait 1s", "c"},
		{"nor another site's", "consumer d t group=g on=2; " + reader + "close c; wait 1s", "c"},
		{"for none once it has moved", reader + "restart c on=2; wait 1s", ""},
	})
}

func TestARebalanceWaitsOnlyForAMemberThatNothingElseRemoves(t *testing.T) {
	const classic = " orders group=g group.protocol=classic max.poll.interval.ms=20000"
	const first, second = "consumer c" + classic, "consumer d" + classic + "; wait 1s; "
	const crash = "; wait 5s; crash c; "
	scenario.Check(t, scenario.ByMaker, waitingFor(world.RebalanceTimeout), []scenario.Row{
		{"its session outlasts the rebalance", first + crash + second, "c"},
		{"its session ends first", first + " session.timeout.ms=10000" + crash + second, ""},
		{"it runs, and will join again", first + "; wait 5s; " + second, ""},
		{"it has moved", first + crash + second + "restart c on=2", ""},
	})
}
