package history

import (
	"fmt"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/text/amount"
)

// fileEnd is where the last batch in the files ends.
func fileEnd(l *log.Log) int64 {
	s := l.ActiveSegment()
	if n := len(s.Batches); n > 0 {
		return s.Batches[n-1].NextOffset()
	}
	return s.BaseOffset
}

// segments prints the .log files with their batches and records.
func (p *player) segments(l *log.Log) []string {
	var out []string
	for i := range l.Segments {
		s := &l.Segments[i]
		out = append(out, fmt.Sprintf("seg %d bytes=%d", s.BaseOffset, s.Size))
		for j := range s.Batches {
			out = append(out, p.batch(&s.Batches[j])...)
		}
	}
	return out
}

func (p *player) batch(b *record.Batch) []string {
	head := fmt.Sprintf("batch %d..%d le=%d pid=%s pe=%d seq=%d", b.BaseOffset, b.LastOffset(),
		b.LeaderEpoch, p.pid(b.ProducerID), b.ProducerEpoch, b.BaseSequence)
	if b.BaseSequence >= 0 {
		head += fmt.Sprintf("..%d", b.LastSequence())
	}
	head += fmt.Sprintf(" size=%d max=%s", b.Size(), p.time(b.MaxTimestamp))
	if b.Transactional() {
		head += " txn"
	}
	if b.Control() {
		head += " control"
	}
	if ms, ok := b.DeleteHorizon(); ok {
		head += " horizon=" + p.time(ms)
	}
	var records []string
	var scratch record.Scratch
	err := b.Walk(&scratch, func(r *record.Record) error {
		records = append(records, p.record(b, r))
		return nil
	})
	if err != nil {
		records = append(records, "error "+err.Error())
	}
	return append([]string{head + fmt.Sprintf(" records=%d", len(records))}, records...)
}

func (p *player) record(b *record.Batch, r *record.Record) string {
	head := fmt.Sprintf("rec %d ts=%s ", r.Offset, p.time(r.Timestamp))
	if !b.Control() {
		return head + text(r.Key) + "=" + text(r.Value)
	}
	if b.ResetsProducers() {
		return head + resetName
	}
	c, err := record.ParseControlRecord(r)
	if err != nil {
		return head + "error " + err.Error()
	}
	head += c.Type.String()
	if c.EndsTransaction() {
		head += fmt.Sprintf(" ce=%d", c.CoordinatorEpoch)
	}
	return head
}

// besideLog prints the files beside the .log files: leader epochs, producer snapshots, transaction
// indexes, and the partition's lines in the checkpoints.
func (p *player) besideLog(l *log.Log) []string {
	var out []string
	for _, e := range l.Epochs.Entries {
		out = append(out, fmt.Sprintf("epoch %d start=%d", e.Epoch, e.StartOffset))
	}
	if len(out) == 0 {
		out = append(out, "epoch none")
	}
	for _, s := range l.Snapshots {
		out = append(out, p.snapshot(s)...)
	}
	for i := range l.Segments {
		s := &l.Segments[i]
		if len(s.TxnIndex) == 0 {
			continue
		}
		out = append(out, fmt.Sprintf("txnindex %d entries=%d", s.BaseOffset, len(s.TxnIndex)))
		for _, t := range s.TxnIndex {
			out = append(out, fmt.Sprintf("aborted pid=%s first=%d last=%d lso=%d",
				p.pid(t.ProducerID), t.FirstOffset, t.LastOffset, t.LastStableOffset))
		}
	}
	return append(out, fmt.Sprintf("checkpoint cleaner=%s recovery=~%d hw=~%d",
		amount.OrDash(l.CleanerCheckpoint), l.RecoveryPoint, l.HW))
}

func (p *player) snapshot(s log.Snapshot) []string {
	producers, err := s.Producers()
	if err != nil {
		return []string{"snapshot error " + err.Error()}
	}
	out := []string{fmt.Sprintf("snapshot %d producers=%d", s.Offset, len(producers))}
	for i := range producers {
		e := &producers[i]
		var delta int32
		if e.Count > 0 {
			delta = e.Batches[e.Count-1].OffsetDelta
		}
		out = append(out, fmt.Sprintf(
			"producer pid=%s pe=%d lastseq=%d lastoffset=%d delta=%d ts=%s ce=%d txn=%d",
			p.pid(e.ID), e.Epoch, e.LastSequence(), e.LastDataOffset(), delta,
			p.time(e.LastTimestamp), e.CoordinatorEpoch, e.TxnFirstOffset))
	}
	return out
}
