package search

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/check"
	"highwater/core/lesson"
	"highwater/core/line"
	"highwater/core/sim"
	"highwater/core/world"
)

// schedule is what was found: the lines of the set-up, and those that break the invariant.
type schedule struct {
	setup, lines []string
	// invariant is the one that was looked for.
	invariant string
	// fault is the last line that makes trouble, -1 if none does.
	fault int
	// broken are the names of all invariants that a look at the world finds broken in the end.
	broken []string
}

// finish makes what was found as small as it can be.
func (s *Search) finish(at int32, invariant string) {
	s.goal = newGoal([]string{invariant})
	all := slices.Clone(s.setup)
	for _, m := range s.path(at) {
		all = append(all, s.moves[m].Line)
	}
	all, setup := s.shrink(all, len(s.setup))
	f := schedule{setup: all[:setup], lines: all[setup:], invariant: invariant,
		fault: -1}
	for i, text := range f.lines {
		for m := range s.moves {
			if s.moves[m].Line == text && s.moves[m].fault != none {
				f.fault = i
			}
		}
	}
	st, _ := s.play(all)
	for _, v := range check.All(st.run.W) {
		if !slices.Contains(f.broken, v.Name) {
			f.broken = append(f.broken, v.Name)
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

// Words are the texts of a lesson that was found.
type Words struct {
	Title lesson.Say
	// Fault is said after the last line that makes trouble, Broken in the end.
	Fault, Broken lesson.Say
}

// Story is all of what was found, from the first line of the set-up on; nil if nothing was.
func (s *Search) Story() []string {
	if s.found == nil {
		return nil
	}
	return slices.Concat(s.found.setup, s.found.lines)
}

// Broken is the invariant that the schedule breaks, "" if none was found.
func (s *Search) Broken() string {
	if s.found == nil {
		return ""
	}
	return s.found.invariant
}

// Lesson is what was found as the text of a lesson file, which plays as it is. There is none before
// the search has ended with Found.
func (s *Search) Lesson(words Words) (text string, ok bool) {
	f := s.found
	if f == nil {
		return "", false
	}
	first := "lesson id=found part=replication screen=replicas"
	if ofCopies(f.invariant) {
		first = "lesson id=found part=mirroring screen=mirror"
	}
	told := []lesson.Told{{Line: first, Say: words.Title}}
	for _, l := range f.setup {
		told = append(told, lesson.Told{Line: l})
	}
	for i, l := range f.lines {
		told = append(told, lesson.Told{Line: l})
		if i == f.fault {
			told = append(told, lesson.Told{Line: "say at=fault", Say: words.Fault})
		}
	}
	last := "check"
	if len(f.broken) > 0 {
		last = fmt.Sprintf("check broken=(%s)", strings.Join(f.broken, ", "))
	}
	return lesson.Write(append(told, lesson.Told{Line: last},
		lesson.Told{Line: "say at=broken", Say: words.Broken})), true
}
