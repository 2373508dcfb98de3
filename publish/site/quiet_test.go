package site

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

// TestQuietLessonsSayTheSame: they lack comments and output, and nothing that is told or done.
func TestQuietLessonsSayTheSame(t *testing.T) {
	names, err := filepath.Glob("../../assets/lessons/*.lesson")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		short := quiet(string(text))
		assert.NotContains(t, "\n"+short, "\n#", name)
		whole, err := lesson.Parse(name, text)
		require.NoError(t, err)
		told, err := lesson.Parse(name, []byte(short))
		require.NoError(t, err, name)
		require.Len(t, told.Blocks, len(whole.Blocks), name)
		for i := range told.Blocks {
			a, b := whole.Blocks[i], told.Blocks[i]
			assert.Equal(t, a.Text, b.Text, name)
			assert.Empty(t, b.Output, name)
			assert.Equal(t, a.Says, b.Says, name)
		}
	}
}
