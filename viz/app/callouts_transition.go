package app

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/view"
)

// transitionCallouts show what screens do not animate: that time passes, or where a state changes.
func (s *Session) transitionCallouts(in *view.Input, now api.Time) (list []view.Callout) {
	if in.Phase >= 1 || in.Reduced || s.run().Live() {
		return nil
	}
	if in.Phase*in.Beat.Dur < in.Beat.Clock {
		return s.passingTime(in, now)
	}
	for i, window := range story.Windows(in.Step, in.Beat, nil) {
		if e := &in.Step.Events[i]; window.From < in.Phase && in.Phase < window.To {
			names := s.changedBy(e, in.After)
			if names != nil && len(list) < countdownsMax && !slices.ContainsFunc(list,
				func(c view.Callout) bool { return c.Objects[0] == names[0] }) {
				list = append(list, view.Callout{Objects: names, Highlight: window.Ease(in.Phase)})
			}
		}
	}
	return list
}

// passingTime says how much time the transition takes, with a ring for what is left of it.
func (s *Session) passingTime(in *view.Input, now api.Time) []view.Callout {
	from, to := in.Before.Now, in.After.Now
	if in.Cue.End != nil {
		from, to = in.Cue.Start.Now, in.Cue.End.Now
	}
	total := api.Span(to - from)
	if total <= 0 || in.Strip != nil { // a strip grows instead
		return nil
	}
	ms := rounded(total).MS()
	return []view.Callout{{Countdown: true, Left: min(max(float32(to-now)/float32(total), 0), 1),
		Forms: [][]string{{s.say("countdown.passing", "ms", ms)},
			{s.say("countdown.time", "ms", ms)}}}}
}

// rounded rounds a time to the nearest whole of the unit that roundedUp would use.
func rounded(span api.Span) api.Span {
	unit := unitOf(span)
	return max((span+unit/2)/unit, 1) * unit
}

// changedBy names the object whose label or colour an event changes, or returns nil.
func (s *Session) changedBy(e *event.Event, w *world.World) []string {
	node := e.Node
	switch e.Kind {
	case event.LeaderChanged:
		if node = api.NodeID(e.To); node <= 0 {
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
	return s.waitingObjects(world.Deadline{Node: node,
		TP: api.TP{Topic: e.Topic, Partition: e.Part}})
}
