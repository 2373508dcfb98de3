package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
)

// A pause gets a press if it is long. A short one does only if it ends with a timeout.
const (
	shortPause = 2 * api.Second
	longPause  = 5 * api.Minute
)

var timeouts = []string{"p-timeout", "p-fail", "fenced", "lagging", "member-left", "refuse",
	"txn-decided", "remove-segment", "mirror-failed", "synced-setting"}

// folder collects presses. Its world and time are those at which the last one ended.
type folder struct {
	presses []Turn
	world   *world.World
	at      api.Time
}

func fold(all []Turn, told []bool, start *world.World, end Turn) []Turn {
	f, from := folder{world: start, at: start.Now}, 0
	for i := range all {
		if told[i] {
			t := all[i]
			t.After = all[max(lastUnseen(all, told, i), stateApplied(all, told, i))].After
			t.Folded, from = f.pause(f.foldVisible(all[from:i]), &t), i+1
			f.press(t)
		}
	}
	end.Before, end.Event.Topic = end.After, -1
	if rest := f.foldVisible(all[from:]); end.Kind == Fold {
		f.press(end)
	} else {
		f.pause(rest, &end)
	}
	if len(f.presses) > 0 {
		f.presses[len(f.presses)-1].After = end.After
	}
	return f.presses
}

// lastUnseen is the end of a turn's happening if nothing more of it gets a press, or else the turn.
// Otherwise the effects of that happening would appear beside the words about the next.
func lastUnseen(all []Turn, told []bool, i int) int {
	last := i
	for ; last+1 < len(all) && all[last+1].Address.Cut > 1; last++ {
		if told[last+1] || all[last+1].Shows() || all[last+1].Name == "refuse" {
			return i
		}
	}
	return last
}

// stateApplied is the turn in which a mirror's leader takes the state that turn i has saved, if
// nothing else is shown until then, or else i. A picture draws the leader's state.
func stateApplied(all []Turn, told []bool, i int) int {
	saved := &all[i]
	for j := i + 1; saved.Event.Kind == event.MirrorState && j < len(all) &&
		!told[j] && !all[j].Shows() && all[j].At < saved.At.Add(shortPause); j++ {
		r := replicaOf(all[j].After, saved.From, saved.partition())
		if r != nil && r.Mirror != nil && int64(r.Mirror.State) == saved.Event.To {
			return j
		}
	}
	return i
}

func (f *folder) press(t Turn) {
	if t.Kind == Time || t.Kind == Fold {
		t.Span = api.Span(t.At - f.at)
	}
	t.Before, f.world, f.at = f.world, t.After, t.At
	f.presses = append(f.presses, t)
}

// pause adds the time before a turn, if it matters, and returns the untold turns that it leaves.
func (f *folder) pause(untold []Turn, next *Turn) []Turn {
	least, awaited := longPause, next.Name
	if awaited == "roll" && next.Case == "retention" {
		awaited = "remove-segment"
	}
	goesOn := len(f.presses) > 0 && f.presses[len(f.presses)-1].Name == awaited
	if slices.Contains(timeouts, awaited) && !goesOn || next.Kind == "" && len(f.presses) == 0 {
		least = shortPause
	}
	if api.Span(next.At-f.at) < least {
		return untold
	}
	at := Address{Step: next.Address.Step, Happening: next.Address.Happening}
	n, before := search(untold, at), next.Before
	if n < len(untold) {
		before = untold[n].Before
	}
	after := before.Clone()
	after.Now = next.At
	wait := Turn{Address: at, Kind: Time, Name: "time", At: next.At, Folded: untold[:n],
		Event: event.Event{Topic: -1, Group: awaited}, After: after}
	wait.explainIdleLog(f.at, next)
	f.press(wait)
	return untold[n:]
}

// foldVisible folds untold turns up to the last that changes the picture, and returns the others.
// What follows the previous press at once is kept apart from what comes long after it.
func (f *folder) foldVisible(untold []Turn) []Turn {
	for i := 1; i < len(untold) && api.Span(untold[i-1].At-f.at) < longPause; i++ {
		if api.Span(untold[i].At-untold[i-1].At) >= longPause {
			untold = untold[f.foldOnce(untold[:i]):]
			break
		}
	}
	return untold[f.foldOnce(untold):]
}

// foldOnce returns how many turns it has folded.
func (f *folder) foldOnce(untold []Turn) int {
	n := len(untold)
	for n > 0 && (!untold[n-1].Shows() || untold[n-1].has(early) && untold[n-1].Events == nil) {
		n--
	}
	if n > 0 {
		last := &untold[n-1]
		t := Turn{Address: last.Address, Kind: Fold, Name: "fold", At: last.At,
			Event: event.Event{Topic: -1}, Folded: untold[:n], After: last.After}
		for i := range t.Folded {
			t.Events = append(t.Events, t.Folded[i].Events...)
		}
		f.press(t)
	}
	return n
}

// Shows reports whether a folded turn changes what the picture draws.
func (t *Turn) Shows() bool { return t.has(visible) }
