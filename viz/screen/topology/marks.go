package topology

import (
	"cmp"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// pinned returns the records of a partition that stay in view.
func (s *scene) pinned(tp api.TP) [][]*pin { return s.damageIn(tp).sets }

// damageIn returns a partition's damage.
func (s *scene) damageIn(tp api.TP) *pins {
	if s.original != nil {
		return s.counterparts(tp)
	}
	return s.pinsOf(tp)
}

// remembered returns a cell with the key and value that a record had, if it has a pin.
func (s *scene) remembered(p *pin, marks logview.Mark) logview.Cell {
	if p == nil {
		return logview.Cell{Marks: marks}
	}
	key, _ := p.Whole()
	c := logview.Cell{Key: p.Key, Value: p.Value, Tint: s.T.Key(subject.Colour(key)),
		Marks: marks}
	if p.Tombstone {
		c.Kind = logview.Tombstone
	}
	return c
}

// caption is the word for the cells of adjacent places.
type caption struct {
	pin      *pin
	from, to int // indexes of columns
}

// wording returns the texts for a pin, longest first, and their colour.
func (s *scene) wording(p *pin, alone bool) (texts []string, ink draw.RGBA) {
	if long := p.word + "-of"; alone && p.Related >= 0 && s.in.Texts.Has(long) {
		texts = append(texts, s.in.Say(long, "n", p.Related))
	}
	texts = append(texts, s.in.Say(p.word))
	if s.in.Texts.Has(p.word + "-short") {
		texts = append(texts, s.in.Say(p.word+"-short"))
	}
	switch {
	case p.marks&logview.Intact != 0:
		return texts, s.T.Live.Edge
	case p.marks&logview.ReadTwice != 0 || p.word == wordWaiting:
		return texts, s.T.Wait.Edge
	case p.marks == 0 || p.word == wordAbsent:
		return texts, s.T.Mute
	}
	return texts, s.T.Gone.Edge
}

// captions writes each word above its cells. It may reach over neighbours that have none. If the
// window has no line for words, it returns the first damaged record's pin.
func (s *scene) captions(w *window, fates []*pin) (unnamed *pin) {
	var list []caption
	for i, fate := range fates {
		switch n := len(list) - 1; {
		case fate == nil || fate.word == "":
		case w.words.Empty() && fate.marks != 0:
			return fate
		case w.words.Empty():
		case n >= 0 && list[n].to == i-1 && list[n].pin.word == fate.word:
			list[n].to = i
		default:
			list = append(list, caption{pin: fate, from: i, to: i})
		}
	}
	left := w.words.X
	for i, c := range list {
		first, _ := w.at(w.Cols[c.from].From)
		last, _ := w.at(w.Cols[c.to].From)
		right := w.words.Right()
		if i+1 < len(list) {
			right = w.Left(w.Cols[list[i+1].from].From) - 3
		}
		texts, ink := s.wording(c.pin, c.from == c.to)
		words := s.T.Words(w.words.H - 3).Bold().In(ink)
		if span := draw.B(first.X, w.words.Y, last.Right()-first.X, w.words.H); c.from < c.to &&
			words.Width(texts[0])+24 < span.W && left <= span.X {
			logview.Span(s.Kit, span.Pad(3, 0), words, texts[0])
			left = span.Right()
			continue
		}
		for _, text := range texts {
			words := logview.Fitting(text, right-left-1, words)
			if width := words.Width(text) + 1; width <= right-left {
				x := min(max((first.X+last.Right()-width)/2, left), right-width)
				s.label(draw.B(x, w.words.Y, width, w.words.H), words, text)
				left = x + width + 6
				break
			}
		}
	}
	return nil
}

// putWord puts a pin's word inside a cell that has no line for words above it, if the key and the
// value fit on one line together.
func (s *scene) putWord(c *logview.Cell, p *pin, b draw.Box) bool {
	texts, _ := s.wording(p, true)
	words, both := s.T.Words(theme.Tiny), c.Key+"="+c.Value
	if c.Key == "" || c.Value == "" {
		both = cmp.Or(c.Key, c.Value)
	}
	for _, text := range texts {
		if b.H >= 26 && max(words.Width(text), words.Bold().Width(both))+8 <= b.W {
			c.Relabel(both)
			c.Value, c.Note = "", text
			return true
		}
	}
	return false
}
