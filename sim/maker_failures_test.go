package sim_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/core/record"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
	"highwater/tests/support/tally"
)

// committedIn lists what a consumer with read_committed gets from partition 0 of a topic.
func committedIn(w *world.World, cluster int, topic string) (records []string) {
	c := &w.Clusters[cluster]
	if r := c.LeaderReplica(c.Image().TopicIndex(topic), 0); r != nil {
		world.Poll(r.Log, true, r.Log.LogStart, func(x *record.Record) bool {
			records = append(records, fmt.Sprintf("%s@%d", x.Key, x.Offset))
			return true
		})
	}
	return records
}

// copyAndTask describes the copies of two topics, and the source task, as the recorder does.
func copyAndTask(w *world.World) string {
	state := "RUNNING"
	if exception := w.Maker("mm").Worker.Failure(); exception != "" {
		state = "FAILED " + exception
	}
	if !w.Maker("mm").Up {
		state = "EXITED"
	}
	records := append(committedIn(w, 1, "A.orders"), committedIn(w, 1, "A.refunds")...)
	return strings.Join(records, " ") + "; " + state
}

// testdata/mirrormaker/recorded/README.md describes the recordings.
func TestFailuresMatchRealMirrorMaker(t *testing.T) {
	files, err := filepath.Glob("testdata/mirrormaker/recorded/*.history")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	alone, err := filepath.Glob("testdata/mirrormaker/recorded/alone/*.history")
	require.NoError(t, err)
	require.NotEmpty(t, alone)
	for _, file := range append(files, alone...) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			run := sim.NewRun()
			var got []string
			for _, command := range drillLines(t, file) {
				if strings.HasPrefix(command, "cluster ") && !strings.Contains(command, "auto.") {
					command += noAutoCreation // as in the recorder
				}
				w := scenario.Play(t, run, command)
				if strings.HasPrefix(command, "consume ") {
					got = append(got, copyAndTask(w))
				}
			}
			if got == nil { // the recorder then looks at the end, when the copy may be missing
				got = []string{copyAndTask(run.W)}
				if run.W.Clusters[1].Image().TopicIndex("A.orders") < 0 {
					got[0] = "no copy" + got[0]
				}
			}
			assert.Equal(t, drillLines(t, strings.TrimSuffix(file, "history")+"recorded"), got)
		})
	}
}

const (
	twoTopics = "cluster brokers=1; cluster brokers=1; topic orders max.message.bytes=5000000; " +
		"topic refunds; producer shop max.request.size=5000000; produce shop orders records=(a=1); "
	noAutoCreation = " auto.create.topics.enable=false"
	maker          = "mirrormaker mm from=1 on=2 "
	runs           = maker + "; wait 5s; "
	exactlyOnce    = maker + "B.exactly.once.source.support=enabled; wait 5s; "
	tooLarge       = "produce shop orders key=big size=1048576 count=1; wait 5s; "
)

// These rules are read from Kafka's source, and are in no recording.
func TestHowMirrorMakerFailsAndRecovers(t *testing.T) {
	const (
		keyless = "alter A.orders on=2 cleanup.policy=compact; "
		failed  = "FAILED RecordTooLargeException"
	)
	scenario.Check(t, twoTopics, copyAndTask, []scenario.Row{
		{"one task copies all topics",
			runs + tooLarge + "produce shop refunds records=(r=1); wait 15min", "a@0; " + failed},
		{"what it has read before the refused record is written, and stored",
			"produce shop orders records=(b=2); " + tooLarge + runs +
				"crash mm; restart mm; wait 5s",
			"a@0 b@1; " + failed},
		{"a new task goes on once the record has gone", runs + tooLarge +
			"produce shop orders records=(c=3); delete-records orders before=2; " +
			"restart mm; wait 5s",
			"a@0 c@1; RUNNING"},
		{"a new partition replaces the failed task", runs + tooLarge +
			"produce shop orders records=(c=3); delete-records orders before=2; topic more; " +
			"wait 11min", "a@0 c@1; RUNNING"},
		{"a missing copy does not", runs + tooLarge + "delete-records orders before=2; " +
			"delete-topic A.refunds on=2; wait 11min", "a@0; " + failed},
		{"the connector's own limit wins", maker + "B.producer.max.request.size=5000000 " +
			"A->B.producer.override.max.request.size=1000; wait 5s; " + tooLarge, "a@0; " + failed},
		{"a compacted copy refuses a record without a key",
			runs + keyless + "produce shop orders records=(=2); wait 5s",
			"a@0; FAILED InvalidRecordException"},
		{"and its neighbour in the batch, whose error comes first",
			runs + keyless + "produce shop orders records=(b=2, =3); wait 5s",
			"a@0; FAILED KafkaException"},
		{"a config that only the copy has is taken back",
			runs + keyless + "wait 21min; produce shop orders records=(=2); wait 5s",
			"a@0 @1; RUNNING"},
		{"a retriable error is retried until the delivery timeout",
			runs + "kill 2b1; produce shop orders records=(b=2); wait 1h; start 2b1; wait 1min",
			"a@0 b@1; RUNNING"},
		{"a refused offset sync is dropped", runs +
			"alter mm2-offset-syncs.B.internal max.message.bytes=1; close mm; restart mm; " +
			"produce shop orders records=(b=2); wait 5s; " +
			"produce shop orders records=(c=3); wait 5s",
			"a@0 b@1 c@2; RUNNING"},
		{"refused offsets wait for the next flush", runs +
			"alter mm2-offsets.A.internal on=2 max.message.bytes=1; wait 70s; " +
			"alter mm2-offsets.A.internal on=2 max.message.bytes=9000; wait 70s; " +
			"crash mm; restart mm; wait 5s", "a@0; RUNNING"},
		{"a refusal aborts the whole transaction", exactlyOnce + keyless +
			"crash mm; produce shop refunds records=(r=1); produce shop orders records=(=2); " +
			"alter orders cleanup.policy=compact; restart mm; wait 5s",
			"a@0; FAILED InvalidRecordException"},
		{"a second process with the same aliases fences the first", exactlyOnce +
			"mirrormaker other from=1 on=2 B.exactly.once.source.support=enabled; wait 5s; " +
			"produce shop orders records=(b=2); wait 5s",
			"a@0 b@2; FAILED InvalidProducerEpochException"},
	})
}

func withoutAutoCreation(commands string) string {
	return strings.ReplaceAll(commands, "cluster", "cluster"+noAutoCreation)
}

func TestMirrorMakerAfterADeletionOrATruncation(t *testing.T) {
	const deleted = runs + "delete-topic A.orders on=2; produce shop orders records=(b=2); " +
		"wait 1s; produce shop refunds records=(r=1); wait 1min; "
	scenario.Check(t, withoutAutoCreation(twoTopics), copyAndTask, []scenario.Row{
		{"a send to a deleted copy blocks the other topics", deleted, "; RUNNING"},
		{"until the next refresh", deleted + "wait 10min", "b@0 r@0; RUNNING"},
		{"or until somebody else creates the copy", deleted + "topic A.orders on=2; wait 5s",
			"b@0 r@0; RUNNING"},
		{"that send is given up if the source has gone too",
			deleted + "delete-topic orders; wait 10min", "r@0; RUNNING"},
		{"a stored offset past a truncated log goes back to its start",
			runs + "produce shop orders records=(b=2, c=3); wait 5s; close mm; kill b1 losing=1; " +
				"start b1; wait 20s; restart mm; wait 5s", "a@0 b@1 c@2 a@3; RUNNING"},
		{"a running consumer goes back to where the log has diverged, though it has grown again",
			runs + "produce shop orders records=(b=2); wait 5s; network cut 1 2; " +
				"kill b1 losing=1; start b1; wait 20s; produce shop orders records=(c=3, d=4); " +
				"network heal 1 2; wait 5s",
			"a@0 b@1 c@2 d@3; RUNNING"},
	})
}

func TestMirrorMakerSyncsConfigsOnlyWhileItCan(t *testing.T) {
	const altered = "alter orders cleanup.policy=compact; wait 21min; "
	policy := func(w *world.World) string {
		image := w.Clusters[1].Image()
		isPolicy := func(s metadata.Setting) bool { return s.Key == "cleanup.policy" }
		settings := image.Topics[image.TopicIndex("A.orders")].Settings
		return fmt.Sprint("synced: ", slices.ContainsFunc(settings, isPolicy))
	}
	scenario.Check(t, twoTopics, policy, []scenario.Row{
		{"a negative interval turns that off",
			maker + "sync.topic.configs.interval.seconds=-1; wait 5s; " + altered, "synced: false"},
		{"a target without a quorum takes no change",
			runs + "quorum down on=2; " + altered, "synced: false"},
		{"until it has one again",
			runs + "quorum down on=2; " + altered + "quorum up on=2; wait 11min", "synced: true"},
	})
}

func TestMirrorMakerRestsWhileItsTargetCannotTakeAChange(t *testing.T) {
	const sites = "cluster brokers=1 remote.log.storage.system.enable=true; cluster brokers=1; " +
		"topic orders; " + runs
	for _, change := range []string{"alter orders remote.storage.enable=true",
		"topic tiered remote.storage.enable=true", "alter orders retention.ms=-1; kill 2b1"} {
		w := scenario.Play(t, sim.NewRun(), sites+change+"; wait 1h")
		assert.Equal(t, api.Never, w.Maker("mm").Worker.Wake(), change)
	}
}

func TestAFailedTaskLeavesNoOpenTransaction(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), twoTopics+exactlyOnce+"crash mm; "+
		"produce shop orders records=(b=2); produce shop refunds records=(=1); "+
		"alter refunds cleanup.policy=compact; restart mm; wait 5s")
	require.NotEmpty(t, w.Maker("mm").Worker.Failure())
	l := w.Clusters[1].LeaderReplica(w.Clusters[1].Image().TopicIndex("A.orders"), 0).Log
	assert.EqualValues(t, 4, l.LastStableOffset(), "a, its COMMIT, b and its ABORT")
	assert.Equal(t, []string{"a@0"}, committedIn(w, 1, "A.orders"))
}

func TestARefusedCheckpointEndsOnlyItsOwnTask(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), twoTopics+"consume c orders group=g; commit c; "+maker+
		"sync.group.offsets.enabled=true; wait 5s; "+
		"alter A.checkpoints.internal on=2 max.message.bytes=1; wait 3min; "+
		"produce shop orders records=(b=2); wait 5s")
	assert.Equal(t, "a@0 b@1; RUNNING", copyAndTask(w))
	assert.Equal(t, api.Never, w.Maker("mm").Worker.NextGroupSync(w.Now))
}

func TestAMissingCopyNamesTheRefreshOnlyIfOneWillCreateIt(t *testing.T) {
	run := sim.NewRun()
	scenario.Play(t, run,
		withoutAutoCreation(twoTopics)+maker+"topics=(orders, more); wait 5s; topic more")
	refusal := func(topic string) string {
		_, err := begin(run, "consume audit "+topic+" on=2")
		require.Error(t, err)
		return err.Error()
	}
	const setting = "refresh.topics.interval.seconds"
	assert.Contains(t, refusal("A.more"), setting)
	assert.NotContains(t, refusal("more"), setting, "the source's own name")
	assert.NotContains(t, refusal("A.refunds"), setting, "a topic that is not mirrored")
	scenario.Play(t, run, "close mm")
	assert.NotContains(t, refusal("A.more"), setting, "nothing runs")
}

func TestAWaitingSendFollowsItsTopic(t *testing.T) {
	const again = "delete-topic orders; topic orders; "
	inOrders := func(w *world.World) string {
		o := w.Outcome()
		return fmt.Sprint(committedIn(w, 0, "orders"), " failed=", o.Failed, " lost=", o.Lost)
	}
	const inTxn = "topic orders; producer x transactional.id=x linger.ms=5000; txn x init; " +
		"txn x begin; send x orders records=(b=2); "
	scenario.Check(t, "", inOrders, []scenario.Row{
		{"a later send stays behind it", "cluster; topic orders; producer p linger.ms=5000; " +
			"send p orders records=(b=2); " + again + "produce p orders records=(c=3)",
			"[b@0 c@1] failed=0 lost=0"},
		{"so does one whose request is out", "cluster; topic orders; producer p linger.ms=0; " +
			"send p orders records=(b=2); " + again + "produce p orders records=(c=3)",
			"[b@0 c@1] failed=0 lost=0"},
		{"it waits for a topic that comes late", "cluster" + noAutoCreation + "; topic orders; " +
			"producer p; send p orders records=(b=2); delete-topic orders; wait 1min; " +
			"topic orders; wait 5s",
			"[b@0] failed=0 lost=0"},
		{"or creates it", "cluster; topic orders; producer p; " +
			"send p orders records=(b=2); delete-topic orders; wait 5s",
			"[b@0] failed=0 lost=0"},
		{"but not for a partition that the new topic lacks",
			"cluster; topic orders partitions=2; producer p; " +
				"send p orders partition=1 records=(b=2); " + again + "wait 3min",
			"[] failed=1 lost=0"},
		{"in a transaction", "cluster; " + inTxn + again + "txn x commit; wait 1s",
			"[b@0] failed=0 lost=0"},
		{"also in one that adds its partitions itself",
			"cluster version=3.9; " + inTxn + again + "txn x commit; wait 1s",
			"[b@0] failed=0 lost=0"},
	})
}

var makerMoves = []string{
	"send shop orders count=2 key=k%d size=20", "send shop refunds key=r size=20",
	"send shop orders key=big size=3000", "send shop orders records=(=1)",
	"delete-topic orders", "delete-topic A.orders on=2", "delete-topic refunds",
	"topic orders", "topic orders partitions=2", "topic refunds",
	"alter orders max.message.bytes=9000", "alter A.orders on=2 cleanup.policy=compact",
	"alter orders partitions=2", "delete-records orders before=-1",
	"consume reader orders group=g", "commit reader", "close mm", "crash mm", "restart mm",
	"restart mm", "kill 2b1", "start 2b1", "start 2b1", "network cut 1 2", "network heal 1 2",
	"wait 1ms", "wait 6ms", "wait 1s", "wait 1s", "wait 25s", "wait 70s",
}

// In the end, a task either has failed, or copies a new record. Every step holds every invariant.
func TestMirrorMakerFailsOrGoesOn(t *testing.T) {
	failures := tally.AtLeast(t, 5, "tasks failed")
	copies := tally.AtLeast(t, 20, "last records copied")
	rapid.Check(t, func(t *rapid.T) {
		draw := api.Rand(rapid.Uint64().Draw(t, "seed"))
		pick := func(from ...string) string { return from[draw.Below(int64(len(from)))] }
		w := &weather{t: t, run: sim.NewRun(), lines: []string{"cluster brokers=1",
			"cluster brokers=1", "topic orders", "topic refunds", "producer shop",
			maker + "refresh.topics.interval.seconds=20 sync.topic.configs.interval.seconds=30 " +
				"sync.group.offsets.enabled=true B.producer.max.request.size=2000 " +
				pick("", "B.exactly.once.source.support=enabled")}}
		mustRun(t, w.run, w.lines...)
		for range 40 {
			w.say(pick(makerMoves...))
		}
		for _, move := range []string{"network heal 1 2", "start 2b1", "topic fresh", "wait 1min"} {
			w.say(move)
		}
		if !w.run.W.Maker("mm").Up {
			w.say("restart mm")
		}
		w.say("produce shop fresh records=(last=1)")
		w.say("wait 3min")
		require.Empty(t, check.All(w.run.W), w.story())
		hasFailed := w.run.W.Maker("mm").Worker.Failure() != ""
		failures.If(hasFailed)
		copies.If(!hasFailed)
		if isFull := len(w.run.W.Topics()) == 16; !hasFailed && !isFull {
			require.NotEmpty(t, committedIn(w.run.W, 1, "A.fresh"), w.story())
		}
	})
}
