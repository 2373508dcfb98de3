package turns

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/viz/app/player"
)

// stepFactNames are what an author's text can ask of its own turn.
var stepFactNames = []string{"records", "offset", "broker", "peer", "source"}

// stepFacts has those that a turn can answer.
func (c *Told) stepFacts(t *conversation.Turn) map[string]string {
	facts := map[string]string{}
	if records := c.pickedRecords(t); len(records.Named) > 0 {
		facts["records"] = c.records(t, records)
		if offset := records.Named[0].Offset; offset >= 0 {
			facts["offset"] = strconv.FormatInt(offset, 10)
		}
	}
	switch t.Name { // their offset is a group's, and no record's
	case conversation.Commit, conversation.GroupOffset:
		facts["offset"] = strconv.FormatInt(t.Event.To, 10)
	case conversation.Resume:
		facts["offset"] = strconv.FormatInt(t.Event.From, 10)
	case conversation.Command:
		if set := c.offsetsSetBy(t); len(set) == 1 {
			facts["offset"] = strconv.FormatInt(set[0], 10)
		}
	}
	for _, n := range t.Numbers {
		if n.Name == "upstream" {
			facts["source"] = strconv.FormatInt(n.Value, 10)
		}
	}
	names := []string{"broker", "peer"}
	for _, id := range slices.Compact([]api.NodeID{cmp.Or(t.Event.Node, t.From),
		cmp.Or(t.To, t.Event.Peer)}) {
		if id.IsBroker() {
			facts[names[0]], names = c.run.ShownBrokers().Numbers(fmt.Sprint(id.Local())), names[1:]
		}
	}
	return facts
}

// pickedRecords are a turn's own, or only the followed one if its edit has picked it by that.
func (c *Told) pickedRecords(t *conversation.Turn) conversation.Records {
	isPicked := t.Edit != nil && t.Edit.Record == conversation.Followed
	for _, r := range t.Records.Named {
		if isPicked && r.ID == c.Question.Record.ID {
			return conversation.Records{Named: []conversation.Record{r}, Count: 1}
		}
	}
	return t.Records
}

// offsetsSetBy lists the offsets that a command has given to groups.
func (c *Told) offsetsSetBy(command *conversation.Turn) (offsets []int64) {
	for _, e := range c.run.Timeline.Step(command.Address.Step).Events {
		if e.Kind == event.GroupOffset {
			offsets = append(offsets, e.To)
		}
	}
	return offsets
}

// factsAfter returns the function that fills in the facts of a turn's picture.
func (c *Told) factsAfter(t *conversation.Turn) func(string) (string, error) {
	return func(text string) (string, error) {
		return lesson.Say{RU: text, EN: text}.WithFacts(t.After, c.run.Timeline, t.Address.Step,
			string(c.Lang))
	}
}

// fillIn puts a step's own facts into a text, and has the rest filled in. A record's name is never
// read as a fact.
func fillIn(text string, own map[string]string, rest func(string) (string, error)) (string, error) {
	before, name, after, isFound := cutStepFact(text)
	before, err := rest(before)
	switch _, has := own[name]; {
	case err != nil || !isFound:
		return before, err
	case !slices.Contains(stepFactNames, name):
		return "", fmt.Errorf("{step.%.40s}: a step has only %s", name,
			strings.Join(stepFactNames, ", "))
	case !has:
		return "", fmt.Errorf("{step.%s}: this step has none", name)
	}
	after, err = fillIn(after, own, rest)
	return before + own[name] + after, err
}

// cutStepFact cuts a text around its first {step.NAME}. A doubled brace begins no fact.
func cutStepFact(text string) (before, name, after string, isFound bool) {
	for i := 0; i < len(text); i++ {
		if strings.HasPrefix(text[i:], "{{") {
			i++
		} else if fact, isOwn := strings.CutPrefix(text[i:], "{step."); isOwn {
			name, after, isFound = strings.Cut(fact, "}")
			if isFound {
				return text[:i], name, after, true
			}
		}
	}
	return text, "", "", false
}

// checkFacts tries an edit's conditions in the last world of its lesson. In a game, whose steps are
// still to come, it does the same with its texts.
func checkFacts(e lesson.Edit, r *player.Run) error {
	last := r.Timeline.Len()
	if _, err := e.HoldsIn(r.World(last), r.Timeline, last); err != nil {
		return fmt.Errorf("if=: %w", err)
	} else if !r.Live() {
		return nil
	}
	all := map[string]string{}
	for _, name := range stepFactNames {
		all[name] = name
	}
	c, end := Told{run: r}, conversation.Turn{After: r.World(last)}
	end.Address.Step = last
	var errs []error
	for _, text := range []lesson.Say{e.Headline, e.Explanation, e.Label} {
		_, errRU := fillIn(text.RU, all, c.factsAfter(&end))
		_, errEN := fillIn(text.EN, all, c.factsAfter(&end))
		errs = append(errs, errRU, errEN)
	}
	return cmp.Or(errs...)
}
