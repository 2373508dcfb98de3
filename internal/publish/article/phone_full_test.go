//go:build full

package article

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
)

func TestAPhoneCanPinEveryCuedSceneOfTheBook(t *testing.T) {
	// Above ten lines of text, a phone of 390×750 has 456 points, and web/js/pinning.js shrinks a
	// picture by at most a fifth. That allows 570, of which a little is kept in reserve.
	const width, toldMost = 360, 560
	chapters, err := filepath.Glob("../../../web/articles/*.md")
	require.NoError(t, err)
	measured := map[string]int{}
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
		for i := range d.Figures {
			if !slices.ContainsFunc(d.cues, func(c *cueLink) bool { return c.Figure == i }) {
				continue
			}
			live, err := d.Open(i, o)
			require.NoError(t, err)
			live.Session.Frame(width, live.Session.FigureHeight(width))
			report := live.Session.FigureReport()
			name := live.Scene + " in " + lang
			assert.Positive(t, report.ControlsFrom, name)
			assert.LessOrEqual(t, report.ControlsFrom, float32(toldMost), name)
			measured[report.Lang]++
		}
	}
	assert.Positive(t, measured["ru"])
	assert.Equal(t, measured["en"], measured["ru"])
}
