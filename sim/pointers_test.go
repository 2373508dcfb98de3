package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/sim"
	"highwater/sim/world"
)

func describePointer(w *world.World, p world.Pointer) string {
	text := fmt.Sprint("group ", p.Group, " at ", p.Offset)
	if !p.Committed() {
		text = fmt.Sprint(w.Name(p.Client), " at ", p.Offset)
	}
	for i, span := range []struct{ From, To int64 }{p.Reread, p.Skipped, p.Deleted} {
		if span.From < span.To {
			text += fmt.Sprintf(" %s %d..%d", []string{"reread", "skipped", "deleted"}[i],
				span.From, span.To)
		}
	}
	return text
}

func TestPointers(t *testing.T) {
	const (
		member    = "consumer m t group=g auto.offset.reset=earliest;wait 12s;"
		overtaken = "consume c t group=g;commit c;produce p t partition=0 count=2;" +
			"delete-records t before=5"
	)
	for _, c := range []struct{ name, lines, want string }{
		{"both kinds of consumers", member + "consume once t;produce p t partition=0;wait 500ms",
			"once at 3, m at 4, group g at 3"},
		{"a crashed member", member + "crash m", "group g at 3"},
		{"a read of another partition", "consume c t;consume c t partition=1", "c at 3"},
		{"a group without consumers", "reset-offsets g t to=2", "group g at 2"},
		{"a read without a commit", "consume c t group=g;consume d t group=g",
			"c at 3, d at 3 reread 0..3"},
		{"a repeated read without a group", "consume c t;consume c t", "c at 3 reread 0..3"},
		{"deleted ahead of a group", overtaken, "c at 3 deleted 3..5, group g at 3 deleted 3..5"},
		{"and then passed", overtaken + ";consume c t group=g;commit c",
			"c at 5 skipped 3..5, group g at 5"},
		{"a commit in a transaction", "consume c t group=g;producer x transactional.id=x;" +
			"txn x init;txn x begin;txn x offsets of=c;txn x commit;wait 1s",
			"c at 3, group g at 3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=1", "topic t partitions=2", "producer p",
				"produce p t partition=0 count=3")
			endure(t, r, strings.Split(c.lines, ";")...)
			var got []string
			for _, p := range r.W.Pointers(0, api.TP{}) {
				got = append(got, describePointer(r.W, p))
			}
			require.Equal(t, c.want, strings.Join(got, ", "))
		})
	}
}

func TestLostRunsNameEveryRecord(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=2", "topic t replicas=2",
		"producer p acks=1 enable.idempotence=false", "produce p t key=a", "wait 1s", "cut b2 b1",
		"produce p t count=20 key=b", "kill b1", "wait 15s", "produce p t count=20 key=b")
	logOf := func(id api.NodeID) *log.Log { return r.W.Broker(id).Replica(0, 0).Log }
	next := int64(1)
	for _, run := range r.W.DamagedRuns(api.TP{}) {
		for _, lost := range run.Records {
			require.Equal(t, next, lost.Offset)
			require.True(t, run.Covers(1, logOf(1), next), "the old leader still has it")
			require.False(t, run.Covers(2, logOf(2), next), "an equal record is another one")
			next++
		}
	}
	require.EqualValues(t, 21, next)
}

func TestRunsAndPointersAgreeWithCountersAndLogs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := newRandomSandbox(t)
		s.observe = func(step event.Step) {
			if step.Cause.Line != "" && len(s.run.W.Members) > 0 {
				requireRunsAddUp(t, s.run.W)
				requireCommitsOfLog(t, s.run.W)
			}
		}
		s.play(sandboxMoves)
	})
}

func requireRunsAddUp(t *rapid.T, w *world.World) {
	sums := map[string]int64{}
	for part := range w.Topics()[0].Parts {
		for _, run := range w.DamagedRuns(api.TP{Partition: int32(part)}) {
			sums[string(run.Kind)] += run.Count
			require.True(t, run.From < 0 || run.To-run.From == run.Count, "%+v", run)
		}
	}
	c := w.Counters()
	require.Equal(t, []int64{c.Lost, c.Duplicated, c.Reordered, c.Reread, c.Skipped},
		[]int64{sums["lost"], sums["duplicated"], sums["reordered"], sums["reread"],
			sums["skipped"]})
}

// requireCommitsOfLog checks the pointers of the groups whose coordinator is running.
func requireCommitsOfLog(t *rapid.T, w *world.World) {
	offsets := w.Clusters[0].Image().TopicIndex(metadata.ConsumerOffsets)
	for part := range w.Topics()[offsets].Parts {
		_, r := w.ActiveLeader(0, api.TP{Topic: offsets, Partition: int32(part)})
		if r == nil {
			continue
		}
		for _, c := range group.All(r.Log) {
			if g := w.Group(0, c.Group); g != nil && g.Coordinator == 0 {
				continue
			}
			got := int64(-1)
			for _, p := range w.Pointers(0, api.TP{Partition: c.Partition}) {
				if p.Committed() && p.Group == c.Group {
					got = p.Offset
				}
			}
			want := c.Offset.Offset
			if g := w.Group(0, c.Group); g != nil &&
				g.Offset(api.TP{Partition: c.Partition}) != nil {
				want = replicatedCommit(r, c.Group, c.Partition, got)
			}
			require.Equal(t, want, got, "%+v", c)
		}
	}
}

func TestARestartedMirrorLosesOnlyItsOwnWrites(t *testing.T) {
	r := sim.NewRun()
	endure(t, r, "cluster brokers=1 mirror.version=1", "cluster brokers=1 mirror.version=1",
		"topic t", "producer p", "produce p t count=4 every=1s",
		"mirror a-to-b create from=1 on=2", "mirror a-to-b start topics=(t)", "wait 10s",
		"mirror a-to-b stop topics=(t)", "wait 10s", "producer q on=2", "produce q t", "wait 1s",
		"mirror a-to-b start topics=(t)", "wait 20s")
	require.EqualValues(t, 4, r.W.Clusters[1].LeaderReplica(0, 0).Log.EndOffset)
	require.EqualValues(t, 1, r.W.Counters().Lost, "the source has the other four")
}
