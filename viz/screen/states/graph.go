package states

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/mirror"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// diagram gives a canvas the methods of this package.
type diagram struct{ *sitecanvas.Canvas }

// GraphRows is the number of arrows above each other.
const GraphRows = 3

// DrawGraph draws the resting states, if the stop names that part.
func DrawGraph(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.drawMachine(b) }

// Aim is the arrow that the reader is about to press. It lets the logs show its price first.
type Aim struct {
	IsStart bool
	// From and To are the sites of the mirror that it is about.
	From, To int
}

// Aimed reports whether there is one.
func Aimed(c *sitecanvas.Canvas) (Aim, bool) {
	s := diagram{c}
	i := slices.IndexFunc(transitions, s.isAimedAt)
	if i < 0 {
		return Aim{}, false
	}
	from, to := s.endsOf(transitions[i])
	return Aim{IsStart: transitions[i].verb == "start", From: from, To: to}, true
}

// transition is an arrow of the state machine: a command that leads from one resting state to
// another.
type transition struct {
	verb     string
	from, to mirror.State
	// reverse is set for the start of a mirror in the other direction.
	reverse bool
}

// transitions are in the order of their rows. Each has MIRRORING at one end.
var transitions = []transition{
	{verb: "start", from: mirror.Stopped, to: mirror.Mirroring, reverse: true},
	{verb: "start", from: mirror.Stopped, to: mirror.Mirroring},
	{verb: "stop", from: mirror.Mirroring, to: mirror.Stopped},
	{verb: "pause", from: mirror.Mirroring, to: mirror.Paused},
	{verb: "resume", from: mirror.Paused, to: mirror.Mirroring},
	{verb: "recover", from: mirror.Failed, to: mirror.Mirroring},
}

// outer is the state at the other end than MIRRORING.
func (t transition) outer() mirror.State {
	if t.from == mirror.Mirroring {
		return t.to
	}
	return t.from
}

// startRows is the number of the starts.
const startRows = 2

// endsOf returns the source and the destination of the mirror that a transition is about. The two
// starts keep their rows, whichever mirror ran last.
func (s diagram) endsOf(t transition) (from, to int) {
	from, to = s.Link.From, s.Link.To
	if t.verb == "start" && t.reverse == (from < to) {
		return to, from
	}
	return from, to
}

// command is the line that a press on an arrow gives.
func (s diagram) command(t transition) string {
	from, to := s.endsOf(t)
	var topics []string
	for _, tp := range s.MirroredPartitions() {
		topics = append(topics, cluster.TopicName(s.In.After, tp.Topic))
	}
	list := strings.Join(slices.Compact(topics), ", ")
	if known := s.Lanes[to].Copy; known != nil {
		return fmt.Sprintf("do mirror %s %s topics=(%s)", known.Name, t.verb, list)
	}
	name := strings.ToLower(cluster.Letter(from) + "-to-" + cluster.Letter(to))
	return fmt.Sprintf("do mirror %s start from=%d on=%d topics=(%s)", name, from+1, to+1, list)
}

// offers reports whether an arrow can be pressed now.
func (s diagram) offers(t transition) bool {
	state := s.MirrorState()
	if _, to := s.endsOf(t); !s.Lanes[to].IsUp {
		return false
	}
	if t.to == mirror.Stopped {
		return state != mirror.Stopping && state.May(mirror.Stopping)
	}
	return state == t.from
}

// isAimedAt reports whether the reader is about to press an arrow.
func (s diagram) isAimedAt(t transition) bool {
	const words = 4 // do mirror NAME VERB; a lesson may spell the rest in another way
	if len(s.In.Lit) == 0 || !s.offers(t) {
		return false
	}
	return strings.HasPrefix(s.In.Lit[0], strings.Join(strings.Fields(s.command(t))[:words], " "))
}

// startsAreTheControl reports whether a figure's reader chooses between the two starts.
func (s diagram) startsAreTheControl() bool {
	strip := s.In.Strip
	return s.In.Bare && strip != nil && strip.Slider != nil && strip.Slider.Form == subject.Arrows
}

// shownTransitions are all on a wide stage. A narrow one has those that leave the present state.
func (s diagram) shownTransitions() []transition {
	state := sitelogs.RestingState(s.MirrorState())
	switch {
	case s.startsAreTheControl():
		return transitions[:startRows]
	case s.IsWide:
		return transitions
	case state == mirror.Stopped || !s.IsLive() && s.In.Cue.Scene.Control != "":
		return transitions[:GraphRows]
	case state == mirror.Paused:
		return transitions[2:5]
	}
	return []transition{transitions[2], transitions[3], transitions[5]}
}

// drawMachine draws the mirror's resting states, with a button on each arrow.
func (s diagram) drawMachine(b draw.Box) {
	const outerWidth, hubWidth, hubWide = 76, 92, 124
	const startsWidth = 440
	if s.Link == nil || !s.In.Cue.Parts.Names(sitelogs.PartMachine) {
		return
	}
	_, b = b.CutTop(sitecanvas.PartsApart, 0)
	shown := s.shownTransitions()
	if len(shown) == startRows {
		b = b.Pad(max(b.W-startsWidth, 0)/2, sitecanvas.SitePadding)
	}
	pitch := b.H / float32(min(len(shown), GraphRows))
	hub, _ := b.CutRight(hubWidth, 0)
	if len(shown) > GraphRows {
		hub = b.Pad((b.W-hubWide)/2, 0)
	}
	group := draw.Group{ID: sitelogs.PartMachine, Role: draw.RoleNote, Box: b,
		Say:   s.In.Say("mirror.state") + ": " + s.MirrorState().String(),
		Names: subject.PartPrefix + sitelogs.PartMachine}
	s.Group(group, func() {
		var boxes [mirror.Failed + 1]draw.Box
		boxes[mirror.Mirroring] = hub
		for i, t := range shown {
			outer := draw.B(b.X, b.Y+float32(float32(i%GraphRows)*pitch), outerWidth, pitch)
			from, to := draw.P(outer.Right(), outer.Mid().Y), draw.P(hub.X, outer.Mid().Y)
			if i >= GraphRows {
				outer.X = b.Right() - outerWidth
				from.X, to.X = outer.X, hub.Right()
			}
			if t.from == mirror.Mirroring {
				from, to = to, from
			}
			boxes[t.outer()] = boxes[t.outer()].Join(outer)
			s.drawTransition(t, from, to, outer.H)
		}
		for state, box := range boxes {
			if !box.Empty() {
				s.drawState(mirror.State(state), box.Pad(0, 2))
			}
		}
		if s.startsAreTheControl() {
			arrows := draw.B(b.X+outerWidth, b.Y, b.W-outerWidth-hubWidth, b.H)
			s.Group(draw.Group{ID: "control", Role: draw.RoleControl, Box: arrows,
				Say: s.In.Strip.Slider.Label}, func() {})
		}
	})
}

// drawState fills the state that the mirror is in. One that it is on the way to names the passing
// state.
func (s diagram) drawState(state mirror.State, b draw.Box) {
	const radius = 8
	tint, now, lines := s.stateTint(state), s.MirrorState(), []string{state.String()}
	style := draw.Fill(s.T.Card).Edged(tint.Edge, 1.2)
	words := s.T.Words(theme.Body).In(tint.Edge).At(draw.Middle)
	if now == state {
		style, words = draw.Fill(tint.Edge), words.In(s.T.Pale)
	} else if sitelogs.RestingState(now) == state {
		style, lines = tint.Style(2, 0).Dashed(5, 3), strings.SplitAfter(now.String(), "_")
	}
	s.At(draw.Boxes, func() { s.Rect(b, style.Round(radius)) })
	sitecanvas.WriteLines(s.Kit, b, words, lines...)
}

func (s diagram) drawTransition(t transition, from, to draw.Pt, height float32) {
	const head, padding, radius = 8, 8, 7
	label := "--" + t.verb
	source, destination := s.endsOf(t)
	if t.verb == "start" {
		label += " " + cluster.Letter(source) + " → " + cluster.Letter(destination)
	}
	words := s.T.Words(theme.Body).Bold().In(s.T.Mute).At(draw.Middle)
	ink, style, offered := s.T.Line, draw.Fill(s.T.Paper), s.offers(t)
	taken := s.MirrorState() != mirror.Stopped && source == s.Link.From
	urges := s.startsAreTheControl() && s.In.Strip.Slider.Urges
	switch {
	case s.isAimedAt(t):
		ink, style, words = s.T.Gone.Edge, draw.Fill(s.T.Gone.Edge), words.In(s.T.Pale)
	case urges:
		ink, style, words = s.T.Ink, draw.Fill(s.T.Ink), words.In(s.T.Paper)
	case s.startsAreTheControl() && !taken:
		ink, style, words = s.T.Wood, draw.Fill(s.T.Card).Edged(s.T.Wood, 1.5), words.In(s.T.Ink)
	case offered && (s.In.Chrome == view.Plate || s.In.Bare && !s.startsAreTheControl()):
		// Nobody can press it there.
		ink, words = s.T.Wood, words.In(s.T.Ink)
	case offered, s.startsAreTheControl():
		ink, style, words = s.T.Wood, draw.Fill(s.T.Wood), words.In(s.T.Pale)
	}
	width := words.Width(label) + 2*padding
	b := draw.B((from.X+to.X-width)/2, from.Y-height/2, width, height)
	s.At(draw.Links, func() {
		s.Line(draw.Edge(ink, 2), from, to)
		logview.Arrowhead(s.Kit, from, to, head, draw.Fill(ink))
	})
	s.At(draw.Boxes, func() {
		if urges {
			invite.Halo(s.Kit, b.Pad(0, 2), radius)
		}
		s.Rect(b.Pad(0, 2), style.Round(radius))
	})
	logview.Whole(s.Kit, b, words, label)
	if offered && !s.In.Cue.Question && s.In.Name == "" {
		s.Hit(draw.Hit{Box: b, Line: s.command(t), Say: label})
	}
}
