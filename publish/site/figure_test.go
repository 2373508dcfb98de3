//go:build full

package site

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/viz/app"
)

// liveShape is the stage of a live figure; web/js/frame.js asks for this height.
var liveShape = shape{"live", 760, 400, "figure", app.Canvas}

func TestLiveFigureShowsEveryObjectOfItsStill(t *testing.T) {
	src, err := readSources(os.DirFS("../.."))
	require.NoError(t, err)
	require.Contains(t, src.js["frame.js"], "stageHeight = 400")
	studio := guide{lessons: src.lessons, texts: src.texts}.studio()
	objects := func(p still, s shape) (names []string) {
		p.shape = s
		session, err := studio.at(p)
		require.NoError(t, err)
		for _, hit := range session.Frame(s.w, s.h).Hits {
			if strings.HasPrefix(hit.Line, "select ") {
				names = append(names, hit.Line)
			}
		}
		return names
	}
	compared := 0
	for _, chapter := range course.Builtin().Chapters() {
		for _, id := range lessonsOf(chapter) {
			p := still{lang: "ru", theme: "light", lesson: id, shape: figureShape}
			session, err := studio.at(p)
			require.NoError(t, err)
			for _, stop := range session.History().Stops {
				p.stop = stop.ID
				want := objects(p, figureShape)
				assert.Subset(t, objects(p, liveShape), want, "%s at %s", id, stop.ID)
				compared += len(want)
			}
		}
	}
	assert.Greater(t, compared, 50)
}
