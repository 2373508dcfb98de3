//go:build full

package main

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/lesson"
	"highwater/internal/testutil/released"
)

func TestReleasedNames(t *testing.T) {
	// The first directory's names are repeated in the second, with their former names.
	byLesson := map[string][]released.Lesson{}
	for _, row := range released.Read[released.Lesson](t, "names.json", released.Dirs[1:]...) {
		byLesson[row.Lesson] = append(byLesson[row.Lesson], row)
	}
	for id, releases := range byLesson {
		t.Run(id, func(t *testing.T) {
			l, err := openLesson(id)
			require.NoError(t, err)
			played := map[string][]lesson.Stop{}
			for _, want := range releases {
				checkReleasedNames(t, l, want, played)
			}
		})
	}
}

// checkReleasedNames plays only the variants whose stops are not in played yet.
func checkReleasedNames(t *testing.T, l *lesson.Lesson, want released.Lesson,
	played map[string][]lesson.Stop) {
	namelessDefault := len(want.Variants) == len(want.Unlisted) && len(l.Variants) > 0 &&
		l.Variants[0].ID == ""
	if len(want.Variants) == 0 || namelessDefault {
		want.Variants = append(want.Variants, "")
	} else {
		assert.Equal(t, want.Variants[0], l.Variants[0].ID, "the default variant")
	}
	for _, variant := range want.Variants {
		if played[variant] == nil {
			_, stops, err := l.Run(variant)
			require.NoError(t, err)
			played[variant] = stops
		}
		for _, name := range slices.Concat(want.Stops, want.Former) {
			named := func(s lesson.Stop) bool { return s.Named(name) }
			assert.True(t, slices.ContainsFunc(played[variant], named),
				"%s: stop %s", variant, name)
		}
	}
	for name, values := range want.Params {
		for _, value := range values {
			_, err := l.Settings("", []lesson.Setting{{Name: name, Value: value}})
			assert.NoError(t, err)
		}
	}
}

func TestReleasedInvocations(t *testing.T) {
	for _, dir := range released.Dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) { checkInvocations(t, dir) })
	}
}
