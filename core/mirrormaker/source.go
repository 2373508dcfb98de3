package mirrormaker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/metadata"
)

// pollMost is max.poll.records.
const pollMost = 500

// compacted are the settings of an internal topic.
var compacted = []metadata.Setting{{Key: "cleanup.policy", Value: "compact"}}

// sourceTask is MirrorSourceTask in the hands of a WorkerSourceTask: it copies records, leaves
// syncs behind, and stores now and then how far it is.
type sourceTask struct {
	// next is where the consumer reads on.
	next  []Position
	marks []Mark
	// done are the newest records that have arrived, stored those of them that a restart knows of.
	done, stored []Position
	syncs        syncWriter
	// store stores how far it is.
	store round
	// stopping says that it ends when all that it has sent has arrived, finished that it has.
	stopping, finished bool
	// isReplaced says that another task begins then. One that isCancelled hands its producer no
	// more records.
	isReplaced, isCancelled bool
	// failure is the exception that has ended it, and refused the records that were not written.
	failure string
	refused []Position
}

func newSourceTask(now api.Time, c *Config) sourceTask {
	return sourceTask{syncs: syncWriter{lagMax: c.OffsetLagMax},
		store: round{at: now.Add(c.FlushEvery), idle: true}}
}

// sourceAnswered goes on with the source task.
func (w *Worker) sourceAnswered(now api.Time, c *call, body Body) {
	s := &w.source
	switch c.what {
	case sawTopics:
		w.assignTopics(now, body.(*Topics))
	case sawConfigs:
		w.syncConfigs(now)
	case fenced:
		if s.failure == "" {
			w.loadOffsets()
		}
	case sawOffsets:
		w.resume(body.(*Fetched))
	case polled:
		if !s.stopping {
			w.copyOn(body.(*Fetched))
		}
	case sent:
		w.arrived(now, c.copied, body.(*Produced))
	case stored:
		w.flushed(now, body.(*Produced))
	case synced:
		s.syncs.out--
		w.writeSyncs()
	}
	if s.stopping {
		w.finish(now)
	}
}

// beginCopying lets a task that knows nothing find out where to go on.
func (w *Worker) beginCopying() {
	for _, p := range w.known {
		w.source.next = append(w.source.next, Position{Partition: p})
	}
	if w.Config.ExactlyOnce {
		w.ask(Target, fenced, &InitTransactions{w.Config.transactionalID()})
		return
	}
	w.loadOffsets()
}

// loadOffsets reads where the life before this one has got to.
func (w *Worker) loadOffsets() { w.read(Target, sawOffsets, w.Config.OffsetsTopic(), 0) }

// read reads an internal topic to its end, follow waits for what comes after it (KafkaBasedLog).
func (w *Worker) read(side Side, what purpose, topic string, from int64) {
	w.ask(side, what, &Fetch{From: []Position{{Partition{Topic: topic}, from}},
		ReadCommitted: true, AtOnce: true})
}

func (w *Worker) follow(side Side, what purpose, last *Fetched) {
	w.ask(side, what, &Fetch{From: last.Next, Marks: last.Marks, ReadCommitted: true})
}

// resume lets the consumer go on behind the last record that is known to have been copied.
func (w *Worker) resume(got *Fetched) {
	for _, r := range got.Records {
		for i := range w.source.next {
			p := &w.source.next[i]
			if offset, err := readOffset(r.Value); err == nil &&
				string(r.Key) == string(w.Config.offsetKey(p.Partition)) {
				p.Offset = offset + 1
			}
		}
	}
	if !got.AtEnd {
		w.read(Target, sawOffsets, w.Config.OffsetsTopic(), got.Next[0].Offset)
		return
	}
	w.poll()
}

// Position is the offset of the source from which it reads on, if it copies that partition.
func (w *Worker) Position(p Partition) (offset int64, isKnown bool) {
	i := slices.IndexFunc(w.source.next, func(next Position) bool { return next.Partition == p })
	if i < 0 {
		return 0, false
	}
	return w.source.next[i].Offset, true
}

// HasPassed reports whether the task has gone on behind an offset of the source, and is not writing
// that record any more.
func (w *Worker) HasPassed(p Partition, offset int64) bool {
	isRecord := func(r Record) bool { return r.Partition == p && r.Offset == offset }
	writesRecord := func(c call) bool { return slices.ContainsFunc(c.copied, isRecord) }
	position, _ := w.Position(p)
	return position > offset && !slices.ContainsFunc(w.calls, writesRecord)
}

func (w *Worker) poll() {
	if len(w.source.next) > 0 {
		w.ask(Source, polled, &Fetch{From: slices.Clone(w.source.next), Most: pollMost,
			Marks: w.source.marks, ReadCommitted: w.Config.ReadCommitted})
	}
}

// copyOn sends what was read on its way and reads on. Records keep their keys, values and
// timestamps; their batches are formed anew.
func (w *Worker) copyOn(got *Fetched) {
	w.source.next, w.source.marks = got.Next, got.Marks
	if len(got.Records) == 0 {
		w.poll()
		return
	}
	send := &Produce{}
	for _, r := range got.Records {
		r.Topic = w.Config.Remote(r.Topic)
		send.Records = append(send.Records, r)
	}
	if w.Config.ExactlyOnce {
		send.TransactionalID = w.Config.transactionalID()
		for _, p := range newest(nil, got.Records) {
			send.Records = append(send.Records, w.offsetRecord(p))
		}
	}
	w.ask(Target, sent, send).copied = got.Records
	if !w.Config.ExactlyOnce {
		w.poll() // a transaction is committed before the next poll
	}
}

// newest takes records into account as the last ones of their partitions.
func newest(done []Position, records []Record) []Position {
	for _, r := range records {
		i := slices.IndexFunc(done, func(p Position) bool { return p.Partition == r.Partition })
		if i < 0 {
			done = append(done, Position{Partition: r.Partition})
			i = len(done) - 1
		}
		done[i].Offset = r.Offset
	}
	return done
}

// arrived notes which offsets the copies have got. The stored offset never passes a record that was
// not written (SubmittedRecords.committableOffsets).
func (w *Worker) arrived(now api.Time, records []Record, at *Produced) {
	s := &w.source
	s.done = slices.Clone(s.done)
	for i, r := range records {
		if at.Offsets[i] < 0 {
			continue
		}
		s.syncs.note(Sync{r.Partition, r.Offset, at.Offsets[i]})
		w.writeSyncs()
		if !s.followsRefusal(&r) {
			s.done = newest(s.done, records[i:i+1])
		}
	}
	if !w.Config.ExactlyOnce {
		s.store.wanted(now, w.Config.FlushEvery)
		return
	}
	s.stored = s.done
	s.syncs.promote() // each transaction is a commit
	w.writeSyncs()
	if !s.stopping {
		w.poll()
	}
}

// writeSyncs sends the syncs that may go.
func (w *Worker) writeSyncs() {
	for {
		s, ok := w.source.syncs.next()
		if !ok {
			return
		}
		key, value := EncodeSync(s)
		w.put(Source, synced, w.Config.SyncsTopic(), key, value)
	}
}

// flush stores how far the task is (SourceTaskOffsetCommitter); exactly once, transactions do.
func (w *Worker) flush(now api.Time) {
	s := &w.source
	s.store.at = api.Never
	if w.Config.ExactlyOnce {
		return
	}
	if slices.Equal(s.done, s.stored) {
		w.committed(now)
		return
	}
	s.stored = s.done
	store := &Produce{}
	for _, p := range s.done {
		store.Records = append(store.Records, w.offsetRecord(p))
	}
	w.ask(Target, stored, store)
}

func (w *Worker) offsetRecord(p Position) Record {
	return Record{Partition: Partition{Topic: w.Config.OffsetsTopic()}, Timestamp: Now,
		Key: w.Config.offsetKey(p.Partition), Value: offsetValue(p.Offset)}
}

// flushed leaves offsets that were not stored to the next flush (WorkerSourceTask.commitOffsets).
func (w *Worker) flushed(now api.Time, at *Produced) {
	s := &w.source
	if !slices.Contains(at.Offsets, NotWritten) {
		w.committed(now)
		return
	}
	s.stored, s.store, s.finished = nil, later(now, w.Config.FlushEvery), s.stopping
	s.store.idle = s.finished
}

// committed is what a task does after its offsets are stored (MirrorSourceTask.commit): the syncs
// that could wait are written.
func (w *Worker) committed(now api.Time) {
	s := &w.source
	s.syncs.promote()
	w.writeSyncs()
	s.store.at, s.finished = now.Add(w.Config.FlushEvery), s.stopping
}

// finish ends the task when everything that it has sent has arrived, with a last flush. If it is
// replaced and the process goes on, another one begins.
func (w *Worker) finish(now api.Time) {
	if !w.source.finished && !w.waits(sent) && !w.waits(stored) {
		w.flush(now)
		w.source.finished = w.source.finished || w.Config.ExactlyOnce
	}
	if w.source.finished && w.source.isReplaced && !w.stopping {
		w.forget(false)
		w.source = newSourceTask(now, &w.Config)
		w.beginCopying()
	}
}
