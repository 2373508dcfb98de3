package search

import (
	"fmt"
	"slices"

	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Schedule is what was found: the lines of the set-up, and those that break the invariant.
type Schedule struct {
	Setup, Lines []string
	// Invariant is the one that was looked for.
	Invariant string
	// OfCopies says that it is about partitions that are copied to another cluster.
	OfCopies bool
	// Fault is the last line that makes trouble, -1 if none does.
	Fault int
	// Broken are the names of all invariants that a look at the world finds broken in the end.
	Broken []string
}

// finish makes what was found as small as it can be.
func (s *Search) finish(at int32, invariant string) {
	s.goal = newGoal([]string{invariant})
	all := slices.Clone(s.setup)
	for _, m := range s.path(at) {
		all = append(all, s.moves[m].Line)
	}
	all, setup := s.shrink(all, len(s.setup))
	f := Schedule{Setup: all[:setup], Lines: all[setup:], Invariant: invariant,
		OfCopies: ofCopies(invariant), Fault: -1}
	for i, text := range f.Lines {
		for m := range s.moves {
			if s.moves[m].Line == text && s.moves[m].fault != none {
				f.Fault = i
			}
		}
	}
	st, _ := s.play(all)
	for _, v := range check.All(st.run.W) {
		if !slices.Contains(f.Broken, v.Name) {
			f.Broken = append(f.Broken, v.Name)
		}
	}
	s.found = &f
	s.over(Found)
}

// shrink leaves out line after line, as long as the rest still breaks the invariant, and lowers the
// numbers of records. It returns how many lines of the set-up are left.
func (s *Search) shrink(lines []string, setup int) ([]string, int) {
	for i := 0; i < len(lines); {
		shorter := slices.Delete(slices.Clone(lines), i, i+1)
		if _, breaks := s.play(shorter); !breaks {
			i++
			continue
		}
		if lines = shorter; i < setup {
			setup--
		}
		i = 0 // what was needed for this line may go now
	}
	for i := range lines {
		for fewer, ok := oneLess(lines[i]); ok; fewer, ok = oneLess(fewer) {
			changed := slices.Clone(lines)
			changed[i] = fewer
			if _, breaks := s.play(changed); breaks {
				lines = changed
			}
		}
	}
	return lines, setup
}

// oneLess is a line that sends one record less, if it sends several.
func oneLess(text string) (string, bool) {
	c, err := command(text)
	if err != nil || c.Verb != world.Produce || c.Count < 2 || len(c.Records) > 0 {
		return "", false
	}
	c.Count--
	return line.Format(c), true
}

// play plays lines in a new world. It tells whether all of them are possible and the invariant is
// broken after the last one.
func (s *Search) play(lines []string) (st *state, breaks bool) {
	st = &state{run: sim.NewRun()}
	st.run.History.AnyAck = s.options.AnyAck
	for _, text := range lines {
		c, err := command(text)
		if err != nil {
			return st, false
		}
		broken, err := s.goal.say(st, &c)
		if err != nil {
			return st, false
		}
		breaks = broken != nil
	}
	return st, breaks
}

// Breaks plays lines, beginning with a cluster, and tells whether an invariant is broken in the
// end. With anyAck the cluster is held to every acknowledgement.
func Breaks(lines []string, invariant string, anyAck bool) (bool, error) {
	g := newGoal([]string{invariant})
	st := state{run: sim.NewRun()}
	st.run.History.AnyAck = anyAck
	breaks := false
	for _, text := range lines {
		c, err := command(text)
		if err != nil {
			return false, err
		}
		broken, err := g.say(&st, &c)
		if err != nil {
			return false, fmt.Errorf("%s: %w", text, err)
		}
		breaks = broken != nil || g.history && breaks // what is lost is said once
	}
	return breaks, nil
}

// Story is all of what was found, from the first line of the set-up on; nil if nothing was.
func (s *Search) Story() []string {
	if s.found == nil {
		return nil
	}
	return slices.Concat(s.found.Setup, s.found.Lines)
}

// Schedule is what was found; nil before the search has ended with Found.
func (s *Search) Schedule() *Schedule { return s.found }
