package site

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
)

// TestQuietLessonsSayTheSame: they are shorter, and nothing of what is told or done is missing.
func TestQuietLessonsSayTheSame(t *testing.T) {
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		short := quiet(string(text))
		assert.Less(t, len(short), len(text), name)
		whole, err := lesson.Parse(name, text)
		require.NoError(t, err)
		told, err := lesson.Parse(name, []byte(short))
		require.NoError(t, err, name)
		require.Len(t, told.Blocks, len(whole.Blocks), name)
		for i := range told.Blocks {
			a, b := whole.Blocks[i], told.Blocks[i]
			assert.Equal(t, a.Text, b.Text, name)
			assert.Equal(t, a.Says, b.Says, name)
		}
	}
}
