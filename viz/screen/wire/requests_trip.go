package wire

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// progress is how far a trip has come, each part from 0 to 1.
type progress struct{ sent, there, handled, back, lost float32 }

// Labels change when an event is halfway, and markers once what it moves has landed.
const halfway, landed = 0.5, 0.95

// A message that is lost goes on for a share of that event, and is crossed out by a later one.
const dies, crossedOut = 0.06, 0.2

// tokenSize is that of the sign on a response in flight, and of the cross on a lost message.
const tokenSize = 18

func (d *diagram) progressOf(t *trip) progress {
	if t.ByHand { // all of it happens in one event
		all := d.reached(t.Sent)
		return progress{sent: theme.Phase(all, 0, 0.15), there: theme.Phase(all, 0.15, 0.5),
			handled: theme.Phase(all, 0.5, 0.7), back: theme.Phase(all, 0.7, 1)}
	}
	p := progress{sent: d.reached(t.Sent), handled: d.reached(t.Handled), lost: d.reached(t.Lost),
		there: d.wayThere(t), back: d.wayBack(t)}
	way := &p.there
	if t.Response != 0 {
		way = &p.back
	}
	if p.lost > 0 && *way > 0 {
		*way = draw.Lerp(*way, d.midNetwork(t, t.Response != 0), theme.Phase(p.lost, 0, dies))
	}
	return p
}

// A message starts clear of its sender, and stays short of its receiver until it has arrived. These
// are shares of its way.
const wayFirst, wayLast = 0.42, 0.8

// wayThere is how far a request is drawn on its way. Until it arrives, that is measured to the edge
// of its leader, so that requests keep their order wherever their doors are.
func (d *diagram) wayThere(t *trip) float32 {
	top := d.sender.cells.Bottom()
	outside := (d.leader(t.part).whole.Y - top) / (d.door(t).Y - top)
	way := draw.Lerp(wayFirst, wayLast, d.travelled(t.Message)) * outside
	return draw.Lerp(way*d.reached(t.Sent), 1, d.reached(t.Arrived))
}

// wayBack is the same for its response. That sets off slowly, and so is seen to leave its broker.
func (d *diagram) wayBack(t *trip) float32 {
	const besideMark = 0.1 // any further, an error would seem to belong to the next request
	first := float32(wayFirst)
	if d.passes && t.Verdict.Kind == event.Refused {
		first = besideMark
	}
	way := draw.Lerp(first, wayLast, theme.In(d.travelled(t.Response)))
	return draw.Lerp(way*d.reached(t.Answered), 1, d.reached(t.Returned))
}

// travelled is the share of its time in the network that a message has spent.
func (d *diagram) travelled(id int64) float32 {
	deliveries, way := d.in.Overview.Deliveries, float32(1)
	for _, w := range [...]*world.World{d.in.After, d.in.Before} {
		if m := cluster.MessageNamed(w, id); m != nil && !m.Arrived {
			way = deliveries.WayOf(w, m, d.clock)
			break
		}
	}
	for i := range deliveries.Losses {
		if loss := &deliveries.Losses[i]; loss.Message.ID == id && loss.Step <= d.step &&
			(loss.Step < d.step || d.in.Phase >= 1) {
			way = loss.Pos
		}
	}
	return way
}

// midNetwork is the share of its way after which a message is in the middle of the network.
func (d *diagram) midNetwork(t *trip, response bool) float32 {
	top := d.sender.cells.Bottom()
	share := (d.layout.network.Mid().Y - top) / (d.door(t).Y - top)
	if response {
		return 1 - share
	}
	return share
}

// door is where a request reaches its leader. One that is written elsewhere turns there, clear of
// those that were stopped.
func (d *diagram) door(t *trip) draw.Pt {
	const aboveBar, inside = 6, 2
	b := d.leader(t.part)
	at := draw.P(d.leaderBox(t.arrives, b.log).Mid().X, b.log.Y)
	switch {
	case d.slides(t) && (!d.passes || d.isPlacedBehind(t)):
		at.Y = b.gate.Y + inside
	case d.slides(t):
		at.Y = b.chute.Y
	case t.writes():
		return d.landing(t)
	case d.stopsAtGate(t) && d.hasDeepGate(t) && d.markOf("", t).Label != "":
		at.Y = b.gate.Bottom() - gateDepth
	case d.stopsAtGate(t):
		at.Y = b.gate.Bottom() - aboveBar
	case d.passesMemory(t):
		at.Y = b.memory.Y
	default:
		at.Y -= aboveBar * d.reached(t.Arrived)
	}
	return at
}

// gateDepth is the room that the mark of a rejected batch takes, with the bar under it.
const gateDepth = logview.MarkerHeight + 10

// stopsAtGate reports whether a request is stopped in the gate. A duplicate goes
// on to the memory, and so does a retry among the requests in flight, to meet the number that the
// leader has forgotten. Neither does so where another batch stands.
func (d *diagram) stopsAtGate(t *trip) bool {
	isRejected := t.Verdict.Kind == event.Refused && !d.inFlight
	return isRejected && d.hasDeepGate(t) || d.isOverAnother(t)
}

func (d *diagram) hasDeepGate(t *trip) bool { return d.leader(t.part).gate.H >= gateDepth }

// isOld reports whether a moment of a trip was over at the previous stop, and others have followed.
func (d *diagram) isOld(step int) bool {
	return 0 < step && step <= d.in.Cue.From && d.trips[len(d.trips)-1].Sent.Step > step
}

// drawNetwork draws all that lies between the producer and the leaders.
func (d *diagram) drawNetwork() {
	d.linkTarget()
	for i, t := range d.trips {
		if shown := d.visible(d.box(t.column, d.sender.cells)); shown > 0 && d.hasArrows(t) {
			d.Faded(shown, func() { d.drawTrip(i) })
		}
	}
	if d.in.Steps != nil && !d.in.Steps.HasWire() {
		d.declareWires()
	}
	d.drawCut()
	if !d.untimed && !d.timed {
		d.drawTimeArrow()
	}
}

// hasArrows is false for a trip that a retry has replaced, or that is over in a picture of the
// requests in flight.
func (d *diagram) hasArrows(t *trip) bool {
	return !t.replaced && !(d.inFlight && t.writes() && d.isOld(lastStep(t.Request)))
}

// pen is the style of a message whose way has ended in a step.
func (d *diagram) pen(ink draw.RGBA, ended int) draw.Style {
	if d.isOld(ended) {
		return draw.Edge(d.T.Paper.Mix(d.T.Mute, 0.5), 1.4)
	}
	return draw.Edge(ink, 2.2)
}

func (d *diagram) drawTrip(i int) {
	t := d.trips[i]
	p := d.progressOf(t)
	from, to := draw.P(d.origin+t.middle(), d.sender.cells.Bottom()), d.door(t)
	tip, lost := between(from, to, p.there), p.lost >= dies && t.Response == 0
	goesOn := d.slides(t) && !d.isPlacedBehind(t) && p.handled > 0
	group := draw.Group{ID: fmt.Sprint("request ", t.index), Role: draw.RoleMessage,
		Say: d.tellTrip(t, &p), Box: around(tip, draw.P(tokenSize, tokenSize))}
	d.Group(group, func() {
		if p.back > 0 && !(t.writes() && d.exceedsLimit(t)) || d.in.Steps.Tells(t.Response) {
			defer d.drawResponse(i, &p)
		}
		if d.carries(t.Request, t.Message, from, to, tip, lost) {
			return
		}
		d.namedArrow(subject.AnyRequest, t.index, from, tip, func() {
			d.drawArrow(d.pen(d.T.Flight.Edge, t.Handled.Step), from, tip, !lost && !goesOn)
		})
		if shown := d.cargoShown(t, &p); shown > 0 {
			d.drawCargo(t, tip, shown)
		}
		if lost {
			d.drawLoss(i, tip, p.lost)
		} else if p.handled == 0 && p.back == 0 {
			d.arrows = append(d.arrows, [2]draw.Pt{from, to})
			d.messageTarget(t.Message, group.Box)
		}
	})
	beside := between(from, to, d.midNetwork(t, false))
	beside.Y -= when(d.layout.narrow && d.inFlight, textLine) // above an error code
	switch {
	case t.ByHand && !d.exceedsLimit(t):
		d.say(beside, d.T.Flight.Edge, rankDetail, d.in.Say("requests.by-hand"))
	case t.Previous >= 0 && (i == 0 || d.trips[i-1].Previous < 0 || d.trips[i-1].key == t.key):
		d.say(beside, d.T.Flight.Edge, rankFault, d.in.Say("requests.retry"))
		retry := &d.labels[len(d.labels)-1]
		retry.shuns = draw.B(to.X, from.Y, t.width, to.Y-from.Y) // there it would name the response
		retry.isPassed = d.in.Phase < 1 && p.handled < halfway && p.lost < dies
		if retry.isPassed {
			retry.shuns = cargoBox(t, from).Join(cargoBox(t, to))
		}
	}
}

// cargoShown is 1 while a request is under way with its batch. That fades where it is lost or
// stopped. If it is written, the log draws the rest of its way.
func (d *diagram) cargoShown(t *trip, p *progress) float32 {
	if t.writes() && p.handled > 0 || len(t.records) == 0 {
		return 0
	}
	const clearsSender = 0.7 // until then it would cover the batch that the producer holds
	return theme.Phase(p.sent, clearsSender, 1) * (1 - theme.Phase(p.handled, 0, halfway)) *
		(1 - theme.Phase(p.lost, 0, dies))
}

// namedArrow draws an arrow as a thing that prose can point at.
func (d *diagram) namedArrow(name string, number int, from, tip draw.Pt, paint func()) {
	size := draw.P(tokenSize, tokenSize)
	d.Group(draw.Group{ID: fmt.Sprint(name, number), Role: draw.RoleMessage, Names: name,
		Box: around(from, draw.P(1, 1)).Join(around(tip, size))}, paint)
}

// tellTrip is the sentence of a request: what it carries, and what has become of it.
func (d *diagram) tellTrip(t *trip, p *progress) string {
	kind, fate := "requests.say-request", d.in.Say("requests.say-under-way")
	if t.Previous >= 0 {
		kind = "requests.say-retry"
	}
	switch {
	case p.handled > 0 && t.writes():
		fate = d.in.Say("requests.say-written", "n", t.Verdict.From)
	case p.handled > 0:
		fate = d.verdict(&t.Verdict).text
	}
	switch {
	case p.lost > 0 && p.handled == 0:
		fate = d.lossWords(t)
	case p.lost > 0:
		fate += "; " + d.lossWords(t)
	case p.back > 0 && t.Code != errcode.None && fate != t.Code.String():
		fate += "; " + t.Code.String()
	}
	what := d.named(&row{seq: t.FirstSequence, last: t.LastSequence, recs: t.records})
	return d.in.Say(kind, "what", cmp.Or(what, d.in.Say("requests.by-hand"))) + ": " + fate
}

// drawArrow draws the way that a message has made, and keeps labels off it.
func (d *diagram) drawArrow(style draw.Style, from, to draw.Pt, withHead bool) {
	const head = 9
	length := draw.Length([]draw.Pt{from, to}, false)
	if length < head {
		return
	}
	d.arrows = append(d.arrows, [2]draw.Pt{from, to})
	d.At(draw.Links, func() {
		d.Line(style, from, between(to, from, (head-1)/length))
		if withHead {
			logview.Arrowhead(d.Kit, from, to, head, draw.Fill(style.Edge))
		}
	})
}

// messageTarget lets a message be selected while it is under way.
func (d *diagram) messageTarget(id int64, b draw.Box) {
	m := cluster.MessageNamed(d.in.After, id)
	if m == nil {
		return
	}
	say := d.in.Say("net.message-say", "n", id, "from", d.in.After.Name(m.From),
		"to", d.in.After.Name(m.To), "what", d.messageWords(m))
	d.At(draw.Fx, func() {
		d.Hit(draw.Hit{Box: ui.Target(b), Line: fmt.Sprintf("select m%d", id), Say: say, Tip: say})
	})
	d.chosen(b, d.in.Select.Kind == view.SelectMessage && d.in.Select.ID == id)
}

func (d *diagram) lossWords(t *trip) string {
	switch {
	case t.Response == 0:
		return d.in.Say("net.lost-request")
	case t.late:
		return d.in.Say("requests.too-late")
	}
	return d.in.Say("net.lost-response")
}

// drawLoss crosses out a message where it was lost. Of several in a row, the last one says so.
func (d *diagram) drawLoss(i int, at draw.Pt, shown float32) {
	const radius = 6.5
	t, r, ink := d.trips[i], radius*theme.Out(theme.Phase(shown, dies, crossedOut)), d.T.Ink
	d.taken = append(d.taken, around(at, draw.P(tokenSize, tokenSize)))
	d.At(draw.Boxes, func() {
		d.Line(draw.Edge(ink, r/2.2), draw.P(at.X-r, at.Y-r), draw.P(at.X+r, at.Y+r))
		d.Line(draw.Edge(ink, r/2.2), draw.P(at.X+r, at.Y-r), draw.P(at.X-r, at.Y+r))
	})
	switch {
	case i+1 < len(d.trips) && d.reached(d.trips[i+1].Lost) >= dies:
	case i > 0 && d.reached(d.trips[i-1].Lost) >= dies && !t.late &&
		min(t.Response, d.trips[i-1].Response) > 0:
		d.say(at, ink, rankFault, d.in.Say("requests.responses-lost"),
			d.in.Say("requests.lost-short"))
	default:
		d.say(at, ink, rankFault, d.lossWords(t))
	}
}

func (d *diagram) drawResponse(i int, p *progress) {
	t, tint, icon := d.trips[i], d.T.Flight, ui.Check
	if t.Code != errcode.None {
		tint, icon = d.T.Gone, ui.Cross
	}
	from, to := d.door(t), draw.P(d.origin+t.returns, d.sender.cells.Bottom())
	from.X += turnaround
	tip, style := between(from, to, p.back), d.pen(tint.Edge, lastStep(t.Request))
	if d.carries(t.Request, t.Response, from, to, tip, p.lost >= dies) {
		return
	}
	style.Stroke = min(style.Stroke, 1.6)
	d.namedArrow(subject.AnyResponse, t.index, from, tip,
		func() { d.drawArrow(style.Dashed(5, 4), from, tip, p.lost < dies) })
	if p.lost >= dies {
		d.drawLoss(i, tip, p.lost)
		return
	}
	b := around(tip, draw.P(tokenSize, tokenSize))
	if p.back < 1 {
		d.messageTarget(t.Response, b)
	}
	if p.back < 1 && (!d.untimed || !t.writes()) {
		d.drawToken(b, tint, icon, p.back)
		if t.Code == errcode.None && d.in.Phase >= 1 && i+1 == len(d.trips) {
			d.say(draw.P(b.Right()+tokenSize/2, tip.Y), tint.Edge, rankDetail,
				d.in.Say("requests.ack"))
		}
	}
}

// drawToken marks a response that has come some of its way as a success or an error.
func (d *diagram) drawToken(b draw.Box, tint theme.Pair, icon ui.Icon, way float32) {
	const fadesFrom, iconSize, ring = 0.85, 10, 6 // only an arrival brings it that far
	if d.in.Phase >= 1 {                          // or labels would jump as it passes
		d.taken = append(d.taken, b.Inset(-ring))
	}
	d.Faded(1-theme.Phase(way, fadesFrom, landed), func() {
		d.At(draw.Fx, func() {
			d.Circle(b.Mid(), b.W/2, tint.Style(1.6, 0).MayCross())
			d.Icon(icon, b.Mid(), iconSize, tint.Edge)
		})
	})
}

// linkTarget lets the network between the producer and the first leader be selected.
func (d *diagram) linkTarget() {
	client, leader := d.clientName(), d.logs[d.parts[0]].Node
	b := ui.Target(d.layout.network.Meet(d.window))
	if cluster.Producer(d.world(d.client), d.client) == nil {
		return
	}
	d.At(draw.Back, func() {
		d.Hit(draw.Hit{Box: b, Line: fmt.Sprintf("select %s/%s", client, leader),
			Tip: d.in.Say("net.conn-tip"),
			Say: d.in.Say("net.conn", "client", client, "n", int(leader),
				"state", d.connectionWords(d.world(d.client), d.client, leader))})
	})
	q := &d.in.Select
	d.chosen(b.Inset(4), q.Kind == view.SelectLink && q.Node == d.client && q.ID == int64(leader))
}

// drawTimeArrow shows in which direction time runs, beside the plot.
func (d *diagram) drawTimeArrow() {
	const length, gap, stroke = 30, 8, 1.2
	if d.layout.narrow {
		return
	}
	network := d.layout.network
	b := draw.B(network.X+gap, network.Mid().Y-textLine/2, d.window.X-network.X-gap, textLine)
	width := logview.Whole(d.Kit, b, d.T.Words(theme.Body).In(d.T.Mute), d.in.Say("requests.time"))
	from := draw.P(b.X+width+gap, b.Mid().Y)
	d.At(draw.Boxes, func() { // as shapes, which a note's pointer goes around
		d.Rect(draw.B(from.X, from.Y-stroke/2, length-1, stroke), draw.Fill(d.T.Mute))
		logview.Arrowhead(d.Kit, from, draw.P(from.X+length, from.Y), gap, draw.Fill(d.T.Mute))
	})
	b.W = width + gap + length
	d.taken = append(d.taken, b)
}

// drawCut marks a cut link to a leader, under the last record that could not be sent over it.
func (d *diagram) drawCut() {
	i := slices.IndexFunc(d.parts, func(id partID) bool {
		return cluster.Cut(d.world(d.client), d.client, d.logs[id].Node)
	})
	if i < 0 {
		return
	}
	at := max(d.free, 0) + d.cell/2
	if n := len(d.unsent); n > 0 {
		at = d.unsent[n-1].middle()
	}
	x := min(max(d.origin+at+d.slope/2, d.window.X), d.window.Right()-tokenSize/2)
	from, to := draw.P(x, d.layout.network.Y), draw.P(x, d.layout.network.Bottom())
	b := around(between(from, to, 0.5), draw.P(tokenSize, tokenSize))
	text := d.in.Say("net.conn-cut-short")
	if len(d.parts) > 1 {
		text = d.in.Say("requests.cut-from", "n", cluster.Number(d.logs[d.parts[i]].Node))
	}
	d.Group(draw.Group{ID: "cut", Role: draw.RoleMessage, Say: text, Box: b},
		func() { logview.CutLink(d.Kit, from, to) })
	d.taken, d.arrows = append(d.taken, b), append(d.arrows, [2]draw.Pt{from, to})
	d.say(b.Mid(), d.T.Gone.Edge, rankFault, text)
}
