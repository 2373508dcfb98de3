package incident

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/sorting"
)

const (
	// upcomingMax is how many waits are announced. The first to end often cancels the others.
	upcomingMax = 2
	// stalledAfter is the age from which a batch or a transaction is worth a warning.
	stalledAfter = 5 * api.Second
)

// Wait is a deadline, with all partitions that share it.
type Wait struct {
	world.Deadline
	Partitions []api.TP
	// late is how long after At the next record or retention check may come.
	late api.Span
}

// isRoutine reports whether a healthy log always waits for it.
func (wait *Wait) isRoutine() bool {
	return wait.Kind == segmentRoll || wait.Kind == world.SegmentRetention
}

// Waits lists what will happen unless the user acts, soonest first and once for each kind and node.
// An unclean election ends the outage, so it comes before the timeouts of producers. The routine
// waits come last.
func Waits(w *world.World) (waits []Wait) {
	deadlines := w.Deadlines()
	electing := slices.ContainsFunc(deadlines,
		func(d world.Deadline) bool { return d.Kind == world.UncleanElection })
	order := func(d world.Deadline) api.Time {
		if electing && (d.Kind == world.RequestTimeout || d.Kind == world.DeliveryTimeout) {
			return api.Never
		}
		return d.At
	}
	sorting.Stable(deadlines, func(a, b world.Deadline) int {
		return cmp.Or(cmp.Compare(order(a), order(b)), cmp.Compare(a.At, b.At))
	})
	for _, d := range deadlines {
		same := slices.IndexFunc(waits, func(o Wait) bool {
			return o.Kind == d.Kind && o.Node == d.Node
		})
		switch {
		case !announced(w, d, deadlines):
		case same < 0:
			waits = append(waits, Wait{Deadline: d, Partitions: []api.TP{d.TP}})
		case waits[same].At == d.At && !slices.Contains(waits[same].Partitions, d.TP):
			waits[same].Partitions = append(waits[same].Partitions, d.TP)
		}
	}
	return append(waits, logWaits(w, deadlines)...)
}

func announced(w *world.World, d world.Deadline, all []world.Deadline) bool {
	if len(w.Clusters) > 1 && d.Node.IsBroker() && w.IsDark(d.Node.Cluster()) {
		return false // what becomes of one broker does not matter while its whole site is down
	}
	switch d.Kind {
	case world.MarkerRemoval, world.ProducerIDExpiry, world.SegmentRetention:
		return false // a healthy cluster always waits for these
	case world.DeliveryTimeout, world.TransactionTimeout:
		return d.Length-api.Span(d.At-w.Now) >= stalledAfter
	case world.TombstoneRemoval:
		leader, _ := w.ActiveLeader(d.Node.Cluster(), d.TP)
		return leader == d.Node && !lacksPass(w, d)
	case world.ISRShrink: // fencing takes the broker out of every ISR first
		return !slices.ContainsFunc(all, func(o world.Deadline) bool {
			return o.Kind == world.BrokerFencing && o.Node == d.Node
		})
	}
	return true
}

// Upcoming describes the next waits, and after them the routine ones.
func (w Words) Upcoming() (next, routine []Upcoming) {
	clusters := len(w.World.Clusters)
	for _, wait := range Waits(w.World) {
		key := "upcoming." + string(wait.Kind)
		if wait.Kind == world.MetadataRefresh && w.World.MemberByID(wait.Node) == nil {
			key = "upcoming.producer-metadata"
		}
		due := Upcoming{Line: "skip " + string(wait.Kind),
			Text: w.sentence(key, "when", w.when(wait.At), "config", wait.Config,
				"node", w.node(wait.Node, "", clusters),
				"node-gen", w.node(wait.Node, "-gen", clusters),
				"parts", w.Partitions(wait.Partitions), "offset", wait.Offset)}
		if wait.isRoutine() {
			routine = append(routine, due)
		} else if len(next) < upcomingMax {
			next = append(next, due)
		}
	}
	return next, routine
}

func (w Words) when(at api.Time) string {
	if at <= w.World.Now {
		return w.say("upcoming.due")
	}
	return w.say("upcoming.in", "ms", w.timeUntil(at))
}

// timeUntil is in milliseconds: whole seconds, or from a day on the nearest hour.
func (w Words) timeUntil(at api.Time) int64 {
	left := api.Span(at - w.World.Now)
	if left >= api.Day {
		return ((left + api.Hour/2) / api.Hour * api.Hour).MS()
	}
	return wholeSeconds(left).MS()
}

// wholeSeconds rounds a span up.
func wholeSeconds(span api.Span) api.Span {
	return (span + api.Second - 1) / api.Second * api.Second
}
