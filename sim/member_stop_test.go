package sim_test

import (
	"fmt"
	"testing"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// progress tells where the group g stands in the topic t.
func progress(w *world.World) string {
	text := fmt.Sprintf("at %s committed %d", api.Span(w.Now-api.Start)/api.Second*api.Second,
		w.Group(0, "g").Offset(api.TP{}).Committed)
	for _, d := range w.Damage() {
		text += fmt.Sprintf(", %s for %s", d.Kind, d.Cause.Reason)
	}
	return text
}

func TestAnApplicationFinishesItsBatchBeforeItCloses(t *testing.T) {
	const (
		member = "consumer c t group=g processing=2s"
		batch  = "; wait 10s; produce p t count=3; wait 1s; "
	)
	scenario.Check(t, "cluster; topic t; producer p", progress, []scenario.Row{
		{Rule: "A close waits for the batch, and then commits it.",
			Commands: member + batch + "close c", Want: "at 16s committed 3"},
		{Rule: "So it does under KIP-848.",
			Commands: member + kip848 + batch + "close c", Want: "at 16s committed 3"},
		{Rule: "An application's own commit comes before the close.",
			Commands: member + " commit=after" + batch + "close c", Want: "at 16s committed 3"},
		{Rule: "No further batch begins.",
			Commands: member + " max.poll.records=2" + batch + "close c",
			Want:     "at 14s committed 2"},
		{Rule: "A restart waits too.",
			Commands: member + batch + "restart c", Want: "at 16s committed 3"},
		{Rule: "So does a restart of the group.",
			Commands: member + batch + "restart-group g", Want: "at 16s committed 3"},
		{Rule: "A crash does not wait, and commits nothing.",
			Commands: member + batch + "crash c", Want: "at 11s committed 0"},
	})
}

func TestAConsumerWithItsOwnPartitionsIsNoMember(t *testing.T) {
	const read = "cluster; topic t; producer p; produce p t count=3; consume a t group=g; commit a"
	committed := func(w *world.World) string {
		return fmt.Sprint(w.Consumer("a").Reading.From)
	}
	scenario.Check(t, read, committed, []scenario.Row{
		{Rule: "Its group is empty, so the offset can be reset.",
			Commands: "reset-offsets g t to=1; consume a t group=g", Want: "1"},
		{Rule: "A member prevents that.",
			Commands: "consumer c t group=g; wait 5s; reset-offsets g t to=1; consume a t group=g",
			Want:     "3"},
	})
}

func TestMirrorMakerLeavesOnlyAGroupWithMembersAlone(t *testing.T) {
	const copied = scenario.TwoSites + "consume a orders group=g; commit a; " +
		"mirrormaker mm from=1 on=2 topics=(orders) sync.group.offsets.enabled=true " +
		"offset.lag.max=0; wait 3s"
	const readOn = "; produce shop orders count=3; wait 5s; consume a orders group=g; commit a; " +
		"wait 5m; consume last A.orders group=g on=2"
	position := func(w *world.World) string { return fmt.Sprint(w.Consumer("last").Reading.From) }
	scenario.Check(t, copied+"; wait 3m", position, []scenario.Row{
		{Rule: "The offset of an empty group moves on.",
			Commands: "consume b A.orders group=g on=2" + readOn, Want: "6"},
		{Rule: "That of a group with a member stays.",
			Commands: "consumer b A.orders group=g on=2 enable.auto.commit=false" + readOn,
			Want:     "3"},
	})
}
