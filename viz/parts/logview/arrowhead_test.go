package logview

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func TestAnArrowheadFollowsItsLine(t *testing.T) {
	var f draw.Frame
	Arrowhead(ui.Kit{Pen: draw.On(&f)}, draw.P(0, 0), draw.P(30, 40), 10, draw.Fill(draw.Hex(1)))
	assert.Equal(t, []draw.Pt{draw.P(30, 40), draw.P(20, 35), draw.P(28, 29)}, f.Pts)
}

func TestAShortenedNameHasAnEllipsisIfItFits(t *testing.T) {
	light, _ := theme.Named("light")
	w := light.Words(theme.Body)
	for _, want := range []string{"biz-key-12", "…key-12", "…12", "12"} {
		got, _ := Shorten(w, "biz-key-12", "biz-key-", w.Width(want))
		assert.Equal(t, want, got)
	}
	got, _ := Shorten(w, "v12345", "", w.Width("…345"))
	assert.Equal(t, "…345", got, "the last digits tell records apart")
}
