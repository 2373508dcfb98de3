package incident

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/i18n"
)

// History is a timeline whose entries from OwnFrom on are the user's.
type History struct {
	Timeline *trace.Timeline
	OwnFrom  int
	// Start is the step at which the account begins, and End the last step that it covers.
	Start, End int
	// World returns the world after a step, to be read only.
	World func(step int) *world.World
	// Describe says what the command of a step did.
	Describe func(step int) (sentence, hint string)
	// Harms lists the damage that has been found in a world.
	Harms func(*world.World) []Harm
}

// Account keeps the list of a history between frames, and rewrites it only when it has changed.
type Account struct {
	Items   []Item
	Actions []Action
	Omitted bool

	version version
	harms   []Harm
	hashes  []uint64 // of the steps of Actions
	// jumpHint is that of the jump whose step has the hash jump.
	jump     uint64
	jumpHint string
}

// version is equal for histories with the same notable events.
type version struct {
	lang     i18n.Lang
	start    uint64
	notables int
	latest   api.Time
}

// Update brings the account up to date with a history.
func (a *Account) Update(texts *i18n.Texts, lang i18n.Lang, h History) {
	end := h.World(h.End)
	v := version{lang: lang, notables: end.Notables().Count()}
	if h.Start > 0 {
		v.start = h.Timeline.Step(h.Start).Hash
	}
	if list := end.Notables().List; len(list) > 0 {
		v.latest = list[len(list)-1].At
	}
	if v.lang != a.version.lang {
		*a = Account{}
	}
	acted, harms := a.updateActions(h), h.Harms(end)
	if acted || v != a.version || !slices.Equal(harms, a.harms) {
		first := h.World(h.Start).Notables().Count()
		a.Items, a.Omitted = Words{texts, lang, end}.List(first, a.Actions, harms)
		a.version, a.harms = v, harms
	}
}

// updateActions describes the user's latest commands, and reports whether they have changed.
func (a *Account) updateActions(h History) bool {
	var commands []trace.Entry
	for _, entry := range h.Timeline.Journal().Lines[h.OwnFrom:] {
		if verb, _, _ := strings.Cut(entry.Text, " "); !entry.RunOn && entry.At < h.End &&
			verb != "wait" {
			commands = append(commands, entry)
		}
	}
	skipped := max(len(commands)-EntriesMax-1, 0)
	var actions []Action
	var hashes []uint64
	for i, entry := range commands[skipped:] {
		n := entry.At + 1
		hash := h.Timeline.Step(n).Hash
		var action Action
		if known := slices.Index(a.hashes, hash); known >= 0 {
			action = a.Actions[known]
		} else {
			action = describe(h, n)
		}
		action.Step, action.Ordinal, action.Command = n, skipped+i, entry.Text
		actions, hashes = append(actions, action), append(hashes, hash)
	}
	same := slices.Equal(hashes, a.hashes) &&
		slices.EqualFunc(actions, a.Actions, func(x, y Action) bool { return x.Step == y.Step })
	a.Actions, a.hashes = actions, hashes
	return !same
}

// JumpHint says what the last action up to step n has done with the traffic, if it is a jump. That
// action may be a typed line, which is not among the Actions.
func (a *Account) JumpHint(h History, n int) string {
	n = LastAction(h.Timeline, n)
	if n == 0 || !PassesTime(h.Timeline.Step(n).Cause.Line) {
		return ""
	}
	if hash := h.Timeline.Step(n).Hash; hash != a.jump {
		a.jump = hash
		_, a.jumpHint = h.Describe(n)
	}
	return a.jumpHint
}

func describe(h History, n int) Action {
	before := h.World(n - 1)
	action := Action{At: before.Now, Notables: before.Notables().Count()}
	action.Harms = slices.DeleteFunc(h.Harms(before),
		func(x Harm) bool { return x.At < before.Now })
	after := h.World(n)
	action.notablesAfter = after.Notables().Count()
	action.harmsAfter = slices.DeleteFunc(h.Harms(after),
		func(x Harm) bool { return x.At < after.Now })
	action.Sentence, action.Hint = h.Describe(n)
	return action
}

// After reports whether an item comes after step n, whose world is w.
func (item *Item) After(n int, w *world.World) bool {
	switch {
	case item.Notable != nil:
		return item.Notable.Number >= w.Notables().Count()
	case item.Step > 0:
		return item.Step > n
	}
	return item.At > w.Now
}
