package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// partFact is a row of testdata/parts/facts.txt, which says how to see that a part is drawn.
type partFact struct{ screen, part, place, fact string }

func readPartFacts(t *testing.T) (facts []partFact) {
	text, err := os.ReadFile("testdata/parts/facts.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, " | ")
		require.Len(t, cells, 4, line)
		facts = append(facts,
			partFact{screen: cells[0], part: cells[1], place: cells[2], fact: cells[3]})
	}
	return facts
}

// isDrawn opens the fact's stop with the part named in show= or hide=, and looks for the fact.
func (p partFact) isDrawn(t *testing.T, s *app.Session, key string) bool {
	place := strings.Split(p.place, "/")
	link := fmt.Sprintf("#ui=bare&lang=en&lesson=%s&%s=%s", place[0], key, p.part)
	if len(place) == 1 { // A machine has no scenes.
		require.NoError(t, s.OpenLink(link))
	} else {
		require.NoError(t, s.OpenLink(link+"&scene="+place[1]))
		require.NoError(t, s.Do("seek stop="+place[2]))
	}
	f := s.Frame(900, s.FigureHeight(900))
	fact, isTakenAway := strings.CutPrefix(p.fact, "!")
	if id, isGroup := strings.CutPrefix(fact, "#"); isGroup {
		return isTakenAway != slices.ContainsFunc(f.Groups,
			func(g draw.Group) bool { return strings.HasPrefix(g.ID, id) })
	}
	return isTakenAway != slices.ContainsFunc(f.Ops, func(o draw.Op) bool {
		return strings.HasPrefix(strings.ReplaceAll(o.Text, "\u00a0", " "), fact)
	})
}

func TestEveryPartDrawsItsFactUnlessItIsHidden(t *testing.T) {
	sources, err := app.BuiltinSources()
	require.NoError(t, err)
	own, err := filepath.Glob("testdata/parts/*.lesson") // for parts that the book can do without
	require.NoError(t, err)
	for _, path := range own {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		sources = append(slices.Clip(sources), app.Source{Name: path, Text: string(text)})
	}
	s, err := app.New(app.Options{Lessons: sources, Texts: assets.Texts, Chrome: app.Canvas,
		DeferParsing: true, Motion: "full"})
	require.NoError(t, err)
	for _, p := range readPartFacts(t) {
		t.Run(p.screen+"/"+p.part, func(t *testing.T) {
			assert.True(t, p.isDrawn(t, s, "show"), "%q with show=", p.fact)
			assert.False(t, p.isDrawn(t, s, "hide"), "%q with hide=", p.fact)
		})
	}
}

func TestEveryDocumentedPartHasAFact(t *testing.T) {
	page, err := os.ReadFile("../docs/reference/screens.md")
	require.NoError(t, err)
	_, table, _ := strings.Cut(string(page), "<!-- parts -->")
	rows := regexp.MustCompile("(?m)^\\| ([^|]*) \\| `([a-z-]+)` \\|").FindAllStringSubmatch(table,
		-1)
	require.NotEmpty(t, rows)
	facts := readPartFacts(t)
	var screens []string
	for _, row := range rows {
		if row[1] != "" {
			screens = strings.Split(strings.ReplaceAll(row[1], "`", ""), ", ")
		}
		if screens[0] == "stage" { // The others in its row are that screen with an addition.
			screens = screens[:1]
		}
		for _, screen := range screens {
			assert.True(t, slices.ContainsFunc(facts, func(p partFact) bool {
				return p.screen == screen && p.part == row[2]
			}), "%s of %s", row[2], screen)
		}
	}
}
