package disk

import (
	"fmt"
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// remoteRead is the read from remote storage in the step that plays, or nil. The steps tell it one
// press before its reader has the response.
func (s *shot) remoteRead() (read *event.Event, isAnswered bool) {
	isOwn := func(e event.Event) bool {
		isRemoteRead := e.Kind == event.RemoteRead || e.Kind == event.RemoteUnread
		return isRemoteRead && e.Peer == s.node && e.Topic == s.topic && e.Part == s.part
	}
	for i := 0; s.in.Steps != nil && i < len(s.in.Steps.Ahead); i++ {
		if e := s.in.Steps.Ahead[i]; isOwn(*e) {
			return e, false
		}
	}
	if i := slices.IndexFunc(s.in.Step.Events, isOwn); i >= 0 {
		return &s.in.Step.Events[i], s.t >= 1
	}
	return nil, false
}

// fetched shows what the broker has got from the store for a reader, and its price; or that it has
// got nothing.
func (s *shot) fetched(b draw.Box, at places, row draw.Box) {
	const fade = 0.05 // of the step
	e, _ := s.remoteRead()
	if e == nil {
		return
	}
	who, pair := s.in.After.Name(e.Node), s.T.Flight
	text := s.in.Say("tiers.reads", "who", who)
	switch isOver := s.t > 1-fade; { // a failure is known only then
	case e.Why == why.StoreTooSlow && isOver:
		pair, text = s.T.Gone, s.in.Say("tiers.gave-up", "ms", eventview.RemoteUnread(e).MaxWaitMS)
	case e.Kind == event.RemoteUnread && isOver:
		pair, text = s.T.Gone, s.in.Say("tiers.nothing", "who", who)
	case e.Kind == event.RemoteRead && s.draws("sizes"):
		read := eventview.RemoteRead(e)
		text = s.in.Say("tiers.price", "who", who, "size", read.Bytes, "ms", read.TookMS)
	}
	s.Group(draw.Group{ID: "read", Role: draw.RoleMessage, Say: text, Box: b,
		Names: subject.AnyRequest}, func() {
		s.shown(theme.Phase(s.t, 0, fade), func() { s.path(e, b, at, row, pair, text) })
	})
}

// drawResponse stands for the records of a reader that has none from remote storage: it still
// waits, or its response was empty.
func (s *shot) drawResponse(reader string, room draw.Box) {
	const margin, radius = 12, 6
	e, isAnswered := s.remoteRead()
	if e == nil || s.in.After.Name(e.Node) != reader || room.H < labelHeight {
		return
	}
	hasRecords := func(r *view.Reading) bool { return r.Client == e.Node && r.Records > 0 }
	if slices.ContainsFunc(s.readers(s.in.Step.N), hasRecords) {
		return
	}
	text, ink := s.in.Say("tiers.awaits", "n", e.From), s.T.Flight.Edge
	if isAnswered && e.Why != why.StoreTooSlow { // an error is no empty response
		return
	} else if isAnswered {
		text, ink = s.in.Say("tiers.empty-response"), s.T.Gone.Edge
	}
	words := s.T.Words(s.px).Bold().In(ink).At(draw.Middle)
	room.W = min(room.W, words.Width(text)+2*margin)
	logview.Note(s.Kit, "response", room, func() {
		s.At(draw.Boxes, func() { s.Rect(room, draw.Edge(ink, 1.4).Round(radius).Dashed(5, 4)) })
		logview.Whole(s.Kit, room, words, text)
	})
}

// path leads from the segments that were read, or would have been, to the reader.
func (s *shot) path(e *event.Event, b draw.Box, at places, row draw.Box, pair theme.Pair,
	text string) {
	w := fitting(text, b.W-40, s.in.Theme.Words(s.px).Bold().In(pair.Edge))
	h := min(s.px+12, b.H-4)
	if h < s.T.Least+5 {
		return
	}
	chip := draw.B(b.X+8, b.Mid().Y-h/2, w.Width(text)+25, h)
	line := draw.Edge(pair.Edge, 2.5).MayCross()
	s.At(draw.Links, func() {
		for i := range s.after.Remote {
			r := &s.after.Remote[i]
			p, ok := at[r.BaseOffset]
			if !ok || r.Next <= e.From || r.BaseOffset > max(e.To, e.From) {
				continue
			}
			x := p.x + p.w/2
			s.Line(line, draw.P(x, row.Y), draw.P(x, chip.Mid().Y), draw.P(chip.X+9, chip.Mid().Y))
			s.Line(line, draw.P(x, chip.Mid().Y), draw.P(x, b.Y))
		}
	})
	s.At(draw.Fx, func() {
		s.Rect(chip, pair.Style(1.6, h/2).MayCross())
		s.TextIn(chip.Pad(12, 0), text, w)
	})
	if slices.Contains(s.in.Lit, s.in.After.Name(e.Node)) {
		nodeview.Ring(s.Kit, chip.Inset(-2), true)
	}
	s.Hit(draw.Hit{Box: ui.Target(chip), Line: fmt.Sprint("select ", s.node), Tip: text, Say: text})
}
