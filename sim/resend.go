package sim

import (
	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/sim/audit"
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
		call   audit.Call
		tp     api.TP
		record record.Record
	}
	var outbox []kept
	keep := func(send producer.SendID, tp api.TP, r record.Record) {
		call := s.w.EditAudit().RunningCall(p.ID, int64(send))
		outbox = append(outbox, kept{call: call, tp: tp, record: r})
	}
	for _, attempt := range s.w.Attempts(p) {
		for _, sent := range attempt.Batch.Records {
			keep(sent.Send, attempt.Batch.TP, sent.Record)
		}
	}
	for _, call := range p.Client.Calls {
		keep(call.Send, call.TP, call.Record)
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
		s.sendAgain(k.call, k.tp, k.record)
	}
	return nil
}

// sendAgain is a new call of send for the record of an earlier one, which still counts once.
func (s *step) sendAgain(earlier audit.Call, tp api.TP, r record.Record) {
	id := earlier.Producer
	s.w.EditAudit().Resent(earlier, int64(s.client(id).Client.NextSend))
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
		earlier := s.w.EditAudit().RunningCall(id, int64(send.Call))
		if send.RetryAt <= s.w.Retries(p).ResentAt { // the process before has left it
			earlier.Life--
		}
		send.Call, send.RetryAt = p.Client.NextSend, 0
		s.sendAgain(earlier, send.TP, send.Record())
	}
}
