package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
)

func TestATransitionsSheetShowsItsMotion(t *testing.T) {
	s, err := newSession(app.Options{Start: "basics", Chrome: app.Canvas, Motion: "full"})
	require.NoError(t, err)
	sheet := func(from, to float64) string {
		dir := t.TempDir()
		require.NoError(t, renderTransition(s, dir, from, to))
		assert.FileExists(t, filepath.Join(dir, "transition-desktop.png"))
		body, err := os.ReadFile(filepath.Join(dir, "transition-phone.png"))
		require.NoError(t, err)
		return string(body)
	}
	first, second := s.Status().Stops[0].Beat, s.Status().Stops[1].Beat
	assert.False(t, sheet(first, second) == sheet(first, first), "nothing moves")
}
