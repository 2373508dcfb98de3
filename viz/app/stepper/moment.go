package stepper

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/view"
)

// State returns the turn's world. Its Step is the last step that has been told completely, because
// screens also draw from the history up to that step, and must not run ahead of the words.
func (s *Stepper) State() *player.State {
	p, step := s.current(), s.toldStep()
	if s.isBeforeArrival {
		return s.Head.Run.StateOf(step, p.Prior)
	}
	if p.state == nil || p.state.Step != step {
		p.state = s.Head.Run.StateOf(step, p.After)
	}
	return p.state
}

// AwaitsResult reports whether everything has happened, and the next told turn only states the
// result.
func (s *Stepper) AwaitsResult() bool {
	return !s.isAtEnd() && s.toldTurns[s.at+1].Kind == conversation.Result
}

// SavedMarks is nil except at the last step of a game that has avoided a harm.
func (s *Stepper) SavedMarks() *player.SavedMarks {
	if !s.isAtEnd() {
		return nil
	}
	return s.steps.Verdict.Marks
}

// Outcomes returns the outcomes of the latest stop that has been told, if that stop's picture has
// the given owner and the outcomes still hold. The outcomes of the last stop wait for the result.
func (s *Stepper) Outcomes(owner string, lang i18n.Lang) []subject.Outcome {
	r, p := s.Head.Run, s.current()
	if r.Live() || r.Forked || s.isAtEnd() {
		return nil
	}
	for _, i := range slices.Backward(r.StopsOf(r.SceneAt(r.StopAhead(s.Head.Beat)).Name)) {
		stop, step := &r.Stops[i], r.Steps[i]
		if step >= s.toldTurns[s.at+1].Address.Step || !player.InStory(stop) {
			continue
		}
		// Once the owner sends another request, the stop's outcome is out of date.
		sendsAgain := func(p *toldTurn) bool {
			return p.Address.Step > step && p.Message != nil && p.From.IsClient() &&
				p.After.Name(p.From) == owner
		}
		if stop.Outcome == "" || stop.Picture.Owner != owner ||
			slices.ContainsFunc(s.toldTurns[:s.at+1], sendsAgain) {
			return nil
		}
		now := stop.OutcomesAt(p.After, r.Timeline, s.toldStep(), string(lang))
		if slices.Equal(now, stop.OutcomesAt(r.World(step), r.Timeline, step, string(lang))) {
			return now
		}
		break
	}
	return nil
}

func (s *Stepper) toldStep() int {
	if s.isBeforeArrival {
		return s.current().Address.Step - 1
	}
	if s.isAtEnd() || s.current().Kind == conversation.Result {
		return s.steps.Last
	}
	next := s.toldTurns[s.at+1]
	untold := next.Address.Step
	if s.AwaitsResult() {
		untold++
	}
	for _, t := range next.Folded {
		if t.Shows() {
			untold = min(untold, t.Address.Step)
		}
	}
	return min(s.current().Address.Step, untold-1)
}

// Ahead lists the events of the told turns that lie beyond toldStep.
func (s *Stepper) Ahead() (events []*event.Event) {
	told := s.toldStep()
	for _, p := range s.toldTurns[1 : s.at+1] {
		if p.Address.Step > told && p.Event.Kind != event.None {
			events = append(events, &p.Event)
		}
	}
	return events
}

// Beat returns the moment of the run whose stop decides which parts the turn's picture has. That
// moment lies within the scene, even if a neighbouring scene shares the scene's first or last step.
func (s *Stepper) Beat() float32 {
	r := s.Head.Run
	step := max(s.current().Address.Step, s.toldStep())
	if !r.Live() {
		for _, stop := range r.StopsOf(r.SceneAt(r.StopAhead(s.Head.Beat)).Name) {
			isOverdrawn := s.isAtEnd() && r.StopBeat(stop) < s.Head.Beat-player.Reached
			if r.Steps[stop] >= step && !isOverdrawn {
				return r.StopBeat(stop)
			}
		}
	} else if len(r.Steps) > 0 {
		step = max(step, r.Steps[0])
	}
	return r.Plan.Beat(step)
}

// Exit is the moment at which the reader leaves. A running cluster goes on from where it was.
func (s *Stepper) Exit() float32 {
	s = s.Root()
	switch r, step := s.Head.Run, s.toldStep(); {
	case r.Live():
		return s.Head.Beat
	case s.at == 0 || r.Complete(s.Beat()) == step:
		return s.Beat()
	default:
		return r.Plan.Beat(step)
	}
}

// CurrentActions leaves out a producer's earlier writes while a step is partly told. Otherwise the
// producer's box would name an earlier write while the words describe the next one.
func (s *Stepper) CurrentActions(all []view.Action) []view.Action {
	p, told := s.current(), s.toldStep()
	writers := map[api.NodeID]bool{}
	for _, a := range all {
		if a.Kind == view.Wrote && told < a.Step && a.Step <= p.Address.Step {
			writers[a.Client] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(a view.Action) bool {
		return writers[a.Client] && a.Step <= told && a.Kind == view.Wrote
	})
}

// FollowedPartition returns the partition of the record that the conversation is about, or nil.
func (s *Stepper) FollowedPartition() *api.TP {
	for ; s != nil; s = s.Parent {
		if s.told != nil && s.told.Followed != nil {
			p := s.told.Followed.Partition
			return &api.TP{Topic: p.Topic, Partition: p.Index}
		}
	}
	return nil
}
