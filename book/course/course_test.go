package course

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestEveryLessonIsOnARoute(t *testing.T) {
	names := assets.LessonNames()
	assert.True(t, Builtin().Within(func(id string) bool { return slices.Contains(names, id) }))
	for _, id := range names {
		assert.Equal(t, id == Sandbox, Builtin().Of(id, "") == nil, id)
	}
}

func TestAChapterListsTheLessonsOfItsFigures(t *testing.T) {
	var order []string
	for _, r := range Builtin().Chapters() {
		text, err := os.ReadFile("../../web/articles/" + r.ID + ".en.md")
		require.NoError(t, err)
		for _, m := range regexp.MustCompile(`(?m)^lesson: (\S+)`).FindAllSubmatch(text, -1) {
			assert.Same(t, r, Builtin().Of(string(m[1]), r.ID), "%s: %s", r.ID, m[1])
		}
		for _, l := range r.Lessons {
			if slices.Contains(order, l.ID) { // it belongs to an earlier chapter
				continue
			}
			order = append(order, l.ID)
			text, err := fs.ReadFile(assets.Lessons(), l.ID+".lesson")
			require.NoError(t, err)
			assert.True(t, strings.Contains(string(text), " part="+r.ID+" "), l.ID)
		}
	}
	assert.Equal(t, assets.LessonNames(), append(order, Sandbox), "lessons/order.txt")
}

func TestParse(t *testing.T) {
	saved, err := Parse("\uFEFF" + strings.ReplaceAll(assets.Routes, "\n", " \r\n"))
	require.NoError(t, err)
	assert.Equal(t, Builtin(), saved)
	for text, want := range map[string]string{
		"":                              "no routes",
		"lesson a":                      ":1: \"lesson\" comes before the first route",
		"route r\noptional a":           "route r has no required lesson",
		"route r\nroute r":              ":2: route r is declared twice",
		"route r\nlesson a\noptional a": "lesson a is already on route r",
		"route r\nlesson a\nhook r":     "with a route that has a picture above",
		"route r\nlesson a b":           "takes one name",
		"route r\nlessons a":            "unknown keyword",
	} {
		_, err := Parse(text)
		assert.ErrorContains(t, err, want)
	}
}
