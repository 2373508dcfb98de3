package app

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/cluster"
)

func openGoal(t *testing.T, s *Session) Goal {
	for _, goal := range s.Status().Goals {
		if !goal.Done {
			return goal
		}
	}
	require.Fail(t, "the challenge is solved")
	return Goal{}
}

const (
	deleteCarol      = "send shop accounts records=(carol)"
	missDelete       = "stop b3; " + deleteCarol
	openTransaction  = "txn bank begin; send bank orders; 4s"
	failOver         = "mirror a-to-b stop topics=(orders)"
	failOverCaughtUp = "traffic shop orders stop; 5s; " + failOver
	isolateLeader    = "cut b1 b2; cut b1 b3; cut b1 shop; cut b1 ctl; 3s"
)

// The loss is counted some seconds after the failover, by when other commands may have followed.
func TestUndoLeadsBackToBeforeTheFatalCommand(t *testing.T) {
	s := operate(t, "variant challenge-failover; add consumer; 2s")
	before := s.playhead.World().Hash()
	assert.ErrorContains(t, s.Do(undoFatalLine), "No command has made a task impossible")
	perform(t, s, failOver+"; 300ms; add broker; 10s; restart shop on=2; 5s")
	for _, session := range []*Session{requireLinkReopens(t, s), s} {
		goal := openGoal(t, session)
		assert.Contains(t, goal.Feedback, "can no longer be completed")
		assert.Contains(t, goal.Feedback, "Mirroring is asynchronous")
		perform(t, session, goal.UndoLine)
		assert.Equal(t, before, session.playhead.World().Hash())
		assert.Empty(t, openGoal(t, session).Feedback)
		perform(t, session, solutions["failover"])
		assert.True(t, session.solved())
	}
}

// Whatever the learner does, the names and numbers of the loss challenge's feedback are right.
func TestLossFeedbackHoldsAfterRandomActions(t *testing.T) {
	moves := strings.Split("kill b1,kill b2,stop b1,stop b3,start b1,start b2,start b3,"+
		"cut b1 shop,cut b2 shop,heal b1 shop,cut b1 b3,restart shop acks=all,"+
		"restart shop acks=1", ",")
	elected, checked := regexp.MustCompile(`broker (\d) (already had|has) every`), 0
	for seed := range uint64(6) {
		random, s := rand.New(rand.NewPCG(seed, 0)), operate(t, "variant challenge-loss")
		for i := 0; i < 8 && !s.solved(); i++ {
			if s.Do(moves[random.IntN(len(moves))]) != nil {
				continue
			}
			perform(t, s, "wait 12s")
			w, feedback := s.playhead.World(), s.goals()[0].Feedback
			leader := cluster.PartitionOf(w, cluster.FirstTopic(w), 0).Leader
			if named := elected.FindStringSubmatch(feedback); named != nil {
				checked++
				assert.Equal(t, cluster.Number(leader), named[1])
				assert.Zero(t, w.Counters().Lost)
			}
			assert.Equal(t, leader == 0 && !s.solved(), strings.Contains(feedback, "no leader"))
		}
	}
	assert.GreaterOrEqual(t, checked, 3)
}

const rightNowWait = "Right, now wait"

// waitUntilSolved demands that the open task asks for patience for as long as it needs it.
func waitUntilSolved(t *testing.T, s *Session) {
	for i := 0; i < 60 && !s.solved(); i++ {
		require.Contains(t, openGoal(t, s).Feedback, rightNowWait)
		perform(t, s, "wait 10s")
	}
	requireClosingSentence(t, s)
}

func requireClosingSentence(t *testing.T, s *Session) {
	goals := s.goals()
	require.True(t, s.solved())
	require.Contains(t, goals[len(goals)-1].Result, "Solved.")
}

func TestQuorumChallengeAsksToWait(t *testing.T) {
	for _, wrong := range []string{"kill b3", "quorum down", "quorum down; kill b1; kill b3"} {
		s := operate(t, "variant challenge-quorum; "+wrong+"; 1s")
		assert.NotContains(t, openGoal(t, s).Feedback, rightNowWait, wrong)
	}
	s := operate(t, "variant challenge-quorum; quorum down; kill b3; 1s")
	assert.Contains(t, openGoal(t, s).Feedback, rightNowWait)
	perform(t, s, "wait 50s; quorum up; wait 15s")
	requireClosingSentence(t, s)
}
