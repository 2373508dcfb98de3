package turns

import (
	"slices"

	"highwater/book/lesson"
)

// Opening is the question that the author has put before the steps, or empty. Of several, the last
// one counts that fits the end of the steps.
func (c *Told) Opening() string {
	if c.Question.Branch != nil {
		return ""
	}
	for _, e := range slices.Backward(c.openings) {
		if c.opensOn(e) {
			question, _ := c.questionOf(e) // CheckEdits reports its error
			return question
		}
	}
	return ""
}

// opensOn reads a question's conditions where the steps end, since it asks about their result. In a
// game, a followed record has its own question, which only one about an avoided harm replaces.
func (c *Told) opensOn(e lesson.Edit) bool {
	if c.run.Live() && e.Saves == nil && c.Heading() != "" {
		return false
	}
	holds, _ := e.HoldsIn(c.run.World(c.Last), c.run.Timeline, c.Last) // CheckEdits reports it
	return holds && (e.Stops == nil || slices.ContainsFunc(e.Stops, c.endsAt))
}

func (c *Told) endsAt(name string) bool {
	last := stopAt(c.run, c.Last)
	isAtStop := last < len(c.run.Stops) && c.run.Steps[last] == c.Last
	return c.closingStop != nil && c.closingStop.Named(name) ||
		isAtStop && c.run.Stops[last].Named(name)
}

// questionOf reads the question's facts from the world before the first step.
func (c *Told) questionOf(e lesson.Edit) (string, error) {
	return e.Headline.WithFacts(c.Start, c.run.Timeline, max(c.First-1, 0), string(c.Lang))
}
