package sim

import (
	"highwater/core/api"
	"highwater/core/internal/audit"
	"highwater/core/record"
	"highwater/core/world"
)

// restartAndResend restarts an application that keeps each record in an outbox until its result.
func (s *step) restartAndResend(c world.Command) error {
	p := s.w.Producer(c.Who)
	if p == nil || p.Client.Closed {
		return s.noClient(c.Who)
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
	audit.Resends(s.w.EditAudit(), s.w.Now, p.ID)
	for _, k := range outbox {
		s.client(p.ID).Sent-- // each record counts once
		k.tp.Topic = s.currentTopic(s.at, k.tp.Topic)
		s.warm(p.ID, k.tp.Topic)
		s.call(p.ID, k.tp, k.record)
	}
	return nil
}
