package search

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/key"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Options say what is looked for, and how far.
type Options struct {
	// Invariants are the names of what is to be broken: any of them will do.
	Invariants []string
	Faults     Faults
	// Steps is how many lines a schedule may have, States how many different worlds are looked at.
	// 0 stands for DefaultSteps and DefaultStates.
	Steps, States int
	// AnyAck holds the cluster to every acknowledgement, those of a leader alone too.
	AnyAck bool
	// Repeats is how often each line of an application may be said in one schedule.
	Repeats int
	// MemoryMB is the memory budget in megabytes; 0 for none. It is applied to an estimate, so a
	// search stops at the same state on every machine.
	MemoryMB int
}

// Limits of a search that names none.
const (
	DefaultSteps  = 12
	DefaultStates = 2_000_000
)

// End is why a search is over.
type End uint8

// The ends.
const (
	// Open: it is not.
	Open End = iota
	// Found: the invariant is broken.
	Found
	// Exhausted: nothing new can happen within the budget of faults.
	Exhausted
	// StepsReached, StatesReached: a limit of the options.
	StepsReached
	StatesReached
	// MemoryReached: more states would not fit in Options.MemoryMB.
	MemoryReached
	// Failed: a move could not be played. Last has the error.
	Failed
)

// Progress are the numbers of a search so far.
type Progress struct {
	End End
	// Steps is how many lines the schedules have that are being looked at; all shorter ones have
	// been.
	Steps int
	// States counts the different worlds, Lines what was said in all of them.
	States, Lines int
	// Waiting is how many worlds are still to be looked at in this step, Next how many wait for the
	// next one.
	Waiting, Next int
}

// node is a world that has been seen: which line led to it, and from where.
type node struct {
	parent int32
	move   uint8
}

// Search is a search that is under way.
type Search struct {
	setup   Setup
	options Options
	goal    goal
	moves   []Move
	// root returns the first position, for a worker. In each position, so many choices are tried.
	root    func() Position
	choices int
	// conclude ends the search at a node that has broken a goal.
	conclude func(node int32, goal string)
	err      error
	nodes    []node
	seen     map[key.Sum]struct{}
	// The nodes are in breadth-first order. Those from at up to levelEnd wait in this step, and the
	// later ones wait for the next.
	at, levelEnd int
	progress     Progress
	found        *Schedule
	own          Worker
}

// New prepares a search: the lines of the set-up are played.
func New(setup Setup, o Options) (*Search, error) {
	for _, name := range o.Invariants {
		if !slices.Contains(check.Names(), name) {
			near := line.Nearest(name, check.Names())
			if near == "" {
				near = strings.Join(check.Names(), ", ")
			}
			return nil, fmt.Errorf("there is no invariant %q; try %s", name, near)
		}
	}
	o.Steps, o.States = cmp.Or(o.Steps, DefaultSteps), cmp.Or(o.States, DefaultStates)
	o.Repeats = cmp.Or(o.Repeats, 1)
	s := &Search{setup: setup.small(), options: o, goal: newGoal(o.Invariants)}
	root := &state{run: sim.NewRun(), left: o.Faults}
	root.run.History.AnyAck = o.AnyAck
	for _, text := range s.setup {
		c, err := command(text)
		if err != nil {
			return nil, err
		}
		if _, err := s.goal.say(root, &c); err != nil {
			return nil, fmt.Errorf("%s: %w", text, err)
		}
	}
	var err error
	if s.moves, err = newAlphabet(root.run.W, o.Faults); err != nil {
		return nil, err
	}
	root = root.clone() // a clone owns nothing, so workers can clone it without writing to it
	s.root = func() Position { return &commanded{search: s, state: root} }
	s.conclude = s.finish
	s.start(len(s.moves))
	return s, nil
}

// start puts the root in the queue.
func (s *Search) start(choices int) {
	s.choices = choices
	s.seen = map[key.Sum]struct{}{s.root().Sum(&s.own.key): {}}
	s.nodes, s.levelEnd = []node{{parent: -1}}, 1
	s.progress = Progress{Steps: 1, States: 1, Waiting: 1}
}

func command(text string) (world.Command, error) {
	l, err := line.Parse(text)
	if err != nil {
		return world.Command{}, fmt.Errorf("%s: %w", text, err)
	}
	return l.Command()
}

// Progress tells how far the search is.
func (s *Search) Progress() Progress { return s.progress }

// Moves are the lines that it tries.
func (s *Search) Moves() []string {
	var lines []string
	for i := range s.moves {
		lines = append(lines, s.moves[i].Line)
	}
	return lines
}

// Worker is what one goroutine needs to look at worlds.
type Worker struct {
	key key.Key
	// path holds the states from the root to the one that the worker expanded last.
	path   []visit
	search *Search // whose states those are
}

// Batch are worlds that are looked at together.
type Batch struct {
	s     *Search
	first int // the node of world 0
	found [][]successor
}

// successor is what a line made of a world.
type successor struct {
	sum    key.Sum
	move   uint8
	broken string
	err    error
}

// Batch hands out the next worlds of this step, at most n.
func (s *Search) Batch(n int) *Batch {
	b := &Batch{s: s, first: s.at, found: make([][]successor, min(n, s.levelEnd-s.at))}
	s.at += b.Len()
	return b
}

// Len is how many worlds there are.
func (b *Batch) Len() int { return len(b.found) }

// Expand looks at world i: it says every line that is possible, each in a clone. Different i may be
// looked at by different goroutines, each with a worker of its own. A worker is fastest on
// consecutive i.
func (b *Batch) Expand(w *Worker, i int) {
	s := b.s
	st := s.replay(w, int32(b.first+i))
	for choice := range s.choices {
		if next := st.After(choice); next != nil {
			found := successor{move: uint8(choice), sum: next.Sum(&w.key)}
			found.broken, found.err = next.Broken()
			b.found[i] = append(b.found[i], found)
		}
	}
}

// path are the moves that led to a world.
func (s *Search) path(at int32) []uint8 {
	var moves []uint8
	for ; s.nodes[at].parent >= 0; at = s.nodes[at].parent {
		moves = append(moves, s.nodes[at].move)
	}
	slices.Reverse(moves)
	return moves
}

// Merge takes in what has been found in a batch, in the order of its worlds. It returns true when
// the search is over.
func (s *Search) Merge(b *Batch) bool {
	p := &s.progress
	for i := range b.found {
		for _, x := range b.found[i] {
			if s.err = x.err; x.err != nil {
				return s.over(Failed)
			}
			p.Lines++
			if _, old := s.seen[x.sum]; old && x.broken == "" {
				continue
			}
			s.seen[x.sum] = struct{}{}
			s.nodes = append(s.nodes, node{parent: int32(b.first + i), move: x.move})
			p.States++
			if x.broken != "" {
				s.conclude(int32(len(s.nodes)-1), x.broken)
				return true
			}
			if p.States >= s.options.States {
				return s.over(StatesReached)
			}
			if s.memoryFull() {
				return s.over(MemoryReached)
			}
		}
	}
	p.Waiting, p.Next = s.levelEnd-s.at, len(s.nodes)-s.levelEnd
	if s.at < s.levelEnd {
		return false
	}
	return s.deeper()
}

// deeper goes on with the next step.
func (s *Search) deeper() bool {
	s.levelEnd = len(s.nodes)
	switch {
	case s.at == s.levelEnd:
		return s.over(Exhausted)
	case s.progress.Steps == s.options.Steps:
		return s.over(StepsReached)
	}
	s.progress.Steps++
	s.progress.Waiting, s.progress.Next = s.levelEnd-s.at, 0
	return false
}

func (s *Search) over(e End) bool {
	s.progress.End = e
	s.at = s.levelEnd
	return true
}

// Work looks at the next n worlds, on the goroutine that calls it. It returns true when the search
// is over.
func (s *Search) Work(n int) bool {
	if s.progress.End != Open {
		return true
	}
	b := s.Batch(n)
	for i := range b.Len() {
		b.Expand(&s.own, i)
	}
	return s.Merge(b)
}
