package replicas

import (
	"fmt"
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// txn is a transaction as a log tells it: its records, and the marker that ended it.
type txn struct {
	pid     int64
	records []*view.Record
	end     *view.Record // nil while it is open
}

// txnsOf are the transactions of a log, in the order of their first records.
func txnsOf(c strip.Content) []txn {
	var out []txn
	open := map[int64]int{} // by producer, where in out
	for _, r := range c {
		i, known := open[r.Pid]
		switch {
		case !r.Txn || r.Kind == view.KindEmpty:
		case r.Kind == view.KindCommit || r.Kind == view.KindAbort:
			if known {
				out[i].end = r
				delete(open, r.Pid)
			}
		case known:
			out[i].records = append(out[i].records, r)
		default:
			open[r.Pid] = len(out)
			out = append(out, txn{pid: r.Pid, records: []*view.Record{r}})
		}
	}
	return out
}

// A single replica has a row of bars for each of its first producers.
const producersMost = 3

// writersRow is the height of the names under a producer's bars. A subject with one producer needs
// none, since that producer has a card.
func (s *scene) writersRow() float32 {
	return sizeIf(len(s.producers()) > 1 || s.in.Cue.Subject.HasAll(), textRow)
}

// producers are the producer ids whose transactions are drawn: those of a single replica, which has
// no other to be compared with.
func (s *scene) producers() (pids []int64) {
	if len(s.lanes) > 1 || !s.in.Cue.Parts.Shows(partTransactions) {
		return nil
	}
	for _, x := range txnsOf(s.lanes[0].Has) {
		if !slices.Contains(pids, x.pid) && s.hasSubject(&x) {
			pids = append(pids, x.pid)
		}
	}
	return pids[:min(len(pids), producersMost)]
}

// drawWriters names the clients that have a producer id: of two, only the later one may write.
func (b *broker) drawWriters(pid int64, row draw.Box) {
	last := int16(-1)
	for _, p := range cluster.Producers(b.in.After) {
		if id := p.Client.ProducerID; id.PID == pid {
			last = max(last, id.Epoch)
		}
	}
	for _, p := range cluster.Producers(b.in.After) {
		id, name, words := p.Client.ProducerID, b.in.After.Name(p.ID), b.words.T.Words(theme.Body)
		if id.PID != pid {
			continue
		}
		if id.Epoch < last {
			words = words.In(b.words.T.Gone.Edge).Struck()
		}
		if b.in.Cue.Parts.Shows(partProducerEpochs) {
			name = b.in.Say("replicas.writer", "name", name, "epoch", int(id.Epoch))
		}
		_, row = row.CutLeft(logview.Whole(b.words, row, words, name), sideGap)
	}
}

// remembered is the epoch that a replica knows of a producer id, and whether its own log has a
// batch of a later one: then a marker with the old epoch came after it, or the later one is only in
// a batch that the cleaner has emptied (ProducerStateManager reads no epoch from those).
func (l *lane) remembered(pid int64) (epoch int16, less, known bool) {
	p, known := l.Now.Producers.Producer(pid)
	for i := range l.Now.Segments {
		for j := range l.Now.Segments[i].Batches {
			b := &l.Now.Segments[i].Batches[j]
			less = less || known && b.ProducerID == pid && b.ProducerEpoch > p.Epoch
		}
	}
	return p.Epoch, less, known
}

// forgetful is the producer id of which some replica remembers less than its log has. Failing
// that, it is the first transactional one of a replicated partition, or -1.
func (s *scene) forgetful() int64 {
	for i := range s.lanes {
		for _, p := range s.lanes[i].Now.Producers.Entries {
			if _, less, _ := s.lanes[i].remembered(p.ID); less {
				return p.ID
			}
		}
	}
	for i := range s.copies.Held {
		if c := &s.copies.Held[i]; len(s.lanes) > 1 && c.Txn && c.Topic == s.topic &&
			c.Part == s.part {
			return c.Pid
		}
	}
	return -1
}

// memory says which epoch a replica lets pass, in red if that is outdated. It may have no forms.
func (s *scene) memory(l *lane, t *theme.Theme) nodeview.Text {
	text := nodeview.Text{Words: t.Words(theme.Body)}
	if l == nil || s.forgot < 0 {
		return text
	}
	epoch, less, known := l.remembered(s.forgot)
	if less {
		text.Words = text.Words.In(t.Gone.Edge).Bold()
	}
	if known {
		text.Forms = []string{s.in.Say("replicas.remembers", "pid", s.forgot, "epoch", int(epoch))}
	}
	return text
}

func (s *scene) hasBatchEpochs(*lane) bool {
	return s.forgot >= 0 && s.in.Cue.Parts.Names(partProducerEpochs)
}

// drawBatchEpochs tags that producer's batches and markers with their epochs: in red if one is
// lower than an earlier one.
func (b *broker) drawBatchEpochs(row draw.Box) {
	if !b.hasBatchEpochs(b.lane) {
		return
	}
	var highest int16
	for i := range b.lane.Now.Segments {
		for _, batch := range b.lane.Now.Segments[i].Batches {
			r := b.lane.Has.At(batch.BaseOffset)
			if batch.ProducerID != b.forgot || r == nil || b.standsForGap(b.lane, r) {
				continue
			}
			words := b.T.Words(theme.Body).Bold().In(b.words.T.State.Edge).At(draw.Middle)
			if highest = max(highest, batch.ProducerEpoch); batch.ProducerEpoch < highest {
				words = words.In(b.words.T.Gone.Edge)
			}
			box := draw.B(b.ax.Left(r.Offset), row.Y, b.ax.Width(r.Offset), row.H)
			label := b.in.Say("cell.epoch", "n", int(batch.ProducerEpoch))
			logview.Note(b.words, fmt.Sprint("epoch of ", r.Offset), box,
				func() { logview.Whole(b.words, box, words, label) })
		}
	}
}
