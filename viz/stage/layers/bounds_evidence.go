package layers

import (
	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/why"
	"highwater/viz/view"
)

// lead is the lane of the leader where replicas agree on what may go; nil if they do not.
func (s *partition) lead() *lane {
	if l := s.leading(); l != nil && l.agreed != nil {
		return l
	}
	return nil
}

// reportsFor is the share of a step in which a report arrives. The limit moves only after that.
const reportsFor = 0.5

// bound tells that something ends before an offset: what is clean, may go, or is overdue.
func (s *partition) bound(o int64) bool {
	for i := range s.lanes {
		for _, c := range []*coordinate.Coordinator{s.lanes[i].agreed, s.lanes[i].agreedBefore} {
			if c != nil && (int64(c.MCCO) == o || int64(c.MTRO) == o ||
				s.marked && (int64(c.MXFO) == o || int64(c.MXRO) == o)) {
				return true
			}
		}
	}
	lead := s.lead()
	return lead != nil && s.isOverdue(lead, o-1) && !s.isOverdue(lead, o)
}

// holder is the replica that keeps evidence on all others, as the leader knows; 0 if none does.
func (s *partition) holder(markers bool) api.NodeID {
	switch l := s.lead(); {
	case l == nil:
		return 0
	case markers:
		return l.settled().HeldTxn.Node
	default:
		return l.settled().Held.Node
	}
}

// holds tells that a lane is where the limit stands. One that has come further since it was asked
// last does not look it any more.
func (s *partition) holds(l *lane, markers bool) bool {
	lead := s.lead()
	if lead == nil || s.holder(markers) != l.Node {
		return false
	}
	if markers {
		return l.agreed.MXFO <= lead.agreed.MXRO || lead.agreed.HeldTxn.At == coordinate.Unset
	}
	return l.agreed.MCCO <= lead.agreed.MTRO || lead.agreed.Held.At == coordinate.Unset
}

// fate says what a tombstone or a marker waits for under coordinated compaction.
func (s *partition) fate(l *lane, r *view.Record) string {
	rules := l.cleaning.Coordinated
	if rules == nil || len(s.rounds) == 0 || l.state == down || s.in.Cue.Question {
		return ""
	}
	marker := r.Kind != view.KindTombstone
	half := roundFor(marker)
	say := "replicas.may-go"
	switch rules.Evidence(l.Now, r.Offset, marker, s.in.After.Now.MS()) {
	case why.EvidenceNotClean:
		say = "replicas.waits-cleaner"
	case why.EvidenceTooYoung:
		say = "replicas.waits-time"
	case why.MarkerAboveSnapshot:
		say = "replicas.waits-snapshot"
	case why.TombstoneAboveLimit, why.MarkerAboveLimit:
		if !s.hasReports() { // the flag of the limit says enough
			return ""
		}
		say = "replicas.waits-replica"
		if s.holder(marker) == 0 {
			say = "replicas.waits-replicas"
		}
		if lead := s.lead(); lead != nil && half.limit(l.agreed) < half.limit(lead.agreed) &&
			r.Offset < int64(half.limit(lead.agreed)) {
			say = "replicas.waits-limit" // the leader has it, but this replica has not been told
		}
	}
	return s.in.Say(say, "n", int(s.holder(marker).Local()), "name", half.limitName)
}

// transactional tells that there has been a record of a transaction in the partition.
func (s *partition) transactional() bool {
	for i := range s.copies.Held {
		if c := &s.copies.Held[i]; c.Txn && c.Topic == s.topic && c.Part == s.part &&
			c.Step <= s.in.Step.N {
			return true
		}
	}
	return false
}
