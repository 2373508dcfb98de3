//go:build full

package app

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/internal/course/published"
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
			released, err := published.Lesson(id, 6) // its tasks have no moves
			require.NoError(t, err)
			require.NoError(t, s.openVersion(released, "", nil))
			do(t, s, "seek stop=free")
			for _, script := range strings.Split("\n"+string(text), "\ntask ")[1:] {
				retell(t, s, strings.Split(strings.TrimSpace(script), "\n"))
			}
		})
	}
}
