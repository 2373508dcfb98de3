package conversation

import (
	"slices"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/core/world"
)

// pressesWanted is the length above which a conversation is told in less depth.
const pressesWanted = 22

// depth is how much is told: the lowest rank, and at how many offsets a pattern is shown.
type depth struct {
	rank    rank
	offsets int
}

var depths = []depth{{detail, 3}, {detail, 1}, {supporting, 3}, {supporting, 1}, {essential, 2},
	{essential, 1}}

// choose returns the presses at the greatest depth that is short enough. end has the last world.
func choose(all []Turn, f *Focus, start *world.World, end Turn) (presses []Turn) {
	f.emphasise(all)
	for _, d := range depths {
		if presses = fold(all, d.pick(all, f), start, end); len(presses) <= pressesWanted {
			break
		}
	}
	if n := len(presses); f.Since != 0 && n > 1 && presses[n-1].Kind == Time {
		presses = presses[:n-1] // the clock has merely run on
		presses[n-2].After = end.After
	}
	explained := map[pattern]bool{}
	for i := range presses {
		p := pattern{name: presses[i].Name + presses[i].Case}
		if presses[i].Case == "" {
			p.event.Why = presses[i].Event.Why
		}
		presses[i].Repeats, explained[p] = explained[p], true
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
	p := pattern{name: t.Name + t.Case, cluster: t.From.Cluster(),
		event: event.Event{Why: e.Why, Code: e.Code, Group: e.Group}}
	if e.Kind == event.Appended {
		p.event.Peer = e.Peer
	}
	if t.Case != "" {
		p.event.Why = why.None
	}
	if t.Name == "p-full" { // a batch of another length is news
		p.event.A = e.A
	}
	if t.has(perTopic) {
		p.event.Topic = e.Topic
	}
	if t.has(perNode) || t.From.IsClient() {
		p.event.Node = e.Node
	}
	return p
}

// place tells apart the turns of one pattern, and is the same on every replica.
func (t *Turn) place() event.Event {
	e := &t.Event
	if t.Kind == Message && t.From.IsClient() && len(t.Records) > 0 {
		return event.Event{Topic: e.Topic, Part: e.Part, A: e.A, Group: t.Records[0].Value}
	}
	if e.From == 0 && e.To == 0 {
		return event.Event{Topic: e.Topic, Part: e.Part, A: e.A}
	}
	return event.Event{Topic: e.Topic, Part: e.Part, From: e.From, To: e.To}
}

// pick marks the turns that get a press of their own.
func (d depth) pick(all []Turn, f *Focus) []bool {
	told, seen := make([]bool, len(all)), map[pattern][]event.Event{}
	latest, lasting := pattern{}, map[pattern]bool{}
	tell := func(i int) {
		if p := all[i].pattern(); !told[i] {
			told[i], seen[p] = true, append(seen[p], all[i].place())
			latest, lasting[p] = p, all[i].has(once)
		}
	}
	for i := range all {
		t := &all[i]
		if t.rank < d.rank || !t.has(anyRecord) && !f.follows(t) || lasting[t.pattern()] ||
			t.Event.Why == why.ElectedOnward && latest.name == t.pattern().name {
			continue
		}
		if places := seen[t.pattern()]; len(places) > 0 && !t.has(always) &&
			(!t.has(perOffset) || len(places) >= d.offsets || slices.Contains(places, t.place())) {
			continue
		}
		if t.Name == "fetched-gap" { // the rest of the catch-up is routine
			seen[pattern{name: "fetched-behind", cluster: t.From.Cluster()}] = []event.Event{{}}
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
