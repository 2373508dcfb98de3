package incident

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// segmentRoll is the wait after which a record finds the active segment, at Offset, too old.
const segmentRoll world.DeadlineKind = "roll"

// rollWait is the next roll by time of a leader's log. There is none for an empty segment, nor for
// one that is old enough and gets no traffic.
func rollWait(w *world.World, leader api.NodeID, r *broker.Replica) (wait Wait, exists bool) {
	const longestMS = 100 * 365 * 24 * 3600 * 1000 // a config writes "never" as the largest number
	c, active := r.Log.Config, r.Log.ActiveSegment()
	first, hasFirst := active.FirstTimestamp()
	if !hasFirst || max(first, c.MaxSegmentMs()) > longestMS {
		return wait, false
	}
	wait.Deadline = world.Deadline{Kind: segmentRoll, Node: leader, TP: r.TP(),
		Offset: active.BaseOffset, At: api.FromMS(first + c.MaxSegmentMs() - active.RollJitter),
		Config: "segment.ms"}
	if c.MaxSegmentMs() < c.SegmentMs {
		wait.Config = "max.compaction.lag.ms"
	}
	wait.late = trafficInterval(w, r.Topic)
	if wait.late > 0 {
		wait.At = max(wait.At, w.Now.Add(api.Millisecond))
	}
	return wait, wait.At > w.Now
}

// logWaits are the next roll and the next deletion by retention.ms, among all leaders' logs, as
// far as one jump can reach.
func logWaits(w *world.World, deadlines []world.Deadline) (waits []Wait) {
	for leader, r := range leaderLogs(w) {
		roll, rolls := rollWait(w, leader, r)
		if rolls {
			waits = append(waits, roll)
		}
		expiry, expires := retentionOf(deadlines, leader, r)
		every := trafficInterval(w, r.Topic)
		if len(r.Log.Segments) == 1 && 0 < every && every <= expiry.Length {
			// Each record makes the only segment young again, until that rolls.
			expiry.At, expires = roll.At.Add(expiry.Length), expires && rolls
		}
		if expires {
			check := api.Span(w.Broker(leader).Config.RetentionCheckMS) * api.Millisecond
			waits = append(waits, Wait{Deadline: expiry, late: min(check, api.Day)})
		}
	}
	waits = slices.DeleteFunc(waits, func(wait Wait) bool { return wait.span(w.Now) > api.SpanMax })
	sorting.Stable(waits, func(a, b Wait) int {
		return cmp.Or(cmp.Compare(b.Kind, a.Kind), cmp.Compare(a.At, b.At))
	})
	for i := range waits {
		waits[i].Partitions = []api.TP{waits[i].TP}
	}
	return slices.CompactFunc(waits, func(a, b Wait) bool { return a.Kind == b.Kind })
}

// leaderLogs yields the running leaders of the user's partitions that have records.
func leaderLogs(w *world.World) iter.Seq2[api.NodeID, *broker.Replica] {
	return func(yield func(api.NodeID, *broker.Replica) bool) {
		for b := range w.AllBrokers() {
			for _, r := range b.Replicas {
				leader, _ := w.ActiveLeader(b.ID.Cluster(), r.TP())
				isUsers := !cluster.Topic(w, r.Topic).Internal()
				hasRecords := r.Log.EndOffset > r.Log.LogStart
				if leader == b.ID && b.Up && isUsers && hasRecords && !yield(b.ID, r) {
					return
				}
			}
		}
	}
}

// retentionOf is the deadline of a log's oldest segment. A tiered log's records outlive that.
func retentionOf(deadlines []world.Deadline, id api.NodeID, r *broker.Replica) (world.Deadline,
	bool) {
	for _, d := range deadlines {
		if d.Kind == world.SegmentRetention && d.Node == id && d.TP == r.TP() {
			return d, !r.Log.Config.Tiered()
		}
	}
	return world.Deadline{}, false
}

// LogNews is for a run without harm, after step n. rolled is the latest roll since the last action.
// removed is what retention has deleted since then.
func (w Words) LogNews(tl *trace.Timeline, n int) (rolled, removed string) {
	for step, first := n, max(LastAction(tl, n), 1); step >= first; step-- {
		for _, e := range slices.Backward(tl.Step(step).Events) {
			if e.Kind == event.Rolled && rolled == "" {
				rolled = w.ofLeader("keeping.rolled", &e, e.From)
			} else if e.Kind == event.LogStartMoved && removed == "" {
				removed = w.ofLeader("keeping.deleted-"+e.Why.Key(), &e, e.To)
			}
		}
	}
	return rolled, removed
}

// ofLeader words an event in the leader's log of a user's partition, if there is such a text.
func (w Words) ofLeader(key string, e *event.Event, offset int64) string {
	tp := api.TP{Topic: e.Topic, Partition: e.Part}
	leader, _ := w.World.ActiveLeader(e.Node.Cluster(), tp)
	if leader != e.Node || cluster.Topic(w.World, e.Topic).Internal() || !w.Texts.Has(key) {
		return ""
	}
	return w.say(key, "parts", w.Partitions([]api.TP{tp}), "offset", offset)
}

// LastAction is the step of the latest command up to step n that is no plain wait, or 0.
func LastAction(tl *trace.Timeline, n int) int {
	for ; n > 0; n-- {
		cause := tl.Step(n).Cause
		isWait := tl.ClockSpan(n) > 0 || strings.HasPrefix(cause.Line, "wait")
		if cause.Kind == event.CauseLine && !isWait {
			break
		}
	}
	return n
}
