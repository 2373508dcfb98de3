package mirror

import (
	"fmt"

	"highwater/core/mirrormaker"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// recopyMarks tell what a mirror's destination has kept at its truncation from what it has fetched
// since. They give way to the lost records, until others have taken their places.
func (s *scene) recopyMarks(l *lane) (list []mark) {
	isTruncatedCopy := s.needsTiles() && l.isReadOnly() && l.cutFrom > l.cutTo
	if !isTruncatedCopy || !s.in.Cue.Parts.Names("fetches") ||
		s.in.Cue.Parts.Shows(partLosses) && !s.hasReplacedLoss(l) {
		return nil
	}
	for _, m := range []mark{
		{Column: stage.Column{From: l.After.LogStart, To: l.cutTo}, id: "kept", text: "sites.kept"},
		{Column: stage.Column{From: l.cutTo, To: l.Before.EndOffset}, id: "fetches",
			text: "sites.copied"},
	} {
		if recordsIn(l.earlier, m.Column) > 0 {
			m.shape, m.tone = bracketed, view.ToneState
			m.text = s.in.Say(m.text)
			list = append(list, m)
		}
	}
	return list
}

// makerMarks point at the offset from which MirrorMaker 2 reads its source on. That is a consumer's
// position, and is drawn where the log has no other consumer's.
func (s *scene) makerMarks(l *lane) (list []mark) {
	if !s.needsTiles() || !s.in.Cue.Parts.Names(partPositions) || len(l.readers) > 0 ||
		s.in.Steps == nil {
		return nil
	}
	source := mirrormaker.Partition{Topic: cluster.TopicName(s.in.After, s.topic), Number: s.part}
	for _, r := range s.relays {
		to, isKnown := s.in.After.Maker(r.Name).Worker.Position(source)
		if r.From != l.at || !isKnown {
			continue
		}
		from := to
		if earlier := s.told().Maker(r.Name); earlier != nil {
			from, _ = earlier.Worker.Position(source)
		}
		list = append(list, mark{Column: stage.Column{From: from, To: to}, id: "pointer " + r.Name,
			shape: positionPointer, tone: view.ToneFlight, text: "MirrorMaker 2", short: "MM2"})
	}
	return list
}

// followsRecord reports whether the stop's focus is a record whose copies are pointed out.
func (s *scene) followsRecord() bool {
	focus := s.in.Cue.Focus
	return s.in.Cue.Parts.Names(partTiles) && focus.Kind == view.SelectRecord &&
		focus.Topic == s.topic && focus.Node.Cluster() < len(s.lanes)
}

// checksumMarks frame that record in a log, and compare its batch with the original.
func (s *scene) checksumMarks(l *lane) []mark {
	if !s.followsRecord() {
		return nil
	}
	focus := s.in.Cue.Focus
	source, offset := &s.lanes[focus.Node.Cluster()], l.offsetOfCopy(focus.ID)
	original, own := batchAt(source.Before, focus.ID), batchAt(l.Before, offset)
	if original == nil || own == nil {
		return nil
	}
	m := mark{Column: stage.Column{From: offset, To: offset + 1}, id: "batch", shape: framed,
		tone: view.ToneState}
	tool, crc := s.in.Say("mirror.bill-mirror"), fmt.Sprintf("%08x", own.CRC)
	if l.relay != nil {
		tool = "MirrorMaker 2"
	}
	verdict := s.in.Say("sites.same-batch")
	if own.CRC != original.CRC {
		verdict, m.tone = s.in.Say("sites.other-batch"), view.ToneWait
	}
	hasTrays := s.room != nil && s.room.copiers != nil
	if hasTrays {
		m.shape = ticked
	}
	switch {
	case l == source:
		m.text = s.in.Say("sites.checksum", "crc", crc)
		m.short = s.in.Say("sites.checksum-short", "crc", crc)
	case hasTrays: // the tool's name stands above the log
		m.text, m.detail = verdict, crc
	default:
		m.text = tool + ": " + verdict + ", " + crc
	}
	return []mark{m}
}

// offsetOfOriginal is the inverse of offsetOfCopy.
func (l *lane) offsetOfOriginal(offset int64) int64 {
	for _, r := range l.runs {
		if l.relay != nil && r.sourceOffset >= 0 && r.From <= offset && offset < r.To {
			return r.sourceOffset + offset - r.From
		}
	}
	return offset
}

// offsetOfCopy is where a log has the record at an offset of its source, or -1.
func (l *lane) offsetOfCopy(offset int64) int64 {
	if l.relay == nil {
		return offset
	}
	for _, r := range l.earlier {
		if n := offset - r.sourceOffset; r.sourceOffset >= 0 && n >= 0 && n < r.To-r.From {
			return r.From + n
		}
	}
	return -1
}
