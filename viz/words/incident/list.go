package incident

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/words/events"
)

// EntriesMax is how many entries the list keeps.
const EntriesMax = 100

// Action is a command of the user.
type Action struct {
	Step int
	At   api.Time // when it was given
	// Ordinal counts the actions before it, and Notables the notable events.
	Ordinal, Notables int
	Command           string
	Sentence, Hint    string
	// Harms are those that had been found before it.
	Harms []Harm
	// harmsAfter and notablesAfter are the same for the end of its own step.
	harmsAfter    []Harm
	notablesAfter int
}

// Harm is the moment at which damage was found.
type Harm struct {
	At api.Time
	// Subject is equal for damage of the same kind and cause to the same topic.
	Subject     string
	Text, Cause string
}

// Item is an entry together with what it is about.
type Item struct {
	Entry
	At api.Time
	// Notable is the event, if it is one. Reasons explain an action or damage.
	Notable *world.Notable
	Reasons []string
	// Step is that of an action, and otherwise 0. Hint says what the user may not expect of it.
	Step int
	Hint string

	subject string // of damage
	before  []Harm // the damage of the same instant that was found earlier
}

// List merges the user's actions, the notable events from number first on and the damage, in order
// of time. omitted reports that older entries were dropped.
func (w Words) List(first int, actions []Action, harms []Harm) (items []Item, omitted bool) {
	notables := w.World.Notables().List
	omitted = len(notables) > 0 && notables[0].Number > first
	var latest Action
	for i := range notables {
		n := &notables[i]
		for ; len(actions) > 0 && actions[0].Notables <= n.Number; actions = actions[1:] {
			latest = actions[0]
			if !omitted || i > 0 {
				items = append(items, w.actionItem(&actions[0]))
			}
		}
		if n.Number >= first {
			text, tone := w.Notable(n)
			item := w.newItem(fmt.Sprint("event-", n.Number), n.At, tone, text)
			item.Notable = n
			if n.Number >= latest.notablesAfter {
				item.before = latest.harmsAfter
			}
			items = w.withEvent(items, item)
		}
	}
	for i := range actions {
		items = append(items, w.actionItem(&actions[i]))
	}
	for _, h := range harms {
		if !omitted || h.At >= notables[0].At {
			items = w.withHarm(items, h)
		}
	}
	return items[max(len(items)-EntriesMax, 0):], omitted || len(items) > EntriesMax
}

// rejoinTime is how far apart the ISR joins of a broker may be to make one entry.
const rejoinTime = 5 * api.Second

// withEvent appends an event. If a broker has joined an ISR, the entry replaces that of its joins
// just before.
func (w Words) withEvent(items []Item, item Item) []Item {
	n := *item.Notable
	for i, earlier := range slices.Backward(items) {
		if !isFullJoin(&n) || earlier.Step > 0 || earlier.At.Add(rejoinTime) < n.At {
			break
		}
		if e := earlier.Notable.Event; e.Kind != event.ISRChanged || e.Node != n.Event.Node {
			continue
		}
		if isFullJoin(earlier.Notable) {
			n.Partitions = slices.Concat(earlier.Notable.Partitions, n.Partitions)
			sorting.Stable(n.Partitions, api.TP.Compare)
			item.Notable = &n
			item.Text = w.sentence("event.isr-joined-several", "parts", w.Partitions(n.Partitions),
				"actor", w.node(n.Event.Node, "", n.Clusters))
			items = slices.Delete(items, i, i+1)
		}
		break
	}
	return append(items, item)
}

// isFullJoin reports whether a broker has joined an ISR that now has min.insync.replicas.
func isFullJoin(n *world.Notable) bool {
	e := events.Of(n.Event)
	return e.Kind == event.ISRChanged && e.JoinedISR() && e.ISRSize() >= n.Limit
}

func (w Words) newItem(id string, at api.Time, tone, text string) Item {
	return Item{At: at, Entry: Entry{ID: id, Time: w.Time(at), Tone: tone, Text: text,
		Line: RewindLine(at), Why: Why{Line: "why " + id}}}
}

// RewindLine is the command that shows the first moment at or after a time.
func RewindLine(at api.Time) string {
	return fmt.Sprintf("rewind %dms", (at.Since() + api.Millisecond - 1).MS())
}

func (w Words) actionItem(a *Action) Item {
	item := w.newItem(fmt.Sprintf("action-%d-%d", a.At.Since().MS(), a.Ordinal), a.At,
		events.Action, a.Sentence)
	item.Line, item.Step, item.before = fmt.Sprint("seek ", a.Step), a.Step, a.Harms
	item.Hint = a.Hint
	if a.Hint != "" {
		item.Reasons = []string{a.Hint}
	}
	item.Reasons = append(item.Reasons, w.say("chain.command", "line", a.Command))
	return item
}

// withHarm inserts damage after the events of its time, unless it has been announced since the
// user's last action.
func (w Words) withHarm(items []Item, h Harm) []Item {
	at := slices.IndexFunc(items, func(item Item) bool {
		return item.At > h.At || slices.Contains(item.before, h)
	})
	if at < 0 {
		at = len(items)
	}
	for _, earlier := range slices.Backward(items[:at]) {
		if earlier.subject == h.Subject {
			return items
		}
		if earlier.Step > 0 {
			break
		}
	}
	id := fmt.Sprintf("harm-%s-%d", h.Subject, h.At.Since().MS())
	item := w.newItem(id, h.At, events.Damage, h.Text)
	item.Reasons, item.subject = []string{h.Cause}, h.Subject
	return slices.Insert(items, at, item)
}
