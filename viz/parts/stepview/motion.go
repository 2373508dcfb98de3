package stepview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/morph"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Phase is a part of a press's motion. One thing moves at a time, in the order of cause and effect.
type Phase int

// The phases.
const (
	Approach  Phase = iota // messages of earlier presses arrive
	Prelude                // the picture changes, up to the arrival of the press's own message
	Passage                // that message arrives, or is lost
	Effect                 // the picture changes, and accepted records enter their log
	Departure              // messages set off, and stay on their way
	phases
)

// Pace holds the length of each phase, in seconds. A phase in which nothing happens has length 0.
type Pace [phases]float32

// Seconds is the length of the whole motion.
func (p Pace) Seconds() (sum float32) {
	for _, seconds := range p {
		sum += seconds
	}
	return sum
}

// since is for how long a phase has run at a share of the motion. It is negative before that phase.
func (p Pace) since(phase Phase, share float32) float32 {
	elapsed := float32(share * p.Seconds())
	for _, seconds := range p[:phase] {
		elapsed -= seconds
	}
	return elapsed
}

func (p Pace) progress(phase Phase, share float32) float32 {
	return theme.InOut(theme.Clamp(p.since(phase, share) / p[phase]))
}

// Still is a frame that was drawn with IsMoving, and the view of it.
type Still struct {
	Frame *draw.Frame
	View  *View
}

// Motion is the way from one press to the next. At the shares 0 and 1 it has their resting
// pictures, so it can be played in either direction.
type Motion struct {
	pace            Pace
	from, to        *View
	prelude, effect *morph.Pairing
}

// WaitingBatch is the name of a group in which a screen draws the Tested batch outside its log.
const WaitingBatch = "waiting-batch"

// Behind lets a view draw only its picture, amid the words of another that has just been drawn.
// So the words stand still during a motion.
func Behind(v, front *View) {
	if front.Figure.Exchange == nil {
		v.front = front
	}
}

// NewMotion returns the motion from one picture through a middle picture to another. The middle
// picture is the same as from if Prelude takes no time, and the same as to if Effect takes none.
func NewMotion(from, middle, to Still, pace Pace) *Motion {
	m := &Motion{pace: pace, from: from.View, to: to.View}
	to.View.motion = m
	if pace[Prelude] > 0 {
		m.prelude = morph.Pair(from.Frame, middle.Frame)
	}
	if pace[Effect] > 0 {
		m.effect = morph.Pair(middle.Frame, to.Frame, m.entrances(middle.View)...)
	}
	return m
}

// entrances says from where each new record comes.
func (m *Motion) entrances(before *View) (list []morph.Entrance) {
	traffic, waiting := &m.to.traffic, before.drawn.named[WaitingBatch]
	if comes := m.to.drawn.named[WaitingBatch]; comes != nil && waiting == nil {
		b := comes[0].Box
		list = append(list, morph.Entrance{Group: comes[0].index, From: b.Shift(-b.W, 0).Mid()})
	}
	for _, mark := range traffic.Accepted {
		original := mark
		original.Node = traffic.Source
		sources := append(before.drawn.marked(original),
			before.drawn.marked(Mark{Node: original.Node})...)
		for _, record := range m.to.drawn.marked(mark) {
			e := morph.Entrance{Group: record.index}
			switch carrier := m.from.tokenOf(traffic.Carrier); {
			case record.Role != draw.RoleRecord:
				continue
			case waiting != nil:
				e.From, e.Replaces = waiting[0].Box.Mid(), waiting[0].index
			case carrier != nil && carrier.ends.Empty():
				e.From = carrier.arrived().box.Mid()
			case sources != nil:
				e.From = sources[0].Box.Mid()
			default:
				continue
			}
			list = append(list, e)
		}
	}
	if file := m.to.drawn.marked(traffic.Segment); list == nil && waiting != nil && file != nil {
		start, _ := file[0].Box.CutLeft(waiting[0].Box.W, 0)
		list = append(list, morph.Entrance{Replaces: waiting[0].index, From: start.Mid()})
	}
	return list
}

func (v *View) tokenOf(id int64) *token {
	if i := slices.IndexFunc(v.tokens, func(t token) bool { return t.ID == id }); i >= 0 {
		return &v.tokens[i]
	}
	return nil
}

// Draw fills a frame with the picture at a share of the motion.
func (m *Motion) Draw(f *draw.Frame, look *theme.Theme, share float32) {
	if m.pace[Prelude] > 0 && (m.pace[Effect] == 0 || m.pace.since(Effect, share) <= 0) {
		m.prelude.Blend(f, m.pace.progress(Prelude, share))
	} else {
		m.effect.Blend(f, m.pace.progress(Effect, share))
	}
	m.to.DrawFlight(f, look, share)
}

// DrawFlight adds the messages to a frame that was drawn with IsMoving, at a share of the Motion
// that leads to this view.
func (v *View) DrawFlight(f *draw.Frame, look *theme.Theme, share float32) {
	m, k := v.motion, ui.Kit{Pen: draw.On(f), T: look}
	if m == nil {
		return
	}
	show := func(from, to *token) {
		t, opacity := m.fly(from, to, share)
		first, trail := len(k.Ops), opacity
		if to == nil && m.pace[Passage] == 0 && t.ends.Empty() { // until the screen's arrow is back
			trail = theme.Clamp(2 * (1 - m.pace.progress(Effect, share)))
		}
		if trail > 0 {
			k.Faded(trail, func() { t.drawTrail(k) })
		}
		if opacity > 0 {
			k.Faded(opacity, func() {
				t.draw(k)
				if !t.ends.Empty() {
					t.drawEnds(k)
				}
			})
		}
		for i := first; i < len(k.Ops); i++ {
			k.Ops[i].Flags |= draw.Fading // on its way it passes over anything
		}
	}
	for i, t := range m.from.tokens {
		if v.tokenOf(t.ID) == nil && !t.isScreens {
			show(&m.from.tokens[i], nil)
		}
	}
	for i, t := range v.tokens {
		show(m.from.tokenOf(t.ID), &v.tokens[i])
	}
	k.Done()
}

// fly returns a message at a point between its places in two presses. Either from or to is nil if
// that press does not show the message.
func (m *Motion) fly(from, to *token, share float32) (t token, opacity float32) {
	const fadeSeconds = 0.15
	faded := func(phase Phase) float32 {
		return theme.Clamp(m.pace.since(phase, share) / fadeSeconds)
	}
	change := Effect
	if m.pace[Prelude] > 0 {
		change = Prelude
	}
	phase, opacity := change, 1
	if to == nil && from.Stage != Travelling && m.pace[Passage] > 0 {
		return *from, 1 - faded(Approach) // it makes way for the next message
	} else if to == nil {
		to, opacity = from.arrived(), 1-faded(change)
	}
	switch {
	case to.Stage != Travelling && to.ID == m.to.row().Message:
		phase = Passage
	case from == nil && to.Stage == Travelling && m.pace[Departure] > 0:
		phase = Departure
	case from != nil && from.Stage != to.Stage:
		phase = Approach
	}
	if from == nil {
		from, opacity = to.movedTo(0, Travelling), faded(phase)
	}
	if to.isScreens {
		opacity = min(opacity, 1-m.pace.progress(Effect, share))
	}
	return from.towards(to, m.pace.progress(phase, share)), opacity
}

func (t token) movedTo(share float32, stage Stage) *token {
	t.share, t.Stage = share, stage
	t.box = t.boxAt(pointAt(t.way, share), draw.P(t.box.W, t.box.H))
	return &t
}

// arrived is the token at the end of its journey.
func (t *token) arrived() *token {
	if t.Stage != Travelling {
		return t
	}
	return t.movedTo(1, Arrived)
}

// towards moves a token along its wire towards end. The wire itself may have moved between the two
// presses, and a token may rest a little beside its wire.
func (t *token) towards(end *token, progress float32) token {
	if progress >= 1 {
		return *end
	}
	now := *t
	if progress >= halfway {
		now = *end
	}
	now.share, now.Stage = draw.Lerp(t.share, end.share, progress), t.Stage
	follow := func(rest *token) draw.Box {
		at, origin := pointAt(rest.way, now.share), pointAt(rest.way, rest.share)
		return rest.box.Shift(at.X-origin.X, at.Y-origin.Y)
	}
	now.bounds = t.bounds.Lerp(end.bounds, progress)
	now.box = now.boxAt(follow(t).Lerp(follow(end), progress).Mid(), draw.P(now.box.W, now.box.H))
	return now
}
