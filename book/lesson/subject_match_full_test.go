//go:build full

package lesson

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestEverySubjectOfTheBuiltInLessonsMatches(t *testing.T) {
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		l, err := Load(name, text)
		require.NoError(t, err)
		variants := []string{""}
		for _, v := range l.Variants[min(1, len(l.Variants)):] {
			variants = append(variants, v.ID)
		}
		for _, variant := range variants {
			run, err := l.Play(variant, nil)
			require.NoError(t, err)
			for _, warning := range run.Warnings {
				assert.NotContains(t, warning.Error(), "subject=", variant)
			}
		}
	}
}
