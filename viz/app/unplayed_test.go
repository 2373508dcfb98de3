package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNothingIsWrittenIntoThePictureWhileItsLinesAreRefused(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "kill b1", "pause")
	pictured := linesOf(s)
	err := s.OpenLesson(Source{Name: "typed", Text: pictured + "\nkil b2"})
	require.Error(t, err)
	s.NoteEdits(true, s.LineErrors(err))
	assert.Regexp(t, `Correct or delete line \d+ first.*kil`, s.Unplayed())

	for _, press := range []string{"do kill b3", "wait 10s", "add broker", "undo", "skip fencing",
		"kafka-topics --create --topic other"} {
		assert.Error(t, s.Do(press), press)
		assert.Equal(t, pictured, linesOf(s), press)
		assert.Equal(t, s.Unplayed(), s.Status().Sandbox.Text, press)
	}

	edit(t, s, pictured+"\nkill b2")
	assert.Empty(t, s.Unplayed())
	do(t, s, "do kill b3")
	assert.Contains(t, linesOf(s), "kill b2\nkill b3")
}

func TestTakingAnEditBackFreesThePicture(t *testing.T) {
	s := atSandbox(t)
	s.NoteEdits(true, nil)
	assert.ErrorContains(t, s.Do("do kill b3"), "have not run yet")
	s.NoteEdits(false, nil)
	assert.NotContains(t, s.Status().Sandbox.Text, "have not run yet")
	do(t, s, "do kill b3")
}
