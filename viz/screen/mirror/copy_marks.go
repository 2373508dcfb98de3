package mirror

import (
	"fmt"

	"highwater/core/mirrormaker"
	"highwater/viz/cluster"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// recopyMarks tell what a mirror's destination has kept at its truncation from what it has fetched
// since. They give way to the lost records, until others have taken their places.
func (s *scene) recopyMarks(l *sitelogs.Lane) (list []mark) {
	isTruncatedCopy := s.needsTiles() && l.IsReadOnly() && l.CutFrom > l.CutTo
	if !isTruncatedCopy || !s.In.Cue.Parts.Names("fetches") ||
		s.In.Cue.Parts.Shows(partLosses) && !s.hasReplacedLoss(l) {
		return nil
	}
	for _, m := range []mark{
		{Column: stage.Column{From: l.After.LogStart, To: l.CutTo}, id: "kept", text: "sites.kept"},
		{Column: stage.Column{From: l.CutTo, To: l.Before.EndOffset}, id: "fetches",
			text: "sites.copied"},
	} {
		if recordsIn(l.Earlier, m.Column) > 0 {
			m.shape, m.tone = bracketed, view.ToneState
			m.text = s.In.Say(m.text)
			list = append(list, m)
		}
	}
	return list
}

// makerMarks point at the offset from which MirrorMaker 2 reads its source on. That is a consumer's
// position, and is drawn where the log has no other consumer's.
func (s *scene) makerMarks(l *sitelogs.Lane) (list []mark) {
	if !s.needsTiles() || !s.In.Cue.Parts.Names(partPositions) || len(l.Readers) > 0 ||
		s.In.Steps == nil {
		return nil
	}
	source := mirrormaker.Partition{Topic: cluster.TopicName(s.In.After, s.Topic), Number: s.Part}
	for _, r := range s.Relays {
		to, isKnown := s.In.After.Maker(r.Name).Worker.Position(source)
		if r.From != l.Site || !isKnown {
			continue
		}
		from := to
		if earlier := s.Told().Maker(r.Name); earlier != nil {
			from, _ = earlier.Worker.Position(source)
		}
		list = append(list, mark{Column: stage.Column{From: from, To: to}, id: "pointer " + r.Name,
			shape: positionPointer, tone: view.ToneFlight, text: "MirrorMaker 2", short: "MM2"})
	}
	return list
}

// followsRecord reports whether the stop's focus is a record whose copies are pointed out.
func (s *scene) followsRecord() bool {
	focus := s.In.Cue.Focus
	return s.In.Cue.Parts.Names(partTiles) && focus.Kind == view.SelectRecord &&
		focus.Topic == s.Topic && focus.Node.Cluster() < len(s.Lanes)
}

// checksumMarks frame that record in a log, and compare its batch with the original.
func (s *scene) checksumMarks(l *sitelogs.Lane) []mark {
	if !s.followsRecord() {
		return nil
	}
	focus := s.In.Cue.Focus
	source, offset := &s.Lanes[focus.Node.Cluster()], offsetOfCopy(l, focus.ID)
	original, own := batchAt(source.Before, focus.ID), batchAt(l.Before, offset)
	if original == nil || own == nil {
		return nil
	}
	m := mark{Column: stage.Column{From: offset, To: offset + 1}, id: "batch", shape: framed,
		tone: view.ToneState}
	tool, crc := s.In.Say("mirror.bill-mirror"), fmt.Sprintf("%08x", own.CRC)
	if l.Relay != nil {
		tool = "MirrorMaker 2"
	}
	verdict := s.In.Say("sites.same-batch")
	if own.CRC != original.CRC {
		verdict, m.tone = s.In.Say("sites.other-batch"), view.ToneWait
	}
	hasTrays := s.room != nil && s.room.copiers != nil
	if hasTrays {
		m.shape = ticked
	}
	switch {
	case l == source:
		m.text = s.In.Say("sites.checksum", "crc", crc)
		m.short = s.In.Say("sites.checksum-short", "crc", crc)
	case hasTrays: // the tool's name stands above the log
		m.text, m.detail = verdict, crc
	default:
		m.text = tool + ": " + verdict + ", " + crc
	}
	return []mark{m}
}

// offsetOfOriginal is the inverse of offsetOfCopy.
func offsetOfOriginal(l *sitelogs.Lane, offset int64) int64 {
	for _, r := range l.Runs {
		if l.Relay != nil && r.SourceOffset >= 0 && r.From <= offset && offset < r.To {
			return r.SourceOffset + offset - r.From
		}
	}
	return offset
}

// offsetOfCopy is where a log has the record at an offset of its source, or -1.
func offsetOfCopy(l *sitelogs.Lane, offset int64) int64 {
	if l.Relay == nil {
		return offset
	}
	for _, r := range l.Earlier {
		if n := offset - r.SourceOffset; r.SourceOffset >= 0 && n >= 0 && n < r.To-r.From {
			return r.From + n
		}
	}
	return -1
}
