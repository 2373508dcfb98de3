//go:build full

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/view"
)

// TestBareFiguresAreWhole draws each stop of each lesson as a figure of its own, at the stop and
// on the way to it. Languages and themes alternate.
func TestBareFiguresAreWhole(t *testing.T) {
	for n, id := range assets.LessonNames() {
		if !isSampled(n) {
			continue
		}
		t.Run(id, func(t *testing.T) {
			s := builtinLesson(t, id)
			for i, stop := range s.run().Stops {
				for j, width := range []float32{360, 720} {
					if player.InStory(&stop) {
						checkBare(t, s, width, fmt.Sprintf("#ui=bare&at=%s&lang=%s&theme=%s",
							stop.ID, []string{"en", "ru"}[(n+i+j)%2],
							[]string{"light", "dark"}[i%2]))
					}
				}
			}
		})
	}
}

func checkBare(t *testing.T, s *Session, width float32, link string) {
	t.Helper()
	require.NoError(t, s.OpenLink(link))
	where, height := fmt.Sprint(link, " at ", width), s.FigureHeight(width)
	assert.LessOrEqual(t, height, float32(700), where)
	f := s.Frame(width, height)
	assert.Empty(t, draw.Check(f), where)
	assert.Empty(t, f.Hits, where)
	if note := s.run().Stops[s.playhead.StopNow()].Picture.Note.In(string(s.lang)); note != "" {
		assert.True(t, slices.ContainsFunc(f.Ops, func(o draw.Op) bool {
			return isNoteText(f, o) && strings.HasPrefix(note, o.Text)
		}), "%s: the note %q", where, note)
	}
	sp := s.figure.Span(s.run())
	s.rest((sp.First + sp.Last) / 2)
	assert.Empty(t, draw.Check(s.Frame(width, height)), "%s, halfway", where)
}

func TestBareFigureKeepsTheKeysOfItsRangeInView(t *testing.T) {
	s := builtinLesson(t, "aborted-becomes-committed")
	require.NoError(t, s.OpenLink("#ui=bare&variant=article-names&from=second-commit&to=leads"))
	for _, stop := range s.Status().Figure.Stops {
		require.NoError(t, s.Do("seek stop="+stop))
		for _, width := range []float32{360, 720} {
			// The offsets of poison, the missed ABORT, good and its COMMIT have their own columns.
			for _, offset := range []string{"1", "2", "7", "8"} {
				assert.True(t, slices.ContainsFunc(s.Frame(width, s.FigureHeight(width)).Ops,
					func(o draw.Op) bool { return o.Text == offset }),
					"%s at %v: %s", stop, width, offset)
			}
		}
	}
}

func TestBareFigureSpellsItsOneLongValue(t *testing.T) {
	s := builtinLesson(t, "aborted-becomes-committed")
	for _, stop := range []string{"open", "aborted", "forgotten", "back", "leads"} {
		require.NoError(t, s.OpenLink("#ui=bare&variant=article-names&hide=table&at="+stop))
		for _, width := range []float32{360, 720} {
			assert.True(t, view.Spells(s.Frame(width, s.FigureHeight(width)).Ops,
				"SHOULD_NOT_SEE_THIS"), "%s at %v", stop, width)
		}
	}
}

func TestStillHasNoMarksThatOnlyWorkLive(t *testing.T) {
	s := builtinLesson(t, "committed-becomes-aborted")
	s.chrome = Plate
	do(t, s, "picture full", "seek stop=next-aborts")
	s.figure.Hide = []string{"table", "time-axis"}
	for _, size := range []draw.Pt{{X: 362, Y: 700}, {X: 760, Y: 580}} {
		f := s.Frame(size.X, size.Y)
		assert.Empty(t, draw.Check(f))
		assert.Contains(t, f.String(), `"LSO: last stable offset"`, "the legend's last entry")
		assert.NotRegexp(t, `"\d+ / \d+"`, f.String(), "the stop counter")
	}
}
