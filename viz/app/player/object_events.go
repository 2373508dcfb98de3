package player

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/view"
)

// followed are the steps of a run in which something happened to a thing.
type followed struct {
	sel   view.Selection
	steps []int
}

// StepsOf lists the steps in which something happens to a thing, ascending. The last answer is
// remembered with the run.
func (r *Run) StepsOf(sel *view.Selection) []int {
	if r.derived.followed != nil && r.derived.followed.sel == *sel {
		return r.derived.followed.steps
	}
	f := &followed{sel: *sel}
	for n := 1; n <= r.Timeline.Len(); n++ {
		if slices.ContainsFunc(r.Timeline.Step(n).Events, func(e event.Event) bool {
			return Concerns(sel, &e) || sel.Kind == view.SelectLink && onLink(sel, &e)
		}) {
			f.steps = append(f.steps, n)
		}
	}
	r.derived.followed = f
	return f.steps
}

// onLink tells that an event happened between the client and the broker of a link.
func onLink(sel *view.Selection, e *event.Event) bool {
	id := api.NodeID(sel.ID)
	return e.Node == sel.Node && e.Peer == id || e.Node == id && e.Peer == sel.Node
}

// mirroring are the kinds of events that a copy between clusters consists of.
var mirroring = []event.Kind{event.MirrorState, event.MirrorEnds, event.MirrorFenced,
	event.LeaderChanged, event.Truncated, event.ProducersForgotten, event.Refused}

// Concerns tells that an event happened to the selected record or segment.
func Concerns(sel *view.Selection, e *event.Event) bool {
	switch sel.Kind {
	case view.SelectMessage:
		return e.Msg == sel.ID
	case view.SelectBroker, view.SelectClient:
		return e.Node == sel.Node
	case view.SelectMirror:
		return e.Topic == sel.Topic && e.Part == sel.Part &&
			e.Node.Cluster() == sel.Node.Cluster() && slices.Contains(mirroring, e.Kind)
	}
	if e.Node != sel.Node || e.Topic != sel.Topic || e.Part != sel.Part {
		return false
	}
	switch e.Kind {
	case event.RecordRemoved, event.RecordKept:
		return sel.Kind == view.SelectRecord && e.From == sel.ID
	case event.HorizonSet, event.BatchEmptied, event.Appended, event.Refused, event.Duplicate:
		return sel.Kind == view.SelectRecord && e.From <= sel.ID && sel.ID <= e.To
	case event.Rolled:
		return sel.Kind == view.SelectSegment && (e.To == sel.ID || e.From == sel.ID)
	case event.SegmentRemoved, event.FileGone, event.FileSettled:
		return sel.Kind == view.SelectSegment && e.From == sel.ID
	case event.GroupSwapped:
		return sel.Kind == view.SelectSegment && e.From <= sel.ID && sel.ID <= e.To
	}
	return false
}
