package player

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/lesson"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/internal/actions"
	"highwater/viz/internal/words/events"
	"highwater/viz/story"
	"highwater/viz/view"
)

// namedWeight is how much longer an event plays if its stop's focus= or why= names it.
const namedWeight = 2

// planOf lays out a run. The learner's own steps all keep their time, because the caption tells
// each of them. The steps before those play as in the lesson, so the playhead stays where it is.
func planOf(r *Run, paces []story.Pace) story.Plan {
	if r.Live() {
		return story.Make(r.Timeline, paces, r.Steps)
	}
	if r.base != nil {
		plan := story.Make(r.Timeline, paces, r.Steps)
		for i := range min(r.ForkStep, len(plan.Beats), len(r.base.Plan.Beats)) {
			if r.Timeline.Step(i+1).Hash != r.base.Timeline.Step(i+1).Hash {
				break // a link can bring another version of the lesson's steps
			}
			rest := plan.Beats[i].Rest
			plan.Beats[i] = r.base.Plan.Beats[i]
			plan.Beats[i].Rest = rest
		}
		return plan // paceClock sets the starts
	}
	var transitions []story.Transition
	from, w, inFlight := 0, r.Timeline.World(r.Timeline.Len()), r.clientMessagesInFlight()
	for i := range r.Stops {
		if stop := &r.Stops[i]; stop.Step > from {
			a := attention{screen: r.Lesson.Screen, world: w, stop: stop, inFlight: inFlight,
				newLeaders: r.learnsLeaders(from, stop.Step)}
			if focus, ok := actions.ParseObject(stop.Focus, w); ok && stop.Focus != "" {
				a.focus = &focus
			}
			transitions = append(transitions,
				story.Transition{From: from, To: stop.Step, Weight: a.weight, Travels: a.travels})
			from = stop.Step
		}
	}
	return story.MakeFocused(r.Timeline, paces, r.Steps, transitions)
}

// leadIn is how long the picture takes to change from one stop's layout to the next one's, before
// anything happens in it.
const leadIn = 0.3

// addLeadIns gives each transition of the lesson's own steps its lead-in.
func (r *Run) addLeadIns() {
	if r.Live() || len(r.Steps) == 0 {
		return
	}
	last := r.Steps[len(r.Steps)-1]
	if r.Forked {
		last = r.ForkStep
	}
	for _, step := range slices.Compact(slices.Clone(r.Steps)) {
		if step > 0 && step < last {
			r.Plan.Beats[step-1].Rest += leadIn
		}
	}
}

// Restaging reports whether a moment lies in the rest after a stop, where only the layout changes.
// It returns that stop's moment and the first one with the next layout.
func (r *Run) Restaging(beat float32) (from, to float32, ok bool) {
	i := r.StopAt(beat)
	if i < 0 || r.Steps[i] == 0 {
		return 0, 0, false
	}
	step := r.Plan.Beats[r.Steps[i]-1]
	from, to = r.StopBeat(i), step.End()+step.Rest+Reached
	if i+1 < len(r.Stops) && r.Steps[i+1] == r.Steps[i] {
		to = r.StopBeat(i + 1)
	}
	return from, to, beat > from+Reached && beat < to-Reached
}

// learnsLeaders reports whether a Metadata response in the steps from < n ≤ to has any news.
func (r *Run) learnsLeaders(from, to int) bool {
	for n := from + 1; n <= to; n++ {
		if slices.ContainsFunc(r.Timeline.Step(n).Events, func(e event.Event) bool {
			return e.Kind == event.ClientMetadata && events.Of(e).HasNewLeaders()
		}) {
			return true
		}
	}
	return false
}

// attention decides what is worth watching on the way to a stop.
type attention struct {
	screen     string       // as the lesson declares it
	world      *world.World // at the end of the run, when every topic is known
	stop       *lesson.Stop
	focus      *view.Selection // nil if the stop has none
	newLeaders bool
	inFlight   []bool // by step: see clientMessagesInFlight
}

func (a attention) weight(e event.Event) float32 {
	switch {
	case slices.Contains(a.stop.Why, e.Why) && e.Why != why.None:
		return namedWeight
	case !a.draws(e):
		return 0
	case e.Kind == event.LimitsRaised && e.Peer == 0: // the leader's line moves
		return namedWeight
	case a.inFocus(e), a.screen == "cluster" && e.Kind == event.Appended: // it crosses the stage
		return namedWeight
	}
	return 1
}

// inFocus reports whether an event happens to the message, record or node that the stop points at.
func (a attention) inFocus(e event.Event) bool {
	switch f := a.focus; {
	case f == nil:
		return false
	case f.Kind == view.SelectMessage:
		return e.Msg == f.ID
	case f.Kind == view.SelectRecord:
		return e.Node == f.Node && e.Topic == f.Topic && e.Part == f.Part &&
			e.From <= f.ID && f.ID <= max(e.From, e.To)
	default:
		return f.Node != 0 && e.Node == f.Node
	}
}

// draws reports whether the screen shows an event. A kind that is not listed is shown.
func (a attention) draws(e event.Event) bool {
	if t := cluster.Topic(a.world, e.Topic); t != nil && t.Internal() && e.Group == "" &&
		e.Kind != event.TxnState {
		return a.focus != nil && a.focus.Topic == e.Topic
	}
	network, mirror := a.screen == "producer", a.screen == "mirror"
	switch e.Kind {
	case event.Sent, event.Arrived:
		return network && (a.newLeaders || !events.Of(e).IsMetadata())
	case event.ClientMetadata:
		return network && events.Of(e).HasNewLeaders()
	case event.ClientConnecting, event.ClientConnected, event.Connected, event.TxnLoaded,
		event.ClientCoordinator, event.Registered,
		event.FetchRefused: // the fetch is repeated once the metadata has arrived
		return false
	case event.Disconnected, event.ClientDisconnected, event.ClientAppended, event.ClientDrained,
		event.ClientPartition, event.ClientEpoch, event.ClientRetry, event.ClientMade,
		event.ClientGone, event.Lost:
		return network || a.screen == "cluster"
	case event.Fetched: // the mirror screen shows a follower only as its progress
		return !mirror || e.Node.Cluster() != e.Peer.Cluster()
	case event.RecordRemoved, event.RecordKept: // the mirror screen draws only a pass's result
		return !mirror
	case event.CleanStarted, event.MapBuilt, event.CleanDone:
		return !mirror && a.screen != "replicas"
	case event.Rolled, event.GroupSwapped: // replicas are drawn without their segments
		return a.screen != "replicas"
	case event.FileGone, event.FileSettled:
		return a.showsFiles()
	case event.Fenced, event.Unfenced, event.ISRChanged, event.LeaderChanged,
		event.TxnState: // the storage screens have no coordinator; they draw the marker
		return !a.showsFiles()
	}
	return true
}

func (a attention) showsFiles() bool {
	return slices.Contains([]string{"stage", "calendar", "checklist", "index", "start"}, a.screen)
}

// travels reports whether the screen shows a message on its way in the time before a step.
func (a attention) travels(step event.Step) bool {
	shows := func(match func(event.Kind) bool) bool {
		return slices.ContainsFunc(step.Events,
			func(e event.Event) bool { return match(e.Kind) && a.weight(e) > 0 })
	}
	switch a.screen {
	case "producer": // requests are also in flight during a short wait
		return a.inFlight[step.N] && (step.Cause.Kind == event.CauseLine ||
			shows(func(k event.Kind) bool { return k != event.Waited }))
	case "replicas": // fetches of __transaction_state are not drawn
		return isFetch(step.Cause) && shows(func(k event.Kind) bool { return k != event.TxnState })
	case "mirror": // only fetches between the clusters are drawn
		return isFetch(step.Cause) && shows(func(k event.Kind) bool { return k == event.Fetched })
	}
	return false
}

func isFetch(c event.Cause) bool {
	return c.Kind == event.CauseMessage && c.Msg == 0 && c.API == api.Fetch
}

// clientMessagesInFlight tells for each step whether a client's message travels before it.
func (r *Run) clientMessagesInFlight() []bool {
	inFlight, sent := make([]bool, r.Timeline.Len()+1), map[int64]bool{}
	for n := 1; n <= r.Timeline.Len(); n++ {
		inFlight[n] = len(sent) > 0
		for _, e := range r.Timeline.Step(n).Events {
			switch e.Kind {
			case event.Sent:
				sent[e.Msg] = true
			case event.Arrived, event.Lost:
				inFlight[n] = inFlight[n] || e.Msg == r.Timeline.Step(n).Cause.Msg
				delete(sent, e.Msg)
			}
		}
	}
	return inFlight
}
