package stepview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Wire is a path between two nodes. The screen declares it, because only the screen knows where
// there is free room. Messages take a wire in both directions.
type Wire struct {
	// From and To are as the Nodes of a group. Way leads from one to the other.
	From, To string
	Way      []draw.Pt
	// Partition, unless it is empty, is the only one whose messages take it.
	Partition string
	// IsDrawn says that the screen itself shows a lost message, at the end of the Way.
	IsDrawn bool
}

// declared is what a screen has said while it drew a turn. Its points lie in the frame, so they are
// moved and magnified with the picture.
type declared struct {
	frame *draw.Frame
	// wires are those that the messages take, by their IDs. latest is the index of the message that
	// has taken one last.
	wires  map[int64]takenWire
	latest int
	foot   span
}

// takenWire is the way of one message, from its sender on. isOwn marks one that was declared for
// that message alone, which no general wire replaces.
type takenWire struct {
	way            span
	isDrawn, isOwn bool
}

// span is some of a frame's points.
type span struct{ from, to int }

func (d *declared) add(points ...draw.Pt) span {
	d.frame.Pts = append(d.frame.Pts, points...)
	return span{from: len(d.frame.Pts) - len(points), to: len(d.frame.Pts)}
}

func (d *declared) points(s span) []draw.Pt { return d.frame.Pts[s.from:s.to] }

// isDrawing is false without steps, and for a picture that is only being measured.
func (v *View) isDrawing(k ui.Kit) bool { return v != nil && v.declared.frame == k.Frame }

// Takes declares a wire, and reports whether any message is on it. The screen then leaves out its
// own arrow there. Of several wires that suit a message, the last one counts. The View may be nil.
func (v *View) Takes(k ui.Kit, w Wire) bool { return v.TakesOnly(k, w, nil) }

// TakesOnly is Takes for a wire that carries only the messages for which isMeant is true. It also
// reports true for such a message that has not been sent yet.
func (v *View) TakesOnly(k ui.Kit, w Wire, isMeant func(Message) bool) (isTaken bool) {
	if !v.isDrawing(k) || draw.Length(w.Way, false) == 0 {
		return false
	}
	d, isOwn := &v.declared, isMeant != nil
	for i, m := range v.traffic.Messages {
		// A general wire is only for a message that has left, and that has none of its own.
		needsNoGeneral := m.Stage == Unsent || d.wires[m.ID].isOwn
		if isOwn && !isMeant(m) || !isOwn && needsNoGeneral {
			continue
		}
		forth, back := m.From.isIn(w.From) && m.To.isIn(w.To),
			m.From.isIn(w.To) && m.To.isIn(w.From)
		if forth == back || differ(w.Partition, m.Partition) {
			continue
		}
		taken := takenWire{way: d.add(w.Way...), isDrawn: w.IsDrawn && m.Stage == Lost,
			isOwn: isOwn}
		if back {
			slices.Reverse(d.points(taken.way))
		}
		d.wires[m.ID], d.latest, isTaken = taken, i, !taken.isDrawn
	}
	return isTaken
}

// HasWire reports whether every message that has been sent has a wire.
func (v *View) HasWire() bool {
	return !v.has(func(m Message) bool {
		_, hasWire := v.declared.wires[m.ID]
		return m.Stage != Unsent && !hasWire
	})
}

// Envelope is the room to keep free for the message that has just taken a wire.
func (v *View) Envelope() draw.Box {
	m, share := v.traffic.Messages[v.declared.latest], v.traffic.restingShare(v.declared.latest)
	at := pointAt(v.declared.points(v.declared.wires[m.ID].way), share)
	return draw.B(at.X, at.Y, 0, 0).Pad(-envelopeWidth, -pillHeight/2)
}

// Tells reports whether the steps draw a message, now or later. The View may be nil.
func (v *View) Tells(message int64) bool {
	return v.has(func(m Message) bool { return m.ID == message })
}

// HasTold reports whether this turn or an earlier one is about a message.
func (v *View) HasTold(message int64) bool {
	return message != 0 &&
		slices.ContainsFunc(v.Rows[:v.At+1], func(r Row) bool { return r.Message == message })
}

// TellsRequest is Tells for a request or its response, by the ID that its client has given it.
func (v *View) TellsRequest(id int64) bool {
	return v.has(func(m Message) bool { return m.Request == id })
}

// HidesMessages reports whether a screen must leave out the messages in flight. That is so while
// steps are shown, because they draw the messages that they tell of. The View may be nil.
func (v *View) HidesMessages() bool { return v != nil }

// EndsAt declares the picture's lower edge, up to which the words move. The View may be nil.
func (v *View) EndsAt(k ui.Kit, y float32) {
	if v.isDrawing(k) {
		v.declared.foot = v.declared.add(draw.P(0, y))
	}
}

// spareUnder is the height that the picture leaves free at the bottom of its box.
func (d *declared) spareUnder(picture draw.Box) float32 {
	if d.foot == (span{}) {
		return 0
	}
	return float32(int(max(picture.Bottom()-d.points(d.foot)[0].Y, 0)))
}
