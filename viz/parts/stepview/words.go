package stepview

import (
	"slices"
	"strings"

	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func heightOf(text string, w draw.Words, width float32) float32 {
	if text == "" {
		return 0
	}
	return draw.RichHeight(text, w, width, theme.Leading(w.Px))
}

func paragraph(k ui.Kit, b draw.Box, text string, w draw.Words) {
	k.Rich(b, text, w, theme.Leading(w.Px), draw.RGBA{})
}

// Sentences are what is said of one turn, as the View's fields of those names have it.
type Sentences struct{ Heading, Headline, Detail string }

// styled is a paragraph of a turn's words. It is never empty.
type styled struct {
	text  string
	words draw.Words
}

func (s styled) leading() float32 { return s.words.Px + gap/2 }

func (s Sentences) paragraphs(t *theme.Theme, px float32, numbers string) []styled {
	body, small := t.Words(px), t.Words(max(px-1, theme.Tiny))
	return slices.DeleteFunc([]styled{{tieEnding(s.Headline), t.Words(px + 1).Bold()},
		{tieEnding(s.Detail), body}, {tieEnding(numbers), small.In(t.Flight.Edge)},
		{s.Heading, small.In(t.Mute)}}, func(p styled) bool { return p.text == "" })
}

func heightOfAll(paragraphs []styled, width float32) (height float32) {
	for _, p := range paragraphs {
		height += draw.RichHeight(p.text, p.words, width, p.leading()) + lineWidth
	}
	return height
}

// tieEnding keeps a sentence's last number or letter from standing on a line of its own.
func tieEnding(text string) string {
	if at := strings.LastIndexByte(text, ' '); at >= 0 && len(text)-at <= len(" 999.") {
		return text[:at] + "\u00a0" + text[at+1:]
	}
	return text
}

// numbers is the line of a turn's comparison, or else of its message's deciding fields.
func (v *View) numbers() string {
	isUnseen := v.Overflow != nil && v.tokens == nil && v.drawn.named[WaitingBatch] == nil
	if v.Test != "" && isUnseen && len(v.Tested) == 1 && v.Tested[0].Key != "" {
		return markup.Escape(v.Tested[0].Words()) + ": " + v.Test
	}
	if v.Test != "" || v.endsHeight > 0 {
		return v.Test
	}
	return v.Card.decidingLine()
}

// decidingLine lists the deciding fields, in markup. It is empty for a nil card.
func (c *Card) decidingLine() string {
	if c == nil || len(c.Deciding) == 0 {
		return ""
	}
	var fields []string
	for _, f := range c.Deciding {
		fields = append(fields, f.Name+" "+f.Value)
	}
	title := c.Title
	if c.Badge != "" {
		title += " (" + c.Badge + ")"
	}
	return markup.Escape(title + ": " + strings.Join(fields, ", "))
}

// drawWords draws the turn's sentences in the plan's type size, which the whole conversation
// shares. Only words that do not fit in that size get smaller type.
func (v *View) drawWords(k ui.Kit, p plan) {
	_, b := p.words.CutBottom(v.endsHeight, 0)
	said := Sentences{Heading: v.Heading, Headline: v.Headline, Detail: v.Detail}
	paragraphs := said.paragraphs(k.T, p.px, v.numbers())
	for px := p.px - 1; px >= theme.Tiny && heightOfAll(paragraphs, b.W) > b.H; px-- {
		// The scene shows the heading too, so drop it before the type gets too small.
		if px < theme.Body && said.Heading != "" {
			said.Heading, px = "", p.px
		}
		paragraphs = said.paragraphs(k.T, px, v.numbers())
	}
	named(k, "words "+v.row().ID, p.words, func() {
		first := len(k.Ops)
		for _, s := range paragraphs {
			_, b = b.CutTop(k.Rich(b, s.text, s.words, s.leading(), draw.RGBA{}), lineWidth)
		}
		v.underlineTerms(k, k.Ops[first:], v.sheetLink(Definitions, p.hasMenu))
	})
}

// underlineTerms marks the first use of each term that a newcomer may not know.
func (v *View) underlineTerms(k ui.Kit, ops []draw.Op, define ui.Say) {
	const below, dot = 3, 2
	marked := map[string]bool{}
	for _, op := range ops {
		for _, m := range v.Terms.Find(op.Text) {
			if m.Entry.Basic || marked[m.Entry.ID] {
				continue
			}
			marked[m.Entry.ID] = true
			at := func(i int) draw.Pt {
				return draw.P(op.X+font.Measure(op.Face, op.Px, op.Text[:i]), op.Y+below)
			}
			k.Line(draw.Edge(k.T.Mute, 1).Dashed(dot, dot).MayCross(), at(m.Start), at(m.End))
			word := draw.B(at(m.Start).X, op.Y-op.Px, at(m.End).X-at(m.Start).X, op.Px+below)
			press(k, ui.Target(word), define)
		}
	}
}
