package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// threeBrokers has a topic that broker 2 leads. Broker 1 will be the coordinator of group g.
const threeBrokers = "cluster brokers=3; topic t assignment=(b2:b1:b3); producer p; "

// The offsets in a groupOutcome are the committed one, the owner's position and the end.
func TestAMembersMessagesCanBeDroppedAndDelayed(t *testing.T) {
	const (
		lostCommit = "drop request of=a api=OffsetCommit; produce p t; "
		lateCommit = "delay request of=a api=OffsetCommit by=5s; produce p t; "
		lostFetch  = "drop response of=a api=Fetch; produce p t; "
		crash      = "wait 1s; crash a; restart a; wait 1m"
		committed  = "Stable with 1: 1/1/1, read 1, reread 0, skipped 0"
		processed  = "Stable with 1: -1/1/1, read 1, reread 0, skipped 0"
	)
	for _, protocol := range []string{classic, kip848} {
		scenario.Check(t,
			threeBrokers+"consumer a t group=g auto.offset.reset=earliest commit=after"+
				protocol+"; wait 10s", groupOutcome, []scenario.Row{
				{Rule: "a lost commit is not stored", Commands: lostCommit + "wait 29s",
					Want: processed},
				{Rule: "it is sent again after request.timeout.ms",
					Commands: lostCommit + "wait 32s", Want: committed},
				{Rule: "a crash before that repeats the record", Commands: lostCommit + crash,
					Want: "Stable with 1: 1/1/1, read 2, reread 1, skipped 0"},
				{Rule: "not so if only the response was lost", Want: committed,
					Commands: "drop response of=a api=OffsetCommit; produce p t; " + crash},
				{Rule: "a delayed commit is not stored yet", Commands: lateCommit + "wait 4s",
					Want: processed},
				{Rule: "but when it arrives", Commands: lateCommit + "wait 6s", Want: committed},
				{Rule: "a lost Fetch response holds the member up",
					Commands: lostFetch + "wait 29s",
					Want:     "Stable with 1: -1/0/1, read 0, reread 0, skipped 0"},
				{Rule: "until request.timeout.ms", Commands: lostFetch + "wait 32s",
					Want: committed},
				{Rule: "a delayed one as long as it takes", Want: committed,
					Commands: "delay response of=a api=Fetch by=3s; produce p t; wait 4s"},
			})
	}
}

func TestALostMessageAboutMembership(t *testing.T) {
	const newcomer = "consumer b t group=g"
	scenario.Check(t, threeBrokers+"consumer a t group=g; wait 10s", groupMembers, []scenario.Row{
		{Rule: "a heartbeat is sent again within the session", Want: "Stable in epoch 1: a",
			Commands: "drop request of=a api=Heartbeat; wait 2m"},
		{Rule: "the group waits for a leader that has missed its JoinGroup response",
			Commands: "drop response of=a api=JoinGroup; " + newcomer + "; wait 25s",
			Want:     "CompletingRebalance in epoch 2: a b"},
		{Rule: "until that one's session ends", Want: "Stable in epoch 3: b",
			Commands: "drop response of=a api=JoinGroup; " + newcomer + "; wait 1m"},
		{Rule: "a member whose LeaveGroup is lost keeps its session", Want: "Stable in epoch 1: a",
			Commands: "drop request of=a api=LeaveGroup; close a"},
	})
}

func TestAMemberThatIsCutOff(t *testing.T) {
	for _, protocol := range []string{classic, kip848} {
		scenario.Check(t, threeBrokers+"consumer a t group=g"+protocol+"; wait 10s", groupOutcome,
			[]scenario.Row{
				{Rule: "from the leader keeps its partition, and reads nothing",
					Commands: "cut a b2; produce p t; wait 2m",
					Want:     "Stable with 1: 0/0/1, read 0, reread 0, skipped 0"},
				{Rule: "it catches up afterwards",
					Commands: "cut a b2; produce p t; wait 2m; heal a b2; wait 1m",
					Want:     "Stable with 1: 1/1/1, read 1, reread 0, skipped 0"},
				{Rule: "from its coordinator loses its session, and reads on",
					Commands: "cut a b1; wait 1m; produce p t; wait 1s",
					Want:     "Empty with 0: 0/-1/1, read 1, reread 0, skipped 0"},
				{Rule: "it reads that again once it is back",
					Commands: "cut a b1; wait 1m; produce p t; wait 1s; heal a b1; wait 1m",
					Want:     "Stable with 1: 1/1/1, read 2, reread 1, skipped 0"},
				{Rule: "a coordinator that is split off stores no commit",
					Commands: "split brokers=(b1); produce p t; wait 6s; crash a; " +
						"kill b1; restart a; wait 2m",
					Want: "Stable with 1: 1/1/1, read 2, reread 1, skipped 0"},
				{Rule: "a leader that is split off sends no error, so the member stays there",
					Commands: "split brokers=(b2); wait 15s; restart p; produce p t; wait 5s",
					Want:     "Stable with 1: 0/0/1, read 0, reread 0, skipped 0"},
			})
	}
}

func TestAProbesCommitInASplitReturnsOnlyOnceItIsReplicated(t *testing.T) {
	r := sim.NewRun()
	w := scenario.Play(t, r, threeBrokers+"produce p t; consume c t group=g; split brokers=(b1)")
	stuck, began := r.Clone(), w.Now
	scenario.Play(t, r, "commit c")
	require.Greater(t, api.Span(w.Now-began), 5*api.Second, "it waits for the next coordinator")
	scenario.Play(t, r, "kill b1; wait 20s; consume c t group=g")
	require.Zero(t, w.Counters().Reread)

	scenario.Play(t, stuck, "quorum down")
	require.Equal(t, errcode.RequestTimedOut, lastCode(t, stuck, "commit c"), "nobody takes over")
}

// lastCode is the error that a command ends with.
func lastCode(t *testing.T, r *sim.Run, command string) errcode.Code {
	step, err := begin(r, command)
	require.NoError(t, err)
	return step.Events[len(step.Events)-1].Code
}

// Each result is that of Kafka 4.2.0 with its Java client.
func TestWhatAMemberKnowsDecidesWhatItReads(t *testing.T) {
	const scaleOut = "consumer a t group=g; wait 20s; alter t partitions=2; " +
		"consumer b t group=g; wait 20s; restart p; produce p t partition=1; "
	scenario.Check(t, threeBrokers, groupOutcome, []scenario.Row{
		{Rule: "the leader of a group assigns from its cached metadata",
			Commands: scaleOut + "wait 4m",
			Want:     "Stable with 2: 0/0/0 -1/-1/1, read 0, reread 0, skipped 0"},
		{Rule: "so the new partition starts at its end, after the next refresh",
			Commands: scaleOut + "wait 6m",
			Want:     "Stable with 2: 0/0/0 1/1/1, read 0, reread 0, skipped 1"},
		{Rule: "the first auto commit counts from the assignment, and a crash before it skips",
			Commands: "consumer a t group=g; wait 4s; produce p t; wait 2s; crash a; " +
				"produce p t; restart a; wait 1m",
			Want: "Stable with 1: 2/2/2, read 1, reread 0, skipped 1"},
		{Rule: "polls are served from what was fetched, even if the log has lost it",
			Commands: "produce p t count=1000; reset-offsets g t to=0; " +
				"consumer a t group=g processing=100ms; wait 20s; " +
				"delete-records t before=-1; wait 3m",
			Want: "Stable with 1: 1000/1000/1000, read 1000, reread 0, skipped 0"},
	})
	scenario.Check(t, "cluster brokers=3; topic t; producer p", groupOutcome, []scenario.Row{
		{Rule: "an assignment waits for the coordinator's dead follower to be fenced",
			Commands: "kill b3; consumer a t group=g; wait 5s; produce p t; wait 1m",
			Want:     "Stable with 1: 1/1/1, read 0, reread 0, skipped 0"},
	})
}

func TestTheOffsetsOfARemovedMemberFailItsTransaction(t *testing.T) {
	r := sim.NewRun()
	w := scenario.Play(t, r, threeBrokers+"consumer a t group=g enable.auto.commit=false; "+
		"producer x transactional.id=x; txn x init; wait 10s; poll a hang; wait 6m; txn x begin")
	require.Equal(t, errcode.UnknownMemberID, lastCode(t, r, "txn x offsets of=a"))
	require.NotEqual(t, errcode.None, lastCode(t, r, "txn x commit"), "it can only abort")
	scenario.Play(t, r, "txn x abort; wait 1s")
	require.Equal(t, "Empty with 0: -1/-1/0, read 0, reread 0, skipped 0", groupOutcome(w))
}

func groupMembers(w *world.World) string {
	g := w.Group(0, "g")
	text := fmt.Sprint(g.State(), " in epoch ", g.Epoch, ":")
	for _, s := range g.Sessions {
		text += " " + w.Name(s.Client)
	}
	return text
}
