package art

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/viz/draw"
	"highwater/web"
)

func TestEveryChapterHasAPicture(t *testing.T) {
	pictures, err := Read(web.SharedMarkup)
	require.NoError(t, err)
	for _, chapter := range course.Builtin().Chapters() {
		assert.Contains(t, pictures, chapter.ID)
	}
}

func TestAPathIsFollowed(t *testing.T) {
	outlines, err := flatten("M10 10h20v5l-5 5-5-5zm1 1H3V4")
	require.NoError(t, err)
	assert.Equal(t, []outline{
		{isClosed: true, points: []draw.Pt{{X: 10, Y: 10}, {X: 30, Y: 10}, {X: 30, Y: 15},
			{X: 25, Y: 20}, {X: 20, Y: 15}}},
		{points: []draw.Pt{{X: 11, Y: 11}, {X: 3, Y: 11}, {X: 3, Y: 4}}}}, outlines)

	for path, middle := range map[string]draw.Pt{
		"M0 0a10 10 0 0 1 20 0": {X: 10, Y: -10},
		"M0 0a10 10 0 0 0 20 0": {X: 10, Y: 10},
		"M0 0q10 8 20 0":        {X: 10, Y: 4},
		"M-20 0q10 8 20 0t20 0": {X: 10, Y: -4},
	} {
		outlines, err := flatten(path)
		require.NoError(t, err)
		points := outlines[0].points
		got := points[len(points)-1-piecesPerCurve/2]
		assert.InDelta(t, middle.X, got.X, 0.01, path)
		assert.InDelta(t, middle.Y, got.Y, 0.01, path)
	}
}

func TestWhatTheWindowCannotDrawIsRefused(t *testing.T) {
	for element, cause := range map[string]string{
		`<path d="M0 0c1 1 2 2 3 3"/>`: "c1 1",
		`<path d="M0 0l1"/>`:           "l1",
		`<path d="h5"/>`:               "h5",
		`<g><rect class="new"/></g>`:   `"new"`,
	} {
		_, err := Read([]byte(`<symbol id="art-x">` + element + `</symbol>`))
		assert.ErrorContains(t, err, cause)
	}
}
