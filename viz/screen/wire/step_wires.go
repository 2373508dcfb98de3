package wire

import (
	"fmt"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/stepview"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// declareWires gives the steps a way to each leader, for a message that has no arrow of its own.
func (d *diagram) declareWires() {
	x := min(d.origin+max(d.free, 0)+d.cell/2, d.window.Right()-tokenSize)
	for i := range d.unsent {
		if u := &d.unsent[i]; u.told != nil {
			x = min(x, d.box(u.column, d.sender.cells).Mid().X)
		}
	}
	for _, id := range d.parts {
		from, to := draw.P(x, d.sender.whole.Bottom()), draw.P(x, d.leader(id).whole.Y)
		d.takes(stepview.Wire{From: d.clientName(), To: d.leaderOf(id).ID.String(),
			Partition: d.fullName(id), Way: []draw.Pt{from, to}}, nil)
	}
}

// hasRequest reports whether the run's history has a request for a batch. A brief command has none.
func (p *plot) hasRequest(key view.BatchKey) bool {
	return slices.ContainsFunc(p.history.Requests, func(r requestlog.Request) bool {
		return key == view.BatchKey{Client: r.Client, Life: r.Life, Id: r.Batch}
	})
}

// holdTold places a batch without a request, above its records once the log ends with them.
func (p *plot) holdTold(u unsent) {
	if n := len(p.stored); n > 0 && !p.placed[u.key] && p.stored[n-1].part == u.part &&
		slices.EqualFunc(p.stored[n-1].records, u.records,
			func(r *view.Record, sent view.SentRecord) bool { return view.RecordAs(r) == sent }) {
		u.column, p.placed[u.key] = p.stored[n-1].column, true
		u.from = max(u.from, 0)
		p.unsent = append(p.unsent, u)
		return
	}
	p.hold(u)
}

// drawTold draws such a batch under its sequences.
func (d *diagram) drawTold(u *unsent) {
	id := fmt.Sprint("told ", u.key)
	b := d.drawBatch(id, &u.batchCells, 0, u.shown)
	if u.told.seq < 0 {
		return
	}
	d.inView(b, u.shown, func() {
		d.badge(id, seqs(int64(u.told.seq), int64(u.told.last)), u.width, false).
			Badge(d.Kit, d.tagOver(b))
	})
}

// takes declares a wire. If the steps draw their message on it, it keeps the labels off that.
func (d *diagram) takes(wire stepview.Wire, isMeant func(stepview.Message) bool) bool {
	if !d.in.Steps.TakesOnly(d.Kit, wire, isMeant) {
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
	return ScopeOf(s.in).End.PartName(id.topic, id.part)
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
