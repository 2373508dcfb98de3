//go:build full

package article

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
)

// stored returns the text of each file of the releases that matches a pattern.
func stored(t *testing.T, pattern string) map[string]string {
	names, err := filepath.Glob("../../tests/testdata/released/*/" + pattern)
	require.NoError(t, err)
	require.NotEmpty(t, names)
	texts := map[string]string{}
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		texts[name] = string(text)
	}
	return texts
}

// builder checks posts in shared sessions.
func builder(t *testing.T) func(name, post string) {
	o := allLessons(t)
	o.NoWarnings, o.Sessions = true, &Sessions{}
	return func(name, post string) {
		d, err := Parse(name, []byte(post))
		require.NoError(t, err)
		assert.NoError(t, d.Check(o))
	}
}

func blockFor(keys string) string {
	var lines []string
	for key, value := range link.MustParse(keys).All() {
		lines = append(lines, key+": "+value)
	}
	return blockOf(lines...)
}

func TestEveryStoredChapterBuilds(t *testing.T) {
	build := builder(t)
	for name, text := range stored(t, "chapters/*.md") {
		build(name, text)
	}
}

// A row of stories.txt has a figure's keys, and then its stops.
func TestEveryStoredSceneBuildsWithALinkToEachStop(t *testing.T) {
	build, posts := builder(t), map[string]bool{}
	for _, text := range stored(t, "stories.txt") {
		for row := range strings.Lines(text) {
			columns := strings.Split(row, " | ")
			post := blockFor(columns[0])
			for stop := range strings.FieldsSeq(columns[1]) {
				if link.MustParse(columns[0]).Has("scene") {
					post += "\n[A](#at=" + stop + ")\n"
				}
			}
			if !posts[post] {
				build(columns[0], post)
			}
			posts[post] = true
		}
	}
}

func TestEveryStoredObjectCanBeATerm(t *testing.T) {
	build := builder(t)
	for _, text := range stored(t, "objects.json") {
		var rows []struct{ Figure, Objects string }
		require.NoError(t, json.Unmarshal([]byte(text), &rows))
		for _, row := range rows {
			post := blockFor("lesson=" + row.Figure)
			for object := range strings.FieldsSeq(row.Objects) {
				post += "\n[A](#object=" + object + ")\n"
			}
			build(row.Figure, post)
		}
	}
}
