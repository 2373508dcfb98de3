package wire

import (
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logrow"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// record draws a cell of a log: pale above the high watermark, and marked on the leader where it is
// a duplicate or out of order.
func (s *scene) record(h *host, l *lane, r *view.Record, b draw.Box) {
	c := s.in.Cell(l.topic, r)
	if l.leads <= 0.5 && s.room.trail < 32 && !r.NoKey { // low followers all show keys only
		c.Value = ""
	}
	if r.Offset >= s.committed(l) {
		c.Marks |= logview.Unreadable
	}
	if now := cluster.Log(s.in.After, h.node, l.topic, l.part); now != nil {
		c.Marks |= logrow.Marks(s.in, h.node, l.topic, l.part, now, r.Offset)
	}
	if l.leads > 0.5 && s.marks[l.partID][r.Offset] == cellAgain {
		c.Marks |= logview.Duplicate // by the application, which is no damage that Kafka can know
	}
	if s.in.Bare && b.W > 36 && b.W < 50 { // it has no hover, so the margins go to the value
		b = b.Pad(-2.5, 0)
	}
	s.in.DrawCell(s.Kit, c, b)
	thing := fmt.Sprintf("select %s/%s/%d", s.in.After.PartName(l.topic, l.part), h.node, r.Offset)
	tip := s.in.Say("tip.record", "offset", r.Offset, "key", r.Key, "value", r.Value)
	s.Hit(draw.Hit{Box: b, Line: thing, Tip: tip, Say: tip})
	q := &s.in.Select
	s.chosen(b, q.Kind == view.SelectRecord && q.Node == h.node && q.Topic == l.topic &&
		q.Part == l.part && q.ID == r.Offset)
}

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

// committed is the high watermark that the leader knows.
func (s *scene) committed(l *lane) int64 {
	_, w := shownStep(s.in)
	return highWatermark(w, l.partID)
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
