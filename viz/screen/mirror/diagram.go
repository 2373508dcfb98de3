package mirror

import (
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// diagramLeast is the height below which no diagram is legible.
const diagramLeast = 118

const diagramWidest, metadataHeight = 760, 200

// The names by which prose points at the boxes of diagrams.
const (
	nameBatch       = subject.PartPrefix + "batch"
	nameConnect     = subject.PartPrefix + "connect"
	nameCoordinator = subject.PartPrefix + "coordinator"
	nameFetcher     = subject.PartPrefix + "fetcher"
	nameMaker       = subject.PartPrefix + "mirrormaker"
	nameManager     = subject.PartPrefix + "manager"
	nameStateTopic  = subject.PartPrefix + "state-topic"
)

// diagram draws the diagram that the stop asks for, if any, in place of the logs.
func (s *scene) diagram(area draw.Box) (drawn, wanted bool) {
	var paint func(draw.Box)
	var height float32
	switch cue := &s.in.Cue; {
	case s.link == nil || s.link.Copy == nil:
		return false, false
	case cue.Parts.Wants("mirror-components") && s.relays != nil:
		paint, height = s.processes, routesHeight(area)
	case cue.Parts.Wants("mirror-components"):
		paint, height = s.components, s.componentsHeight(area)
	case cue.Parts.Wants("mirror-metadata"):
		paint, height = s.metadata, metadataHeight
	case cue.Parts.Wants("mirror-batches") && s.relays != nil:
		paint, height = s.batches, routesHeight(area)
	default:
		return false, false
	}
	s.in.Need(area.H, height)
	if area.H < diagramLeast {
		return false, true
	}
	area.H = min(area.H, height)
	paint(area.Pad(max(area.W-diagramWidest, 0)/2, 2))
	return true, true
}

// card draws a box with a bold title and as many of the following lines as fit.
func (s *scene) card(object string, b draw.Box, pair theme.Pair, lines ...string) {
	s.describe(object, b, lines, func() {
		s.At(draw.Boxes, func() { s.Rect(b, pair.Style(1.4, 6)) })
		s.lines(b, lines...)
	})
}

// describe makes a group of a box that has some lines of text.
func (s *scene) describe(object string, b draw.Box, lines []string, paint func()) {
	say := strings.Join(lines, ", ")
	s.Group(draw.Group{ID: say, Role: draw.RoleNote, Say: say, Names: object, Box: b}, paint)
}

// server draws a cluster or a broker of a diagram, with its name in a row, around some content.
func (s *scene) server(site int, b, row draw.Box, name string, content func()) {
	server := actor.Server(s.in, clusterObject(site), name)
	server.Names, server.Nodes = clusterObject(site), clusterObject(site)
	if s.link != nil && site == s.link.To && s.tellsState() {
		server.Nodes = "" // see declareActor
	}
	server.Draw(s.Kit, b, draw.Box{}, func(k ui.Kit) {
		words := k.T.Words(nodeview.NameSize).Bold().At(draw.Middle)
		nodeview.Text{Forms: []string{name}, Words: words, Shape: nodeview.Server}.Write(k,
			row.Pad(4, 0))
		content()
	})
}

// The height of a line in a card, in points.
const cardLine, cardLineMost = 17, 19

// lines writes the text of a card.
func (s *scene) lines(b draw.Box, lines ...string) {
	lines = lines[:min(len(lines), max(int(b.H/max(15, s.T.Least+4)), 1))]
	pitch := min(b.H/float32(len(lines)), cardLineMost)
	at := draw.B(b.X+4, b.Mid().Y-pitch*float32(len(lines))/2, b.W-8, pitch)
	for i, text := range lines {
		w := s.T.Words(min(theme.Body, max(pitch-5, theme.Tiny))).At(draw.Middle)
		if i == 0 {
			w = w.Bold()
		}
		logview.Whole(s.Kit, at.Shift(0, float32(i)*pitch), w, text)
	}
}

// frame draws the outline of a process, and in a row of it the first name that fits.
func (s *scene) frame(object string, b, row draw.Box, pair theme.Pair, names ...string) {
	s.At(draw.Back, func() { s.Rect(b, pair.Style(1.4, 10)) })
	w := s.T.Words(theme.Body).Bold().In(pair.Edge).At(draw.Middle)
	s.describe(object, b, names[:1], func() { logview.Whole(s.Kit, row.Pad(4, 0), w, names...) })
}

// white is the look of a card that stands inside a frame.
func (s *scene) white(pair theme.Pair) theme.Pair {
	return theme.Pair{Fill: s.T.Card, Edge: pair.Edge}
}

// wrapped writes a text in a box. One that is too long is broken after a space, a dot or an
// underscore, if two lines hold it.
func (s *scene) wrapped(b draw.Box, w draw.Words, text string) {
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

// arrow joins the facing sides of two boxes.
func (s *scene) arrow(from, to draw.Box, ink draw.RGBA) {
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
