package app

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/lesson"
)

// TestRetellingALessonSolvesItsTask plays testdata/retold/LESSON.txt through the menus. A line
// "task NAME" begins a task that repeats its lesson. Each "# STOP: words" quotes that stop, and the
// commands under it are what those words tell a reader to do.
func TestRetellingALessonSolvesItsTask(t *testing.T) {
	files, err := filepath.Glob("testdata/retold/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	s := open(t, Options{Motion: "none", Lang: "en"})
	for _, file := range files {
		id := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(id, func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			do(t, s, "lesson "+id, "seek stop=free")
			for _, script := range strings.Split("\n"+string(text), "\ntask ")[1:] {
				retell(t, s, strings.Split(strings.TrimSpace(script), "\n"))
			}
		})
	}
}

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
