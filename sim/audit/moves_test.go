package audit_test

import (
	"fmt"
	"strings"
	"testing"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func damage(w *world.World) string {
	var list []string
	for _, d := range w.Damage() {
		list = append(list, fmt.Sprint(d.Count, " ", d.Kind, ": ", d.Cause.Reason))
	}
	if unread := w.Outcome().Unread; unread > 0 {
		list = append(list, fmt.Sprint(unread, " unread"))
	}
	return strings.Join(list, "; ")
}

// The group has read three of five records in A, and all five have been copied.
func TestWhatAMoveToMirrorMakersCopyCostsAGroup(t *testing.T) {
	const (
		read = "consumer c orders group=g auto.offset.reset=earliest; wait 4s; close c; " +
			"produce shop orders count=2; wait 1s; "
		latest   = "consumer d A.orders group=g on=2; wait 4s; "
		earliest = "consumer d A.orders group=g on=2 auto.offset.reset=earliest; wait 4s; "
	)
	scenario.Check(t, scenario.ByMaker+read, damage, []scenario.Row{
		{"from the start, it rereads what it had read", earliest, "3 reread: translated"},
		{"from the end, it skips only the rest", latest, "2 skipped: not-synced"},
		{"a new group suffers neither", "consumer d A.orders group=h on=2; wait 4s", ""},
		{"back home, it rereads what it read in the copy", earliest + "close d; restart c; wait 4s",
			"3 reread: translated; 2 reread: translated"},
		{"deleted copies of what it had read are no loss",
			"delete-records A.orders before=3 on=2; " + earliest, ""},
		{"the others are", "delete-records A.orders before=4 on=2; " + earliest,
			"1 skipped: delete-records"},
		{"a record that is copied twice is skipped once",
			"crash ab; restart ab; wait 3s; " + latest,
			"5 duplicated: maker-restart; 2 skipped: not-synced"},
	})
}

func TestAGroupThatHasMovedIsNewToNoTopic(t *testing.T) {
	const written = "producer other on=2; produce other orders count=2; "
	scenario.Check(t, scenario.ByMaker+written, damage, []scenario.Row{
		{"it starts in B", "consumer c orders group=g copies on=2; wait 8s", ""},
		{"it moves there", "consumer c orders group=g copies; wait 8s; restart c on=2; wait 8s",
			"2 skipped: other-cluster"},
	})
}

func TestAPartitionThatIsReadInTheOtherSiteHasAnOwner(t *testing.T) {
	unassigned := func(w *world.World) string {
		return fmt.Sprint(w.Outcome().Unassigned.MS()/10_000*10, "s")
	}
	const closed = "consumer c orders group=g auto.offset.reset=earliest; wait 8s; close c; "
	scenario.Check(t, scenario.ByMaker+closed, unassigned, []scenario.Row{
		{"nobody reads", "wait 20s; restart c; wait 8s", "20s"},
		{"the group reads the copy",
			"consumer d A.orders group=g on=2; wait 20s; restart c; wait 8s",
			"0s"},
		{"or another topic",
			"topic t on=2; consumer d t group=g on=2; wait 20s; restart c; wait 8s", "20s"},
		{"another group does", "consumer d A.orders group=h on=2; wait 20s; restart c; wait 8s",
			"20s"},
	})
}

func TestAnAbortedCopyStandsForNoRecord(t *testing.T) {
	const exactlyOnce = scenario.TwoSites +
		"consumer c orders group=g auto.offset.reset=earliest; " +
		"wait 8s; close c; mirrormaker ab from=1 on=2 B.exactly.once.source.support=enabled; " +
		"wait 3s; "
	const reader = "consumer d A.orders group=g on=2 isolation.level=read_committed"
	scenario.Check(t, exactlyOnce, damage, []scenario.Row{
		{"a group that passes it, and then the next copy, has skipped",
			"produce shop orders; wait 1s; crash ab; restart ab; jump 70s; wait 2s; " + reader +
				"; wait 8s",
			"1 skipped: not-synced"},
		{"a deleted marker is no skipped record",
			"jump 70s; wait 2s; delete-records A.orders before=4 on=2;  " +
				reader + " auto.offset.reset=earliest; wait 8s", ""},
	})
}

func TestUnderAMirrorAGroupHasOneProgress(t *testing.T) {
	const read = "consumer c orders group=g auto.offset.reset=earliest; wait 8s; close c; " +
		"produce shop orders count=2; wait 1s; "
	scenario.Check(t, scenario.Mirrored+read, damage, []scenario.Row{
		{"it rereads", "restart c on=2; wait 8s", "3 reread: other-cluster"},
		{"or skips", "restart c on=2 auto.offset.reset=latest; wait 8s",
			"2 skipped: other-cluster"},
		{"a marker takes the place of an uncopied record",
			"network cut 1 2; produce shop orders; outage begin; mirror ab stop; wait 3s",
			"1 lost: failover"},
	})
}
