package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
)

const (
	idleStart = "cluster brokers=3 mirror.version=1 min.insync.replicas=2;" +
		"topic t partitions=2 replicas=3;producer p;produce p t count=4;"
	dirty = "topic c replicas=3 cleanup.policy=compact segment.ms=3600000;" +
		"produce p c records=(a=0);wait 2h;produce p c records=(a=1);wait 2h;" +
		"produce p c records=(a=2);"
	begun    = "producer x transactional.id=x;txn x init;txn x begin;produce x t count=2;"
	mirrored = "cluster brokers=3 mirror.version=1;mirror m start from=1 on=2 topics=(t);wait 20s;"
	made     = "cluster brokers=3;mirrormaker mm from=1 on=2;wait 20s;"
	tiered   = "cluster brokers=3 remote.log.storage.system.enable=true;producer p;" +
		"topic t replicas=3 remote.storage.enable=true segment.ms=1000 local.retention.ms=1000;"
	uncleanOnly = "stop b3;stop b2;produce p t count=1;kill b1;wait 12s;wipe b3 t;start b3;"
	twoSegments = "produce p t count=3 every=2s;"
)

// idleClusters have no traffic, and each has some timer that finds nothing to do.
var idleClusters = map[string]string{
	"healthy":          idleStart,
	"dirty bytes":      idleStart + dirty,
	"endless topic":    idleStart + "alter t retention.ms=9223372036854775807",
	"controller cut":   idleStart + "cut b3 ctl",
	"leader cut":       idleStart + "cut b1 b2;cut b1 b3",
	"isolated leader":  idleStart + "cut b1 ctl;cut b1 b2;cut b1 b3;send p t count=4",
	"killed":           idleStart + "kill b1",
	"all killed":       idleStart + "kill b1;kill b2;kill b3;send p t count=1",
	"dead old leader":  idleStart + "cut b3 ctl;kill b1",
	"suspended":        idleStart + "cut b3 ctl;suspend b1",
	"below min ISR":    idleStart + "kill b2;kill b3;restart p acks=1;produce p t partition=0",
	"deleted topic":    idleStart + "topic u replicas=3;cut b3 ctl;delete-topic u",
	"slow follower":    idleStart + "slow b3 by=5s;isr b2 slow t;send p t count=4",
	"deleted records":  idleStart + "delete-records t partition=1 before=2;kill b1",
	"no clean leader":  idleStart + uncleanOnly,
	"unclean allowed":  idleStart + uncleanOnly + "alter t unclean.leader.election.enable=true",
	"unregistered":     idleStart + "kill b3;cut b3 ctl;start b3",
	"no quorum":        idleStart + "quorum down;kill b2;send p t count=4",
	"group":            idleStart + "consumer a t group=g;consumer b t group=g;wait 10s;cut a b1",
	"open transaction": idleStart + begun,
	"stuck marker":     idleStart + begun + "cut b1 b2;cut b1 b3;cut b2 b3",
	"lone coordinator": idleStart + begun + "cut b1 ctl;cut b2 ctl;cut b3 ctl;cut b1 b2;cut b1 b3",
	"stuck abort":      idleStart + begun + "kill b2;kill b3",
	"tiers":            tiered + twoSegments,
	"store fails":      tiered + "kill b3;" + twoSegments + "wait 10m;store fails;start b3",
	"mirror":           idleStart + mirrored,
	"mirror cut":       idleStart + mirrored + "cut 2b1 b1;cut 2b2 b2",
	"source down":      idleStart + mirrored + "outage begin on=1",
	"MirrorMaker":      idleStart + "consumer a t group=g;" + made,
	"its source down":  idleStart + made + "outage begin on=1",
	"its target down":  idleStart + made + "outage begin on=2;produce p t count=2",
	"coordinated": "cluster brokers=3 compaction=coordinated;producer p;" + dirty +
		"cut b1 b3;produce p c key=a tombstone",
}

func idleCluster(t require.TestingT, name string) *sim.Run {
	r := sim.NewRun()
	endure(t, r, strings.FieldsFunc(idleClusters[name], func(r rune) bool { return r == ';' })...)
	return r
}

func TestAnIdleClusterPassesAYearCheaply(t *testing.T) {
	for name := range idleClusters {
		t.Run(name, func(t *testing.T) {
			idle := idleCluster(t, name)
			for _, verb := range []string{"wait", "jump"} {
				r := idle.Clone()
				endure(t, r, verb+" 365d")
				require.Equal(t, 365*api.Day, api.Span(r.W.Now-idle.W.Now))
				require.Less(t, r.Work-idle.Work, int64(80_000), verb)
			}
		})
	}
}

// A short wait skips no retry, and every periodic task is made to run in it.
func TestALongWaitEqualsManyShortOnes(t *testing.T) {
	for name := range idleClusters {
		t.Run(name, func(t *testing.T) { requireSameAsShortWaits(t, idleCluster(t, name), 30) })
	}
}

func TestALongWaitEqualsManyShortOnesAfterRandomFaults(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := newRandomSandbox(t)
		s.play(sandboxMoves)
		_ = s.try("traffic p t stop") // it may have stopped
		requireSameAsShortWaits(t, s.run, rapid.IntRange(15, 30).Draw(t, "waits"))
	})
}

func requireSameAsShortWaits(t require.TestingT, long *sim.Run, waits int) {
	const short = 2*api.Minute + 7*api.Second
	ticked, until := long.Clone(), long.W.Now
	got := changes(t, long, fmt.Sprint("wait ", api.Span(waits)*short))
	var want []string
	for i := range waits {
		until = until.Add(short)
		if i == 0 {
			want = changes(t, ticked, fmt.Sprint("wait ", short))
			continue
		}
		beginWait(ticked, until)
		sim.RearmTasks(ticked)
		want = append(want, changes(t, ticked, "")...)
	}
	require.ElementsMatch(t, want, got)
	require.Equal(t, known(ticked), known(long))
	require.Equal(t, ticked.W.Counters(), long.W.Counters())
	require.Equal(t, retryTimes(ticked), retryTimes(long))
}

// known leaves out __transaction_state, to which an attempt that is skipped appends nothing.
func known(r *sim.Run) []string {
	return slices.DeleteFunc(lesson.Known(r.W),
		func(line string) bool { return strings.Contains(line, "/__transaction_state-") })
}

// changes gives a command, if there is one, and lists the events that are no failed attempts.
func changes(t require.TestingT, r *sim.Run, text string) (list []string) {
	var step event.Step
	if text != "" {
		var err error
		step, err = begin(r, text)
		require.NoError(t, err)
	}
	for more := true; more; step, more = sim.Next(r) {
		for _, e := range step.Events {
			if e.Kind != event.Waited && !sim.IsFailure(e) {
				list = append(list, fmt.Sprint(step.At, r.W.Lines([]event.Event{e})))
			}
		}
	}
	require.NoError(t, r.Err)
	return list
}

func retryTimes(r *sim.Run) (list []string) {
	for _, b := range r.W.Brokers() {
		r.W.EditBroker(b.ID).RetryTimers(func(name string, number int64, times ...*api.Time) {
			for _, at := range times {
				if name != "task" { // the short waits stir those on purpose
					list = append(list, fmt.Sprint(b.ID, name, number, *at))
				}
			}
		})
	}
	return list
}

func TestAJumpRemovesWhatExpiresInALogWithDirtyBytes(t *testing.T) {
	r := idleCluster(t, "dirty bytes")
	endure(t, r, "alter c cleanup.policy=(compact,delete) retention.ms=1209600000", "jump 30d",
		"consume audit c")
	require.Zero(t, r.W.Consumers[0].Reading.Records)
}

func TestTheRestOfAWaitForTooManyRecordsIsRefusedAtOnce(t *testing.T) {
	r := liveCluster(t)
	_, err := begin(r, "wait 6h")
	require.NoError(t, err)
	work := r.Work
	_, isPlayed := sim.Rest(r)
	require.False(t, isPlayed)
	require.ErrorContains(t, r.Err, "jump")
	require.Equal(t, work, r.Work)
}

func TestADropTakesTheNextMessageAndNotOneInFlight(t *testing.T) {
	const start = "cluster brokers=1 latency=100ms;topic t;producer p acks=1 linger.ms=0;" +
		"produce p t count=1;send p t count=1;"
	for _, fault := range []string{"drop-request p", "wait 150ms;drop-response p"} {
		r := sim.NewRun()
		endure(t, r, strings.Split(start+fault+";wait 1s;send p t count=1;wait 1s", ";")...)
		require.EqualValues(t, 2, r.W.Producers[0].Acked, fault)
	}
}

func TestAFollowersCleanerWakesWhenItsHighWatermarkMoves(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=3 log.cleaner.backoff.ms=100", "producer p acks=1",
		"topic c replicas=3 cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0",
		"slow b3 by=20s", "produce p c records=(a=1, a=2, a=3) every=2s", "wait 1m")
	require.EqualValues(t, 2, r.W.Brokers()[1].Replica(0, 0).Log.CleanerCheckpoint)
}
