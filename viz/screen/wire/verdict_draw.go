package wire

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const verdictPart = subject.PartPrefix + "verdict"

// annotate labels a point of a leader above its log.
func (d *diagram) annotate(id partID, at draw.Pt, ink draw.RGBA, text string) {
	d.labels = append(d.labels, label{at: at, forms: oneOrTwoLines(text), ink: ink,
		rank: rankDetail, plain: ink == d.T.Mute, lanes: []draw.Box{d.aboveLog(id)}})
}

func (d *diagram) aboveLog(id partID) draw.Box {
	b := d.leader(id)
	return b.gate.Join(b.chute).Join(b.memory).Pad(narrowMargin, 1)
}

// drawVerdicts draws what a leader has done with each request.
func (d *diagram) drawVerdicts(id partID, slots []slot) {
	for i, t := range d.trips {
		shown := d.progressOf(t).handled * d.visible(d.box(t.arrives, d.leader(id).log))
		if t.part == id && t.replaced {
			d.keepError(t)
		}
		if t.part != id || shown == 0 || !d.hasArrows(t) {
			continue
		}
		group := draw.Group{ID: fmt.Sprint("verdict ", t.index), Role: draw.RoleMessage,
			Box: d.leaderBox(t.arrives, d.aboveLog(id)), Names: verdictPart}
		d.Group(group, func() {
			if !t.writes() {
				d.Faded(shown, func() { d.drawRefusal(i, slots) })
				return
			}
			d.drawWayIn(t, shown)
			if shown >= landed && d.passesMemory(t) && d.isPlaceInView(t) {
				d.drawAdmission(t, slots)
			}
		})
	}
}

func (d *diagram) isPlaceInView(t *trip) bool {
	return d.visible(d.placeBox(t.place, d.leader(t.part).cells)) > 0
}

// drawWayIn continues a request's arrow from its leader's door to its place, as far as it has come.
// If that lies further left, the arrow ends at the door, and names the offset instead.
func (d *diagram) drawWayIn(t *trip, way float32) {
	pen := d.pen(d.T.Flight.Edge, t.Handled.Step)
	switch {
	case d.isPlacedBehind(t):
		d.Faded(theme.Phase(way, halfway, landed), func() { d.drawAssignedOffset(t, pen.Edge) })
	case d.slides(t) && d.isPlaceInView(t):
		tip := between(d.door(t), d.landing(t), theme.InOut(min(way/landed, 1)))
		d.drawArrow(pen, d.door(t), tip, way >= landed)
	}
}

// drawAssignedOffset says under a request's arrow where its batch was written.
func (d *diagram) drawAssignedOffset(t *trip, ink draw.RGBA) {
	const below = 2
	if d.isOld(t.Handled.Step) {
		ink = d.T.Mute
	}
	words, door := d.T.Words(theme.Body).In(ink).At(draw.Middle), d.door(t)
	text := fmt.Sprint("offset ", t.Verdict.From)
	if words.Width(text) > t.width {
		text = fmt.Sprint(t.Verdict.From)
	}
	b := around(draw.P(door.X, door.Y+below+textLine/2), draw.P(words.Width(text)+1, textLine))
	switch {
	case d.visible(b) < 1:
	case d.covers(b) || b.Bottom() > d.leader(t.part).log.Y:
		d.say(door, ink, rankDetail, fmt.Sprint("offset ", t.Verdict.From))
	default:
		d.taken = append(d.taken, b)
		d.At(draw.Labels, func() { // its broker may be offline, and dark
			d.Rect(b.Pad(-below, 0), draw.Fill(d.T.Card).Round(textLine/2))
			d.TextIn(b, text, words)
		})
	}
}

// drawAdmission leads a batch from its slot into the log. The latest one says what its number did.
func (d *diagram) drawAdmission(t *trip, slots []slot) {
	b := d.placeBox(t.place, d.slotRow(t.part))
	d.drawArrow(d.pen(d.T.Flight.Edge, t.Handled.Step), draw.P(b.Mid().X, b.Bottom()),
		draw.P(b.Mid().X, d.leader(t.part).cells.Y), true)
	beside := func(text string) {
		d.annotate(t.part, draw.P(b.Right(), b.Mid().Y), d.T.State.Edge, d.in.Say(text))
	}
	switch {
	case t != d.trips[len(d.trips)-1] || t.Handled.Step <= d.in.Cue.From:
	case d.exceedsLimit(t) && len(slots) > 0 && slots[0].forgotten:
		d.annotate(t.part, draw.P(b.Mid().X-turnaround, b.Y-textLine), d.T.State.Edge,
			d.in.Say("requests.pushes-out"))
	case d.untimed, d.crowded() && t.Verdict.Why == why.SequenceNext:
	case t.Verdict.Why == why.SequenceNext:
		beside("requests.in-order")
	case t.Verdict.Why == why.SequenceFirst && d.hides("next-sequence"): // and with it the PID
		beside("requests.first")
	case t.Verdict.Why == why.SequenceFirst:
		beside("requests.new-pid")
	}
}

// drawRefusal stops a batch above the log.
func (d *diagram) drawRefusal(i int, slots []slot) {
	const barWidth, barAbove = 28, 4
	t := d.trips[i]
	boxes, door, ink := d.leader(t.part), d.door(t), d.T.Gone.Edge
	if t.Verdict.Kind == event.Duplicate {
		ink = d.T.Ink
	}
	bar, atGate := draw.P(door.X, boxes.log.Y-barAbove), d.stopsAtGate(t)
	if atGate {
		bar.Y = boxes.gate.Bottom() - barAbove
	}
	from, at := draw.P(bar.X, bar.Y-1), door
	m := d.markOf(fmt.Sprint("refused ", t.index), t)
	reach := around(door, draw.P(m.Width(d.T), barAbove))
	below := slices.IndexFunc(slots,
		func(s slot) bool { return !atGate && !s.box.Meet(reach).Empty() })
	hasRoom := atGate && d.hasDeepGate(t) || !atGate && d.passesMemory(t)
	if m.Label != "" && hasRoom {
		at.Y = d.slotRow(t.part).Mid().Y
		if atGate {
			at.Y = door.Y + logview.MarkerHeight/2
		}
		from.Y = at.Y + logview.MarkerHeight/2
		bar.Y = min(bar.Y, from.Y+textLine)
		if below < 0 {
			m.Hollow = t.Verdict.Kind == event.Refused
			if m.Hollow {
				m.Tint = d.T.Gone
			}
			m.Say = d.in.Say("requests.say-not-written", "what", cmp.Or(m.Say, m.Label))
			at = d.drawMatch(t, d.drawMark(m, at), slots)
		} else {
			at.Y = bar.Y - barAbove
		}
	}
	stop := draw.B(bar.X-barWidth/2, from.Y-2, barWidth, bar.Y-from.Y+barAbove)
	if below < 0 || !slots[below].forgotten {
		logview.Refusal(d.Kit, from, bar, ink)
		d.taken = append(d.taken, stop)
	}
	v := d.verdict(&t.Verdict)
	d.Hit(draw.Hit{Box: ui.Target(stop), Tip: v.long, Say: v.text + " " + v.long})
	pinned := d.pinsErrors && t.Verdict.Kind == event.Refused
	if d.progressOf(t).handled >= halfway && !(pinned && d.pinError(t, &v, bar)) {
		d.nameVerdict(i, &v, at)
	}
}

// drawMatch joins the number of a duplicate to the slot that has it: by a long equals sign, or
// around the slots between them. It returns the point that the verdict is about.
func (d *diagram) drawMatch(t *trip, badge draw.Box, slots []slot) draw.Pt {
	const gap, apart = 7, 3
	i := slices.IndexFunc(slots, func(s slot) bool { return s.BaseOffset == t.Verdict.From })
	if t.Verdict.Kind != event.Duplicate || i < 0 {
		return badge.Mid()
	}
	known, pen := slots[i].box, draw.Edge(d.T.State.Edge, 1.8)
	b := draw.B(known.Right()+gap, badge.Mid().Y-apart, badge.X-known.Right()-2*gap, 2*apart)
	d.At(draw.Links, func() {
		if d.covers(b) || b.W < gap || badge.Bottom() < known.Y {
			b = draw.B(known.Mid().X, known.Y-gap, badge.X+gap-known.Mid().X, gap)
			d.Line(pen, draw.P(b.X, b.Bottom()), draw.P(b.X, b.Y), draw.P(b.Right(), b.Y),
				draw.P(b.Right(), badge.Y))
			return
		}
		d.Line(pen, draw.P(b.X, b.Y), draw.P(b.Right(), b.Y))
		d.Line(pen, draw.P(b.X, b.Bottom()), draw.P(b.Right(), b.Bottom()))
	})
	d.taken = append(d.taken, b.Pad(0, -apart))
	return draw.P(b.Mid().X, b.Y)
}

// nameVerdict labels the last of several equal verdicts. Only the newest one gets its reason.
func (d *diagram) nameVerdict(i int, v *verdict, at draw.Pt) {
	t, boxes := d.trips[i], d.leader(d.trips[i].part)
	l := label{at: at, ink: v.pair.Edge, rank: rankVerdict, reasons: boxes, card: true,
		names: verdictPart, lanes: []draw.Box{d.aboveLog(t.part), d.layout.network.Pad(0, 1)}}
	if boxes.reasons.Empty() {
		l.lanes = append(l.lanes, boxes.log.Inset(2))
	}
	for _, later := range d.trips[i+1:] {
		if d.progressOf(later).handled < halfway {
			continue
		}
		if later.Verdict.Kind == t.Verdict.Kind && later.Verdict.Code == t.Verdict.Code {
			return
		}
		if !later.writes() {
			l.rank = rankOlder
		}
	}
	if d.inFlight && t.Verdict.Kind == event.Refused { // the code stands beside its response
		l.at.Y = d.layout.network.Mid().Y + when(d.layout.narrow, textLine)
	}
	switch code := t.Verdict.Code.String(); {
	case t.Verdict.Kind == event.Duplicate && d.showsMemory(t.part):
		l.forms, l.ink, l.card = oneOrTwoLines(d.in.Say("requests.seen")), d.T.State.Edge, false
	case t.Verdict.Kind == event.Duplicate:
		l.forms = [][]string{{v.short, d.in.Say("requests.not-written")}, {v.short}}
	case l.rank == rankVerdict && v.text != code && !d.inFlight:
		l.forms = [][]string{{code, v.text}, {code, v.short}, {code}}
	default:
		l.forms = [][]string{{code}}
	}
	d.labels = append(d.labels, l)
}
