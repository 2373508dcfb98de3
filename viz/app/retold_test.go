package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/lesson"
)

// retell performs a task's lines, of which the first is its name.
func retell(t *testing.T, s *Session, lines []string) {
	task := s.openTask()
	require.NotNil(t, task)
	require.Equal(t, strings.TrimSpace(lines[0]), task.ID, "the open task")
	quoted := false
	for _, text := range lines[1:] {
		text = strings.TrimSpace(text)
		if quote, isQuote := strings.CutPrefix(text, "# "); isQuote {
			id, words, _ := strings.Cut(quote, ": ")
			stop := s.run().FindStop(id)
			require.GreaterOrEqual(t, stop, 0, quote)
			assert.Contains(t, told(&s.run().Stops[stop]), plainSpaces(words))
			quoted = true
		} else if text != "" {
			require.True(t, quoted, "no stop tells `%s`", text)
			useMenus(t, s, text)
		}
	}
	for _, goal := range s.goals() {
		assert.True(t, goal.Done || goal.ID != task.ID, "%s: %s", task.ID, goal.Feedback)
	}
}

// told is what a stop says in English.
func told(stop *lesson.Stop) string {
	text := stop.Watch.EN + " " + stop.Say.EN
	if stop.Ask != nil {
		text += " " + stop.Ask.Ask.EN
	}
	return plainSpaces(text)
}

func plainSpaces(text string) string { return strings.Join(strings.Fields(plain(text)), " ") }
