package wire

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/requestlog"
	"highwater/viz/internal/senders"
	"highwater/viz/internal/stepview"
)

// declareWires gives the steps a way to each leader, for a message that has no arrow of its own.
func (d *diagram) declareWires() {
	x := min(d.origin+max(d.free, 0)+d.cell/2, d.window.Right()-tokenSize)
	for _, id := range d.parts {
		from, to := draw.P(x, d.sender.whole.Bottom()), draw.P(x, d.leader(id).whole.Y)
		d.takes(stepview.Wire{From: d.clientName(), To: d.leaderOf(id).ID.String(),
			Partition: d.fullName(id), Way: []draw.Pt{from, to}}, nil)
	}
}

// takes declares a wire. If the steps draw their message on it, it keeps the labels off that.
func (d *diagram) takes(wire stepview.Wire, isMeant func(stepview.Message) bool) bool {
	if !stepview.TakesOnly(d.in.Steps, d.Kit, wire, isMeant) {
		return false
	}
	d.arrows = append(d.arrows, [2]draw.Pt(wire.Way))
	d.taken = append(d.taken, d.in.Steps.Envelope())
	return true
}

// carries gives the steps the arrow of a trip's message, if they tell that. It reports
// whether the steps draw it. A lost message keeps the diagram's own cross and label.
func (d *diagram) carries(t *requestlog.Request, message int64, from, to, tip draw.Pt,
	isLost bool) bool {
	if !d.in.Steps.Tells(message) {
		return false
	}
	wire := stepview.Wire{From: d.in.After.Name(t.Client), To: t.Broker.String(),
		Way: []draw.Pt{from, to}}
	if message == t.Response {
		wire.From, wire.To = wire.To, wire.From
	}
	if isLost {
		wire.Way[1], wire.IsDrawn = tip, true
	}
	return d.takes(wire, func(m stepview.Message) bool { return m.ID == message })
}

func (s *scene) fullName(id partID) string {
	return senders.Of(s.in).End.PartName(id.topic, id.part)
}

// isToldEarly reports whether the steps have told a request's departure, though not yet all of the
// trace's step in which it leaves.
func (s *scene) isToldEarly(m requestlog.Moment) bool {
	return s.in.Steps != nil && slices.ContainsFunc(s.in.Overview.Deliveries.Requests.Requests,
		func(r requestlog.Request) bool { return r.Sent == m && s.in.Steps.HasTold(r.Message) })
}

// isTold is carries for one of a round trip's messages, which goes from one height to another.
func (t roundTrips) isTold(r *requestlog.Request, message int64, shift, from, to float32) bool {
	leaves, arrives := r.Sent, r.Arrived
	if message == r.Response {
		leaves, arrives = r.Answered, r.Returned
	}
	end := draw.P(t.x(max(leaves.At, arrives.At))+shift, to)
	return t.carries(r, message, draw.P(t.x(leaves.At)+shift, from), end, end, false)
}
