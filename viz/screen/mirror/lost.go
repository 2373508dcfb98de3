package mirror

import (
	"highwater/sim/world"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// goneFrom lists the lost records that no site has, and their offsets. They are shown where they
// were truncated, or else in the cluster that lost them.
func (s *scene) goneFrom(l *sitelogs.Lane) (list []world.DamagedRecord, offsets stage.Column) {
	showsLosses := !s.In.Cue.Question && s.In.Cue.Parts.Shows(partLosses) && !s.divergenceAhead()
	if !showsLosses || l.Source != nil || s.In.Machine != nil { // whose card counts them
		return nil, offsets
	}
	var m mark
	for _, lost := range logrow.Lost(s.In, s.Topic, s.Part) {
		for _, r := range lost.Records {
			if s.siteOfLoss(&lost, r.Offset) == l.Site {
				m.extend(stage.Column{From: max(r.Offset, 0), To: r.Offset + 1})
				list = append(list, r)
			}
		}
	}
	return list, m.Column
}

// goneMarks counts those, unless they have a row of their own.
func (s *scene) goneMarks(l *sitelogs.Lane) []mark {
	gone, offsets := s.goneFrom(l)
	if gone == nil || s.listsReplaced(l) {
		return nil
	}
	m, records := mark{Column: offsets, id: "gone", tone: view.ToneGone}, int64(len(gone))*s.Scale()
	switch {
	case hasReplaced(l, m.From):
		m.text = s.In.Say("sites.replaced", "n", records)
	case hasTruncated(l, m.From):
		m.text = s.In.Say("sites.deleted", "n", records)
	default:
		m.text = s.In.Say("sites.lost", "n", records)
	}
	return []mark{m}
}

func hasTruncated(l *sitelogs.Lane, offset int64) bool {
	return l.CutTo <= offset && offset < l.CutFrom
}

// hasReplaced reports whether another record has taken a truncated offset.
func hasReplaced(l *sitelogs.Lane, offset int64) bool {
	return hasTruncated(l, offset) && offset < l.Before.EndOffset && l.CutTo < l.After.EndOffset
}

// staysFree reports whether a truncated offset lies beyond all that the log has or is to copy.
func (s *scene) staysFree(l *sitelogs.Lane, offset int64) bool {
	source := s.SourceOf(l)
	return hasTruncated(l, offset) && offset >= max(l.Before.EndOffset, l.After.EndOffset) &&
		(source == nil || offset >= source.After.EndOffset)
}

// isOnDisk reports whether some site still has a lost record.
func (s *scene) isOnDisk(lost *world.DamagedRun, offset int64) bool {
	for i := range s.Lanes {
		if l := &s.Lanes[i]; lost.Covers(l.Node, l.Before, offset) {
			return true
		}
	}
	return false
}

// siteOfLoss is the site in which a lost record is counted. It is -1 if one still has the record,
// or if the loss belongs to an earlier truncation or failover.
func (s *scene) siteOfLoss(lost *world.DamagedRun, offset int64) int {
	if s.isOnDisk(lost, offset) {
		return -1
	}
	site := lost.Cluster
	for i := 0; i < len(s.Lanes) && !s.IsLive(); i++ {
		l := &s.Lanes[i]
		if ever, lately := s.In.Mirrors.Removed(l.Node, lost, offset, s.In.Step.N); lately {
			return l.Site
		} else if ever {
			site = -1
		}
	}
	return site
}

// doomedMarks brackets the lost records that an offline follower still has on its disk. It
// gives way to the mark of a conflict that the mirror has yet to settle.
func (s *scene) doomedMarks(l *sitelogs.Lane) []mark {
	if l.IsUp || !s.Lanes[l.Site].IsUp || !s.In.Cue.Parts.Shows(partLosses) {
		return nil
	}
	m := mark{id: "doomed", shape: bracketed, tone: view.ToneGone,
		text: s.In.Say("sites.doomed", "n", int(l.Node.Local()))}
	for _, lost := range logrow.Lost(s.In, s.Topic, s.Part) {
		for _, r := range lost.Records {
			if lost.Covers(l.Node, l.Before, r.Offset) {
				m.extend(stage.Column{From: r.Offset, To: r.Offset + 1})
			}
		}
	}
	if m.To == 0 || s.isTruncatingCopy() ||
		s.conflictAt(&s.Lanes[l.Site], m.From) != "" && !s.hasTruncatedCopy() {
		return nil
	}
	return []mark{m}
}

// isTruncatingCopy reports whether the step that plays removes the end of the mirror's log.
func (s *scene) isTruncatingCopy() bool {
	if s.Link == nil {
		return false
	}
	l := &s.Lanes[s.Link.To]
	return l.Before != nil && l.After.EndOffset < l.Before.EndOffset
}

// hasTruncatedCopy reports whether the mirror has removed the end of its log.
func (s *scene) hasTruncatedCopy() bool {
	l := &s.Lanes[s.Link.To]
	return l.CutTo < l.CutFrom
}
