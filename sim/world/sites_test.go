package world_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func seconds(s api.Span) api.Span { return (s + api.Second/2) / api.Second * api.Second }

func switchovers(w *world.World) string {
	var list []string
	for _, s := range w.Switchovers() {
		list = append(list, strings.TrimSpace(fmt.Sprintf("%d>%d %s", s.From, s.To, scenario.Fields(
			struct{ Failed, Stopped, Missing, For, Down any }{s.FailedAt != 0, s.StoppedAt != 0,
				s.Missing, seconds(s.MissingFor), seconds(s.Downtime)}))))
	}
	return strings.Join(list, "; ")
}

func TestSwitchovers(t *testing.T) {
	const failed = uncopied + "wait 2s; outage begin; wait 4s; "
	scenario.Check(t, scenario.Mirrored+"produce shop orders; wait 1s", switchovers, []scenario.Row{
		{"a cut is none", uncopied, ""},
		{"nor is the standby's failure", "outage begin on=2", ""},
		{"nor is that of one of its brokers", "add-broker; kill b2", ""},
		{"one begins with the failure", failed, "0>-1 Failed:true Missing:2 For:2s Down:4s"},
		{"and ends with the first write elsewhere", failed + stop + writeInB + "wait 5s",
			"0>1 Failed:true Stopped:true Missing:2 For:2s Down:7s"},
		{"a second failure does not restart it", "outage begin; wait 4s; outage end; outage begin",
			"0>-1 Failed:true Down:4s"},
		{"a stop is no downtime while the producer stays", stop, "0>-1 Stopped:true"},
		{"without it, the time counts from the last write", stop + "crash shop",
			"0>-1 Stopped:true Down:4s"},
		{"as it does once it has moved", stop + "restart shop on=2", "0>-1 Stopped:true Down:4s"},
		{"a restarted mirror calls it off", stop + "mirror ab start; wait 2s", ""},
		{"after a stop, another producer can end it",
			stop + "producer other on=2; produce other orders", "0>1 Stopped:true Down:4s"},
		{"or the latest one of the site",
			"producer other; produce other orders; crash other; wait 1s; " + stop,
			"0>-1 Stopped:true Down:4s"},
		{"the stop of a mirror into the writing site is none", "topic more on=2; " +
			"mirror ba start from=2 on=1 topics=(more); wait 2s; mirror ba stop; wait 2s", ""},
		{"the way back is a second one",
			stop + writeInB + "mirror ba start from=2 on=1; wait 3s; " +
				"mirror ba stop; wait 3s; restart shop on=1; produce shop orders",
			"0>1 Stopped:true Down:4s; 1>0 Stopped:true Down:6s"},
	})
	scenario.Check(t, scenario.ByMaker, switchovers, []scenario.Row{
		{"a producer in each site is none", "producer other on=2; produce other orders", ""},
		{"a producer that moves is one", writeInB, "0>1 Down:3s"},
		{"also if it is back before its write arrives", "restart shop on=2 linger.ms=0; wait 1s; " +
			"send shop orders; restart shop on=1; wait 1s", "0>1 Down:4s"},
		{"so is one that takes over", "crash shop; producer other on=2; produce other orders",
			"0>1 Down:3s"},
		{"who waits for the site misses nothing",
			failed + "outage end; wait 16s; produce shop orders",
			"0>0 Failed:true Down:20s"},
	})
	scenario.Check(t, "cluster; topic orders; producer shop", switchovers, []scenario.Row{
		{"one site has none", "produce shop orders; outage begin", ""},
		{"the first write may go anywhere", "cluster; topic orders on=2; " + writeInB, ""},
	})
}

func TestAStallOfWritesTakesTheTimesOfItsSwitchover(t *testing.T) {
	describe := func(w *world.World) string { return seconds(w.Outcome().Writes.Length).String() }
	scenario.Check(t, scenario.ByMaker+"outage begin", describe, []scenario.Row{
		{"it began soon after the failure", "wait 3s; send shop orders; wait 10s", "13s"},
		{"it began much later", "wait 5s; send shop orders; wait 10s", "10s"},
		{"it ended much earlier", "send shop orders; wait 10s; crash shop; wait 5s", "10s"},
	})
}

func TestWhatTheLossOfASiteWouldCost(t *testing.T) {
	describe := func(w *world.World) string {
		a, b := w.AtRisk(0), w.AtRisk(1)
		return fmt.Sprint(a.Records, " in ", seconds(a.Span), ", ", b.Records, " in ",
			seconds(b.Span))
	}
	scenario.Check(t, scenario.ByMaker, describe, []scenario.Row{
		{"nothing is at risk in a level copy", "", "0 in 0s, 0 in 0s"},
		{"the risk ages", uncopied + "wait 3s", "2 in 3s, 0 in 0s"},
		{"but not in a site that is down", uncopied + "wait 3s; outage begin; wait 5s",
			"2 in 3s, 0 in 0s"},
		{"the standby's own topic has no copy", writeInB + "wait 2s", "0 in 0s, 1 in 2s"},
		{"a topic that is copied twice counts once",
			"mirrormaker again from=1 on=2" + identity + uncopied, "2 in 0s, 0 in 0s"},
		{"the oldest of all partitions gives the age",
			"alter orders partitions=3; network cut 1 2; " +
				"restart shop; produce shop orders partition=1; wait 2s; " +
				"produce shop orders partition=0; produce shop orders partition=2",
			"3 in 2s, 0 in 0s"},
	})
}

func TestWhatStartingAMirrorWouldDelete(t *testing.T) {
	describe := func(w *world.World) string {
		return fmt.Sprint(w.MirrorWouldDelete(1, 0, api.TP{}), w.MirrorWouldDelete(0, 1, api.TP{}))
	}
	// A stop writes a marker. Deletions are {From To Records Lost}: first in A, then in B.
	scenario.Check(t, scenario.Mirrored, describe, []scenario.Row{
		{"nothing while one is a copy", uncopied, "{0 0 0 0} {0 0 0 0}"},
		{"the way back cuts at the stop, and the old way cuts all", uncopied + stop + writeInB,
			"{3 5 2 2} {0 5 4 1}"},
		{"a stop that is under way counts", uncopied + "mirror ab stop", "{3 5 2 2} {0 3 3 0}"},
		{"deleted records are not cut again", uncopied + stop + "delete-records orders before=4",
			"{4 5 1 1} {0 4 3 0}"},
	})
	scenario.Check(t, scenario.TwoSites, describe, []scenario.Row{
		{"nothing without the topic in both", "", "{0 0 0 0} {0 0 0 0}"},
	})
}

func TestWhichRecordsOfALogHaveACopy(t *testing.T) {
	describe := func(w *world.World) string {
		return fmt.Sprint(w.RecordRuns(0, api.TP{}, nil, 1), w.RecordRuns(1, api.TP{}, nil, 1))
	}
	// Runs are {From To Site Only SourceOffset Duplicate}.
	scenario.Check(t, scenario.TwoSites, describe, []scenario.Row{
		{"none without a mirror", "", "[{1 3 0 true -1 false}] []"},
		{"each site's own records, without the marker",
			"mirror ab start from=1 on=2; wait 3s; " + uncopied + stop + writeInB,
			"[{1 3 0 false -1 false} {3 5 0 true -1 false}] " +
				"[{1 3 0 false -1 false} {4 5 1 true -1 false}]"},
	})
}

func TestAnOfflinePartitionCountsByItsMostAdvancedLog(t *testing.T) {
	describe := func(w *world.World) string { return fmt.Sprint(w.Mirroring()[0].MirrorCounts) }
	const beginning = "cluster brokers=2; cluster mirror.version=1; topic orders replicas=2; " +
		"producer shop acks=1; produce shop orders; mirror ab start from=1 on=2; wait 3s; " +
		"network cut 1 2"
	const offline = "outage begin; wait 15s"
	const behind = "network cut b1 b2; produce shop orders count=2; "
	// The counts begin with OnlyInSource, and the fourth is Lag.
	scenario.Check(t, beginning, describe, []scenario.Row{
		{"what a leader has not committed is no lag", behind, "{2 0 0 0 0 0 0 0}"},
		{"the longer log counts", behind + offline, "{2 0 0 2 0 0 0 0}"},
		{"on either broker", "elect orders next; wait 1s; " + behind + offline,
			"{2 0 0 2 0 0 0 0}"},
		{"a later epoch beats a longer log",
			behind + "kill b1; wait 15s; produce shop orders count=1; " + offline,
			"{1 0 0 1 0 0 0 0}"},
	})
}

func TestWhenGroupsAreNextSynced(t *testing.T) {
	describe := func(w *world.World) string {
		if at := w.NextGroupSync(&w.Mirroring()[0]); at != api.Never {
			return seconds(at.Since()).String()
		}
		return "never"
	}
	const maker = "consume c orders group=g; commit c; " +
		"mirrormaker ab from=1 on=2 sync.group.offsets.enabled=true; wait 3s; "
	scenario.Check(t, scenario.TwoSites, describe, []scenario.Row{
		{"a mirror syncs every minute", "mirror ab start from=1 on=2; wait 3s", "1m"},
		{"but not after its stop", "mirror ab start from=1 on=2; wait 3s; " + stop, "never"},
		{"nor in a site that is down", "mirror ab start from=1 on=2; outage begin on=2", "never"},
		{"so does MirrorMaker 2, if it is asked to", maker, "1m"},
		{"and runs", maker + "crash ab", "never"},
	})
}

func TestAMovedConsumerLeavesNothingToWaitFor(t *testing.T) {
	describe := func(w *world.World) string {
		sessions := 0
		for _, d := range w.Deadlines() {
			if d.Kind == world.SessionTimeout {
				sessions++
			}
		}
		return fmt.Sprint(sessions, " expiring, stall ", w.Outcome().Reads.Open)
	}
	scenario.Check(t, scenario.ByMaker+"consumer c orders group=g; wait 4s; crash c; "+
		"produce shop orders", describe, []scenario.Row{
		{"a crashed one does", "wait 9s", "1 expiring, stall true"},
		{"it has moved", "restart c on=2; wait 9s", "0 expiring, stall false"},
		{"its group reads the copy", "consumer d A.orders group=g on=2; wait 9s",
			"1 expiring, stall false"},
		{"as well as the source",
			"consumer d A.orders group=g on=2; restart c; poll c pause; wait 9s",
			"1 expiring, stall true"},
		{"its group reads something else", "topic more on=2; consumer d more group=g on=2; wait 9s",
			"1 expiring, stall true"},
		{"another group does", "consumer d A.orders group=h on=2; wait 9s",
			"1 expiring, stall true"},
	})
}

func TestHowLongARecordOccupiesTheLink(t *testing.T) {
	for link, want := range map[world.Link]api.Span{
		{RecordBytes: 1000}:                            0,
		{Bandwidth: 400, RecordBytes: 1000}:            2500 * api.Millisecond,
		{Bandwidth: 4000, RecordBytes: 100, Scale: 10}: 250 * api.Millisecond,
		{Bandwidth: 1e12, RecordBytes: 1}:              1,
	} {
		assert.Equal(t, want, link.PerRecord(), link)
	}
}

func TestAPeakEndsAtItsTime(t *testing.T) {
	traffic := world.Traffic{Every: api.Second, PeakEvery: api.Millisecond, PeakUntil: 10}
	assert.Equal(t, api.Millisecond, traffic.Interval(9))
	assert.Equal(t, api.Second, traffic.Interval(10))
}

func TestASendWithoutAResultEndsWithItsProcess(t *testing.T) {
	describe := func(w *world.World) string {
		return fmt.Sprint(w.Outcome().Pending, " pending, abandoned ", w.Outcome().Abandoned)
	}
	scenario.Check(t, scenario.TwoSites+"outage begin; send shop orders count=2", describe,
		[]scenario.Row{
			{"the process runs", "", "2 pending, abandoned 0"},
			{"it has crashed", "crash shop", "0 pending, abandoned 2"},
			{"a failure is a result", "jump 3m", "0 pending, abandoned 0"},
		})
}

func TestNobodyWaitsForFencingInASiteThatIsDown(t *testing.T) {
	describe := func(w *world.World) string { return string(w.Outcome().Writes.Obstacle.Reason) }
	scenario.Check(t, scenario.TwoSites+"add-broker", describe, []scenario.Row{
		{"one broker", "kill b1; send shop orders; wait 6s", "unfenced"},
		{"all of them", "outage begin; send shop orders; wait 6s", "no-broker"},
	})
}

func TestASendThatBlocksAfterARebootstrapStallsUntilTheClusterIsBack(t *testing.T) {
	describe := func(w *world.World) string {
		s := w.Outcome().Writes
		return fmt.Sprint(seconds(s.Length), " open=", s.Open)
	}
	scenario.Check(t, "cluster; topic t partitions=3; producer p; produce p t; outage begin; "+
		"wait 5s; send p t; wait 10s", describe, []scenario.Row{
		{Rule: "it goes on during the outage", Want: "10s open=true"},
		{Rule: "it ends in every partition", Commands: "wait 5s; outage end; wait 2m",
			Want: "16s open=false"},
	})
}
