package conversation

import (
	"errors"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/rerun"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Fault is a "What if" that a turn offers. Its Command is to be given after Step, the last step
// before that turn.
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
		if t.canLoseResponse(events) {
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

// canLoseResponse reports whether a fault given before a request's step would hit its response. The
// producer must exist by then, and no other fault may be in the way.
func (t *Turn) canLoseResponse(eventsOfStep []event.Event) bool {
	m := t.Wire
	producerWaits := awaitsOK(m.Request) && m.From.IsClient() && isRunning(t.World, m.From)
	if !producerWaits || has(eventsOfStep, event.ClientMade, event.Faulted) {
		return false
	}
	return !t.World.Net.IsPending(network.Pending{Client: m.From})
}

// Branch is the rest of a history, played again with a fault. It ends with the same waits as its
// Original, so that the two can be compared.
type Branch struct {
	Timeline *trace.Timeline
	// Step is the last one before the fault.
	Step int
	// SkipsCommands says that the fault has ruled out some of the later ones.
	SkipsCommands bool
	// Original is the history without the fault.
	Original *trace.Timeline
}

// ComparableUntil is the time of the last call whose fate can be compared in the two last worlds.
// Background traffic goes on to the end, so its calls of the last wait have no fate yet.
func ComparableUntil(with, without *world.World) api.Time {
	if len(with.Traffic) == 0 {
		return max(with.Now, without.Now)
	}
	return min(with.Now, without.Now).Add(-rerun.FaultTime)
}

// Try plays a timeline's commands up to step last again, with the fault. A broker that the fault
// kills stays off to the end of these commands, unless one of them starts it.
func (f Fault) Try(tl *trace.Timeline, last int) (*Branch, error) {
	if tl.ClockSpan(f.Step+1) > 0 {
		const tick = 100 * api.Millisecond
		began := tl.Step(f.Step).At
		split := tl.SplitClock(began.Add(api.Span(f.At-1-began) / tick * tick))
		added := split.Len() - tl.Len()
		tl, f.Step, last = split, f.Step+added, last+added
	}
	with, skipped, err := rerun.ScriptOf(tl, last).Branch(f.Step, []string{f.Command})
	if err != nil {
		return nil, err
	}
	b, without := &Branch{Step: f.Step, SkipsCommands: skipped != nil}, trace.NewPlayer(tl, last)
	wait := func() error {
		command := fmt.Sprint("wait ", rerun.FaultTime, " brief")
		return errors.Join(with.Do(command, trace.StepsMax), without.Do(command, trace.StepsMax))
	}
	err = wait()
	if f.Node.IsBroker() && !isRunning(with.World(), f.Node) && isRunning(without.World(), f.Node) {
		err = errors.Join(err, with.Do("start "+with.World().Name(f.Node), trace.StepsMax), wait())
	}
	b.Timeline, b.Original = with.Timeline(), without.Timeline()
	return b, err
}

// DamageLike counts a world's damaged records of the same kind and partition as some damage.
func DamageLike(w *world.World, like *world.Damage) (records int64) {
	for _, d := range w.Damage() {
		if d.Kind == like.Kind && d.TP == like.TP {
			records += d.Count
		}
	}
	return records
}
