package main

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestPageShowsOnlyChanges(t *testing.T) {
	dir := fstest.MapFS{}
	for name, text := range map[string]string{
		"before/same/en.svg": "a", "after/same/en.svg": "a",
		"before/edited/en.svg": "a", "after/edited/en.svg": "b",
		"before/edited/en.txt": "old", "after/edited/en.txt": "<new>",
		"before/removed/en.svg": "a", "after/added/en.svg": "a",
	} {
		dir[name] = &fstest.MapFile{Data: []byte(text)}
	}
	changes, err := changedStops(dir)
	require.NoError(t, err)
	require.Equal(t, []change{
		{Name: "added", Images: []pair{{"en.svg", "", "after/added/en.svg"}}},
		{Name: "edited", Captions: []pair{{"en.txt", "old", "<new>"}},
			Images: []pair{{"en.svg", "before/edited/en.svg", "after/edited/en.svg"}}},
		{Name: "removed", Images: []pair{{"en.svg", "before/removed/en.svg", ""}}},
	}, changes)

	name := filepath.Join(t.TempDir(), "index.html")
	require.NoError(t, writePage(name, request{base: "HEAD"}, changes))
	page, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Contains(t, string(page), `src="before/edited/en.svg"`)
	require.Contains(t, string(page), "&lt;new&gt;")
}

func TestStoryboardHasEveryStopInOrder(t *testing.T) {
	dir := fstest.MapFS{
		"before/stops.txt": {Data: []byte("same removed")},
		"after/stops.txt":  {Data: []byte("same added")},
	}
	for _, stop := range []string{"before/same", "after/same", "before/removed", "after/added"} {
		dir[stop+"/stop.png"] = &fstest.MapFile{Data: []byte("a")}
	}
	stops, err := storyboard(dir)
	require.NoError(t, err)
	var names []string
	for _, stop := range stops {
		names = append(names, stop.Name)
	}
	require.Equal(t, []string{"same", "added", "removed"}, names)
}
