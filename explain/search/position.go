package search

import (
	"cmp"

	"highwater/core/key"
)

// Position is a state of what is searched, such as a cluster under commands. It lets a caller
// search with its own moves and goal. It belongs to one worker.
type Position interface {
	// After is the position that a choice leads to, or nil if that is not possible.
	After(choice int) Position
	// Sum is the same for two positions that go on alike.
	Sum(k *key.Key) key.Sum
	// Broken is the name of the goal that it has broken, or "". An error ends the search.
	Broken() (string, error)
}

// From prepares a search that tries so many choices in each position, beginning with root's. Of the
// options, it takes the limits.
func From(root func() Position, choices int, o Options) *Search {
	o.Steps, o.States = cmp.Or(o.Steps, DefaultSteps), cmp.Or(o.States, DefaultStates)
	s := &Search{options: o, root: root}
	s.conclude = func(int32, string) { s.over(Found) }
	s.start(choices)
	name, err := root().Broken() // the goal may need no move
	s.err = err
	if err != nil {
		s.over(Failed)
	} else if name != "" {
		s.over(Found)
	}
	return s
}

// Last is the position that was reached last. If the search has ended with Found, it has broken the
// goal, and if it has Failed, the error says why.
func (s *Search) Last() (Position, error) { return s.replay(&s.own, int32(len(s.nodes)-1)), s.err }

// commanded is a position in the search for a broken invariant.
type commanded struct {
	search   *Search
	state    *state
	violated string
}

func (c *commanded) After(choice int) Position {
	move := &c.search.moves[choice]
	if move.may != nil && !move.may(c.state) || begun(c.state.run.W) && !move.sends(c.state) {
		return nil
	}
	next := &commanded{search: c.search, state: c.state.clone()}
	if !next.state.take(move, c.search.options.Repeats) {
		return nil
	}
	violation, err := c.search.goal.say(next.state, &move.command)
	if err != nil && next.state.run.Err == nil {
		return nil
	}
	if violation != nil {
		next.violated = violation.Name
	}
	return next
}

func (c *commanded) Sum(k *key.Key) key.Sum { return c.search.goal.key(k, c.state) }

func (c *commanded) Broken() (string, error) { return c.violated, c.state.run.Err }
