package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
)

// pressesWanted is the length above which a conversation is told in less depth.
const pressesWanted = 22

// A pause gets a press from this length on. One that only ends with the next command, or with the
// conversation, explains nothing unless it is long.
const (
	shortPause = 2 * api.Second
	longPause  = 10 * api.Minute
)

// depth is how much is told: the lowest rank, and at how many offsets a pattern is shown.
type depth struct {
	rank    rank
	offsets int
}

var depths = []depth{{detail, 3}, {detail, 1}, {supporting, 3}, {supporting, 1}, {essential, 2}}

// choose returns the presses at the greatest depth that is short enough. end has the last world.
func choose(all []Turn, f *Focus, start *world.World, end Turn) (presses []Turn) {
	for i := range all {
		switch t := &all[i]; {
		case !f.draws(t):
			t.rule = rule{}
		case t.rank > housekeeping && t.Event.Kind != event.Fetched &&
			slices.Contains(f.Stressed, t.Name):
			t.rank = min(t.rank+1, essential)
		}
	}
	for _, d := range depths {
		if presses = fold(all, d.pick(all, f), start, end); len(presses) <= pressesWanted {
			break
		}
	}
	return presses
}

// pattern is what a turn shares with its repeats.
type pattern struct {
	name    string
	cluster int
	event   event.Event
}

func (t *Turn) pattern() pattern {
	e := &t.Event
	p := pattern{name: t.Name, cluster: t.From.Cluster(),
		event: event.Event{Why: e.Why, Code: e.Code, Group: e.Group}}
	if t.has(perNode) || t.From.IsClient() {
		p.event.Node = e.Node
	}
	return p
}

// place tells apart the turns of one pattern, and is the same on every replica.
func (t *Turn) place() event.Event {
	e := &t.Event
	if e.From == 0 && e.To == 0 {
		return event.Event{Topic: e.Topic, Part: e.Part, A: e.A}
	}
	return event.Event{Topic: e.Topic, Part: e.Part, From: e.From, To: e.To}
}

// pick marks the turns that get a press of their own.
func (d depth) pick(all []Turn, f *Focus) []bool {
	told, seen := make([]bool, len(all)), map[pattern][]event.Event{}
	tell := func(i int) {
		if p := all[i].pattern(); !told[i] {
			told[i], seen[p] = true, append(seen[p], all[i].place())
		}
	}
	for i := range all {
		t := &all[i]
		if t.rank < d.rank || !t.has(anyRecord) && !f.follows(t) {
			continue
		}
		if places := seen[t.pattern()]; len(places) > 0 &&
			(!t.has(perOffset) || len(places) >= d.offsets || slices.Contains(places, t.place())) {
			continue
		}
		if t.has(upsets) {
			clear(seen)
		}
		if tell(i); !t.has(whole) {
			continue
		}
		first := i + 1 - t.Address.Cut
		for j := first; j < len(all) && all[j].Address.Cut == j-first+1; j++ {
			if t.needs(&all[j]) {
				tell(j)
			}
		}
	}
	return told
}

// needs reports whether a turn is incomplete without another one of its happening.
func (t *Turn) needs(other *Turn) bool {
	return other.rank > housekeeping && other.partition() == t.partition() &&
		other.Name != t.Name && (other.Event.Kind != event.Rolled || other.Event == t.Event)
}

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
			t.Folded, from = f.bridge(all[from:i], &t), i+1
			f.press(t)
		}
	}
	end.Before, end.Event.Topic = end.After, -1
	if end.Kind == Fold {
		f.foldVisible(all[from:])
		f.press(end)
	} else {
		f.bridge(all[from:], &end)
	}
	if len(f.presses) > 0 {
		f.presses[len(f.presses)-1].After = end.After
	}
	return f.presses
}

func (f *folder) press(t Turn) {
	if t.Kind == Time || t.Kind == Fold {
		t.Span = api.Span(t.At - f.at)
	}
	t.Before, f.world, f.at = f.world, t.After, t.At
	f.presses = append(f.presses, t)
}

// bridge adds the presses that lead over untold turns to the next one, and returns those left.
func (f *folder) bridge(untold []Turn, next *Turn) []Turn {
	untold = f.foldVisible(untold)
	least := shortPause
	if len(f.presses) > 0 && (next.Kind == "" || next.Kind == Action && next.Address.Happening == 0) {
		least = longPause
	}
	return f.pause(untold, next, least)
}

// pause adds the time before a turn, if it is long enough, and returns the turns that it leaves.
func (f *folder) pause(untold []Turn, next *Turn, least api.Span) []Turn {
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
	f.press(Turn{Address: at, Kind: Time, Name: "time", At: next.At, Event: event.Event{Topic: -1},
		Folded: untold[:n], After: after})
	return untold[n:]
}

// foldVisible folds untold turns up to the last that changes the picture, and returns the others.
func (f *folder) foldVisible(untold []Turn) []Turn {
	n := len(untold)
	for n > 0 && (!untold[n-1].Shows() || untold[n-1].has(early) && untold[n-1].Events == nil) {
		n--
	}
	if n == 0 {
		return untold
	}
	last := &untold[n-1]
	t := Turn{Address: last.Address, Kind: Fold, Name: "fold", At: last.At,
		Event: event.Event{Topic: -1}, Folded: untold[:n], After: last.After}
	for i := range t.Folded {
		t.Events = append(t.Events, t.Folded[i].Events...)
	}
	f.press(t)
	return untold[n:]
}

// Shows reports whether a folded turn changes what the picture draws.
func (t *Turn) Shows() bool { return t.has(visible) }
