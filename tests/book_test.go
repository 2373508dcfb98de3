package tests

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/stagecheck"
	"highwater/tests/support/suite"
	"highwater/viz/app"
	"highwater/viz/bare"
	"highwater/viz/draw"
)

// figureWidths are those of a chapter's figure on a phone and on a laptop.
var figureWidths = []float32{360, 720}

var sceneBlock = regexp.MustCompile(
	`(?m)^lesson: (\S+)\n(?:variant: (\S+)\n)?scene: (\S+)(?:\nvariant: (\S+))?$` +
		`(?:\n\w+: .*)*`)

var showsMoves = regexp.MustCompile(`(?m)^show: .*\bmoves\b`)

// bookScene is a figure of a chapter, in a session of its own.
type bookScene struct {
	*app.Session
	index int
}

func eachBookScene(t *testing.T, check func(*testing.T, bookScene)) {
	chapters, err := filepath.Glob(root + "/web/articles/*.en.md")
	require.NoError(t, err)
	var blocks [][]string
	for _, chapter := range chapters {
		text, err := os.ReadFile(chapter)
		require.NoError(t, err)
		found := sceneBlock.FindAllStringSubmatch(string(text), -1)
		require.NotEmpty(t, found, chapter)
		blocks = append(blocks, found...)
	}
	for i, block := range blocks {
		t.Run(block[1]+"/"+block[3], func(t *testing.T) {
			t.Parallel()
			s := session(t, app.Options{Start: block[1], Chrome: app.Canvas})
			link := "#ui=bare&lang=en&lesson=" + block[1] + "&scene=" + block[3] +
				"&variant=" + block[2] + block[4]
			if showsMoves.MatchString(block[0]) {
				link += "&show=moves"
			}
			require.NoError(t, s.OpenLink(link))
			check(t, bookScene{Session: s, index: i})
		})
	}
}

// look checks the frame of a width, and returns what the page is told about it.
func (s bookScene) look(t *testing.T, width float32, where string) bare.Report {
	f := s.Frame(width, s.FigureHeight(width))
	assert.Empty(t, draw.Check(f), "%s at %v", where, width)
	assert.Empty(t, stagecheck.Buttons(f), "%s at %v", where, width)
	return s.FigureReport()
}

// hasHandle reports whether the control can be dragged, and is no row of buttons.
func hasHandle(report bare.Report) bool {
	return report.Control != nil && report.Control.Handle != nil && report.Control.Handle.Form == ""
}

func TestEveryBookSceneWaitsForAnActionOrHasAHandle(t *testing.T) {
	eachBookScene(t, func(t *testing.T, s bookScene) {
		waits := slices.DeleteFunc(s.FigureReport().Stops,
			func(stop bare.Stop) bool { return !stop.Waits })
		widths := figureWidths
		if !suite.Full {
			widths = widths[s.index%2:][:1]
		}
		for _, width := range widths {
			if len(waits) == 0 {
				say(t, s.Session, "seek stop="+s.FigureReport().Still)
				assert.True(t, hasHandle(s.look(t, width, "the still")), "it has no handle")
			}
			for _, stop := range waits {
				say(t, s.Session, "seek stop="+stop.ID)
				report := s.look(t, width, stop.ID)
				hasButtons := report.Control != nil && report.Control.Handle != nil
				assert.True(t, len(report.Offer.Moves) > 0 || hasButtons,
					"it waits at %s with nothing to press", stop.ID)
			}
		}
	})
}

func TestEveryBookHandleKeepsItsPictureWhole(t *testing.T) {
	const sampleEvery = 4
	positions, langs := 3, []string{"en"}
	if suite.Full {
		positions, langs = 21, []string{"en", "ru"}
	}
	eachBookScene(t, func(t *testing.T, s bookScene) {
		if !suite.Full && s.index%sampleEvery != 0 {
			return
		}
		say(t, s.Session, "seek stop="+s.FigureReport().Still)
		if !hasHandle(s.look(t, figureWidths[0], "the still")) {
			return
		}
		for _, lang := range langs {
			say(t, s.Session, "lang "+lang)
			for _, width := range figureWidths {
				s.sweep(t, width, positions)
			}
		}
	})
}

// sweep drags the handle from one end of its rail to the other.
func (s bookScene) sweep(t *testing.T, width float32, positions int) {
	height, values := s.FigureHeight(width), map[string]bool{}
	s.look(t, width, "before the drag")
	for i := range positions {
		command := fmt.Sprintf("slide share=%.3f", float64(i)/float64(positions-1))
		say(t, s.Session, command)
		report := s.look(t, width, command)
		assert.Equal(t, height, s.FigureHeight(width), "%s at %v", command, width)
		assert.True(t, hasHandle(report), "%s at %v: the handle is gone", command, width)
		values[report.Control.Value] = true
	}
	assert.Greater(t, len(values), 1, "the handle changes nothing")
}
