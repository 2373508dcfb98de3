package wire

import (
	"highwater/core/api"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/parts/node"
)

// belief is what the client holds of a batch, in words.
func (s *scene) belief(r *row) string {
	switch r.state {
	case rowQueued:
		return s.waits(r)
	case rowSent:
		if r.attempts > 0 {
			return s.in.Say("net.sent-again", "n", int(r.attempts)+1)
		}
		return s.in.Say("net.sent")
	case rowWaits:
		if r.until > s.time() {
			return s.in.Say("net.again", "left", s.countdown(r))
		}
		return s.waits(r)
	case rowDone:
		if r.offset < 0 {
			return s.in.Say("net.done-blind")
		}
		return s.in.Say("net.done", "n", r.offset)
	case rowFailed:
		return s.in.Say("net.failed", "code", r.failure)
	}
	return s.in.Say("net.crashed")
}

// waits says what a batch in the queue waits for.
func (s *scene) waits(r *row) string {
	switch r.hold.Why {
	case why.HoldLinger:
		return s.in.Say("net.hold-linger")
	case why.HoldInFlight:
		return s.in.Say("net.hold-in-flight")
	case why.HoldMuted:
		return s.in.Say("net.hold-muted")
	case why.HoldLowerSequence, why.HoldOldEpoch:
		return s.in.Say("net.hold-lower", "n", int(r.hold.First))
	case why.HoldUnresolved:
		return s.in.Say("net.hold-unresolved")
	case why.HoldNoProducerID:
		return s.in.Say("net.hold-no-pid")
	case why.HoldConnection, why.HoldNoLeader, why.MetadataStale:
		return s.in.Say("net.hold-connection")
	}
	if r.place > 1 {
		return s.in.Say("net.queue-place", "n", r.place)
	}
	return s.in.Say("net.queue")
}

// seqName is a batch by its sequences.
func (s *scene) seqName(r *row) string {
	switch {
	case r.seq < 0:
		return ""
	case r.last > r.seq:
		return s.in.Say("net.seqs", "from", int(r.seq), "to", int(r.last))
	}
	return s.in.Say("net.seq", "n", int(r.seq))
}

// named is a batch in a few words, for those who do not see it.
func (s *scene) named(r *row) string {
	out := s.seqName(r)
	for i := range r.recs {
		if i == 3 {
			return out + " …"
		}
		q := &r.recs[i]
		if out != "" {
			out += " "
		}
		if !q.NoKey {
			out += q.Key + "="
		}
		out += q.Value
	}
	return out
}

// left is how long the client still waits, 0 if it waits for nothing.
func (s *scene) left(r *row) api.Time {
	if r.state != rowSent && r.state != rowWaits || r.span <= 0 {
		return 0
	}
	return max(r.until-s.time(), 0)
}

// countdown is the same in words, calm while it runs.
func (s *scene) countdown(r *row) string {
	ms := s.left(r).MS()
	switch {
	case ms <= 0:
		return ""
	case ms > 1000:
		ms = (ms + 999) / 1000 * 1000
	case ms > 100:
		ms = (ms + 9) / 10 * 10
	}
	return i18n.Duration(s.in.Lang, ms)
}

// identity is how a client signs its batches, or what keeps it from sending.
func (s *scene) identity(p *world.Producer) string {
	c := &p.Client
	var next []int32
	for i := range c.Partitions {
		q := &c.Partitions[i]
		if q.Unresolved {
			return s.in.Say("net.unresolved", "n", int(q.UnresolvedSeq))
		}
		if q.Partition >= 0 {
			next = append(next, q.NextSeq)
		}
	}
	switch {
	case c.Closed:
		return s.in.Say(node.Stopped.Key())
	case len(c.Calls) > 0 && c.Calls[0].Blocked != why.None:
		return s.in.Say("net.blocked")
	case !c.Config.EnableIdempotence:
		return s.in.Say("net.plain")
	case !c.ProducerID.Valid():
		return s.in.Say("net.no-pid")
	}
	text := s.in.Say("net.pid", "pid", c.ProducerID.PID)
	if len(next) == 1 {
		text += " · " + s.in.Say("net.next-seq", "n", int(next[0]))
	}
	return text
}
