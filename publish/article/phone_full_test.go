//go:build full

package article

import (
	"cmp"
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

func TestAGameFitsAPhonesScreenWithItsControls(t *testing.T) {
	const heightMost, controls = 664, 40
	// These would lose a row or a word in less, so they only must not grow.
	higher := map[string]float32{"machine-deleted-key": 736, "machine-two-sites": 722,
		"level-orders": 732, "level-bills": 800, "level-erasure ru": 712}
	games := 0
	forEachChapter(t, func(d *Document, o Options) {
		for i := range d.Figures {
			live, err := d.Open(i, o)
			require.NoError(t, err)
			if !live.IsMachine {
				continue
			}
			s := live.Session
			l := s.History().Lesson
			check := func(round string) {
				most := cmp.Or(higher[l.ID], higher[l.ID+" "+o.Lang], heightMost)
				assert.LessOrEqual(t, s.FigureHeight(narrowWidth)+controls, most,
					"%s %s in %s", l.ID, round, o.Lang)
			}
			check("")
			for _, round := range l.Variants {
				if l.IsLevel() {
					require.NoError(t, s.Do("machine round="+round.ID))
					check(round.ID)
				}
			}
			games++
		}
	})
	assert.Greater(t, games, 2*len(higher))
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
