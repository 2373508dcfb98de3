package layers

import (
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of transactions: their spans as each replica knows them, the producers' epochs, and
// what the coordinator has stored.

var (
	batchEpochRow = stage.Row{Name: "batch epochs", Shape: stage.Tags, Rank: 10,
		Keep: stage.KeepBackground}
	transactionRow = stage.Row{Name: partTransactions, Shape: stage.Bars, Rank: 40,
		Keep: stage.KeepSpans}
	writersRow = stage.Row{Name: "writers", Shape: stage.Tags, Rank: 41,
		Keep: stage.KeepSpans}
	producerTimerRow = stage.Row{Name: partProducerTimer, Shape: stage.Bars, Rank: 50,
		Keep: stage.KeepSpans}
	coordinatorRow = stage.Row{Name: partCoordinator, Shape: stage.Bars, Rank: 100,
		Keep: stage.KeepSpans}
)

func (b *draft) addTransactions() {
	b.addProducerEpochs()
	if b.in.Cue.Parts.ShowsIf(partTransactions, b.isTransactional) {
		b.addTransactionRows()
	}
	if b.in.InSteps && b.in.Cue.Parts.Names(partProducerTimer) && b.lane.state == leads {
		b.add(producerTimerRow, b.producerTimer()...) // in place of a countdown, which steps lack
	}
	if b.log.Partition == b.seat.partitions[len(b.seat.partitions)-1] {
		b.addCoordinator()
	}
}

// addTransactionRows gives a single replica a row for each of its first producers. Several have
// room only for the first.
func (b *draft) addTransactionRows() {
	list, producers := b.transactions(b.lane), b.producers()
	if producers == nil && (len(b.lanes) == 1 || len(list) == 0) {
		b.add(transactionRow)
	} else if producers == nil {
		b.add(transactionRow, b.spans(list, list[0].pid)...)
	}
	for i, pid := range producers {
		bars, names := transactionRow, writersRow
		bars.Index, bars.Rank, names.Index, names.Rank = i, bars.Rank+2*i, i, names.Rank+2*i
		names.Named = b.in.Cue.Parts.Wants(partTransactions)
		b.add(bars, b.spans(list, pid)...)
		// A subject with one producer needs no names, since that producer has a card.
		if len(producers) > 1 || b.in.Cue.Subject.HasAll() {
			b.add(names, b.writers(pid))
		}
	}
}

// spans are the transactions of a producer, each with its outcome.
func (b *draft) spans(list []txn, pid int64) (spans []stage.Mark) {
	for _, x := range list {
		if x.pid != pid || !b.hasSubject(&x) {
			continue
		}
		first := x.records[0].Offset
		span := stage.Span{From: stage.At(first), Holes: b.interruptions(&x),
			Tag: stage.Tag{ID: fmt.Sprint("transaction ", first),
				Names: stage.PartName("transaction")}}
		var state string
		switch {
		case x.end == nil: // no other bar follows an open one, so its words may
			span.Tone, span.To, span.Spills = stage.Waiting, stage.At(b.lane.Now.EndOffset), true
			state = b.in.Say("replicas.txn-open")
		case x.end.Kind == view.KindAbort:
			span.To, state = stage.At(x.end.Offset+1), b.in.Say("replicas.txn-aborted")
		default:
			span.Tone, span.To = stage.Traffic, stage.At(x.end.Offset+1)
			state = b.in.Say("replicas.txn-committed")
		}
		span.Labels = []string{b.in.Say("replicas.txn", "state", state), state}
		if span.Tone == stage.Traffic { // the Russian word is long
			span.Labels = append(span.Labels, "COMMIT")
		}
		spans = append(spans, span)
	}
	return spans
}

// writers names the clients that have a producer ID: of two, only the later one may write.
func (b *draft) writers(pid int64) stage.Words {
	last, words := int16(-1), stage.Words{ID: fmt.Sprint("pid ", pid)}
	for _, p := range cluster.Producers(b.in.After) {
		if id := p.Client.ProducerID; id.PID == pid {
			last = max(last, id.Epoch)
		}
	}
	for _, p := range cluster.Producers(b.in.After) {
		id, name := p.Client.ProducerID, b.in.After.Name(p.ID)
		if id.PID != pid {
			continue
		}
		if b.in.Cue.Parts.Shows(partProducerEpochs) {
			name = b.in.Say("replicas.writer", "name", name, "epoch", int(id.Epoch))
		}
		text := stage.Text{Forms: []string{name}}
		if id.Epoch < last {
			text.Tone, text.IsStruck = stage.Bad, true
		}
		words.Texts = append(words.Texts, text)
	}
	return words
}

// addProducerEpochs says which epoch the replica lets pass, in red if that is outdated. If the part
// is named, it tags that producer's batches and markers: in red if one is lower than an earlier
// one.
func (b *draft) addProducerEpochs() {
	if b.forgot < 0 {
		return
	}
	if epoch, less, known := b.lane.remembered(b.forgot); known {
		memory := stage.Text{ID: "producer epoch",
			Forms: []string{b.in.Say("replicas.remembers", "pid", b.forgot, "epoch", int(epoch))}}
		if less {
			memory.Tone, memory.IsBold = stage.Bad, true
		}
		b.remember(memory)
	}
	if !b.in.Cue.Parts.Names(partProducerEpochs) {
		return
	}
	var highest int16
	var chips []stage.Mark
	for i := range b.lane.Now.Segments {
		for _, batch := range b.lane.Now.Segments[i].Batches {
			r := b.lane.Has.At(batch.BaseOffset)
			if batch.ProducerID != b.forgot || r == nil || b.standsForGap(b.lane, r) {
				continue
			}
			chip := stage.Chip{Tag: stage.Tag{ID: fmt.Sprint("epoch of ", r.Offset)},
				Offset: r.Offset,
				Labels: []string{b.in.Say("cell.epoch", "n", int(batch.ProducerEpoch))},
				Tone:   stage.State, IsBare: true}
			highest = max(highest, batch.ProducerEpoch)
			if batch.ProducerEpoch < highest {
				chip.Tone = stage.Bad
			}
			chips = append(chips, chip)
		}
	}
	b.add(batchEpochRow, chips...)
}

func (b *draft) producerTimer() []stage.Mark {
	left, runs := b.producerTimeLeft(b.lane)
	status := stage.Span{Tag: stage.Tag{ID: partProducerTimer}, Look: stage.Status, Tone: stage.Bad,
		Labels: []string{b.in.Say("replicas.producer-forgotten")}}
	if runs {
		status.Tone = stage.Waiting
		status.Labels = []string{b.in.Say("replicas.producer-remembered", "ms", inWholeUnits(left))}
	} else if len(b.lane.Now.Producers.Entries) > 0 {
		return nil
	}
	return []stage.Mark{status}
}

// addCoordinator has a row for each transactional ID. An idle coordinator asks for none of its own.
func (b *draft) addCoordinator() {
	for i, e := range b.entries(b.seat) {
		if e == (entry{}) && b.columns == nil {
			return
		}
		row := coordinatorRow
		row.Index = i
		b.add(row, stage.Span{Look: stage.Status, Labels: b.entryLabels(e),
			Tag: stage.Tag{ID: partCoordinator + " " + e.id,
				Names: stage.PartName(partCoordinator)}})
	}
}

// producerTimeLeft is how long a replica still remembers the first producer that it will forget, in
// ms. One with an open transaction has no timer.
func (s *partition) producerTimeLeft(l *lane) (left int64, runs bool) {
	var idle int64
	for _, p := range l.Now.Producers.Entries {
		if p.TxnFirstOffset < 0 {
			idle, runs = max(idle, s.in.Clock().MS()-p.LastTimestamp), true
		}
	}
	return max(l.Now.Config.ProducerIDExpirationMs-idle, 0), runs
}
