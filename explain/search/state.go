package search

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/world"
)

// state is a world on its way, with what the search has to know besides.
type state struct {
	run  *sim.Run
	left Faults
	// named are the brokers that a line has told apart from the others.
	named nodes
	// said counts how often each line of an application has been said.
	said  [movesMax]uint8
	fates check.Fates
}

func (st *state) clone() *state {
	c := *st
	c.run = st.run.Clone()
	c.fates = st.fates.Clone()
	return &c
}

// goal are the invariants of which one is to be broken.
type goal struct {
	names []string
	// fates and history tell what has to be remembered to see it.
	fates, history bool
}

func newGoal(names []string) goal {
	g := goal{names: names}
	for _, name := range names {
		switch name {
		case check.AbortedStays, check.CommittedStays:
			g.fates = true
		case check.AcknowledgedKept, check.ReadKept, check.OneLeaderAnEpoch, check.EqualBelowHW,
			check.EpochsNeverFall, check.HWNeverFalls:
			g.history = true
		default:
			g.history = g.history || ofCopies(name) && name != check.SameCopy
		}
	}
	return g
}

// say gives a line to a world and lets it run until the line is over. It returns how the goal is
// broken now, if it is, and false if the line is not possible.
func (g *goal) say(st *state, c *world.Command) (broken *event.Violation, err error) {
	made, err := sim.Do(st.run, *c)
	if err != nil {
		return nil, err
	}
	for more := true; more; made, more = sim.Next(st.run) {
		if broken == nil {
			broken = g.among(made.Broken)
		}
		if g.fates {
			st.fates.Step(st.run.W)
		}
	}
	if st.run.Err != nil {
		return nil, st.run.Err
	}
	if g.fates && broken == nil {
		broken = g.among(st.fates.Broken(st.run.W))
	}
	for i := 0; i < len(g.names) && broken == nil; i++ {
		broken = g.among(check.Look(st.run.W, g.names[i]))
	}
	return broken, nil
}

func (g *goal) among(list []event.Violation) *event.Violation {
	for i := range list {
		if slices.Contains(g.names, list[i].Name) {
			return &list[i]
		}
	}
	return nil
}

// key is the same for two states that can go on alike.
func (g *goal) key(k *key.Key, st *state) key.Sum {
	sum := st.run.W.Key(k)
	k.Begin(0)
	k.Two(int64(sum.Hi), int64(sum.Lo))
	k.Int(int64(st.named))
	for _, n := range st.left {
		k.Int(int64(n))
	}
	k.Bytes(st.said[:])
	if g.fates {
		st.fates.Mix(k)
	}
	if g.history {
		st.run.History.Mix(k, st.run.W)
	}
	return k.Sum()
}

// take pays for a move from the budget, and notes whom it names. False: it is not in it.
func (st *state) take(m *Move, repeats int) bool {
	if m.more != free {
		if int(st.said[m.index]) == repeats+m.more {
			return false
		}
		st.said[m.index]++
	}
	if m.fault != none {
		if st.left[m.fault] == 0 {
			return false
		}
		st.left[m.fault]--
	}
	st.named |= m.names
	return true
}

// folded tells whether a fault need not strike a broker, because it strikes a later one that is
// like it: both only follow, no line has told them apart, and no fault is left that could end a
// leadership, so that it does not matter in which order they would be elected.
func (st *state) folded(id api.NodeID, f Fault) bool {
	left := st.left
	if left[f] == 0 {
		return true
	}
	left[f]--
	if left.any() || id.Cluster() > 0 || !st.follows(id) {
		return false
	}
	for _, b := range st.run.W.Brokers() {
		if b.ID > id && st.follows(b.ID) {
			return true
		}
	}
	return false
}

// follows tells that a broker runs, leads no partition, and was never named.
func (st *state) follows(id api.NodeID) bool {
	b := st.run.W.Broker(id)
	if st.named&setOf(id) != 0 || !b.Up || b.Paused {
		return false
	}
	topics := st.run.W.Topics()
	for t := range topics {
		for _, part := range topics[t].Partitions() {
			if part.Leader == id || !part.InISR(id) {
				return false
			}
		}
	}
	return true
}
