package prose

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/font"
)

// linesOf sets spans in the width that a text takes.
func linesOf(room string, spans ...article.Span) (lines []string) {
	const px, leading = 16, 24
	style := Style{Width: font.Measure(font.Sans, px, room) + 1, Px: px, Leading: leading}
	for _, piece := range Lay(spans, style).Pieces {
		for len(lines) <= int(piece.Box.Y/leading) {
			lines = append(lines, "")
		}
		lines[int(piece.Box.Y/leading)] += piece.Text
	}
	return lines
}

func TestWhereALineBreaks(t *testing.T) {
	text := func(s string) article.Span { return article.Span{Text: s} }
	term := article.Span{Text: "broker 3", Link: &article.Link{Term: "key:k"}}
	assert.Equal(t, []string{"one two ", "three"}, linesOf("one two", text("one two three")))
	assert.Equal(t, []string{"one", "two"}, linesOf("one two", text("one\ntwo")))
	assert.Equal(t, []string{"лог ", "это — ", "файл"}, linesOf("лог это", text("лог это — файл")),
		"a line does not begin with a dash")
	assert.Equal(t, []string{"then the ", "broker 3, and ", "so on"},
		linesOf("then the broker", text("then the "), term, text(", and so on")),
		"a term stays whole, and keeps its comma")
	assert.Equal(t, []string{"nnnn", "nnnn", "n"}, linesOf("nnnn", text("nnnnnnnnn")))
}

func TestAllTheTextIsSetWithinItsWidth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		spans := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) article.Span {
			span := article.Span{Text: rapid.StringMatching(`[a-cя]{1,30}( [a-c.]{1,8}){0,4} ?`).
				Draw(t, "text"), Code: rapid.Bool().Draw(t, "code")}
			if rapid.Bool().Draw(t, "term") {
				span.Link = &article.Link{Term: "b1"}
			}
			return span
		}), 1, 8).Draw(t, "spans")
		width := rapid.IntRange(200, 720).Draw(t, "width")
		style := Style{Width: float32(width), Px: 18, Leading: 28}
		var set strings.Builder
		text := Lay(spans, style)
		for _, piece := range text.Pieces {
			set.WriteString(piece.Text)
			assert.LessOrEqual(t, piece.Ink(draw.Pt{}).Right(), style.Width+1, piece.Text)
			assert.LessOrEqual(t, piece.Box.Bottom(), text.Height)
		}
		assert.Equal(t, article.PlainText(spans), set.String())
	})
}
