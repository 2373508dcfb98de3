package interval

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
)

func isMirrorFetch(e *event.Event) bool {
	return e.Kind == event.Fetched && e.Node.Cluster() != e.Peer.Cluster()
}

// stopsMirror is when the end of the copy is recorded. Records can still arrive just after an
// operator asks for the stop.
func stopsMirror(e *event.Event) bool { return e.Kind == event.MirrorEnds }

func isClientWrite(e *event.Event) bool { return e.Kind == event.Appended && e.Peer.IsClient() }

// retries last from a mirror's first failure to its last permitted attempt.
func (h history) retries(Name) []Interval {
	allowed := func(cluster int) int64 {
		return h.world.Clusters[min(cluster, len(h.world.Clusters)-1)].Config.Mirror.Attempts
	}
	failures := func(e *event.Event) int64 { return eventview.MirrorState(e).Failures }
	fails := match(func(e *event.Event) bool {
		return e.Kind == event.MirrorState && e.To == int64(mirror.Failed) && failures(e) > 0
	})
	all := h.pair(pairing{marks: fails, cancels: isMirrorFetch,
		starts: fails.and(func(e *event.Event) bool { return failures(e) == 1 }),
		ends: fails.and(func(e *event.Event) bool {
			return failures(e) >= allowed(e.Node.Cluster())
		}),
		config: "mirror.failed.retry.max.attempts"})
	for i := range all {
		v := &all[i]
		v.Marks, v.MarksMax = slices.Insert(v.Marks, 0, v.From), allowed(v.Node.Cluster())
	}
	return all
}

func (h history) cutovers(Name) []Interval {
	return slices.DeleteFunc(h.pair(pairing{starts: isClientWrite, ends: stopsMirror}),
		func(v Interval) bool { return v.To.Step == 0 })
}

// mirrorings last from the latest write until the fetch that brings it, after any backlog.
func (h history) mirrorings(Name) []Interval {
	all := h.pair(pairing{starts: isClientWrite, ends: isMirrorFetch, cancels: stopsMirror,
		untilOffset: true})
	return slices.DeleteFunc(all, func(v Interval) bool { return v.Cancelled.Step == v.From.Step })
}

// offsetSyncs leaves out those within one step of the clock, whose length the trace does not show.
func (h history) offsetSyncs(name Name) []Interval {
	all := h.pair(pairing{starts: h.at(name, event.OffsetCommitted),
		ends: h.at(name, event.GroupOffset), cancels: stopsMirror})
	return slices.DeleteFunc(all, func(v Interval) bool { return v.To.Step == v.From.Step })
}
