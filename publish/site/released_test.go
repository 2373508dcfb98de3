//go:build full

package site

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/migrate"
	"highwater/tests/support/released"
)

// stopsWithoutPages were published with stills only, because the default variant skips them.
var stopsWithoutPages = []string{"aborted-becomes-committed/emptied",
	"aborted-becomes-committed/second-commit", "unclean-source/recovery", "epoch-ratchet/far",
	"epoch-ratchet/jumped", "epoch-ratchet/near", "failover/step-0", "failover/step-1",
	"failover/step-2", "failover/step-3", "failover/step-4", "failover/step-5"}

func TestReleasedRoutes(t *testing.T) {
	s := madeSite(t)
	routes := []string{"index.html", "embed.js", "keeper.js", "docs/article.html", "build.txt",
		"docs/differences.html", "docs/mirroring.html", "docs/search.html"}
	var lessons []released.Lesson
	for _, dir := range released.Dirs {
		lessons = append(lessons, released.Read[released.Lesson](t, "names.json", dir)...)
	}
	for _, lang := range []string{"en", "ru"} {
		for _, page := range []string{"", "files", "open", "contents", "articles/storage",
			"articles/producer", "articles/compaction-bug", "articles/mirroring", "routes/basics",
			"routes/tour", "routes/storage", "routes/producer", "routes/compaction-bug",
			"routes/mirroring", "articles/basics", "articles/replication", "procedures",
			"glossary", "articles/design", "scene"} {
			routes = append(routes, path.Join(lang, page, "index.html"))
		}
		for _, l := range lessons {
			files := []string{"index.html", "index.svg", "index.dark.svg", "stills.js"}
			if migrate.Successor(l.Lesson) == l.Lesson {
				files = append(files, "sheet.html")
			}
			for _, stop := range l.Stops {
				if slices.Contains(migrate.Former(l.Lesson, "stop"), stop) {
					files = append(files, stop+"/index.html")
				} else if !slices.Contains(stopsWithoutPages, l.Lesson+"/"+stop) {
					files = append(files, stop+"/index.html", stop+"/preview.png",
						stop+"/oembed.json")
				}
			}
			for _, stop := range slices.Concat(l.Stops, l.Former) {
				files = append(files, stop+".svg", stop+".dark.svg")
				for _, variant := range l.Variants {
					files = append(files, stop+"."+variant+".svg", stop+"."+variant+".dark.svg")
				}
			}
			for _, file := range files {
				routes = append(routes, path.Join(lang, l.Lesson, file))
			}
		}
	}
	for _, route := range append(routes, "en/reorder/yours.svg") { // an alias of version 1
		assert.True(t, s[route] != nil, route)
	}
	var card map[string]any
	require.NoError(t, json.Unmarshal(s["en/compaction/pass/oembed.json"].body, &card))
	assert.Subset(t, sorted(card), []string{"version", "type", "provider_name", "title", "html",
		"width", "height", "thumbnail_url", "thumbnail_width", "thumbnail_height"})
}

func TestReleasedAnchorsOfChapters(t *testing.T) {
	type chapter struct {
		Page    string
		Anchors []string
		Asides  []string
	}
	server, _ := serving(t, bundledBuilder(t, Content{})) // it records no figure for a page
	for _, want := range released.Read[chapter](t, "anchors.json",
		released.Dir8989d5c7, released.Dir67625bfe, released.Dir7b9989c3,
		released.Dir8a5aeb5a, released.DirA8dde53f, released.Dir63d0f311) {
		_, page := fetch(t, server, want.Page+"index.html")
		for _, anchor := range want.Anchors {
			assert.True(t, strings.Contains(page, ` id="`+anchor+`"`), "%s#%s", want.Page, anchor)
		}
		for _, aside := range want.Asides {
			// The anchor of an aside that is gone leads to the section whose steps it repeated.
			folded := regexp.MustCompile(`<summary><h\d[^>]* id="` + aside + `"|` +
				`<h\d[^>]*>(<span id="[^"]*"></span>)*<span id="` + aside + `">`)
			assert.True(t, folded.MatchString(page), "%s#%s", want.Page, aside)
		}
	}
}
