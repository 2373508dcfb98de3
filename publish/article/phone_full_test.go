//go:build full

package article

import (
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/publish/picture"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

func TestEveryStillOfTheBookFitsAPhonesScreen(t *testing.T) {
	const heightMost = 664 // what Safari leaves of an iPhone's screen
	stills := map[string]int{}
	forEachChapter(t, func(d *Document, o Options) {
		for i, f := range d.Figures {
			if f.Moments == nil {
				continue
			}
			live, err := d.Open(i, o)
			require.NoError(t, err)
			for _, m := range f.Moments {
				require.NoError(t, f.openMoment(live.Session, m))
				assert.LessOrEqual(t, picture.Illustrate(live.Session, narrowWidth).Height,
					float32(heightMost), "%s at %s in %s", live.Scene, m.Stop, o.Lang)
				stills[o.Lang]++
			}
		}
	})
	assert.Positive(t, stills["ru"])
	assert.Equal(t, stills["en"], stills["ru"])
}

func TestEveryStepOfTheBookHasTheUsualType(t *testing.T) {
	// The widths are those of a phone, a tablet and a small laptop.
	usual := map[float32]float32{360: theme.Lead, 720: theme.Lead, 860: theme.Head}
	steps := 0
	forEachChapter(t, func(d *Document, o Options) {
		for i := range d.Figures {
			live, err := d.Open(i, o)
			require.NoError(t, err)
			s := live.Session
			if s.FigureReport().Offer.Steps == nil {
				if s.FigureReport().Endless {
					continue // a game has steps only once it has been played
				}
				require.NoError(t, s.Do("steps on"))
			}
			for _, stop := range s.FigureReport().Stops {
				require.NoError(t, s.Do("seek stop="+stop.ID))
				for width, px := range usual {
					if got := headlineSize(s.Frame(width, s.FigureHeight(width))); got > 0 {
						steps++
						assert.Equal(t, px+1, got, "%s in %s, %s at %v", live.Scene, o.Lang,
							stop.ID, width)
					}
				}
			}
		}
	})
	assert.Greater(t, steps, 2000)
}

// headlineSize is that of the largest of a step's words, or 0 if a frame has none.
func headlineSize(f *draw.Frame) (px float32) {
	for _, op := range f.Ops {
		if op.Text != "" && strings.HasPrefix(f.Groups[op.Group].ID, "steps words") {
			px = max(px, op.Px)
		}
	}
	return px
}

// forEachChapter reads the book in both languages.
func forEachChapter(t *testing.T, check func(*Document, Options)) {
	chapters, err := filepath.Glob("../../web/articles/*.md")
	require.NoError(t, err)
	for _, chapter := range chapters {
		d, err := Read(chapter)
		require.NoError(t, err)
		lang := strings.TrimPrefix(filepath.Ext(strings.TrimSuffix(chapter, ".md")), ".")
		o := Options{Texts: assets.Texts, Lang: lang}
		for _, id := range d.Lessons() {
			text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
			require.NoError(t, err)
			o.Lessons = append(o.Lessons, app.Source{Name: id + ".lesson", Text: string(text)})
		}
		check(d, o)
	}
}
