package art

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// shapesOf draws some elements on a card with corners of 9, and lists what is painted.
func shapesOf(t *testing.T, elements string, card draw.Box) string {
	pictures, err := Read([]byte(`<symbol id="art-x">` + elements + `</symbol>`))
	require.NoError(t, err)
	k := ui.Kit{Pen: draw.On(draw.New(900, 900, draw.RGBA{})), T: theme.Light()}
	pictures["x"].Draw(k, card, 9)
	var shapes []string
	for _, op := range k.Ops {
		text := fmt.Sprint(op.Kind, " ", k.Points(&op))
		if op.Kind == draw.KindRect {
			text = fmt.Sprint("rect ", op.Box(), " r=", op.R)
		}
		if op.Fill.A > 0 {
			text += " filled"
		}
		if op.Stroke > 0 {
			text += " edged"
		}
		shapes = append(shapes, text)
	}
	return strings.Join(shapes, "; ")
}

func TestAPictureIsFittedIntoItsCard(t *testing.T) {
	const rect = `<rect x="10" y="20" width="30" height="40" rx="3"/>`
	own, double := draw.B(0, 0, 220, 130), draw.B(100, 50, 440, 260)
	for _, row := range []struct {
		rule, elements, want string
		card                 draw.Box
	}{
		{rule: "A shape grows with its card.", elements: rect, card: double,
			want: "rect 120,90 60×80 r=6 filled"},
		{rule: "A wide card has the picture in its middle.", elements: rect,
			card: draw.B(100, 50, 640, 260), want: "rect 220,90 60×80 r=6 filled"},
		{rule: "So has a tall one.", elements: rect, card: draw.B(100, 50, 440, 460),
			want: "rect 120,190 60×80 r=6 filled"},
		{rule: "The ground fills the whole card, and has its corners.",
			elements: `<rect class="ground-sand" width="220" height="130"/>`,
			card:     draw.B(100, 50, 640, 260), want: "rect 100,50 640×260 r=9 filled"},
		{rule: "A circle is drawn around its centre, also within a group.",
			elements: `<g><circle class="card" cx="10" cy="20" r="5"/></g>`, card: double,
			want: "rect 110,80 20×20 r=10 filled edged"},
		{rule: "Letters are left out.", elements: `<text x="10" y="20">a</text>`, card: own},
		{rule: "A closed path is one polygon.", card: double,
			elements: `<path class="card" d="M1 2h3v4z"/>`,
			want:     "poly [{102 54} {108 54} {108 62}] filled edged"},
		{rule: "An open path is filled, but has no edge on its open side.", card: own,
			elements: `<path class="card" d="M1 2h3v4"/>`,
			want:     "poly [{1 2} {4 2} {4 6}] filled; line [{1 2} {4 2} {4 6}] edged"},
		{rule: "An open path without a fill is only a line.", card: own,
			elements: `<path class="line" d="M1 2h3v4"/>`, want: "line [{1 2} {4 2} {4 6}] edged"},
		{rule: "Further pairs after a move are lines.", card: own,
			elements: `<path class="line" d="m1 2 3 4L9 8"/>`,
			want:     "line [{1 2} {4 6} {9 8}] edged"},
	} {
		assert.Equal(t, row.want, shapesOf(t, row.elements, row.card), row.rule)
	}
}

func TestAnArcIsCutIntoEqualPiecesOfItsCircle(t *testing.T) {
	const radius, quarter = 10, math.Pi / 2
	for path, turn := range map[string]struct{ x, y, from, by float64 }{
		"M40 20a10 10 0 0 1-10 10": {x: 30, y: 20, by: quarter},
		"M40 20A10 10 0 0 0 30 30": {x: 40, y: 30, from: -quarter, by: -quarter},
	} {
		outlines, err := flatten(path)
		require.NoError(t, err)
		require.Len(t, outlines[0].points, piecesPerCurve+1)
		for i, p := range outlines[0].points {
			sin, cos := math.Sincos(turn.from + turn.by*float64(i)/piecesPerCurve)
			assert.InDelta(t, turn.x+radius*cos, p.X, 0.01, path)
			assert.InDelta(t, turn.y+radius*sin, p.Y, 0.01, path)
		}
	}
}

func TestASmoothCurveMirrorsTheControlPointBeforeIt(t *testing.T) {
	smooth, err := flatten("M10 20Q14 29 30 25T50 40")
	require.NoError(t, err)
	spelled, err := flatten("M10 20Q14 29 30 25Q46 21 50 40")
	require.NoError(t, err)
	assert.Equal(t, spelled, smooth)
	assert.Equal(t, draw.P(50, 40), smooth[0].points[2*piecesPerCurve])
}

func TestAPathCannotBeginByClosing(t *testing.T) {
	_, err := flatten("z")
	assert.ErrorContains(t, err, `"z"`)
}
