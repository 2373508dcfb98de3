package notes

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/view"
)

// transitionCallouts show where a state changes, which screens do not animate.
func (m *Moment) transitionCallouts(in *view.Input) (list []view.Callout) {
	if in.Phase >= 1 || in.Reduced || m.Run.Live() {
		return nil
	}
	for i, window := range story.Windows(in.Step, in.Beat, nil) {
		e := &in.Step.Events[i]
		if window.From < in.Phase && in.Phase < window.To {
			if e.Kind == event.CleanSkipped && in.Cue.Parts.Names("mtro") {
				continue // the cleaner itself is drawn
			}
			names := m.changedBy(e, in.After)
			if names != nil && len(list) < countdownsMax && !slices.ContainsFunc(list,
				func(c view.Callout) bool { return c.Objects[0] == names[0] }) {
				list = append(list, view.Callout{Objects: names, Highlight: window.Ease(in.Phase)})
			}
		}
	}
	return list
}

// changedBy names the object whose label or colour an event changes, or returns nil.
func (m *Moment) changedBy(e *event.Event, w *world.World) []string {
	node := e.Node
	switch e.Kind {
	case event.LeaderChanged:
		node = api.NodeID(e.To)
		if node <= 0 {
			node = api.NodeID(e.From)
		}
	case event.MirrorState, event.MirrorAsked:
		if m := cluster.MirrorIn(w, w.ClusterOf(node), e.Topic, e.Part); m != nil {
			return []string{m.Name}
		}
	case event.BrokerDown, event.BrokerUp, event.BrokerPaused, event.BrokerResumed, event.Fenced,
		event.Unfenced, event.ISRChanged, event.CleanSkipped, event.ClientMade, event.ClientGone,
		event.ClientClosed, event.ClientDisconnected, event.ClientEpoch, event.AccessDenied,
		event.AccessAllowed:
	default:
		return nil
	}
	if !node.IsBroker() && !node.IsClient() {
		return nil
	}
	names := m.waitingObjects(world.Deadline{Node: node,
		TP: api.TP{Topic: e.Topic, Partition: e.Part}})
	if e.Kind == event.ISRChanged { // it is told under the broker's name, and no record changes
		return append([]string{node.String()}, names...)
	}
	return names
}
