package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/sim/world"
)

// What a condition can name besides parameters and facts.
const (
	outcomeName = "outcome" // the tone at the latest stop; outcome.STOP is that at an earlier one
	eventName   = "event"   // one that has happened: event=KIND, or event=KIND/FILTER
)

// The tones that a lesson cannot write in tone=.
const (
	plainTone = "plain" // of an outcome without one
	noOutcome = "none"
)

var tones = []string{string(subject.Good), string(subject.Warn), string(subject.Bad), plainTone,
	noOutcome}

// conditions reads the words after when, or the items of if=.
func conditions(words []string) ([]Condition, error) {
	var out []Condition
	for _, w := range words {
		at := strings.IndexAny(w, "<=>")
		if at <= 0 || w[:at] == "!" {
			return nil, fmt.Errorf("%.40q: expected NAME=VALUE or NAME!=VALUE, or a comparison "+
				"such as NAME<VALUE", w)
		}
		c := Condition{Name: w[:at], Value: w[at+1:]}
		if w[at] == '=' {
			c.Name, c.Not = strings.CutSuffix(c.Name, "!")
		} else {
			c.Value = strings.TrimPrefix(c.Value, "=")
			c.Name = w[:len(w)-len(c.Value)]
		}
		out = append(out, c)
	}
	return out, nil
}

// parts returns what a condition is about, and its operator without Not.
func (c Condition) parts() (name, operator string) {
	name = strings.TrimRight(c.Name, "<=>")
	return name, cmp.Or(c.Name[len(name):], "=")
}

// checkCondition requires that a condition is about a parameter or a stop that stands above block
// b, or has the form of a fact.
func (l *Lesson) checkCondition(b *Block, c Condition) error {
	name, operator := c.parts()
	values := strings.Split(c.Value, "|")
	head, stop, dotted := strings.Cut(name, ".")
	switch p := l.param(name); {
	case p != nil && p.Range.Unit == "" && operator != "=":
		return fmt.Errorf("%s compares only a param with unit=", operator)
	case p != nil:
		var err error
		for _, value := range values {
			err = cmp.Or(err, p.checkNumber(value))
		}
		return err
	case head == outcomeName && dotted && (l.stopLine(stop) == 0 || l.stopLine(stop) >= b.At):
		return fmt.Errorf("no stop %.40q stands above", stop)
	case head == outcomeName:
		if operator != "=" ||
			slices.ContainsFunc(values, func(v string) bool { return !slices.Contains(tones, v) }) {
			return fmt.Errorf("expected %s=%s", name, strings.Join(tones, "|"))
		}
	case name == eventName:
		_, err := parseCondition(eventText(c))
		return err
	case !dotted && name != "clock":
		return errNoParam
	}
	return nil
}

// DependsOn reports whether a block's texts can differ with a parameter: they have a condition on
// it or on the simulation, or quote its value.
func (l *Lesson) DependsOn(b *Block, param string) bool {
	return slices.ContainsFunc(b.Says, func(c CaseSay) bool {
		return strings.Contains(c.Say.EN+c.Say.RU, "$"+param) ||
			slices.ContainsFunc(c.When, func(w Condition) bool {
				name, _ := w.parts()
				return name == param || l.param(name) == nil
			})
	})
}

// judge decides conditions.
type judge func(Condition) bool

func (holds judge) all(list []Condition) bool {
	return !slices.ContainsFunc(list, func(c Condition) bool { return !holds(c) })
}

// assuming judges the conditions on parameters, and has one answer for those on the simulation.
func (l *Lesson) assuming(set []Setting, simulated bool) judge {
	return l.judging(set, func(Condition) bool { return simulated })
}

func (l *Lesson) judging(set []Setting, simulated judge) judge {
	return func(c Condition) bool {
		name, operator := c.parts()
		p := l.param(name)
		if p == nil {
			return simulated(c)
		}
		value, _ := l.value(name, set)
		matches := func(other string) bool {
			return strings.ContainsRune(operator, rune("<=>"[p.compare(value, other)+1]))
		}
		return c.Not != (p.Range.Unit == "" && value == c.Value ||
			slices.ContainsFunc(strings.Split(c.Value, "|"), matches))
	}
}

// now judges by the latest state.
func (r *runner) now() judge { return r.at(r.player.World(), r.player.Len()) }

// at judges by w, the world after a step. What cannot be judged is false, and fails the block.
func (r *runner) at(w *world.World, step int) judge {
	return r.Lesson.judging(r.Set, func(c Condition) bool {
		holds, err := r.simulated(c, w, step)
		if err != nil {
			r.unjudged = cmp.Or(r.unjudged, fmt.Errorf("when %s: %w", c.Name, err))
		}
		return err == nil && holds != c.Not
	})
}

// simulated decides a condition on an outcome, an event or a fact, without its Not.
func (r *runner) simulated(c Condition, w *world.World, step int) (bool, error) {
	name, operator := c.parts()
	values := strings.Split(c.Value, "|")
	if head, stop, _ := strings.Cut(name, "."); head == outcomeName {
		return slices.Contains(values, r.toneAt(stop)), nil
	}
	text := eventText(c)
	if name != eventName {
		text = name + operator + strings.Join(values, " or "+name+operator)
	}
	list, err := r.Lesson.parseHolds(text, r.Set)
	if err != nil {
		return false, err
	}
	history := timelinePrefix{r.player.Timeline(), step}
	if err := bindAll(list, w, history); err != nil {
		return false, err
	}
	return allHold(list, w, history, 0), nil
}

// eventText writes a condition on an event as until= does.
func eventText(c Condition) string {
	return eventName + " " + strings.ReplaceAll(c.Value, "/", " ")
}

// toneAt is that of the outcome at a stop, or for "" at the latest one.
func (r *Run) toneAt(name string) string {
	for i := range slices.Backward(r.Stops) {
		if name == "" || r.Stops[i].ID == name {
			return r.Stops[i].tone
		}
	}
	return noOutcome
}

// given tells whether a line counts: it has no conditions, or those of one when hold.
func (b *Block) given(holds judge) bool {
	return len(b.Says) == 0 ||
		slices.ContainsFunc(b.Says, func(c CaseSay) bool { return holds.all(c.When) })
}
