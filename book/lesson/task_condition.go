package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/outage"
	"highwater/sim/world"
)

// taskCondition is one item of until=(…).
type taskCondition struct {
	operator string   // "or", "event", "broken", "holds" or a comparison such as ">="
	subject  string   // a fact, an invariant, or event kinds separated by |
	operands []string // the right side of a comparison, or the filters of an event

	constant  value             // the right side of a comparison,
	otherFact bool              // unless that is a fact too
	inherited []event.Violation // violations that the lesson itself left behind

	alternatives []taskCondition // of "or"
}

func parseConditions(texts []string) ([]taskCondition, error) {
	var out []taskCondition
	for _, text := range texts {
		c, err := parseCondition(text)
		if err != nil {
			return nil, err
		}
		out = append(out, c)
	}
	return out, nil
}

func parseCondition(text string) (taskCondition, error) {
	if parts := strings.Split(text, " or "); len(parts) > 1 {
		alternatives, err := parseConditions(parts)
		return taskCondition{operator: "or", alternatives: alternatives}, err
	}
	for _, operator := range []string{"!=", "<=", ">=", "=", "<", ">"} {
		fact, operand, found := strings.Cut(text, operator)
		fact, operand = strings.TrimSpace(fact), strings.TrimSpace(operand)
		if found &&
			fact != "" && operand != "" && !strings.ContainsAny(fact+operand, "<=> ") {
			return taskCondition{operator: operator, subject: fact,
				operands: []string{operand}}, nil
		}
	}
	words := strings.Fields(text)
	var given, known []string
	what := "event"
	switch {
	case len(words) >= 2 && words[0] == "event":
		given = strings.Split(words[1], "|")
		for _, kind := range event.Kinds() {
			known = append(known, kind.String())
		}
	case len(words) == 2 && (words[0] == "broken" || words[0] == "holds"):
		what, given, known = "invariant", words[1:], check.Names()
	default:
		return taskCondition{}, fmt.Errorf("condition %.60q: expected a comparison such as "+
			"b1.hw>start, event KIND, broken INVARIANT or holds INVARIANT", text)
	}
	for _, name := range given {
		if !slices.Contains(known, name) {
			return taskCondition{}, fmt.Errorf("there is no %s %.40q%s", what, name,
				hint(line.Nearest(name, known)))
		}
	}
	return taskCondition{operator: words[0], subject: words[1], operands: words[2:]}, nil
}

func bindAll(conditions []taskCondition, w *world.World, history outage.Source) error {
	for i := range conditions {
		if err := conditions[i].bind(w, history); err != nil {
			return err
		}
	}
	return nil
}

// bind resolves the condition against the state in which the task begins.
func (c *taskCondition) bind(w *world.World, history outage.Source) error {
	switch c.operator {
	case "or":
		return bindAll(c.alternatives, w, history)
	case "event":
		return c.checkFilters(w)
	case "holds":
		return nil
	case "broken":
		c.inherited = check.Look(w, c.subject)
		return nil
	}
	start, err := find(w, history, c.subject)
	if err != nil {
		return err
	}
	operand := c.operands[0]
	increment, relative := strings.CutPrefix(operand, "start+")
	amount, numeric := parseAmount(increment, start.time)
	switch {
	case operand == "start":
		c.constant = start
	case start.text && operand != "none" && !strings.Contains(operand, ".value."):
		c.constant = value{name: operand}
	case numeric && relative:
		c.constant = value{n: start.n + amount}
	case numeric:
		c.constant = value{n: amount}
	case strings.Contains(operand, "."):
		c.otherFact = true
		_, err = find(w, history, operand)
	case operand == "none":
		c.constant = value{none: true}
	case start.name != "":
		c.constant = value{name: operand}
	default:
		err = fmt.Errorf("cannot compare %s, which is %s, with %.40q", c.subject, start, operand)
	}
	return err
}

// checkFilters rejects a filter that no event could match.
func (c *taskCondition) checkFilters(w *world.World) error {
	for _, name := range c.operands {
		_, isCode := errcode.Parse(name)
		isClient := w.Producer(name) != nil || w.Consumer(name) != nil || w.Member(name) != nil ||
			w.Maker(name) != nil
		_, isPartition := partitionNamed(w, name)
		isObject := isClient || isPartition || line.IsNode(name)
		isReason := why.Parse(name) != why.None
		isDirection := name == "request" || name == "response"
		if !isCode && !isObject && !isReason && !isDirection {
			return fmt.Errorf("event %s: %.40q is not a node, a reason or an error code, nor a "+
				"partition, request or response", c.subject, name)
		}
	}
	return nil
}

func parseAmount(text string, duration bool) (int64, bool) {
	if duration {
		span, err := api.ParseSpan(text)
		return int64(span), err == nil
	}
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil
}

func allHold(conditions []taskCondition, w *world.World, history timelinePrefix, since int) bool {
	for i := range conditions {
		if !conditions[i].holds(w, history, since) {
			return false
		}
	}
	return true
}

func (c *taskCondition) holds(w *world.World, history timelinePrefix, since int) bool {
	switch c.operator {
	case "or":
		return slices.ContainsFunc(c.alternatives,
			func(a taskCondition) bool { return a.holds(w, history, since) })
	case "event":
		kinds := strings.Split(c.subject, "|")
		return history.anyStep(since, func(st event.Step) bool {
			return slices.ContainsFunc(st.Events, func(e event.Event) bool {
				return slices.Contains(kinds, e.Kind.String()) && c.passesFilters(w, e)
			})
		})
	case "broken":
		return c.violated(w, history, since)
	case "holds":
		return !c.violated(w, history, since)
	}
	left, err := find(w, history, c.subject)
	right := c.constant
	if c.otherFact && err == nil {
		right, err = find(w, history, c.operands[0])
	}
	if err != nil {
		return false // the learner has removed what the fact is about
	}
	if left.none || right.none || left.name != "" {
		equal := left.none == right.none && left.name == right.name
		return c.operator == "=" && equal || c.operator == "!=" && !equal
	}
	if c.operator == "!=" {
		return left.n != right.n
	}
	return strings.ContainsRune(c.operator, rune("<=>"[cmp.Compare(left.n, right.n)+1]))
}

func (c *taskCondition) passesFilters(w *world.World, e event.Event) bool {
	traits := []string{w.Name(e.Node), w.Name(e.Peer), e.Why.Key(), e.Code.String(),
		w.PartName(e.Topic, e.Part)}
	if e.Kind == event.Sent || e.Kind == event.Arrived || e.Kind == event.Lost {
		direction := "request"
		if eventview.Message(&e).IsResponse {
			direction = "response"
		}
		traits = append(traits, direction)
	}
	return !slices.ContainsFunc(c.operands, func(filter string) bool {
		return !slices.Contains(traits, filter)
	})
}

// violated reports a violation that the lesson did not cause. Replicas that diverge can converge
// again, so those invariants are judged on the current state alone.
func (c *taskCondition) violated(w *world.World, history timelinePrefix, since int) bool {
	isNew := func(v event.Violation) bool {
		return v.Name == c.subject &&
			!slices.ContainsFunc(c.inherited, func(o event.Violation) bool {
				return o.Topic == v.Topic && o.Part == v.Part
			})
	}
	now := slices.ContainsFunc(check.Look(w, c.subject), isNew)
	switch c.subject {
	case check.SameTable, check.SameLSO, check.SameCopy:
		return now
	}
	return now || history.anyStep(since, func(st event.Step) bool {
		return slices.ContainsFunc(st.Broken, isNew)
	})
}
