package app

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func sandboxSource(t *testing.T) string {
	text, err := fs.ReadFile(assets.Lessons(), "sandbox.lesson")
	require.NoError(t, err)
	return string(text)
}

func openOwn(t *testing.T, text string) *Session {
	s := open(t, Options{Chrome: Canvas})
	require.NoError(t, s.OpenLesson(Source{Name: "own.lesson", Text: text}))
	return s
}

func checkLossChallenge(t *testing.T, s *Session, variant, next string) {
	start := s.playhead.World().Now
	perform(t, s, "2s")
	assert.Greater(t, s.playhead.World().Now, start, "the clock runs")
	perform(t, s, "add broker; menu * scenarios")
	assert.Contains(t, s.Status().Menu.Items, MenuItem{ID: variant, Line: "variant " + variant,
		Label: "Challenge: Lose an acknowledged write"})
	perform(t, s, "menu; variant "+variant+"; "+solutions["loss"])
	assert.True(t, s.solved())
	assert.Equal(t, "variant "+next, s.questControls()[0].Line)
	perform(t, s, "fix; end")
	requireFixHelps(t, s)
}

func TestSandboxWorksUnderOtherNames(t *testing.T) {
	rename := strings.NewReplacer("id=sandbox", "id=workshop", "challenge-", "puzzle-")
	s := openOwn(t, rename.Replace(sandboxSource(t)))
	checkLossChallenge(t, s, "puzzle-loss", "puzzle-duplicate")
}

// undeclared is the sandbox without anything that its first release could not declare.
func undeclared(t *testing.T) string {
	text := regexp.MustCompile(`(?ms)^(remedy|feedback|section|incident) .*?(\n\n|\z)| clock=running| remedy=\w+`).
		ReplaceAllString(sandboxSource(t), "")
	return strings.ReplaceAll(text, " challenge scene=", " scene=")
}

func TestSavedCopyOfTheReleasedSandbox(t *testing.T) {
	checkLossChallenge(t, openOwn(t, undeclared(t)), "challenge-loss", "challenge-duplicate")

	s := openOwn(t, strings.Replace(undeclared(t), "id=sandbox", "id=copy", 1))
	assert.False(t, s.run().Live(), "under another id, its clock never ran")
}

func TestStandardRemediesAreThoseOfTheSandbox(t *testing.T) {
	standard, err := os.ReadFile("replay/standard.txt")
	require.NoError(t, err)
	assert.Equal(t, operate(t, "pause").playhead.Run.Stops[0].Remedies,
		openOwn(t, string(standard)).playhead.Run.Stops[0].Remedies)
}

func TestChallengeFromTheManual(t *testing.T) {
	manual, err := os.ReadFile("../../docs/reference/machines.md")
	require.NoError(t, err)
	example := regexp.MustCompile("(?s)```\n(lesson id=outage .*?)```").FindSubmatch(manual)
	require.NotNil(t, example)
	s := openOwn(t, string(example[1]))
	perform(t, s, "traffic app orders stop; 2s; kill b1; 14s")
	assert.Contains(t, openGoal(t, s).Feedback, "had already copied")
	perform(t, s, "undo; undo; play; cut b1 b2; 3s; kill b1; 14s")
	require.True(t, s.solved())
	assert.Empty(t, s.questControls(), "there is no next challenge")
	perform(t, s, "fix; 13s")
	assert.Contains(t, s.caption(), "In the end: *nothing lost")
	assert.Contains(t, s.Frame(1440, 620).String(), "With acks=all")
}

// It has one language, no variants and no remedies, and more producers than the sandbox allows.
func TestSmallestLiveScenario(t *testing.T) {
	text := "lesson id=small screen=cluster clock=running\nru: Кластер\n\n" +
		"cluster brokers=3 latency=300ms\ntopic orders replicas=3\nproducer app acks=1\n"
	for _, name := range strings.Split("a b c d e f", " ") {
		text += "producer " + name + "\n"
	}
	s := openOwn(t, text+"traffic app orders every=1s\nsandbox at=free\nru: Ломайте.\n")
	assert.Equal(t, "Ломайте.", s.caption())
	perform(t, s, "menu * scenarios")
	assert.Len(t, s.Status().Menu.Items, 1, "only the user's own cluster")
	assert.Empty(t, s.Status().Incident.Starters)
	assert.Error(t, s.Do("add producer"))
	perform(t, s, "5s; "+solutions["loss"]+"; fix; 13s; lang en")
	assert.Contains(t, s.caption(), "The runs part at 0:15.")
	perform(t, s, "end")
	requireFixHelps(t, s)
}
