package wire

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// face is how a message looks: its tint, its words, and what stands under it.
type face struct {
	pair  theme.Pair
	title string
	recs  []view.SentRecord
	topic int32
	note  string
	tone  view.Tone
}

// faceOf finds the words of a message. It says what the message is, never what will become of it.
func (s *scene) faceOf(t *token) face {
	f := face{pair: s.in.Theme.Flight, topic: -1, tone: view.ToneFlight}
	if t.m.Answer {
		s.answerFace(t, &f)
	} else {
		s.requestFace(t, &f)
	}
	return f
}

func (s *scene) requestFace(t *token, f *face) {
	switch t.m.Request.Kind {
	case api.InitProducerID:
		f.title, f.pair = "InitProducerId", s.in.Theme.State
		return
	case api.FetchMetadata:
		f.title, f.pair = "Metadata", s.in.Theme.Plain
		return
	}
	if t.part >= len(t.m.Request.Parts) {
		return
	}
	q := &t.m.Request.Parts[t.part]
	f.topic = q.Topic
	if q.Data.ProducerID >= 0 {
		f.title = s.seqName(&row{seq: q.Data.BaseSequence, last: q.Data.LastSequence()})
	}
	for _, d := range s.in.Cache.Batch(&q.Data).Records {
		f.recs = append(f.recs, view.RecordAs(&d))
	}
	if t.again {
		f.pair, f.tone = s.in.Theme.Wait, view.ToneWait
	}
	if t.busy {
		for i, n := range cluster.Waits(s.in.After, t.m) {
			if i == t.part && !n.Done {
				f.note = s.in.Say("net.copying")
			}
		}
	}
}

func (s *scene) answerFace(t *token, f *face) {
	if t.m.Response.Kind != api.Produce || t.part >= len(t.m.Response.Parts) {
		f.title, f.pair = [...]string{"Produce", "InitProducerId", "Metadata"}[t.m.Response.Kind],
			s.in.Theme.Plain
		return
	}
	a := &t.m.Response.Parts[t.part]
	f.title = s.in.Say("net.answer-ok", "n", a.BaseOffset)
	f.pair, f.tone = s.in.Theme.Live, view.ToneLive
	if a.Code != errcode.None {
		f.title, f.note = s.in.Say("net.answer-error"), a.Code.String()
		f.pair, f.tone = s.in.Theme.Gone, view.ToneGone
	}
}

// wordsOf is a message for those who do not see it.
func (s *scene) wordsOf(t *token, f *face) string {
	out := f.title
	if t.again && !t.m.Answer {
		out = s.in.Say("legend.retry") + " " + out
	}
	if held := s.named(&row{seq: -1, recs: f.recs}); held != "" {
		out += " " + held
	}
	if f.note != "" {
		out += " " + f.note
	}
	return out
}

// message draws a token on its way.
func (s *scene) message(t *token) {
	client, node := endsOf(t.m)
	w, pitch := s.wayOf(t.key, node)
	f := s.faceOf(t)
	h := min(pitch-6, s.room.text+15)
	if s.up {
		h = 24
	} else if s.dense {
		h = 19
	} else if pitch >= 54 { // two ways, one above the other
		h = min(pitch/2-2, s.room.text+13)
	}
	own, side := t.key.Id > 0, float32(0)
	if !own && !s.up { // on the line of the card's head
		h = min(h, s.headHeight()-2)
	}
	px := min(s.room.text, h-8)
	if own && !s.up && pitch >= 54 {
		side = h/2 + 1
	}
	there, back := w.shift(-side), w.shift(side)
	line := there
	if t.m.Answer {
		line = back
	}
	b := s.on(line, t, s.widthOf(t, &f, px, line, pitch), h)
	s.Faded(t.alpha, func() {
		s.trail(t, &f, there, line, b)
		switch {
		case t.broken > breaksAt:
			s.pieces(t, &f, b, px)
		case s.still(t):
			s.arrow(line, t, &f, b)
			s.whole(t, &f, b, px)
		default:
			s.whole(t, &f, b, px)
		}
		free := float32(0)
		switch {
		case s.alone(client):
			free = 40
		case s.up:
		case t.m.Answer: // what lies between this row and the next is for answers
			free = pitch/2 - h
		}
		s.note(t, &f, b, line, free)
	})
}

// alone tells that a client has one batch at most, so that there is room around its messages.
func (s *scene) alone(client api.NodeID) bool {
	for i := range s.cards {
		if s.cards[i].id == client {
			return len(s.cards[i].rows) <= 1
		}
	}
	return false
}

// still tells a flight that stands for itself because nothing may move.
func (s *scene) still(t *token) bool { return s.in.Reduced && !t.door && t.broken <= breaksAt }

// widthOf is how wide a message is drawn.
func (s *scene) widthOf(t *token, f *face, px float32, w way, pitch float32) float32 {
	if s.up {
		return pitch - 8
	}
	width := s.T.Words(px).Bold().Width(f.title) + 28
	if len(f.recs) > 0 {
		width += s.T.Words(px).Width(s.recName(f.topic, f.recs, s.T.Words(px), 130)) + 16
	}
	if t.again && !t.m.Answer {
		width += px + 4
	}
	return min(width, (w.broker.X-w.client.X)*0.74)
}

// on is the box of a message at its place on its way.
func (s *scene) on(w way, t *token, width, h float32) draw.Box {
	pos := t.pos
	if s.still(t) {
		pos = 0.5
	}
	if t.m.Answer {
		pos = 1 - pos
	}
	if s.up {
		y := w.client.Y + 2 + (w.broker.Y-w.client.Y-4-h)*pos
		return draw.B(w.client.X-width/2, y, width, h)
	}
	x := w.client.X + 3 + (w.broker.X-w.client.X-6-width)*pos
	return draw.B(x, w.at(pos).Y-h/2, width, h)
}

// trail draws where a message has come from. That of a response begins with its whole request: it
// did arrive.
func (s *scene) trail(t *token, f *face, there, own way, b draw.Box) {
	if s.up {
		return
	}
	asked, ahead := s.T.Flight, draw.Edge(s.T.Line, 1.6).Dashed(2, 6)
	if t.again {
		asked = s.T.Wait
	}
	if t.m.Request.Kind != api.Produce {
		asked = s.T.Plain
	}
	s.At(draw.Links, func() {
		if !t.m.Answer {
			s.Line(draw.Edge(asked.Edge, 2.2), there.client, draw.P(b.X, b.Mid().Y))
			s.Line(ahead, draw.P(b.Right(), b.Mid().Y), there.broker)
			return
		}
		tip := there.broker
		s.Line(draw.Edge(asked.Edge.Fade(0.55), 2.2), there.client, draw.P(tip.X-7, tip.Y))
		s.Triangle(draw.P(tip.X-1, tip.Y), draw.Right, 9, draw.Fill(asked.Edge))
		s.Line(draw.Edge(f.pair.Edge, 2.2), own.broker, draw.P(b.Right(), b.Mid().Y))
		s.Line(ahead, draw.P(b.X, b.Mid().Y), own.client)
	})
}

// breaksAt is how far a loss has come when the message falls apart.
const breaksAt = 0.1

// shape is the outline of a message: a box with an arrow's head towards its receiver, which may
// also be up or down. Its words have the room that is left.
func (s *scene) shape(t *token, b draw.Box) (pts []draw.Pt, in draw.Box) {
	const head = 9
	if s.up {
		m := b.Mid().X
		if t.m.Answer {
			return []draw.Pt{draw.P(b.X, b.Bottom()), draw.P(b.Right(), b.Bottom()),
					draw.P(b.Right(), b.Y+6), draw.P(m, b.Y), draw.P(b.X, b.Y+6)},
				draw.B(b.X, b.Y+6, b.W, b.H-6)
		}
		return []draw.Pt{draw.P(b.X, b.Y), draw.P(b.Right(), b.Y), draw.P(b.Right(), b.Bottom()-6),
			draw.P(m, b.Bottom()), draw.P(b.X, b.Bottom()-6)}, draw.B(b.X, b.Y, b.W, b.H-6)
	}
	m := b.Mid().Y
	if t.m.Answer {
		return []draw.Pt{draw.P(b.Right(), b.Y), draw.P(b.X+head, b.Y), draw.P(b.X, m),
				draw.P(b.X+head, b.Bottom()), draw.P(b.Right(), b.Bottom())},
			draw.B(b.X+head, b.Y, b.W-head, b.H)
	}
	return []draw.Pt{draw.P(b.X, b.Y), draw.P(b.Right()-head, b.Y), draw.P(b.Right(), m),
			draw.P(b.Right()-head, b.Bottom()), draw.P(b.X, b.Bottom())},
		draw.B(b.X, b.Y, b.W-head, b.H)
}

// whole draws a message.
func (s *scene) whole(t *token, f *face, b draw.Box, px float32) {
	pts, in := s.shape(t, b)
	s.At(draw.Fx, func() {
		s.Poly(f.pair.Style(1.7, 0).MayCross(), pts...)
		s.inside(t, f, in, px)
		say := s.in.Say("net.message-say", "n", t.m.ID, "from", s.in.After.Name(t.m.From), "to",
			s.in.After.Name(t.m.To), "what", s.wordsOf(t, f))
		s.Hit(draw.Hit{Box: ui.Target(b), Line: fmt.Sprintf("select m%d", t.m.ID), Say: say,
			Tip: say})
	})
	s.chosen(b, s.in.Select.Kind == view.SelectMessage && s.in.Select.ID == t.m.ID)
}

// inside writes what a message carries.
func (s *scene) inside(t *token, f *face, b draw.Box, px float32) {
	in := b.Pad(5, 0)
	bold := s.T.Words(max(px, theme.Tiny)).Bold().In(f.pair.Edge).MayCross()
	if s.up {
		bold = bold.Size(theme.Tiny).At(draw.Middle)
		text := f.title
		if text == "" && len(f.recs) > 0 {
			text = s.recName(f.topic, f.recs, bold, in.W)
		}
		s.TextIn(in, s.fit(bold, in.W, text, lastWord(text), ""), bold)
		return
	}
	if t.again && !t.m.Answer {
		s.Icon(ui.Undo, draw.P(in.X+px/2, in.Mid().Y), px, f.pair.Edge)
		_, in = in.CutLeft(px+4, 0)
	}
	if f.title != "" {
		used := min(bold.Width(f.title), in.W)
		s.TextIn(draw.B(in.X, in.Y, used+1, in.H), f.title, bold)
		_, in = in.CutLeft(used+7, 0)
	}
	if len(f.recs) > 0 && in.W > 24 {
		s.chip(f.topic, f.recs, in.Pad(0, 2), bold.Px, true)
	}
}

func lastWord(text string) string {
	for i := len(text) - 1; i >= 0; i-- {
		if text[i] == ' ' {
			return text[i+1:]
		}
	}
	return text
}

// arrow stands for a flight where nothing may move.
func (s *scene) arrow(w way, t *token, f *face, b draw.Box) {
	from, to := w.client, w.broker
	if t.m.Answer {
		from, to = to, from
	}
	if !s.up { // the trail already leads up to the message
		from = draw.P(min(max(to.X, b.X), b.Right()), b.Mid().Y)
	}
	s.At(draw.Fx, func() {
		s.Line(draw.Edge(f.pair.Edge, 1.8).MayCross(), from, to)
		logview.Arrowhead(s.Kit, from, to, 9, draw.Fill(f.pair.Edge).MayCross())
	})
}

// pieces draws a message that is lost: it lies where it was, pointing where it was going, and the
// way before it is barred.
func (s *scene) pieces(t *token, f *face, b draw.Box, px float32) {
	pts, in := s.shape(t, b)
	m, r := draw.P(b.Right()+13, b.Mid().Y), 8*theme.Out(t.broken)
	switch {
	case s.up && t.m.Answer:
		m = draw.P(b.Mid().X, b.Y-7)
	case s.up:
		m = draw.P(b.Mid().X, b.Bottom()+7)
	case t.m.Answer:
		m.X = b.X - 13
	}
	if s.up {
		r *= 0.6
	}
	s.At(draw.Fx, func() {
		s.Poly(f.pair.Style(1.7, 0).Dashed(4, 3).MayCross(), pts...)
		s.inside(t, f, in, px)
		ink := draw.Edge(s.T.Gone.Edge, 4).MayCross()
		s.Line(ink, draw.P(m.X-r, m.Y-r), draw.P(m.X+r, m.Y+r))
		s.Line(ink, draw.P(m.X+r, m.Y-r), draw.P(m.X-r, m.Y+r))
	})
}

// note writes what a broker says or does, or that a message is lost, outside its row's other way.
func (s *scene) note(t *token, f *face, b draw.Box, w way, free float32) {
	text, tone := f.note, f.tone
	if t.broken > breaksAt {
		text, tone = s.in.Say("net.lost-request"), view.ToneGone
		if t.m.Answer {
			text = s.in.Say("net.lost-response")
		}
	}
	px := min(s.room.text, free-2)
	if text == "" || px < theme.Tiny || s.up && t.broken <= breaksAt {
		return
	}
	words := s.T.Words(px).Bold().In(s.in.Pair(tone).Edge)
	room := w.broker.X - w.client.X - 6
	if s.up {
		room = s.cards[0].box.W
	}
	words = view.Fitting(text, room, words)
	width := words.Width(text)
	if width > room {
		return
	}
	x := min(max(b.Mid().X-width/2, w.client.X+3), w.broker.X-3-width)
	y := b.Y - words.Px - 6
	if t.m.Answer {
		y = b.Bottom() + 2
	}
	if s.up {
		if x, y = b.Right()+9, b.Mid().Y-words.Px/2-2; x+width > s.cards[0].box.Right() {
			x = b.X - 9 - width
		}
	}
	if t.broken < 1 || s.up { // once it lies still, countdowns must keep off it
		words = words.MayCross()
	}
	s.At(draw.Fx, func() { s.TextIn(draw.B(x, y, width+1, words.Px+4), text, words) })
}
