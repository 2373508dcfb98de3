//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/search"
	"highwater/explain/sweep"
	"highwater/sim/check"
	"highwater/viz/draw"
)

// runQuest does for a session what a worker of the page does.
func runQuest(t *testing.T, s *Session, states int) {
	q := s.Status().Quest
	require.NotNil(t, q)
	faults, err := search.ParseFaults("stop=1")
	require.NoError(t, err)
	f, err := search.New(q.Setup, search.Options{Invariants: []string{q.Invariant}, Faults: faults,
		States: states})
	require.NoError(t, err)
	for over := false; !over; {
		over = f.Work(500)
		p := f.Progress()
		s.Searched(Trail{ID: q.ID, Worlds: p.States, Lines: p.Steps, Over: over,
			Found: f.Story()})
	}
}

// TestWhoBreaksItIsTold: without a search, and until the lesson is played otherwise.
func TestWhoBreaksItIsTold(t *testing.T) {
	s := open(t, Options{})
	require.NoError(t, s.Do("lesson deleted-comes-back"))
	idle := s.say("find.title")
	require.NoError(t, s.Do("end"))
	do(t, s, "wait 1s", "experiment on")
	assert.Equal(t, idle, s.Status().QuestTitle, "the lesson itself had broken it")
	do(t, s, "future", "seek stop=guess", "wait 1s", "start b3", "wait 1m")
	assert.Equal(t, s.say("find.broke", "n", 3), s.Status().QuestTitle)
	require.NoError(t, s.Do("variant coordinated"))
	assert.Equal(t, idle, s.Status().QuestTitle)
}

// TestHowOftenItHappens: many random histories take the stage as bars, and each bar plays one of
// them, in which the deleted is back.
func TestHowOftenItHappens(t *testing.T) {
	s := open(t, Options{})
	require.NoError(t, s.Do("lesson deleted-comes-back"))
	require.NoError(t, s.Do("sweep"))
	q := s.Status().Quest
	study := sweep.Named(q.Study)
	tally := study.NewTally()
	for range 8 {
		require.NoError(t, study.Next(&tally))
		s.Searched(Trail{ID: q.ID, Odds: &tally, Over: tally.Runs == 8})
	}
	f := s.Frame(1440, 900)
	bars := 0
	for i := range f.Hits {
		if strings.HasPrefix(f.Hits[i].Line, "roll ") {
			bars++
		}
	}
	assert.Equal(t, len(study.Values), bars)
	assert.Empty(t, draw.Check(f))
	last := len(study.Values) - 1
	require.NotZero(t, tally.Broken[last], "four days away, and nothing was ever lost")
	require.NoError(t, s.Do("roll "+itoa(last+1)))
	assert.Contains(t, s.Status().QuestTitle, "You broke the invariant")
	require.NoError(t, s.Do("sweep"), "a look back at the bars")
	assert.NotNil(t, s.odds())
}

// TestASearchAtItsMemoryBudgetReportsTheLastWholeDepth and does not say that there is no violation.
func TestASearchAtItsMemoryBudgetReportsTheLastWholeDepth(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "lesson stuck-lso", "find")
	s.Searched(Trail{ID: s.Status().Quest.ID, Worlds: 5000, Lines: 6, Over: true, StoppedAtMB: 256})
	assert.Nil(t, s.Status().Quest)
	assert.Equal(t, "Stopped at the 256 MB memory budget. Checked only up to 5 commands",
		s.Status().QuestTitle)
}

// TestASearchCanBeStopped: what still comes of it counts no more.
func TestASearchCanBeStopped(t *testing.T) {
	s := open(t, Options{})
	require.NoError(t, s.Do("lesson stuck-lso"))
	require.NoError(t, s.Do("find"))
	q := *s.Status().Quest
	require.NoError(t, s.Do("find"))
	require.Nil(t, s.Status().Quest)
	s.Searched(Trail{ID: q.ID, Worlds: 5, Found: []string{"cluster"}})
	assert.Nil(t, s.Status().Fork)
	require.NoError(t, s.Do("find"))
	assert.NotEqual(t, q.ID, s.Status().Quest.ID)
	s.Searched(Trail{ID: s.Status().Quest.ID, Failed: true})
	assert.Nil(t, s.Status().Quest)
	assert.NotEmpty(t, s.Status().QuestTitle)
}

// TestAShorterStoryIsPlayed: a search in a lesson ends with the learner's own future, from the
// first line on, in which the same breaks; where the replicas agree it ends with the number of
// worlds.
func TestAShorterStoryIsPlayed(t *testing.T) {
	s := open(t, Options{})
	require.NoError(t, s.Do("lesson segments"))
	require.Error(t, s.Do("find"))
	require.Nil(t, s.Status().Quest, "segments has nothing to look for")
	require.NotEmpty(t, s.Status().Console.Error)
	require.NoError(t, s.Do("lesson deleted-comes-back"))
	home := s.run().Timeline.Len()
	require.NoError(t, s.Do("find"))
	runQuest(t, s, 0)
	st := s.Status()
	require.Nil(t, st.Quest)
	require.NotNil(t, st.Fork)
	assert.Less(t, s.run().Timeline.Len(), home)
	broken := check.All(s.run().World(s.run().Timeline.Len()))
	require.NotEmpty(t, broken)
	assert.Equal(t, check.SameTable, broken[0].Name)

	link := s.Status().Link
	other := open(t, Options{})
	require.NoError(t, other.OpenLink(link))
	assert.Equal(t, link, other.Status().Link)

	require.NoError(t, s.Do("future"))
	require.NoError(t, s.Do("variant coordinated"))
	require.NoError(t, s.Do("find"))
	runQuest(t, s, 3000)
	st = s.Status()
	assert.Nil(t, st.Fork)
	assert.Contains(t, st.QuestTitle, "3")
}
