package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheGeneratedFilesAreCurrent(t *testing.T) {
	table, err := os.ReadFile("../views.txt")
	require.NoError(t, err)
	files, err := parse(string(table))
	require.NoError(t, err)
	var paths []string
	for _, f := range files {
		path := filepath.Join("..", f.name)
		want, err := f.source()
		require.NoError(t, err)
		got, err := os.ReadFile(path)
		require.NoError(t, err)
		assert.Equal(t, string(want), string(got), "run go generate ./core/eventview")
		paths = append(paths, path)
	}
	present, err := filepath.Glob("../*_gen.go")
	require.NoError(t, err)
	assert.ElementsMatch(t, paths, present)
}

func TestAFaultyTableIsRejectedWithItsLine(t *testing.T) {
	for table, want := range map[string]string{
		"Sent read: x":                    "views.txt:1: expected [NAME]",
		"[a]\nSent: x":                    "views.txt:2: expected NAME USE",
		"[a]\nSent write: x":              `views.txt:2: unknown use "write"`,
		"[a]\n  A Size":                   "views.txt:2: expected STORAGE NAME",
		"[a]\nSent read: x\n  A X\n  A Y": "views.txt:4: Sent has two names for A",
	} {
		_, err := parse(table)
		assert.ErrorContains(t, err, want)
	}
}
