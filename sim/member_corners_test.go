package sim_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
)

// playGroup plays commands that semicolons separate, after threeBrokers.
func playGroup(t *testing.T, commands string) (r *sim.Run, events []event.Event) {
	r = sim.NewRun()
	for text := range strings.SplitSeq(threeBrokers+commands, "; ") {
		step, err := begin(r, text)
		require.NoError(t, err, text)
		for more := true; more; step, more = sim.Next(r) {
			require.Empty(t, step.Broken, text)
			events = append(events, step.Events...)
		}
	}
	return r, events
}

func countWhy(events []event.Event, reason why.Why) int {
	return len(slices.DeleteFunc(slices.Clone(events),
		func(e event.Event) bool { return e.Why != reason }))
}

func TestACoordinatorThatHasNotHeardOfATopicHasNoOffsetForIt(t *testing.T) {
	_, events := playGroup(t, "consumer a t group=g; wait 10s; close a; cut b1 ctl; "+
		"topic u assignment=(b2:b3); consumer b u group=g; wait 8s")
	require.Equal(t, 2, countWhy(events, why.NoCommittedOffset))
}

func TestAnIdleMemberHasPolledAllTheTime(t *testing.T) {
	for _, protocol := range []string{classic, kip848} {
		_, events := playGroup(t, "consumer a t group=g"+protocol+
			"; wait 20m; commit a; wait 20m; close a")
		require.Zero(t, countWhy(events, why.PollIntervalExceeded), protocol)
	}
}

func TestARebalanceWakesAMemberThatSleeps(t *testing.T) {
	const sticky = " u group=g partition.assignment.strategy=cooperative-sticky; "
	r, _ := playGroup(t, "topic u assignment=(b3:b1, b2:b1); consumer a"+sticky+"consumer b"+sticky+
		"wait 10s; cut b b2; alter u partitions=3; wait 6m")
	require.Equal(t, "Stable", r.W.Groups[0].State())
	require.Len(t, slices.Concat(r.W.Members[0].Owned, r.W.Members[1].Owned), 3)
}

func TestACommitReturnsWhileItsApplicationKeepsCommitting(t *testing.T) {
	_, events := playGroup(t, "consumer a t group=g commit=after; wait 10s; traffic p t; "+
		"cut a b1; wait 5s; commit a")
	require.Equal(t, 2, countWhy(events, why.CommitTimedOut), "its own, and the command's")
}

func TestAKIP848MemberSendsTheOffsetsOfItsLastPollToATransaction(t *testing.T) {
	const member = "producer x transactional.id=x; txn x init; " +
		"consumer a t group=g enable.auto.commit=false" + kip848
	const read = "; wait 10s; produce p t count=3; wait 1s; "
	r, _ := playGroup(t, member+" processing=1m"+read+"cut a b1; wait 50s; heal a b1; wait 15s; "+
		"txn x begin; txn x offsets of=a; txn x commit; wait 1s")
	require.EqualValues(t, 3, r.W.Groups[0].Offsets[0].Committed, "it has rejoined meanwhile")

	_, events := playGroup(t, member+" group.instance.id=a max.poll.interval.ms=10000"+read+
		"txn x begin; poll a hang; wait 15s; txn x offsets of=a")
	require.True(t, slices.ContainsFunc(events, func(e event.Event) bool {
		return e.Kind == event.TxnCallDone && e.Code == errcode.IllegalGeneration
	}), "a static member that has left is fenced")
}

func TestTheCommitsThatRestRenewTheOffsets(t *testing.T) {
	_, events := playGroup(t, "consumer a t group=g"+kip848+
		"; wait 10s; produce p t count=3; wait 8d; cut a b1; wait 30m")
	require.Zero(t, countWhy(events, why.OffsetsRetention))
}

func TestAStaticKIP848MemberCanReturnWithAnotherTopic(t *testing.T) {
	const static = " group=g group.instance.id=i" + kip848
	r, _ := playGroup(t, "topic u partitions=3; consumer a t"+static+"; wait 10s; close a; "+
		"consumer b u"+static+"; wait 10s")
	require.Len(t, r.W.Member("b").Owned, 3)
}

func TestABufferCanTakeAnyNumberOfPolls(t *testing.T) {
	r, _ := playGroup(t, "produce p t count=10000; produce p t count=500; consumer a t group=g "+
		"auto.offset.reset=earliest max.poll.records=1 enable.auto.commit=false; wait 10s")
	require.EqualValues(t, 10500, r.W.Member("a").Records)
}

func TestAMemberLeavesACoordinatorThatIsSplitOff(t *testing.T) {
	r, _ := playGroup(t, "consumer a t group=g; wait 10s; split brokers=(b1); produce p t; wait 2m")
	require.EqualValues(t, 1, r.W.Groups[0].Offsets[0].Committed)
}

func TestAMemberSaysWhyItCannotGoOn(t *testing.T) {
	const reader = " t group=g auto.offset.reset=earliest"
	const sticky = reader + " partition.assignment.strategy=cooperative-sticky"
	for reason, commands := range map[why.Why]string{
		// The coordinator cannot replicate the group's record while its follower is in the ISR.
		why.AssignmentNotStored: "consumer a" + sticky + "; consumer b" + sticky +
			"; cut b2 b1; wait 70s",
		// The member's new epoch is in a response that waits for that replication.
		why.GenerationStale: "consumer a" + reader + kip848 + " commit=after processing=2s; " +
			"wait 10s; cut b3 b1; alter t partitions=3; commit a",
		// A cooperative member reads on during a rebalance, but cannot commit.
		why.AssignmentAwaited: "consumer a" + sticky + " commit=after; wait 10s; " +
			"delay response of=a api=JoinGroup by=5s; consumer b" + sticky + "; wait 3s; " +
			"produce p t count=3",
		// An open transaction holds the group's offset for longer than default.api.timeout.ms.
		why.OffsetsTimedOut: "consumer a" + reader + kip848 + " enable.auto.commit=false; " +
			"produce p t count=3; wait 10s; " +
			"producer x transactional.id=x transaction.timeout.ms=600000; txn x init; " +
			"txn x begin; txn x offsets of=a; restart a; wait 2m",
		why.MemberFaultPending: "consumer a" + reader + "; drop request of=a api=Fetch",
	} {
		_, events := playGroup(t, commands)
		require.Positive(t, countWhy(events, reason), reason.Key())
	}
}
