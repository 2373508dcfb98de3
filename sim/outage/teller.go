package outage

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
)

// teller adds up the events of a run.
type teller struct {
	Bill
	logs   []home
	copied []relayed
	read   []progress
}

// home is a partition in the cluster that it belongs to, with the records of clients there.
type home struct {
	api.TP
	cluster int
	taken   []stretch
	// next is the cluster in which the mirror of the partition was stopped, -1 if none was.
	next int
}

// stretch is offsets [from, to).
type stretch struct{ from, to int64 }

// relayed is what MirrorMaker has written at once, and which offsets that had at the source.
type relayed struct {
	copy, source api.TP
	at, was      stretch
}

// progress is how far a group has read a partition at home.
type progress struct {
	group string
	api.TP
	next int64
}

// count tells how many records lie in a stretch; none of a partition that no client has written to.
func (h *home) count(in stretch) (n int64) {
	if h == nil {
		return 0
	}
	for _, s := range h.taken {
		n += s.common(in)
	}
	return n
}

// common is how many offsets two stretches have in common.
func (s stretch) common(o stretch) int64 { return max(min(s.to, o.to)-max(s.from, o.from), 0) }

// rest is a stretch without an end.
func rest(from int64) stretch { return stretch{from, 1<<63 - 1} }

// homeOf finds a partition, nil if no client has written to it.
func (t *teller) homeOf(tp api.TP) *home {
	for i := range t.logs {
		if t.logs[i].TP == tp {
			return &t.logs[i]
		}
	}
	return nil
}

// take takes an event into account.
func (t *teller) take(now api.Time, e *event.Event) {
	tp := api.TP{Topic: e.Topic, Partition: e.Part}
	h := t.homeOf(tp)
	switch {
	case e.Kind == event.Appended && e.Peer.IsClient():
		t.written(now, tp, e)
	case e.Kind == event.Copied:
		t.relay(tp, e)
	case e.Kind == event.ConsumerRead && e.Group != "":
		t.consumed(tp, e)
	case e.Kind == event.BrokerDown && slices.ContainsFunc(t.logs, func(h home) bool {
		return h.cluster == e.Node.Cluster() && !t.Mirror.Open
	}):
		t.Last = now
	case h == nil:
	case e.Kind == event.GroupOffset && e.Node.Cluster() == h.cluster:
		t.progress(e.Group, tp).next = e.To
	case e.Kind == event.MirrorEnds && e.Node.Cluster() != h.cluster:
		if !t.parted() {
			t.Mirror, t.Final = Cost{Left: true}, false
		}
		h.next = e.Node.Cluster()
		t.Mirror.Lost += h.count(rest(e.B))
	case e.Kind == event.Truncated && e.Why == why.MirrorAligned && e.Node.Cluster() == h.cluster:
		t.Mirror.Cut += e.From - e.To
		t.Final = true
	case e.Kind == event.MirrorState && mirror.State(e.To) == mirror.Mirroring && h.next >= 0:
		if e.Node.Cluster() == h.cluster { // it has become the copy
			h.cluster, h.taken = h.next, nil
			t.Final = true
		}
		h.next = -1
	}
}

// parted tells that some partition goes on in another cluster already.
func (t *teller) parted() bool {
	for i := range t.logs {
		if t.logs[i].next >= 0 {
			return true
		}
	}
	return false
}

// written takes in records of a client: at home, or in a copy that is none any more.
func (t *teller) written(now api.Time, tp api.TP, e *event.Event) {
	for i := range t.copied {
		if c := &t.copied[i]; c.copy == tp {
			t.leave(c.source)
			t.Maker.open(now, t.Last)
			return
		}
	}
	h := t.homeOf(tp)
	if h == nil {
		t.logs = append(t.logs, home{TP: tp, cluster: e.Node.Cluster(), next: -1})
		h = &t.logs[len(t.logs)-1]
	}
	if e.Node.Cluster() != h.cluster {
		t.Mirror.open(now, t.Last)
		return
	}
	h.taken = append(h.taken, stretch{e.From, e.To + 1})
	t.Last = now
	if h.next >= 0 {
		t.Mirror.Lost += e.To + 1 - e.From
	}
	if t.Maker.Left {
		t.Maker.Lost += e.To + 1 - e.From
	}
}

// open notes that a copy takes records of clients.
func (c *Cost) open(now, last api.Time) {
	if !c.Open {
		c.Open, c.Silent = true, reading(api.Span(now-last))
	}
}

// leave notes that clients go over to what MirrorMaker has copied of a partition.
func (t *teller) leave(source api.TP) {
	if !t.Maker.Left {
		t.Maker.Left, t.Maker.Lost = true, t.homeOf(source).count(rest(t.next(source)))
	}
}

// next is up to where MirrorMaker has copied a partition.
func (t *teller) next(source api.TP) (next int64) {
	for i := range t.copied {
		if c := &t.copied[i]; c.source == source {
			next = max(next, c.was.to)
		}
	}
	return next
}

// relay takes in what MirrorMaker has copied.
func (t *teller) relay(tp api.TP, e *event.Event) {
	c := relayed{copy: tp, source: api.TP{Topic: int32(e.C), Partition: e.Part},
		at: stretch{e.From, e.To + 1}, was: stretch{e.A, e.B + 1}}
	if t.Maker.Left {
		late := t.homeOf(c.source).count(stretch{max(c.was.from, t.next(c.source)), c.was.to})
		t.Maker.Lost -= late
		t.Maker.Late += late
	}
	t.copied = append(t.copied, c)
}

// consumed takes in what a group has read: at home that is how far it has got, in a copy it may
// have been there before.
func (t *teller) consumed(tp api.TP, e *event.Event) {
	got := stretch{e.From, e.To}
	var again Again
	for i := range t.copied {
		if c := &t.copied[i]; c.copy == tp {
			t.leave(c.source)
			// The copy has no holes: so many of its records, from the first on, were read at home.
			known := t.homeOf(c.source).count(stretch{c.was.from, min(c.was.to,
				t.progress(e.Group, c.source).next)})
			again.Maker += got.common(stretch{c.at.from, c.at.from + known})
		}
	}
	if h, p := t.homeOf(tp), t.progress(e.Group, tp); h != nil && e.Peer.Cluster() != h.cluster {
		again.Mirror = h.count(stretch{e.From, min(e.To, p.next)})
	} else {
		p.next = max(p.next, e.To)
	}
	if again == (Again{}) {
		return
	}
	i := slices.IndexFunc(t.Again, func(a Again) bool { return a.Group == e.Group })
	if i < 0 {
		i = len(t.Again)
		t.Again = append(t.Again, Again{Group: e.Group})
	}
	t.Again[i].Mirror += again.Mirror
	t.Again[i].Maker += again.Maker
}

func (t *teller) progress(group string, tp api.TP) *progress {
	for i := range t.read {
		if p := &t.read[i]; p.group == group && p.TP == tp {
			return p
		}
	}
	t.read = append(t.read, progress{group: group, TP: tp})
	return &t.read[len(t.read)-1]
}
