package player

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/trace"
	"highwater/viz/app/actions"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// planOf lays out a run. The learner's own steps all keep their time, because the caption tells
// each of them. The steps before those play as in the lesson, so the playhead stays where it is.
func planOf(r *Run, paces []story.Pace) story.Plan {
	if r.Live() {
		return livePlan(r)
	}
	if r.base != nil && !r.IsTry {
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
	asked := r.fetchOffsets()
	for i := range r.Stops {
		if stop := &r.Stops[i]; stop.Step > from {
			from = max(from, stop.Scene.From)
			a := attention{world: w, stop: stop, inFlight: inFlight,
				records: r.caches.records, asked: asked, truncated: r.truncating(from, stop.Step),
				newLeaders: r.learnsLeaders(from, stop.Step), parts: r.partsAt(i, false),
				worldAt: r.World}
			if declared := stop.Picture.Subject; declared != nil && !declared.All {
				a.subject = r.resolve(*declared, w, nil)
			}
			if focus, ok := actions.ParseObject(stop.Focus, w); ok && stop.Focus != "" {
				a.focus = &focus
			}
			transitions = append(transitions, a.transition(r.Timeline, from))
			from = stop.Step
		}
	}
	plan := story.MakeFocused(r.Timeline, paces, r.Steps, transitions)
	r.skipSetUps(&plan)
	return plan
}

// livePlan has only the rests, which end with the last stop. paceClock times the steps of a running
// clock without their events, and reading those would slow each command of a long history.
func livePlan(r *Run) story.Plan {
	upToStops := firstSteps{Timeline: r.Timeline}
	if len(r.Steps) > 0 {
		upToStops.steps = min(r.Steps[len(r.Steps)-1], r.Timeline.Len())
	}
	plan := story.Make(upToStops, nil, r.Steps)
	plan.Beats = append(plan.Beats, make([]story.Beat, r.Timeline.Len()-upToStops.steps)...)
	return plan
}

// firstSteps is the beginning of a timeline.
type firstSteps struct {
	*trace.Timeline
	steps int
}

// Len returns the number of its steps.
func (t firstSteps) Len() int { return t.steps }

// skipSetUps takes the time from the steps between one scene's last stop and the next one's mark.
func (r *Run) skipSetUps(plan *story.Plan) {
	const instant = 2.5 * Reached // keeps a step apart from the next, so that it can be sought
	for i := 1; i < len(r.Stops); i++ {
		for n := r.Steps[i-1]; n < r.Stops[i].Scene.From; n++ {
			plan.Beats[n] = story.Beat{Dur: instant, Rest: plan.Beats[n].Rest}
		}
	}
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
	} else if mark := r.SceneAt(i + 1).From; mark > r.Steps[i] {
		to = r.Plan.Beat(mark)
	}
	return from, to, beat > from+Reached && beat < to-Reached
}

// truncating lists the first broker of each cluster that truncates a log in steps from < n ≤ to.
func (r *Run) truncating(from, to int) (brokers []api.NodeID) {
	for n := from + 1; n <= to; n++ {
		for _, e := range r.Timeline.Step(n).Events {
			if e.Kind == event.Truncated && e.To < e.From && !slices.ContainsFunc(brokers,
				func(id api.NodeID) bool { return id.Cluster() == e.Node.Cluster() }) {
				brokers = append(brokers, e.Node)
			}
		}
	}
	return brokers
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

// logOffset is an offset in one broker's log of a partition.
type logOffset struct {
	node   api.NodeID
	tp     api.TP
	offset int64
}

func logOffsetOf(e *event.Event, offset int64) logOffset {
	return logOffset{e.Node, api.TP{Topic: e.Topic, Partition: e.Part}, offset}
}

// fetchOffsets has the offset that a follower asked for, by the first one that it got, wherever a
// fetch has skipped some.
func (r *Run) fetchOffsets() map[logOffset]int64 {
	asked, ends := map[logOffset]int64{}, map[logOffset]int64{}
	for n := 1; n <= r.Timeline.Len(); n++ {
		for _, e := range r.Timeline.Step(n).Events {
			log := logOffsetOf(&e, 0)
			switch e.Kind {
			case event.Fetched, event.Appended:
				if e.Kind == event.Fetched && ends[log] < e.From {
					asked[logOffsetOf(&e, e.From)] = ends[log]
				}
				ends[log] = e.To + 1
			case event.Truncated:
				ends[log] = e.To
			}
		}
	}
	return asked
}
