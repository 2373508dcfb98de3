//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/view"
)

// cuesOf returns the cue at each stop of a lesson about an election.
func cuesOf(t *testing.T, stops ...string) (cues []view.Cue) {
	text := "lesson id=x screen=replicas\nru: Урок\n\ncluster brokers=2\n\ntopic t replicas=2\n\n"
	for _, stop := range stops {
		text += "elect t next\n\nwait 1s\n\n" + stop + "\n\n"
	}
	s, err := New(Options{Texts: assets.Texts, Motion: "none", Lessons: []Source{{"x", text}}})
	require.NoError(t, err)
	for i := range stops {
		cues = append(cues, s.cue(s.run(), s.run().StopBeat(i)))
	}
	return cues
}

func TestDeclaredPartsLastUntilTheyAreHidden(t *testing.T) {
	cues := cuesOf(t, "say at=a subject=all\nen: The leader epoch changes.",
		"say at=b show=(epochs)\nru: Эпоха.",
		"say at=c\nru: Дальше.", "say at=d hide=(epochs, table)\nru: Конец.")
	assert.False(t, cues[0].Parts.Shows("epochs"), "the caption's words do not count")
	assert.True(t, cues[1].Parts.Shows("epochs") && cues[1].Parts.Wants("epochs"))
	assert.True(t, cues[2].Parts.Shows("epochs") && !cues[2].Parts.Wants("epochs"))
	assert.False(t, cues[3].Parts.Shows("epochs"))
}

func TestALessonWithoutSubjectsHasEveryPartThatItDoesNotHide(t *testing.T) {
	cues := cuesOf(t, "say at=a\nen: An election.", "say at=b hide=(epochs, table)\nen: Another.")
	assert.True(t, cues[0].Subject.All)
	assert.True(t, cues[0].Parts.Shows("epochs") && !cues[0].Parts.Wants("epochs"))
	assert.False(t, cues[1].Parts.Shows("epochs") || cues[1].Parts.Shows("table"))
	assert.True(t, cues[1].Parts.Shows("watermarks"))
}

func TestTheFullPictureHasEveryRecordAndKeepsTheOutcome(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	do(t, s, "lesson transactions", "seek stop=fenced")
	assert.NotContains(t, stageTexts(s, stageSizes[0]), "carol")
	do(t, s, "picture full")
	assert.Subset(t, stageTexts(s, stageSizes[0]),
		[]string{"carol", "leader epoch 0", "Zombie rejected"})
}

func TestACaptionNamesNoPart(t *testing.T) {
	cues := cuesOf(t, "say at=a\nen: An election.", "say at=b\nen: The leader epoch; a tombstone.")
	assert.False(t, cues[0].Parts.Wants("epochs"))
	assert.Equal(t, cues[0].Parts, cues[1].Parts)
}
