package sitecanvas

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/stepview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Card draws a box with a bold title and as many of the following lines as fit.
func (s *Canvas) Card(object string, b draw.Box, pair theme.Pair, lines ...string) {
	s.Describe(object, b, lines, func() {
		s.At(draw.Boxes, func() { s.Rect(b, pair.Style(1.4, 6)) })
		s.CardLines(b, lines...)
	})
}

// Describe makes a group of a box that has some lines of text.
func (s *Canvas) Describe(object string, b draw.Box, lines []string, paint func()) {
	say := strings.Join(lines, ", ")
	s.Group(draw.Group{ID: say, Role: draw.RoleNote, Say: say, Names: object, Box: b}, paint)
}

// Server draws a cluster or a broker of a diagram, with its name in a row, around some content.
func (s *Canvas) Server(site int, b, row draw.Box, name string, content func()) {
	server := actor.Server(s.In, sitelogs.ClusterObject(site), name)
	server.Names, server.Nodes = sitelogs.ClusterObject(site), sitelogs.ClusterObject(site)
	if s.Link != nil && site == s.Link.To && s.TellsState() {
		server.Nodes = "" // one of its components stands for it
	}
	server.Draw(s.Kit, b, draw.Box{}, func(k ui.Kit) {
		words := k.T.Words(nodeview.NameSize).Bold().At(draw.Middle)
		nodeview.Text{Forms: []string{name}, Words: words, Shape: nodeview.Server}.Write(k,
			row.Pad(4, 0))
		content()
	})
}

// The height of a line in a card, in points.
const CardLine, CardLineMost = 17, 19

// CardLines writes the text of a card.
func (s *Canvas) CardLines(b draw.Box, lines ...string) {
	lines = lines[:min(len(lines), max(int(b.H/max(15, s.T.Least+4)), 1))]
	pitch := min(b.H/float32(len(lines)), CardLineMost)
	at := draw.B(b.X+4, b.Mid().Y-pitch*float32(len(lines))/2, b.W-8, pitch)
	for i, text := range lines {
		w := s.T.Words(min(theme.Body, max(pitch-5, theme.Tiny))).At(draw.Middle)
		if i == 0 {
			w = w.Bold()
		}
		logview.Whole(s.Kit, at.Shift(0, float32(i)*pitch), w, text)
	}
}

// ProcessFrame draws the outline of a process, and in a row of it the first name that fits.
func (s *Canvas) ProcessFrame(object string, b, row draw.Box, pair theme.Pair, names ...string) {
	s.At(draw.Back, func() { s.Rect(b, pair.Style(1.4, 10)) })
	w := s.T.Words(theme.Body).Bold().In(pair.Edge).At(draw.Middle)
	s.Describe(object, b, names[:1], func() { logview.Whole(s.Kit, row.Pad(4, 0), w, names...) })
}

// White is the look of a card that stands inside a frame.
func (s *Canvas) White(pair theme.Pair) theme.Pair {
	return theme.Pair{Fill: s.T.Card, Edge: pair.Edge}
}

// Wrapped writes a text in a box. One that is too long is broken after a space, a dot or an
// underscore, if two lines hold it.
func (s *Canvas) Wrapped(b draw.Box, w draw.Words, text string) {
	if logview.Whole(s.Kit, b, w, text) > 0 || b.H < 2*w.Px+6 {
		return
	}
	upper, lower := b.Pad(0, max(b.H/2-w.Px-4, 0)).CutTop(min(b.H/2, w.Px+4), 0)
	for i, letter := range text {
		if !strings.ContainsRune(" ._", letter) {
			continue
		}
		first, second := strings.TrimSpace(text[:i+1]), text[i+1:]
		if max(w.Width(first), w.Width(second)) <= b.W {
			logview.Whole(s.Kit, upper, w, first)
			logview.Whole(s.Kit, lower, w, second)
			return
		}
	}
}

// ArrowBetween joins the facing sides of two boxes.
func (s *Canvas) ArrowBetween(from, to draw.Box, ink draw.RGBA) {
	a, b := from.Mid(), to.Mid()
	switch {
	case to.X > from.Right():
		a.X, b.X = from.Right(), to.X
	case to.Right() < from.X:
		a.X, b.X = from.X, to.Right()
	case to.Y > from.Y:
		a.Y, b.Y = from.Bottom(), to.Y
	default:
		a.Y, b.Y = from.Y, to.Bottom()
	}
	s.At(draw.Links, func() {
		s.Line(draw.Edge(ink, 1.6), a, b)
		logview.Arrowhead(s.Kit, a, b, 7, draw.Fill(ink))
	})
}

// TellsState reports whether a step is about a new state, in the diagram of a destination broker.
func (s *Canvas) TellsState() bool {
	parts, v := &s.In.Cue.Parts, s.In.Steps
	hasDiagram := v != nil && parts.Names("mirror-components") && parts.Names(sitelogs.PartStates)
	isNewState := func(e event.Event) bool { return e.Kind == event.MirrorState }
	return hasDiagram && v.Rows[v.At].Shape == stepview.Note &&
		slices.ContainsFunc(s.In.Step.Events, isNewState)
}
