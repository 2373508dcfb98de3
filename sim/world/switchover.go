package world

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/sim/audit"
)

// Switchover is a failover, a failback or a planned move. It begins when the site that takes the
// writes fails, its mirror is stopped, or its producer writes to another site.
type Switchover struct {
	// To is -1 until writes resume. It equals From if the applications waited for that site.
	From, To int
	// LastWrite is the last write in From, and ResumedAt the first in To. StoppedAt is the
	// mirror's stop. Each is 0 if there was none.
	LastWrite, FailedAt, StoppedAt, ResumedAt api.Time
	// Missing counts the records that only From had when writes resumed elsewhere, or has now.
	// MirrorMaker 2 can still bring them. MissingFor is the time in which they were written.
	Missing    int64
	MissingFor api.Span
	// Downtime is from the failure, or else from the last write, until writes resumed, or now.
	Downtime api.Span
}

// siteHistory follows where the applications write.
type siteHistory struct {
	writer api.NodeID
	// next has what is known of the switchover out of the site that takes the writes.
	next     Switchover
	finished []Switchover // clones share the list
	darkAt   [clustersMax]api.Time
}

func (s *Switchover) hasBegun() bool { return s.FailedAt != 0 || s.StoppedAt != 0 }

// WritingSite is the cluster that takes the applications' writes, or was the last to.
func (w *World) WritingSite() int { return w.observed.sites.next.From }

// Switchovers lists them in order. The last one may be unfinished.
func (w *World) Switchovers() []Switchover {
	h := &w.observed.sites
	list := slices.Clone(h.finished)
	if h.next.hasBegun() {
		list = append(list, w.switchoverTo(-1))
	}
	return list
}

func (w *World) switchoverTo(site int) Switchover {
	s := w.observed.sites.next
	s.To = site
	halted := cmp.Or(s.FailedAt, s.LastWrite, w.Now)
	if s.FailedAt != 0 || site >= 0 || !w.writerStays() {
		s.Downtime = api.Span(w.Now - halted)
	}
	if risk := w.AtRisk(s.From); risk.Records > 0 && site != s.From {
		s.Missing = risk.Records
		s.MissingFor = max(api.Span(halted-risk.Since), 0)
	}
	return s
}

// writerStays reports whether the latest producer of the writing site still runs there.
func (w *World) writerStays() bool {
	h := &w.observed.sites
	return slices.ContainsFunc(w.Producers, func(p *Producer) bool {
		return p.ID == h.writer && p.Cluster == h.next.From && !p.Client.Closed
	})
}

// FollowSites takes an event into account for Switchovers.
func (w *World) FollowSites(e *event.Event) {
	h := &w.observed.sites
	switch {
	case e.Kind == event.Appended && e.Peer.IsClient() && !w.Topics()[e.Topic].Internal():
		w.noteWrite(e.Peer, e.Node.Cluster())
	case e.Kind == event.BrokerDown && w.IsDark(e.Node.Cluster()):
		h.darkAt[e.Node.Cluster()] = w.Now
		if e.Node.Cluster() == h.next.From && len(w.Clusters) > 1 {
			h.next.FailedAt = cmp.Or(h.next.FailedAt, w.Now)
		}
	case e.Kind != event.MirrorState || e.From == e.To || e.Peer.Cluster() == h.next.From:
	case mirror.State(e.To) == mirror.Stopped:
		h.next.StoppedAt = w.Now
	case mirror.State(e.From) == mirror.Stopped:
		h.next.StoppedAt = 0
	}
}

func (w *World) noteWrite(producer api.NodeID, site int) {
	h := &w.observed.sites
	moved := site != h.next.From
	if moved && producer != h.writer && !h.next.hasBegun() && w.writerStays() {
		return // both sites have a producer of their own
	}
	if h.writer != 0 && (moved || h.next.FailedAt != 0) {
		s := w.switchoverTo(site)
		s.ResumedAt = w.Now
		h.finished = append(slices.Clip(h.finished), s)
	}
	if moved {
		h.next = Switchover{From: site}
	}
	h.writer = producer
	h.next.LastWrite, h.next.FailedAt = w.Now, 0
}

// alignWithDowntime gives a stall of writes the times of the switchover that it is. The stall
// counts from the first record that waited, and would otherwise be a second number for one wait.
func (w *World) alignWithDowntime(writes *Stall) {
	near := func(x, y api.Time) bool { return api.Span(max(x-y, y-x)) < audit.StallLeast }
	for _, s := range w.Switchovers() {
		from := cmp.Or(s.FailedAt, s.LastWrite)
		if writes.Length > 0 && near(writes.From, from) &&
			near(writes.From.Add(writes.Length), from.Add(s.Downtime)) {
			writes.From = from
			writes.Length = s.Downtime
		}
	}
}
