package wire

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// markOf is the mark of a record that is not as it was sent.
func (s *scene) markOf(state cellState) logview.Mark {
	switch state {
	case cellTwice, cellAgain:
		return logview.Duplicate
	case cellDisplaced:
		s.in.Explain(view.SymbolMisplaced)
		return logview.Wrong
	}
	return 0
}

// tint is the colour of a record's key.
func (s *scene) tint(r *view.SentRecord) theme.Pair {
	if r.NoKey {
		return s.T.Plain
	}
	return s.T.Key(s.in.Overview.Tint(r.Key))
}

// chip draws what a batch holds in the colour of its key, and returns its width.
func (s *scene) chip(topic int32, recs []view.SentRecord, b draw.Box, px float32,
	fly bool) float32 {
	if len(recs) == 0 || b.W < 24 {
		return 0
	}
	pair := s.tint(&recs[0])
	w := s.T.Words(px).In(pair.Edge)
	style := pair.Style(1, 5)
	if fly {
		w, style = w.MayCross(), style.MayCross()
	}
	text := s.recName(topic, recs, w, b.W-12)
	if text == "" {
		return 0
	}
	h := min(b.H, px+8)
	box := draw.B(b.X, b.Mid().Y-h/2, w.Width(text)+12, h)
	s.Rect(box, style)
	s.TextIn(box.Pad(5.5, 0), text, w)
	return box.W
}

// recName is what a batch holds, as long as it fits.
func (s *scene) recName(topic int32, recs []view.SentRecord, w draw.Words, room float32) string {
	p := s.in.Overview.Prefix[topic]
	one := func(r *view.SentRecord, key, val string) string {
		switch {
		case r.Null:
			return key + " ∅"
		case r.NoKey:
			return val
		}
		return key + " " + val
	}
	r := &recs[0]
	key, val := cutPrefix(r.Key, p[0]), cutPrefix(r.Value, p[1])
	var tries []string
	if len(recs) == 1 {
		tries = []string{one(r, r.Key, r.Value), one(r, key, val), r.Value, val, r.Key, key}
		if r.Null {
			tries = tries[:2]
		}
	} else {
		l := &recs[len(recs)-1]
		tries = []string{one(r, r.Key, r.Value) + " … " + one(l, l.Key, l.Value),
			r.Key + "…" + l.Key, fmt.Sprintf("×%d", len(recs))}
		if r.Key == l.Key {
			tries[1] = ""
		}
	}
	for _, t := range tries {
		if t != "" && w.Width(t) <= room {
			return t
		}
	}
	t, ok := view.FitText(w, tries[len(tries)-1], "", room)
	if !ok {
		return ""
	}
	return t
}

// cutPrefix leaves out what all names begin with.
func cutPrefix(s, prefix string) string {
	if len(prefix) > 0 && len(s) > len(prefix) && s[:len(prefix)] == prefix {
		return s[len(prefix):]
	}
	return s
}
