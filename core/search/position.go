package search

import "highwater/core/key"

// position is a state of what is searched: a cluster under commands, or a level under its moves.
// It belongs to one worker.
type position interface {
	// after is the position that a choice leads to, or nil if that is not possible.
	after(choice int) position
	// sum is the same for two positions that go on alike.
	sum(k *key.Key) key.Sum
	// broken is the name of the goal that it has broken, or "". An error ends the search.
	broken() (string, error)
}

// commanded is a position in the search for a broken invariant.
type commanded struct {
	search   *Search
	state    *state
	violated string
}

func (c *commanded) after(choice int) position {
	move := &c.search.moves[choice]
	if move.may != nil && !move.may(c.state) || begun(c.state.run.W) && !move.sends(c.state) {
		return nil
	}
	next := &commanded{search: c.search, state: c.state.clone()}
	if !next.state.take(move, c.search.options.Repeats) {
		return nil
	}
	violation, err := c.search.goal.say(next.state, &move.command)
	if err != nil {
		return nil
	}
	if violation != nil {
		next.violated = violation.Name
	}
	return next
}

func (c *commanded) sum(k *key.Key) key.Sum { return c.search.goal.key(k, c.state) }

func (c *commanded) broken() (string, error) { return c.violated, nil }
