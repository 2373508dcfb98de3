package replay

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/sim/rerun"
)

const (
	// ClockedMax is the longest running of the clock for which changes are tried unasked.
	ClockedMax = 30 * api.Minute
	// While the clock runs, the changes are tried again after roundLeast, and later after the time
	// since the last command divided by roundShare.
	roundLeast = 4 * api.Second
	roundShare = 4
)

// Runs is at how many start times a change is measured.
const Runs = 5

// delays move the user's actions against the heartbeats, the traffic and the auto-commit, whose
// phases can turn a gain into a loss.
var delays = [Runs]api.Span{0, 300 * api.Millisecond, 1400 * api.Millisecond,
	2700 * api.Millisecond, 3900 * api.Millisecond}

// Study measures changes on a history, in rounds of small pieces of work. Each trial goes on from
// where the last round left it. The zero value has no history.
type Study struct {
	histories [Runs]rerun.History // by delay
	trials    []*trial
	// wanted are the changes of the present round, and effects the latest that is known of each.
	wanted  []Change
	effects []Effect
	working bool
}

// End is the time up to which the present round follows the history.
func (s *Study) End() api.Time { return s.histories[0].End }

// Outdated reports whether a history needs a new round. While its clock is running, the rounds are
// spaced out.
func (s *Study) Outdated(h *rerun.History, running bool) bool {
	switch {
	case !h.HasSameActions(&s.histories[0]):
		return true
	case !running:
		return h.End != s.End()
	}
	return !s.working && h.End >= s.End().Add(max(roundLeast, h.SinceAction()/roundShare))
}

// Begin starts a round. Trials of other changes are dropped.
func (s *Study) Begin(h rerun.History, changes []Change) {
	s.setHistory(h)
	s.wanted, s.working = slices.Clone(changes), len(changes) > 0
	s.trials = slices.DeleteFunc(s.trials, func(t *trial) bool {
		return t.change != Change{} && !slices.Contains(s.wanted, t.change)
	})
}

func (s *Study) setHistory(h rerun.History) {
	same := h.HasSameActions(&s.histories[0])
	if same && h.End == s.End() {
		return
	}
	if !same {
		s.effects = nil
	}
	for i := range s.effects {
		s.effects[i].Stale = true
	}
	old := s.histories
	for run, delay := range delays {
		s.histories[run] = h.Delayed(delay)
	}
	for _, t := range s.trials {
		t.retarget(&old[t.run], &s.histories[t.run])
	}
}

// Also adds changes to the present round, before the others, and resumes it.
func (s *Study) Also(changes []Change) {
	others := slices.DeleteFunc(s.wanted, func(c Change) bool {
		return slices.Contains(changes, c)
	})
	s.wanted = slices.Concat(changes, others)
	s.working = s.working || len(changes) > 0
}

// Cancel ends the round.
func (s *Study) Cancel() { s.working = false }

// Working reports whether a round is under way.
func (s *Study) Working() bool { return s.working }

// Progress counts the changes of the present round that are measured, and all of them.
func (s *Study) Progress() (done, all int) {
	for _, c := range s.wanted {
		if s.measured(c) {
			done++
		}
	}
	return done, len(s.wanted)
}

func (s *Study) measured(c Change) bool {
	e := s.Effect(c)
	return e != nil && !e.Stale
}

// Effect is the latest that is known of a change with the present commands, or nil.
func (s *Study) Effect(c Change) *Effect {
	if i := slices.IndexFunc(s.effects, func(e Effect) bool { return e.Change == c }); i >= 0 {
		return &s.effects[i]
	}
	return nil
}

func (s *Study) trial(c Change, run int) *trial {
	i := slices.IndexFunc(s.trials, func(t *trial) bool { return t.change == c && t.run == run })
	if i >= 0 {
		return s.trials[i]
	}
	s.trials = append(s.trials, newTrial(c, run))
	return s.trials[len(s.trials)-1]
}

// Work simulates two seconds or one command of one trial. It reports whether a change has been
// measured, or the round has ended.
func (s *Study) Work() (changed bool) {
	if !s.working {
		return false
	}
	next := slices.IndexFunc(s.wanted, func(c Change) bool { return !s.measured(c) })
	if next < 0 {
		s.working = false
		return true
	}
	c := s.wanted[next]
	for run := range Runs {
		for _, t := range []*trial{s.trial(Change{}, run), s.trial(c, run)} {
			if !t.done() {
				t.work(&s.histories[run])
				return false
			}
		}
	}
	s.effects = slices.DeleteFunc(s.effects, func(e Effect) bool { return e.Change == c })
	s.effects = append(s.effects, s.compare(c))
	return true
}

// compare sums up the finished trials of a change.
func (s *Study) compare(c Change) Effect {
	var own, other []*result
	for run := range Runs {
		without, with := s.trial(Change{}, run), s.trial(c, run)
		if without.err != nil || with.err != nil { // choosing the change reports the error
			return Effect{Change: c, Verdict: Impossible}
		}
		own, other = append(own, without.result), append(other, with.result)
	}
	return effectOf(c, own, other)
}

// Replay finishes one change at once, with the user's own timing, and plays the moment at which it
// parts from a history in ticks of a length.
func (s *Study) Replay(h rerun.History, c Change, tick api.Span) (*Replay, error) {
	s.setHistory(h)
	own, other := s.trial(Change{}, 0), s.trial(c, 0)
	for _, t := range []*trial{own, other} {
		for !t.done() {
			t.work(&s.histories[0])
		}
	}
	if err := cmp.Or(own.err, other.err); err != nil {
		return nil, err
	}
	return newReplay(&s.histories[0], own, other, tick)
}
