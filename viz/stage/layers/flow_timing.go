package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// landsAt is the share of an event's time in which its records travel. Markers move in the rest.
const landsAt = 0.7

// asksUntil is the share of a copy's time in which its Fetch travels, and the others are the same
// for a consumer's read and for a follower's return to the ISR.
const asksUntil, readAsksUntil, joinAsksUntil = 0.4, 0.25, 0.55

// showsFetch is false for a copy or a read that passes too quickly for its Fetch to be seen. Steps
// draw their own messages.
func (f *flow) showsFetch(index int) bool {
	const secondsLeast = 0.6
	window := f.windows[index]
	return f.in.Steps == nil && !f.in.Reduced &&
		float32((window.To-window.From)*f.in.Beat.Dur) >= secondsLeast
}

// elapsed is how much of its time the step's event with an index has had, from 0 to 1.
func (f *flow) elapsed(index int) float32 {
	if f.windows == nil {
		return 1
	}
	window := f.windows[index]
	if f.in.Step.Events[index].Kind == event.Appended && window.From <= f.in.Beat.Still() &&
		f.in.Beat.Fly > 0 {
		window.From = 0 // the record is on its way for as long as its request is
	}
	return window.Ease(f.in.Phase)
}

// progress is how far the records of an event have come, from 0 to 1.
func (f *flow) progress(index int) float32 {
	const leavesAt, copiedAt = asksUntil + 0.1, 0.97
	if f.windows != nil && f.showsFetch(index) {
		e := &f.in.Step.Events[index]
		if _, isRead := view.ReadOf(e); isRead && f.cast.isOneBox() {
			return theme.Phase(f.elapsed(index), readAsksUntil, landsAt)
		} else if e.Kind == event.Fetched {
			return theme.Phase(f.elapsed(index), leavesAt, copiedAt)
		}
	}
	return theme.Phase(f.elapsed(index), 0, landsAt)
}

// after is the progress of a marker, which waits until the last of its causes has landed.
func (f *flow) after(isCause func(*event.Event) bool) float32 {
	for i := len(f.windows) - 1; i >= 0; i-- {
		if isCause(&f.in.Step.Events[i]) {
			return theme.InOut(theme.Phase(f.elapsed(i), landsAt, 1))
		}
	}
	return theme.InOut(f.change)
}

// afterWrites is the progress of what follows from the step's writes.
func (f *flow) afterWrites() float32 {
	return f.after(func(e *event.Event) bool {
		return e.Kind == event.Appended && f.partitionOf(e) != nil
	})
}

// afterCopies is the progress of what follows from the step's writes and their copies.
func (f *flow) afterCopies() float32 {
	for i, e := range slices.Backward(f.in.Step.Events[:len(f.windows)]) {
		if e.Kind == event.Fetched && f.partitionOf(&e) != nil {
			return theme.InOut(theme.Phase(f.progress(i), 0.9, 1))
		}
	}
	return f.afterWrites()
}

// afterReads is the progress of the pointers of a partition.
func (f *flow) afterReads(tp api.TP) float32 {
	return f.after(func(e *event.Event) bool {
		read, ok := view.ReadOf(e)
		return ok && read.TP == tp
	})
}

// isJoin reports whether an event of the step lets a follower into the ISR. That has sent a Fetch
// from the leader's end, which is how the leader knows that it has caught up.
func (f *flow) isJoin(index int) bool {
	e := &f.in.Step.Events[index]
	return e.Kind == event.ISRChanged && eventview.ISRChanged(e).Joined && f.showsFetch(index) &&
		f.names(partFollowers)
}

// hasJustJoined reports whether that Fetch of a follower has arrived in the step that is playing.
func (f *flow) hasJustJoined(id api.NodeID) bool {
	for i := range f.windows {
		if f.isJoin(i) && f.in.Step.Events[i].Node == id && f.elapsed(i) >= landsAt {
			return true
		}
	}
	return false
}

// awaitsJoin reports whether such a Fetch is still on its way.
func (f *flow) awaitsJoin() bool {
	for i := range f.windows {
		if f.isJoin(i) && f.elapsed(i) < landsAt {
			return true
		}
	}
	return false
}

// inTurn is the progress of the i-th of n records that one event moves: they leave one by one.
func inTurn(progress float32, i, n int64) float32 {
	const spread = 0.8 // of one record's time, between the first and the last
	if n < 2 || progress == 1 {
		return progress
	}
	return theme.Clamp(progress*(1+spread) - spread*float32(i)/float32(n-1))
}

func partitionOf(e *event.Event) api.TP { return api.TP{Topic: e.Topic, Partition: e.Part} }

// eventAt finds the event of the playing step that writes an offset, on one broker or, with 0, on
// the leader. It returns -1 if there is none.
func (f *flow) eventAt(broker api.NodeID, tp api.TP, offset int64) int {
	if f.windows == nil {
		return -1
	}
	return slices.IndexFunc(f.in.Step.Events, func(e event.Event) bool {
		appends := e.Kind == event.Appended && (broker == 0 || e.Node == broker)
		writes := appends || e.Kind == event.Fetched && e.Node == broker
		return writes && partitionOf(&e) == tp && e.From <= offset && offset <= e.To
	})
}

// arrival tells where a record of the log comes from, and how far it has come.
func (b *draft) arrival(r *view.Record) stage.Motion {
	f := b.flow
	i := f.eventAt(b.lane.Node, b.tp(), r.Offset)
	if i < 0 {
		return stage.Motion{}
	}
	e := &b.in.Step.Events[i]
	motion := stage.Motion{Kind: stage.Arrives, From: f.endOf(e.Peer),
		Done: inTurn(f.progress(i), r.Offset-e.From, e.To-e.From+1)}
	isMarker := r.Kind > view.KindTombstone && b.log.Leads // it comes from the coordinator
	hasSender := f.layout.HasCard(motion.From) || e.Kind == event.Fetched && !f.cast.isOneBox()
	if motion.Done == 1 {
		return stage.Motion{}
	} else if isMarker || !hasSender || b.in.Reduced {
		motion.Kind = stage.Appears
	}
	return motion
}

// awaitsAcknowledgement reports whether one of the step has yet to reach a producer.
func (f *flow) awaitsAcknowledgement(id api.NodeID) bool {
	for i := range f.windows {
		e := &f.in.Step.Events[i]
		if e.Kind == event.ClientAcked && e.Node.Process() == id && f.elapsed(i) < 1 {
			return true
		}
	}
	return false
}
