package conversation

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/line"
	"highwater/core/trace"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/internal/model/fate"
)

// Fault is a "What if": its Command can be given after its Step, which is before its turn.
type Fault struct {
	Name string
	Node api.NodeID
	Step int
	// At is when the turn begins, which may be deep within a step of the running clock.
	At      api.Time
	Command string
}

// faults offers to lose the response to a write, and to switch off the broker that a turn needs.
func faults(tl *trace.Timeline, t *Turn) (list []Fault) {
	offer := func(verb string, node api.NodeID) {
		list = append(list, Fault{Name: verb, Node: node, Step: t.Address.Step - 1, At: t.At,
			Command: verb + " " + t.World.Name(node)})
	}
	server, events := t.From, tl.Step(t.Address.Step).Events
	if m := t.Wire; m != nil && !m.Answer && m.Lost == why.None {
		if m.To.IsBroker() {
			server = m.To
		}
		if m.Request.Kind == api.Produce && m.Request.Acks != 0 && m.From.IsClient() &&
			isRunning(t.World, m.From) && !has(events, event.ClientMade, event.Faulted) &&
			t.World.Clone().Net.DropNextResponse(m.From, 0) { // false if that is pending
			offer("drop-response", m.From)
		}
	}
	restarts := func(e event.Event) bool {
		return e.Kind == event.ClusterMade || e.Kind == event.BrokerUp && e.Node == server
	}
	// Between messages, an outage would only put off a broker's own housework.
	exchanges := t.Wire != nil || t.Event.Kind == event.Appended || t.Name == Duplicate
	if server.IsBroker() && exchanges && isRunning(t.World, server) &&
		!slices.ContainsFunc(events, restarts) {
		offer("kill", server)
	}
	return list
}

// Branch is the rest of a history, played again with a fault. It ends with the same waits as its
// Original, so that the two can be compared.
type Branch struct {
	Timeline *trace.Timeline
	// Step is the last one before the fault.
	Step int
	// Impossible are the later commands that the fault has ruled out.
	Impossible []string
	// Original is the world in which the history ends without the fault.
	Original *world.World
}

// aftermath outlasts a broker's session and a request's timeout, so that a fault has its effect.
const aftermath = "wait 35s brief"

// Try plays a timeline's commands up to step last with the fault. A broker stays off until then,
// unless they start it.
func (f Fault) Try(tl *trace.Timeline, last int) (*Branch, error) {
	if tl.ClockSpan(f.Step+1) > 0 {
		const tick = 100 * api.Millisecond
		began := tl.Step(f.Step).At
		split := tl.SplitClock(began.Add(api.Span(f.At-1-began) / tick * tick))
		added := split.Len() - tl.Len()
		tl, f.Step, last = split, f.Step+added, last+added
	}
	b, rest := &Branch{Step: f.Step}, commandsBetween(tl, f.Step, last)
	with, without := trace.NewPlayer(tl, f.Step), trace.NewPlayer(tl, last)
	if err := with.Do(f.Command, trace.StepsMax); err != nil {
		return nil, err
	}
	for _, entry := range rest {
		err := with.Again(entry, trace.StepsMax)
		if refusal := (*line.Error)(nil); errors.As(err, &refusal) {
			b.Impossible = append(b.Impossible, entry.Text)
		} else if err != nil {
			return nil, err
		}
	}
	wait := func() error {
		return errors.Join(with.Do(aftermath, trace.StepsMax),
			without.Do(aftermath, trace.StepsMax))
	}
	err := wait()
	if f.Node.IsBroker() && !isRunning(with.World(), f.Node) && isRunning(without.World(), f.Node) {
		err = errors.Join(err, with.Do("start "+with.World().Name(f.Node), trace.StepsMax), wait())
	}
	b.Timeline, b.Original = with.Timeline(), without.World()
	return b, err
}

// commandsBetween lists what has led from one step to a later one. A wait that either of them
// interrupts, or that waits for an event, becomes the time that it took between them.
func commandsBetween(tl *trace.Timeline, from, to int) (list []trace.Entry) {
	entries := tl.Journal().Lines
	for i, entry := range entries {
		end := tl.Len()
		if i+1 < len(entries) {
			end = entries[i+1].At
		}
		first, last := max(entry.At, from), min(end, to)
		verb, _, _ := strings.Cut(entry.Text, " ")
		switch {
		case first >= last:
		case entry.IsClock(), first == entry.At && !entry.RunOn && verb != "wait":
			list = append(list, entry)
		case tl.Step(last).At > tl.Step(first).At:
			span := api.Span(tl.Step(last).At - tl.Step(first).At)
			list = append(list, trace.Entry{Text: fmt.Sprint("wait ", span, " brief")})
		}
	}
	return list
}

// DamageOf counts a world's damaged records of one kind.
func DamageOf(w *world.World, kind string) (records int64) {
	for _, d := range w.Damage() {
		if string(d.Kind) == kind {
			records += d.Count
		}
	}
	return records
}

// Surplus are the records that one world's leaders have more often than another's.
func Surplus(here, there *world.World) (s Records) {
	type placed struct {
		cluster int
		topic   int32
		text    string
	}
	walk := func(w *world.World, visit func(placed, Record)) {
		walker := fate.NewWalker(w)
		for b := range w.AllBrokers() {
			for _, r := range b.Replicas {
				cluster := b.ID.Cluster()
				if id, _ := w.ActiveLeader(cluster, r.TP()); id == b.ID &&
					!fate.IsInternal(w, r.Topic) {
					walker.Log(placeOf(id, r.TP()), r.Log, 0, math.MaxInt64, func(record Record) {
						visit(placed{cluster, r.Topic, record.Marker + record.Text()}, record)
					})
				}
			}
		}
	}
	others, add := map[placed]int{}, new(Question).collect(&s)
	walk(there, func(at placed, _ Record) { others[at]++ })
	walk(here, func(at placed, r Record) {
		if others[at]--; others[at] < 0 {
			add(r)
		}
	})
	return s
}
