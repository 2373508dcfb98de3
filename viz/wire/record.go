package wire

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// record draws a cell of a log in the colour of its key: pale while it is not on all replicas in
// sync, with a red ring where it is a copy or out of place.
func (s *scene) record(h *host, l *lane, r *view.Record, b draw.Box, at draw.Layer) {
	rec := view.RecordAs(r)
	pair := s.tint(&rec)
	style := pair.Style(1.4, 6)
	if r.Offset >= s.committed(l) {
		style = draw.Fill(s.T.Card).Edged(pair.Edge, 1.2).Round(6).Dashed(4, 3)
	}
	s.in.Explain(view.SymbolRecord)
	if r.Kind == view.KindTombstone {
		s.in.Explain(view.SymbolTombstone)
	}
	if r.Offset >= s.committed(l) {
		s.in.Explain(view.SymbolUncommitted)
	}
	mark := s.marks[l.partID][r.Offset]
	if l.leads > 0.5 && (mark == cellTwice || mark == cellDisplaced) {
		s.in.Explain(view.SymbolMisplaced)
		style = style.Edged(s.T.Gone.Edge, markOf(b)).Dashed(0, 0)
	}
	if l.leads > 0.5 && mark == cellAgain {
		style = style.Edged(s.T.Wait.Edge, markOf(b)).Dashed(0, 0)
	}
	if at == draw.Fx {
		style = style.MayCross()
	}
	s.At(at, func() { s.Rect(b, style) })
	text := at
	if at == draw.Boxes {
		text = draw.Labels
	}
	s.At(text, func() { s.recordWords(l.topic, &rec, b, pair.Edge, at == draw.Fx) })
	thing := fmt.Sprintf("select %s/%s/%d", s.in.After.PartName(l.topic, l.part), h.node, r.Offset)
	tip := s.in.Say("tip.record", "offset", r.Offset, "key", r.Key, "value", r.Value)
	s.Hit(draw.Hit{Box: b, Line: thing, Tip: tip, Say: tip})
	q := &s.in.Select
	s.chosen(b, q.Kind == view.SelectRecord && q.Node == h.node && q.Topic == l.topic &&
		q.Part == l.part && q.ID == r.Offset)
}

// markOf is the width of the ring around a record that is not as it should be.
func markOf(b draw.Box) float32 {
	if b.H < 36 {
		return 2
	}
	return 3
}

// committed is the high watermark that the leader knows.
func (s *scene) committed(l *lane) int64 {
	_, w := shownStep(s.in)
	return highWatermark(w, l.partID)
}

// recordWords writes key and value as large as both fit, in two lines or one.
func (s *scene) recordWords(topic int32, r *view.SentRecord, b draw.Box, ink draw.RGBA, fly bool) {
	p := s.in.Overview.Prefix[topic]
	room := b.W - 3.5
	lines, half := 1, b.H
	if b.H >= 28 && !r.NoKey && r.Key != "" {
		lines, half = 2, min(b.H/2, s.room.text+7)
	}
	px := min(s.room.text, half-2.5)
	if px < theme.Tiny {
		return
	}
	key := s.T.Words(px).Bold().In(ink).At(draw.Middle)
	val := s.T.Words(px).At(draw.Middle)
	if fly {
		key, val = key.MayCross(), val.MayCross()
	}
	key, val = shrink(key, r.Key, room), shrink(val, r.Value, room)
	k, okKey := view.FitText(key, r.Key, p[0], room)
	v, okVal := view.FitText(val, r.Value, p[1], room)
	if r.Null {
		v, okVal = "∅", true
	}
	switch top := draw.B(b.X, b.Mid().Y-half, b.W, half); {
	case lines == 2 && okKey && okVal:
		s.TextIn(top.Shift(0, 1), k, key)
		s.TextIn(top.Shift(0, half-1), v, val)
	case r.Key != "" && !r.Null && val.Width(r.Key+" "+r.Value) <= room-4:
		s.TextIn(b, r.Key+" "+r.Value, val)
	case okVal && v != "" && (b.W >= 47 || r.Null || !okKey || k == ""): // narrow cells show keys
		s.TextIn(b, v, val)
	case okKey && k != "":
		s.TextIn(b, k, key)
	}
}

// shrink is the largest size up to that of w in which a text fits.
func shrink(w draw.Words, text string, room float32) draw.Words {
	for w.Px > theme.Tiny && w.Width(text) > room {
		w.Px--
	}
	w.Px = max(w.Px, theme.Tiny)
	return w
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
		tries = []string{one(r, r.Key, r.Value), one(r, key, val), r.Key, key, r.Value, val}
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
