package app

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lessonfile"
	"highwater/core/api"
)

const challengeLink = "#lesson=sandbox&variant=challenge-loss"

func inChallenge(t testing.TB) (s *Session, start string) {
	s = atSandbox(t)
	do(t, s, "link "+challengeLink, "pause")
	return s, linesOf(s)
}

func rewindBy(s *Session, span api.Span) string {
	return fmt.Sprint("rewind ", s.playhead.World().Now.Since()-span)
}

// reopened opens a session's link in another, as a reload does.
func reopened(t testing.TB, s *Session) *Session {
	t.Helper()
	other := open(t, Options{Sandbox: true, Chrome: Canvas, Lang: "en", Motion: "full"})
	require.NoError(t, other.OpenLink(s.Link()))
	return other
}

func TestAnEditOfAScenarioKeepsItsTaskAndTheTypedText(t *testing.T) {
	for _, variant := range []string{"challenge-loss", "drill"} {
		s := atSandbox(t)
		require.NoError(t, s.OpenLink("#lesson=sandbox&variant="+variant))
		require.NoError(t, s.Do("play"))
		letRun(s, 2)
		require.NoError(t, s.Do("pause"))
		goals, actions := s.Status().Goals, s.Status().TaskActions
		typed := linesOf(s) + "\n# my note\n\nstart b1\nkill b2"
		edit(t, s, typed)
		assert.Equal(t, variant, s.run().GoalRun().Variant)
		assert.Equal(t, typed, linesOf(s))
		assert.Len(t, s.Status().Goals, len(goals))
		assert.Equal(t, actions, s.Status().TaskActions)
		isSkipped := func(n lessonfile.Note) bool { return n.IsSkipped }
		skipped := slices.IndexFunc(s.Status().History.Notes, isSkipped)
		require.GreaterOrEqual(t, skipped, 0, variant)
		assert.Equal(t, strings.Count(typed, "\n"), s.Status().History.Notes[skipped].Line)

		require.NoError(t, s.Do("do kill b3"))
		assert.Equal(t, typed+"\nkill b3", linesOf(s))
	}
}

func TestAChallengesUnchangedLinesOpenAsAHistoryWithItsTask(t *testing.T) {
	s, start := inChallenge(t)
	goals := s.Status().Goals
	edit(t, s, start)
	assert.Equal(t, start, linesOf(s))
	assert.Equal(t, goals, s.Status().Goals)
}

func TestUndoAndRedoBringBackEachEditOfAChallenge(t *testing.T) {
	s, start := inChallenge(t)
	texts := []string{start, start + "\n# only a note", start + "\n# why\nkill  b2\nwait 3s",
		start + "\nkill b3\nwait 3s"}
	for _, text := range texts[1:] {
		edit(t, s, text)
		assert.Zero(t, s.Status().History.Line, "an edit is no press")
	}
	for _, text := range slices.Backward(texts[:len(texts)-1]) {
		do(t, s, "undo")
		assert.Equal(t, text, linesOf(s))
	}
	for _, text := range texts[1:] {
		do(t, s, "redo")
		assert.Equal(t, text, linesOf(s))
	}
}

func TestAChallengeThatIsChosenAgainHasItsOwnLines(t *testing.T) {
	for _, again := range []string{"link " + challengeLink, "variant challenge-loss"} {
		s, start := inChallenge(t)
		edit(t, s, start+"\n# an old note\nstart b1")
		do(t, s, again, "pause")
		assert.Equal(t, start, linesOf(s), again)
		assert.Empty(t, s.Status().History.Notes, again)
	}
}

func TestTheLinkOfAChallengeHasItsTypedTextAndItsTask(t *testing.T) {
	for _, typed := range []string{"\n# only a note", "\nstart b1\n\nkill  b2\n# why",
		"\nkill b2\nclock 5s\n# by now it is fenced", "\nclock 2500ms\n# a pause"} {
		s, start := inChallenge(t)
		edit(t, s, start+typed)
		for _, command := range []string{"pause", rewindBy(s, api.Second), "end", "wait 2s",
			"do produce shop orders count=1"} {
			do(t, s, command, "pause")
			other := reopened(t, s)
			assert.True(t, strings.HasPrefix(linesOf(other), start+typed), linesOf(other))
			assert.Equal(t, s.Status().History.Notes, other.Status().History.Notes, command)
			assert.Equal(t, s.Status().Goals, other.Status().Goals, command)
			assert.Equal(t, s.Status().Clock, other.Status().Clock, command)
		}
	}
}

func TestSeededEditsAndPressesInAScenarioSurviveUndoAndALink(t *testing.T) {
	const games, actions = 6, 6
	for seed := range uint64(games) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := atSandbox(t)
			u := randomUser{t, s, rand.New(rand.NewPCG(seed, 2))}
			u.do("link #lesson=sandbox&variant=" + oneOf(u, "challenge-loss", "defaults"))
			u.do("pause")
			for i := range actions {
				before := linesOf(s)
				if u.rand.IntN(3) == 0 {
					u.do("do produce shop orders count=1")
				} else {
					typed := oneOf(u, "kill  b2", "start b2", "wait 2s", "clock 1500ms", "")
					text := fmt.Sprint(before, "\n", typed, "\n# note ", i)
					edit(t, s, text)
					require.Equal(t, text, linesOf(s))
				}
				u.do("play")
				letRun(s, u.rand.IntN(3))
				do(t, s, "pause", "end")
				after := linesOf(s)
				require.True(t, strings.HasPrefix(after, before), "%s\n\n%s", before, after)
				require.Equal(t, after, linesOf(reopened(t, s)))
				u.do("undo")
				require.Equal(t, before, linesOf(s))
				u.do("redo")
			}
		})
	}
}

func TestAChallengeKeepsItsDescriptionUntilAVerdict(t *testing.T) {
	const description = "Make the cluster lose an acknowledged record."
	s, _ := inChallenge(t)
	assert.Equal(t, 1, strings.Count(cardWords(s), description))
	do(t, s, "do slow b2 by=5s", "do slow b3 by=5s", "do wait 3s")
	assert.Contains(t, s.Status().Sandbox.News, description)
	do(t, s, "do kill b1", "do wait 15s")
	assert.NotContains(t, cardWords(s), description)
}

// The stage is that of a window of 760×460, in which the verdict stands beside the picture.
func TestALowStageKeepsTheConsumerOfAChallenge(t *testing.T) {
	s := atSandbox(t)
	require.NoError(t, s.OpenLink("#lesson=sandbox&variant=challenge-lso"))
	assert.Contains(t, buttonsIn(s.Frame(510, 416)), "do close billing-1")
}
