package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lessonfile"
	"highwater/viz/draw"
)

const lostWrite = `# Is one OK enough?
cluster brokers=3
topic orders replicas=3
producer shop acks=1
traffic shop orders every=2s customers keys=3
clock 8s
slow b2 by=5s
slow b3 by=5s
clock 4s
kill b1
clock 30s`

// exporterOf opens a session's link as the page does for an image.
func exporterOf(t *testing.T, s *Session) *Session {
	exporter := open(t, Options{Sandbox: true, Chrome: Plate, Lang: "en", Motion: "full"})
	require.NoError(t, exporter.OpenLink(s.Link()))
	return exporter
}

// sharedWords are those of Share's text and of its image.
func sharedWords(t *testing.T, s *Session) map[string]string {
	do(t, s, "pause")
	return map[string]string{"Markdown": letters(s.HistoryMarkdown("")),
		"image": letters(strings.Join(drawnWords(exporterOf(t, s).HistoryImage(720)), " "))}
}

// letters drops the marks and the spaces, which differ between a card, Markdown and an image.
func letters(text string) string {
	return strings.Join(strings.Fields(strings.NewReplacer("`", "", `\`, "", "*", "").
		Replace(text)), "")
}

func TestShareHasTheCardOfEveryExample(t *testing.T) {
	answered := 0
	for _, example := range lessonfile.Examples("en") {
		s := atSandbox(t)
		edit(t, s, example.Text)
		do(t, s, "end")
		card := s.Status().Sandbox
		if card.Verdict == "" {
			continue
		}
		answered++
		for form, words := range sharedWords(t, s) {
			assert.Contains(t, words, letters(card.Verdict+card.Text), form)
		}
	}
	assert.Greater(t, answered, 5)
}

func TestShareTellsTheMomentOnDisplay(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, lostWrite)
	harm := letters(s.Status().Sandbox.Verdict)
	require.NotEmpty(t, harm)
	for form, words := range sharedWords(t, s) {
		assert.Contains(t, words, harm, form)
		assert.NotContains(t, words, letters("This is the moment"), form)
	}

	do(t, s, "rewind 4s")
	for form, words := range sharedWords(t, s) {
		assert.NotContains(t, words, harm, form)
		assert.Contains(t, words, letters("This is the moment 4 s after the start"), form)
		assert.Contains(t, words, "bob=#2", form)
		assert.NotContains(t, words, "bob=#5", form)
		assert.Contains(t, words, letters("kill b1"), "%s has all lines", form)
	}
	withSteps := strings.Join(drawnWords(exporterOf(t, s).ChosenHistoryImage(720, true)), " ")
	assert.Contains(t, withSteps, "appends")
	assert.NotContains(t, withSteps, "crashes")

	do(t, s, "begin")
	assert.NotContains(t, letters(s.HistoryMarkdown("")), harm)
}

func TestShareHasAnOpenComparisonAtItsMoment(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, lostWrite)
	do(t, s, "again acks=all")
	letRun(s, 30)
	var headlines []string
	for _, move := range []string{"pause", "rewind 4s"} {
		do(t, s, move)
		card := s.Status().Sandbox
		headlines = append(headlines, card.Verdict)
		require.Contains(t, card.Verdict, "acks=all")
		for form, words := range sharedWords(t, s) {
			assert.Contains(t, words, letters(card.Verdict+card.Text+card.News), form)
			assert.Contains(t, words, letters("Two runs are compared"), form)
		}
		assert.Equal(t, card.Verdict, exporterOf(t, s).Status().Sandbox.Verdict)
		assert.Empty(t, draw.Check(exporterOf(t, s).HistoryImage(720)))
	}
	assert.Len(t, slices.Compact(headlines), 2)
}

func TestShareKeepsTheSecretOfAComparisonThatIsToBeGuessed(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, lostWrite)
	do(t, s, "again acks=all")
	result := letters(s.Status().Sandbox.News)
	do(t, s, "guess on")
	for form, words := range sharedWords(t, s) {
		assert.Contains(t, words, letters(s.Status().Sandbox.Text), form)
		assert.NotContains(t, words, result, form)
	}
}

func TestShareOfAScenarioHasItsMomentAndItsOpenSteps(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-loss", "wait 6s", "kill b1", "wait 20s",
		"rewind 21s")
	for form, words := range sharedWords(t, s) {
		assert.Contains(t, words, letters("This is the moment 21 s"), form)
	}
	do(t, s, "end", "steps on", "steps next")
	for form, words := range sharedWords(t, s) {
		assert.Contains(t, words, "appends", form)
	}
}

func TestShareHasTheTableOfAnOpenBranch(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, "cluster brokers=1\ntopic t\nproducer p retries=0 enable.idempotence=false\n"+
		"produce p t records=(a=1)\nwait 1m")
	const failed = "|error"
	require.NotContains(t, letters(s.HistoryMarkdown("")), failed)
	do(t, s, "steps on", "steps next", "steps if=1")
	for form, words := range sharedWords(t, s) {
		assert.Contains(t, words, letters("a fault that the commands do not have"), form)
	}
	assert.Contains(t, letters(s.HistoryMarkdown("")), failed)
	short := letters(strings.Join(drawnWords(exporterOf(t, s).ChosenHistoryImage(720, false)), " "))
	assert.Contains(t, short, letters("What if"))
	assert.NotContains(t, short, letters("Times are counted"))
}

func TestSharedTextWithAVerdictOpensAsTheSameLines(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, lostWrite)
	do(t, s, "again acks=all")
	edit(t, s, s.HistoryMarkdown("https://example.org/"))
	assert.Contains(t, linesOf(s), strings.SplitN(lostWrite, "\n", 2)[1])
	assert.Empty(t, s.run().Home().Played.Skipped)
}
