package layers

import (
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/sim/audit"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of sequence numbers: those of each batch, and which of them a replica remembers.

var sequenceRow = stage.Row{Name: partSequences, Shape: stage.Tags, Rank: 8, Keep: stage.KeepSpans}

func (b *draft) addSequences() {
	if !b.in.Cue.Parts.Names(partSequences) {
		return
	}
	var chips []stage.Mark
	for i := 0; b.columns != nil && i < len(b.columns.Cols); i++ {
		if chip, has := b.sequenceChip(b.columns.Cols[i]); has {
			chips = append(chips, chip)
		}
	}
	b.add(sequenceRow, chips...)
	b.addRecognised()
	known := b.lane.Now.Producers.Entries
	if len(known) == 1 && known[0].Count > 0 && b.lane.state != down {
		b.remember(stage.Text{ID: "memory", Tone: stage.State,
			Forms: []string{b.in.Say("flow.remembers", "n", remembered(&known[0]))}})
	}
}

// addRecognised marks the batches whose retry the leader has recognised by their numbers, and those
// that it has written again because they have none.
func (b *draft) addRecognised() {
	w, row := b.in.After, stage.Row{Name: "recognised", Shape: stage.Tags, Rank: 9,
		Keep: stage.KeepSpans}
	var chips []stage.Mark
	hasAny := false
	for _, p := range w.Producers {
		for _, seen := range w.Retries(p).Recognised {
			isHere := b.log.Leads && seen.TP == b.tp() && seen.Cluster == b.at
			hasAny = hasAny || isHere
			if isHere && b.columns != nil && b.lane.Has.At(seen.From) != nil {
				word := b.in.Say("requests.seen")
				chips = append(chips, stage.Chip{Offset: seen.From, Tone: stage.State,
					Labels: []string{word},
					Tag:    stage.Tag{ID: "seen-" + number(seen.From), Say: word}})
			}
		}
	}
	for _, harm := range w.Damage() {
		isHere := b.log.Leads && harm.TP == b.tp() && harm.Cluster == b.at &&
			harm.Kind == audit.Duplicated && harm.Cause.Reason == audit.Retried
		hasAny = hasAny || isHere
		if offset := harm.Records[0].Offset; isHere && b.lane.Has.At(offset) != nil {
			word := b.in.Say("requests.unnumbered")
			chips = append(chips, stage.Chip{Offset: offset, Tone: stage.Bad,
				Labels: []string{word, b.in.Say("requests.retry")},
				Tag:    stage.Tag{ID: "retry-" + number(offset), Say: word}})
		}
	}
	if hasAny {
		b.add(row, chips...)
	}
}

func rememberOtherwise(a, b *log.Log) bool {
	return !slices.EqualFunc(a.Producers.Entries, b.Producers.Entries,
		func(x, y log.Producer) bool {
			return x.ID == y.ID && x.Count == y.Count && x.LastDataOffset() == y.LastDataOffset()
		})
}

// sequenceChip has the number of a record whose batch has one. It is pale once the replica no
// longer remembers that batch, and so would not recognise its retry.
func (b *draft) sequenceChip(c stage.Column) (chip stage.Chip, has bool) {
	l := b.lane.Now
	segment := l.Holding(c.From)
	if !c.Single() || segment == nil || b.lane.Has.At(c.From) == nil {
		return chip, false
	}
	i := slices.IndexFunc(segment.Batches, func(batch record.Batch) bool {
		return batch.BaseOffset <= c.From && c.From <= batch.LastOffset()
	})
	if i < 0 || segment.Batches[i].BaseSequence < 0 {
		return chip, false
	}
	batch := &segment.Batches[i]
	chip = sequenceNumber(b.in, number(c.From), int64(batch.BaseSequence)+c.From-batch.BaseOffset)
	chip.Offset, chip.Tone, chip.IsBare = c.From, stage.Muted, true
	known, _ := l.Producers.Producer(batch.ProducerID)
	if slices.ContainsFunc(known.Cached(),
		func(cached log.CachedBatch) bool { return cached.LastOffset == batch.LastOffset() }) {
		chip.Tone = stage.State
	}
	return chip, true
}

// sequenceNumber is the chip of one, for the record with an ID. A narrow one has only the number.
func sequenceNumber(in *view.Input, id string, sequence int64) stage.Chip {
	text := in.Say("requests.seq", "n", number(sequence))
	return stage.Chip{Labels: []string{text, number(sequence)}, Tone: stage.State,
		Tag: stage.Tag{ID: "seq-" + id, Say: text,
			Names: subject.NameSequence + " " + subject.NameSequence + ":" + number(sequence)}}
}

// remembered is the sequence numbers of the batches that a replica keeps of a producer.
func remembered(p *log.Producer) string {
	if first := p.Batches[0].FirstSequence(); first != p.LastSequence() {
		return fmt.Sprint(first, "–", p.LastSequence())
	}
	return fmt.Sprint(p.LastSequence())
}
