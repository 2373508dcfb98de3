package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// lastFigure opens that of a post, at its still.
func lastFigure(t *testing.T, post string) *app.Session {
	d, err := Parse("post.md", []byte(post))
	require.NoError(t, err)
	require.NoError(t, d.Check(allLessons(t)))
	assert.Empty(t, d.Warnings())
	f := d.Figures[len(d.Figures)-1]
	s, err := new(Sessions).open(f.source, assets.Texts)
	require.NoError(t, err)
	require.NoError(t, s.OpenLink(f.link.With("lang", f.lang).String()))
	return s
}

func TestARenamedKeyHasTheColourOfItsNewName(t *testing.T) {
	inkOfOrder := func(keys string) (ink draw.RGBA) {
		s := lastFigure(t, blockOf("lesson: lost-response", "variant: article", keys))
		for _, op := range s.Frame(wideWidth, s.FigureHeight(wideWidth)).Ops {
			if op.Text == "#42" {
				ink = op.Fill
			}
		}
		require.NotZero(t, ink)
		return ink
	}
	assert.Equal(t, inkOfOrder("scene: duplicate\nat: setting"),
		inkOfOrder("scene: one-attempt\nat: only-attempt\nrename: #77=#42"))
}

func TestThePostsSpellingReachesThePictureAndItsLines(t *testing.T) {
	s := lastFigure(t, blockOf("lang: ru", "rename: word:брокер=сервер")+
		blockOf("lesson: lost-response", "scene: duplicate", "at: setting"))
	picture := ""
	for _, op := range s.Frame(wideWidth, s.FigureHeight(wideWidth)).Ops {
		picture += op.Text
	}
	assert.Contains(t, picture, "Сервер")
	assert.Contains(t, s.FigureReport().Stops[0].Title, "сервер записывает")
	assert.ErrorContains(t, s.OpenLink("#ui=bare&lang=en&lesson=lost-response&rename=word:%3Dx"),
		"rename")
}

func TestRenumberedBrokersStandInTheOrderOfTheirNewNumbers(t *testing.T) {
	s := lastFigure(t, blockOf("lesson: mcco-mtro", "variant: article", "scene: two-phases",
		"rename: broker:2=3 broker:3=2"))
	top := map[string]float32{}
	for _, op := range s.Frame(wideWidth, s.FigureHeight(wideWidth)).Ops {
		top[op.Text] = op.Y
	}
	assert.IsIncreasing(t, []float32{0, top["Broker 1"], top["Broker 2"], top["Broker 3"]})
}
