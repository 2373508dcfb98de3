package stepview

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// Script holds the words of all turns of a conversation, in one language. It lets the words of
// every turn have the same place and type size, which the longest turn decides. A nil Script has no
// words.
type Script struct {
	turns   []Said
	heights map[setting]float32
}

// Said is all the text shown for one turn, with the same meanings as the fields of View.
type Said struct {
	Sentences
	Test string
	Card *Card
}

// setting is what the height of words depends on.
type setting struct{ px, width float32 }

// NewScript keeps the words of some turns.
func NewScript(turns []Said) *Script {
	return &Script{turns: turns, heights: map[setting]float32{}}
}

// GiveScripts gives a view the words of its conversation, and of the one that its figure opened
// with.
func (v *View) GiveScripts(own, first *Script) { v.script, v.Figure.measuredFor = own, first }

// height returns the height of the longest turn's words.
func (s *Script) height(t *theme.Theme, px, width float32) float32 {
	if s == nil {
		return 0
	}
	key := setting{px: px, width: width}
	longest, isKnown := s.heights[key]
	if !isKnown {
		for _, turn := range s.turns {
			longest = max(longest, turn.height(t, key))
		}
		s.heights[key] = longest
	}
	return longest
}

// height returns the most that a turn's words can need. A message that has no wire is drawn in a
// row of its own, which replaces the line of its deciding fields.
func (s Said) height(t *theme.Theme, in setting) float32 {
	with := func(numbers string) float32 {
		return heightOfAll(s.paragraphs(t, in.px, numbers), in.width)
	}
	switch {
	case s.Card == nil:
		return with(s.Test)
	case s.Test != "":
		return with(s.Test) + endsRow
	}
	return max(with(s.Card.decidingLine()), with("")+endsRow)
}

// sizeIn returns the largest type size, up to px, in which every turn fits a box. If no size down
// to theme.Body will do, it returns px, and drawWords shrinks only the turns that are too long.
func (s *Script) sizeIn(t *theme.Theme, px float32, b draw.Box) float32 {
	const slack = 0.5
	for size := px; size >= theme.Body; size-- {
		if s.height(t, size, b.W) <= b.H+slack {
			return size
		}
	}
	return px
}
