package sim

import (
	"highwater/core/api"
	"highwater/core/record"
	"highwater/sim/line"
	"highwater/sim/world"
)

// restartAndResend restarts an application that keeps each record in an outbox until its result.
func (s *step) restartAndResend(c world.Command) error {
	p := s.w.Producer(c.Who)
	if p == nil || p.Client.Closed {
		return s.noClient(c.Who)
	}
	if p.Sends.IsKept {
		return &line.Error{Key: line.ErrTogether, Got: "resend", Want: "keep="}
	}
	type kept struct {
		tp     api.TP
		record record.Record
	}
	var outbox []kept
	for _, attempt := range s.w.Attempts(p) {
		for _, sent := range attempt.Batch.Records {
			outbox = append(outbox, kept{tp: attempt.Batch.TP, record: sent.Record})
		}
	}
	for _, call := range p.Client.Calls {
		outbox = append(outbox, kept{tp: call.TP, record: call.Record})
	}
	var bytes int
	for _, k := range outbox {
		bytes += recordBytes + len(k.record.Key) + len(k.record.Value)
	}
	if err := s.room(int64(bytes)); err != nil {
		return err
	}
	dropped := s.w.EditAudit().Dropped
	c.How = "" // an ordinary restart
	if err := s.crashClient(&c); err != nil {
		return err
	}
	s.w.EditAudit().Dropped = dropped // the outbox still has them
	s.w.EditAudit().Resends(s.w.Now, p.ID)
	for _, k := range outbox {
		s.sendAgain(p.ID, k.tp, k.record)
	}
	return nil
}

// sendAgain is a new call of send for a record, which still counts once.
func (s *step) sendAgain(id api.NodeID, tp api.TP, r record.Record) {
	tp.Topic = s.currentTopic(s.client(id).Cluster, tp.Topic)
	s.warm(id, tp.Topic)
	s.hand(id, tp, r)
}

// nextResend is when a running producer's outbox has a record to send again.
func (s *step) nextResend(id api.NodeID) api.Time {
	if p := s.client(id); !p.Client.Closed {
		return max(p.Sends.NextRetry(), s.w.Now)
	}
	return api.Never
}

// sendOutbox sends those that are due.
func (s *step) sendOutbox(id api.NodeID) {
	p := s.client(id)
	for i := range p.Sends.List {
		send := &p.Sends.List[i]
		if send.RetryAt == 0 || send.RetryAt > s.w.Now || p.Client.Closed {
			continue
		}
		send.Call, send.RetryAt = p.Client.NextSend, 0
		s.sendAgain(id, send.TP, send.Record())
	}
}
