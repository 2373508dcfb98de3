package mirrormaker

import (
	"slices"

	"highwater/core/api"
)

// Fail says that a request has been refused for good: the record with an index or, with -1, its
// transaction. The request must still be answered. The result reports whether a task fails now.
//
// A task fails at the first refusal of its own producer (WorkerSourceTask.producerSendFailed). A
// refused offset sync is dropped, and refused offsets wait for the next flush.
func (w *Worker) Fail(id int64, record int, exception string) bool {
	c := w.call(id)
	switch {
	case c == nil:
	case c.what == checkpointed && !w.groups.hasFailed:
		never := round{at: api.Never}
		w.groups.hasFailed, w.groups.poll, w.groups.sync = true, never, never
		return true
	case c.what == sent, c.what == fenced:
		s := &w.source
		if 0 <= record && record < len(c.copied) {
			r := &c.copied[record]
			s.refused = append(slices.Clip(s.refused), Position{r.Partition, r.Offset})
		}
		if s.failure == "" {
			s.failure, s.stopping, s.isCancelled = exception, true, true
			return true
		}
	}
	return false
}

// Failure is the exception with which the source task has failed, or empty.
func (w *Worker) Failure() string { return w.source.failure }

// Abandons reports whether the records of a request must no longer be handed to a producer. Those
// that a producer already has are still written.
func (w *Worker) Abandons(id int64) bool {
	c := w.call(id)
	return c != nil && (c.what == sent || c.what == fenced) && w.source.isCancelled
}

// call finds a request whose answer is waited for, or returns nil.
func (w *Worker) call(id int64) *call {
	if i := slices.IndexFunc(w.calls, func(c call) bool { return c.id == id }); i >= 0 {
		return &w.calls[i]
	}
	return nil
}

func (s *sourceTask) followsRefusal(r *Record) bool {
	return slices.ContainsFunc(s.refused,
		func(p Position) bool { return p.Partition == r.Partition && p.Offset < r.Offset })
}
