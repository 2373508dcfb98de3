package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/sim/world"
)

// errAnswer marks the failures of holds: among those of a run.
var errAnswer = errors.New("the simulation contradicts the question")

// openQuestion is a question whose answers are checked once its outcome has been played.
type openQuestion struct {
	block      *Block
	stop, step int               // its index in Stops, and its step
	outcome    string            // the stop that outcome= names
	conditions [][]taskCondition // of each answer
}

// question makes the question of an ask block.
func (b *Block) question(s *Stop, c *CaseSay, fill func(Say) Say) *Question {
	q := Question{Ask: s.Say, Because: fill(c.Because),
		Replies: make([]Say, len(b.Answers))}
	for i, a := range b.Answers {
		right := a.Right && c.Right == 0 || c.Right == i+1
		q.Answers = append(q.Answers, Answer{Say: fill(a.Say), Right: right})
		if !right {
			q.Replies[i] = fill(c.Replies[i])
		}
	}
	return &q
}

// parseHolds reads conditions that are separated by commas.
func parseHolds(text string) ([]taskCondition, error) {
	text = strings.Trim(spaced(text), " ()")
	if text == "" || text == "none" {
		return nil, nil
	}
	items := strings.Split(text, ",")
	for i := range items {
		items[i] = strings.TrimSpace(items[i])
	}
	return parseConditions(items)
}

func (l *Lesson) parseHolds(text string, set []Setting) ([]taskCondition, error) {
	text, err := l.fillCommand(text, set)
	if err != nil {
		return nil, err
	}
	return parseHolds(text)
}

// checkOutcome validates the holds: and outcome= of the stop in block i.
func (l *Lesson) checkOutcome(i int) error {
	b := &l.Blocks[i]
	for _, c := range b.Says {
		for _, text := range c.holds {
			if _, err := l.parseHolds(text, nil); err != nil {
				return fmt.Errorf("holds: %w", err)
			}
		}
	}
	ln, err := line.Parse(b.Text)
	if name := ln.Value("outcome"); err == nil && name != "" && b.Verb == "ask" &&
		!slices.ContainsFunc(l.Blocks[i+1:], func(later Block) bool {
			stop, err := line.Parse(later.Text)
			return err == nil && later.isStop() && stop.Value("at") == name
		}) {
		return fmt.Errorf("outcome=: no stop %.40q follows the question", name)
	}
	return err
}

// awaitOutcome remembers the question of the latest stop until judgeAnswers.
func (r *runner) awaitOutcome(b *Block, ln line.Line, holds []string) error {
	open := openQuestion{block: b, stop: len(r.Stops) - 1, step: r.player.Len(),
		outcome: ln.Value("outcome")}
	if err := r.bindAnswers(&open, holds, r.player.World()); err != nil {
		return err
	}
	r.asked = append(r.asked, open)
	return nil
}

// bindAnswers reads the conditions of each answer. The question was asked in w.
func (r *runner) bindAnswers(q *openQuestion, holds []string, w *world.World) error {
	q.conditions = nil
	for _, text := range holds {
		conditions, err := r.Lesson.parseHolds(text, r.Set)
		if err == nil {
			err = r.bindHolds(conditions, w, true)
		}
		if err != nil {
			return fmt.Errorf("holds: %w", err)
		}
		q.conditions = append(q.conditions, conditions)
	}
	return nil
}

// followOutcome gives a question the case that its outcome picks, if that is another one.
func (r *runner) followOutcome(q *openQuestion, outcome judge) error {
	before := r.Lesson.assuming(r.Set, false)
	if !slices.ContainsFunc(q.block.Says,
		func(c CaseSay) bool { return outcome.all(c.When) != before.all(c.When) }) {
		return nil
	}
	c, history := q.block.say(outcome), timelinePrefix{r.player.Timeline(), q.step}
	w := history.World(q.step)
	return cmp.Or(r.setTexts(&r.Stops[q.stop], q.block, &c, w, history),
		r.bindAnswers(q, c.holds, w))
}

// bindHolds resolves either the comparisons with start, at the question, or the other conditions,
// at the outcome. An invariant counts as broken whoever broke it, so it needs no binding.
func (r *runner) bindHolds(conditions []taskCondition, w *world.World, atQuestion bool) error {
	for i := range conditions {
		var err error
		switch c := &conditions[i]; c.operator {
		case "or":
			err = r.bindHolds(c.alternatives, w, atQuestion)
		case "broken", "holds":
		default:
			relative := c.operator != "event" &&
				(c.operands[0] == "start" || strings.HasPrefix(c.operands[0], "start+"))
			if relative == atQuestion {
				err = c.bind(w, r.player.Timeline())
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// resultStop names the latest stop after a question, except advice, which Next may pass by. It
// names none if nothing has happened since and the question names no outcome.
func (r *runner) resultStop(q *openQuestion) string {
	for _, s := range slices.Backward(r.Stops[q.stop+1:]) {
		if !s.Advice && (s.Step > q.step || q.outcome != "") {
			return s.ID
		}
	}
	return ""
}

// judgeAnswers checks the open questions for which w, the world after a step, is the outcome.
func (r *runner) judgeAnswers(w *world.World, step int, due func(*openQuestion) bool) (err error) {
	r.asked = slices.DeleteFunc(r.asked, func(q openQuestion) bool {
		if !due(&q) {
			return false
		}
		if caseErr := r.followOutcome(&q, r.at(w, step)); caseErr != nil {
			err = fmt.Errorf("the question in line %d: %w", q.block.At, caseErr)
			return true
		}
		r.Stops[q.stop].Ask.Result = r.resultStop(&q)
		for i, conditions := range q.conditions {
			if bindErr := r.bindHolds(conditions, w, false); bindErr != nil {
				err = fmt.Errorf("holds: of the question in line %d: %w", q.block.At, bindErr)
				break
			}
			holds := allHold(conditions, w, timelinePrefix{r.player.Timeline(), step}, q.step)
			if conditions != nil && holds != r.Stops[q.stop].Ask.Answers[i].Right {
				verdict := "is right, but its conditions do not hold"
				if holds {
					verdict = "is wrong, but its conditions hold"
				}
				r.Failed = append(r.Failed, &Error{r.Lesson.Name, q.block.At,
					fmt.Errorf("%w: answer %d %s", errAnswer, i+1, verdict)})
			}
		}
		return true
	})
	return err
}
