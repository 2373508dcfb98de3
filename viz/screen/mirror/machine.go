package mirror

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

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

// restingState is the state that a passing one leads to.
func restingState(state mirror.State) mirror.State {
	switch state {
	case mirror.LogAlignment, mirror.EpochFencing, mirror.ULERecovery:
		return mirror.Mirroring
	case mirror.Pausing:
		return mirror.Paused
	case mirror.Stopping:
		return mirror.Stopped
	}
	return state
}

func (s *scene) showsMachine() bool { return s.in.Cue.Parts.Names(partMachine) }

// machineRows is the number of arrows above each other, and startRows that of the starts.
const machineRows, startRows = 3, 2

func (p *planner) machinePart() part {
	const row = 32
	return part{Name: partMachine, Size: machineRows*row + partsApart,
		Least: machineRows*finger + partsApart, Priority: keepMachine, Draw: (*scene).drawMachine}
}

// mirrorState is that of the copy on stage.
func (s *scene) mirrorState() mirror.State {
	if s.link.Copy == nil {
		return mirror.Unknown
	}
	return s.link.Copy.State
}

// endsOf returns the source and the destination of the mirror that a transition is about. The two
// starts keep their rows, whichever mirror ran last.
func (s *scene) endsOf(t transition) (from, to int) {
	from, to = s.link.From, s.link.To
	if t.verb == "start" && t.reverse == (from < to) {
		return to, from
	}
	return from, to
}

// mirroredPartitions lists all that an arrow's command applies to.
func (s *scene) mirroredPartitions() (list []api.TP) {
	for n := range int32(cluster.Topics(s.in.After)) {
		if t := cluster.TopicIn(s.in.After, s.link.To, n); t != nil && t.Mirror == s.link.Name {
			for part := range int32(len(t.Parts)) {
				list = append(list, api.TP{Topic: n, Partition: part})
			}
		}
	}
	return list
}

// command is the line that a press on an arrow gives.
func (s *scene) command(t transition) string {
	from, to := s.endsOf(t)
	var topics []string
	for _, tp := range s.mirroredPartitions() {
		topics = append(topics, cluster.TopicName(s.in.After, tp.Topic))
	}
	list := strings.Join(slices.Compact(topics), ", ")
	if known := s.lanes[to].copy; known != nil {
		return fmt.Sprintf("do mirror %s %s topics=(%s)", known.Name, t.verb, list)
	}
	name := strings.ToLower(cluster.Letter(from) + "-to-" + cluster.Letter(to))
	return fmt.Sprintf("do mirror %s start from=%d on=%d topics=(%s)", name, from+1, to+1, list)
}

// offers reports whether an arrow can be pressed now.
func (s *scene) offers(t transition) bool {
	state := s.mirrorState()
	if _, to := s.endsOf(t); !s.lanes[to].up {
		return false
	}
	if t.to == mirror.Stopped {
		return state != mirror.Stopping && state.May(mirror.Stopping)
	}
	return state == t.from
}

// isAimedAt reports whether the reader is about to press an arrow.
func (s *scene) isAimedAt(t transition) bool {
	const words = 4 // do mirror NAME VERB; a lesson may spell the rest in another way
	if len(s.in.Lit) == 0 || !s.offers(t) {
		return false
	}
	return strings.HasPrefix(s.in.Lit[0], strings.Join(strings.Fields(s.command(t))[:words], " "))
}

// priceMark crosses out what the arrow that is aimed at would delete from a log.
func (s *scene) priceMark(l *lane) (m mark, aimed bool) {
	if s.link == nil || l.source != nil {
		return m, false
	}
	i := slices.IndexFunc(transitions, s.isAimedAt)
	if i < 0 {
		return m, false
	}
	from, to := s.endsOf(transitions[i])
	if to != l.at {
		return s.matchMark(l, transitions[i])
	}
	m = mark{id: "price", tone: view.ToneState, text: s.in.Say("sites.deletes-nothing")}
	m.extend(stage.Column{From: l.After.LogStart, To: l.After.EndOffset})
	if transitions[i].verb != "start" {
		return m, true
	}
	var records, lost int64
	for _, tp := range s.mirroredPartitions() {
		d := s.in.After.MirrorWouldDelete(from, to, tp)
		records, lost = records+d.Records*s.scale(), lost+d.Lost*s.scale()
		if tp == l.partition() && d.Records > 0 {
			m.Column, m.shape = stage.Column{From: d.From, To: d.To}, crossedOut
		}
	}
	if records > 0 {
		m.tone, m.text = view.ToneGone, s.in.Say("sites.would-delete", "n", records)
	}
	if lost < records {
		m.text = s.in.Say("sites.would-recopy", "lost", lost)
	}
	m.short = m.text
	if len(s.mirroredPartitions()) > 1 {
		m.text = s.in.Say("sites.over-all", "text", m.text)
	}
	return m, true
}

// matchMark says what a source knows of the records that it shares with the destination of a start.
// The destination keeps only those that the source can vouch for.
func (s *scene) matchMark(l *lane, t transition) (m mark, shown bool) {
	from, to := s.endsOf(t)
	if t.verb != "start" || from != l.at || s.ends == nil {
		return m, false
	}
	d := s.in.After.MirrorWouldDelete(from, to, l.partition())
	m = mark{id: "match", shape: bracketed, tone: view.ToneState,
		Column: stage.Column{From: l.After.LogStart, To: d.From},
		text:   s.in.Say("sites.match-known", "site", cluster.Letter(from))}
	if d.From <= s.lanes[to].After.LogStart {
		m.To, m.tone = s.ends.Offset, view.ToneGone
		m.text = s.in.Say("sites.match-unknown", "site", cluster.Letter(from))
	}
	return m, d.Records > 0 && m.From < m.To
}

// startsAreTheControl reports whether a figure's reader chooses between the two starts.
func (s *scene) startsAreTheControl() bool {
	strip := s.in.Strip
	return s.in.Bare && strip != nil && strip.Slider != nil && strip.Slider.Form == subject.Arrows
}

// shownTransitions are all on a wide stage. A narrow one has those that leave the present state.
func (s *scene) shownTransitions() []transition {
	state := restingState(s.mirrorState())
	switch {
	case s.startsAreTheControl():
		return transitions[:startRows]
	case s.room.wide:
		return transitions
	case state == mirror.Stopped || !s.isLive() && s.in.Cue.Scene.Control != "":
		return transitions[:machineRows]
	case state == mirror.Paused:
		return transitions[2:5]
	}
	return []transition{transitions[2], transitions[3], transitions[5]}
}

// drawMachine draws the mirror's resting states, with a button on each arrow.
func (s *scene) drawMachine(b draw.Box) {
	const outerWidth, hubWidth, hubWide = 76, 92, 124
	const startsWidth = 440
	if s.link == nil || !s.showsMachine() {
		return
	}
	_, b = b.CutTop(partsApart, 0)
	shown := s.shownTransitions()
	if len(shown) == startRows {
		b = b.Pad(max(b.W-startsWidth, 0)/2, sitePadding)
	}
	pitch := b.H / float32(min(len(shown), machineRows))
	hub, _ := b.CutRight(hubWidth, 0)
	if len(shown) > machineRows {
		hub = b.Pad((b.W-hubWide)/2, 0)
	}
	group := draw.Group{ID: partMachine, Role: draw.RoleNote, Box: b,
		Say:   s.in.Say("mirror.state") + ": " + s.mirrorState().String(),
		Names: subject.PartPrefix + partMachine}
	s.Group(group, func() {
		var boxes [mirror.Failed + 1]draw.Box
		boxes[mirror.Mirroring] = hub
		for i, t := range shown {
			outer := draw.B(b.X, b.Y+float32(float32(i%machineRows)*pitch), outerWidth, pitch)
			from, to := draw.P(outer.Right(), outer.Mid().Y), draw.P(hub.X, outer.Mid().Y)
			if i >= machineRows {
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
				Say: s.in.Strip.Slider.Label}, func() {})
		}
	})
}

// drawState fills the state that the mirror is in. One that it is on the way to names the passing
// state.
func (s *scene) drawState(state mirror.State, b draw.Box) {
	const radius = 8
	tint, now, lines := s.stateTint(state), s.mirrorState(), []string{state.String()}
	style := draw.Fill(s.T.Card).Edged(tint.Edge, 1.2)
	words := s.T.Words(theme.Body).In(tint.Edge).At(draw.Middle)
	if now == state {
		style, words = draw.Fill(tint.Edge), words.In(s.T.Pale)
	} else if restingState(now) == state {
		style, lines = tint.Style(2, 0).Dashed(5, 3), strings.SplitAfter(now.String(), "_")
	}
	s.At(draw.Boxes, func() { s.Rect(b, style.Round(radius)) })
	writeLines(s.Kit, b, words, lines...)
}

func (s *scene) drawTransition(t transition, from, to draw.Pt, height float32) {
	const head, padding, radius = 8, 8, 7
	label := "--" + t.verb
	source, destination := s.endsOf(t)
	if t.verb == "start" {
		label += " " + cluster.Letter(source) + " → " + cluster.Letter(destination)
	}
	words := s.T.Words(theme.Body).Bold().In(s.T.Mute).At(draw.Middle)
	ink, style, offered := s.T.Line, draw.Fill(s.T.Paper), s.offers(t)
	taken := s.mirrorState() != mirror.Stopped && source == s.link.From
	urges := s.startsAreTheControl() && s.in.Strip.Slider.Urges
	switch {
	case s.isAimedAt(t):
		ink, style, words = s.T.Gone.Edge, draw.Fill(s.T.Gone.Edge), words.In(s.T.Pale)
	case urges:
		ink, style, words = s.T.Ink, draw.Fill(s.T.Ink), words.In(s.T.Paper)
	case s.startsAreTheControl() && !taken:
		ink, style, words = s.T.Wood, draw.Fill(s.T.Card).Edged(s.T.Wood, 1.5), words.In(s.T.Ink)
	case offered && (s.in.Chrome == view.Plate || s.in.Bare && !s.startsAreTheControl()):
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
	if offered && !s.in.Cue.Question && s.in.Name == "" {
		s.Hit(draw.Hit{Box: b, Line: s.command(t), Say: label})
	}
}
