package disk

import (
	"slices"

	"highwater/core/log"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// draws reports whether to draw a part, if there is room.
func (s *scene) draws(part string) bool { return s.in.Cue.Parts.Shows(part) }

// asks reports whether a stop has named a part. Such a part may squeeze the log.
func (s *scene) asks(part string) bool { return s.in.Cue.Parts.Names(part) }

// leaveToLog is the height that a part must leave to the log: the least one, if a stop has named
// the part, and otherwise enough for the whole log.
func (s *scene) leaveToLog(part string, least float32) float32 {
	if s.asks(part) {
		return least
	}
	return max(least, min(s.needed(), filesMost)+s.px+11)
}

// follows reports whether a record has its colour and its labels.
func (s *scene) follows(r *view.Record) bool { return s.in.Cue.About(s.topic, s.part, r) }

// singlesOut reports whether the subject names a record, and does not only include it with all.
func (s *scene) singlesOut(r *view.Record) bool {
	named := *s.subject
	named.All = false
	return (&view.Cue{Subject: &named}).About(s.topic, s.part, r)
}

// stressed reports whether the subject or the caption names a record.
func (s *scene) stressed(r *view.Record) bool {
	return s.singlesOut(r) || !r.NoKey && s.in.Cue.Names(view.SubjectKey, r.Key)
}

// followsSegment reports whether a segment as a whole is part of the subject.
func (s *scene) followsSegment(base int64) bool {
	return s.subject.All || s.subject.HasSegment(base)
}

// namedOffsets returns the ranges of this partition's offsets that the subject names.
func (s *scene) namedOffsets() (list []view.Offsets) {
	for _, o := range s.subject.Offsets {
		if p := o.Partition; p == nil || p.Topic == s.topic && p.Index == s.part {
			list = append(list, view.Offsets{From: o.First, To: o.Last + 1})
		}
	}
	return list
}

// holdsSubject reports whether a segment is the subject, or has one of its offsets.
func (s *scene) holdsSubject(seg *log.Segment) bool {
	return s.followsSegment(seg.BaseOffset) || slices.ContainsFunc(s.namedOffsets(),
		func(o view.Offsets) bool { return o.From < view.SegEnd(seg) && seg.BaseOffset < o.To })
}

// followsClient reports whether a consumer or a group is drawn: any, unless the subject names some.
func (s *scene) followsClient(name string) bool {
	return s.subject.All || len(s.subject.Clients) == 0 || s.subject.HasClient(name)
}

// quietTint is the colour of whatever is not the subject.
func (s *scene) quietTint() theme.Pair {
	quiet := theme.Pair{Fill: s.T.Card.Mix(s.T.Mute, 0.2), Edge: s.T.Card.Mix(s.T.Mute, 0.45)}
	if s.T.High {
		quiet.Edge = s.T.Mute
	}
	return quiet
}

// segmentTint is the colour of a segment.
func (s *scene) segmentTint(base int64) theme.Pair {
	if s.followsSegment(base) {
		return s.T.Flight
	}
	return s.quietTint()
}

// tintAt is the colour of the segment that holds an offset.
func (s *scene) tintAt(offset int64) theme.Pair {
	for _, l := range []*log.Log{s.now(), s.after, s.before} {
		if i := l.SegmentIndex(offset); i >= 0 && offset < l.EndOffset {
			return s.segmentTint(l.Segments[i].BaseOffset)
		}
	}
	return s.quietTint()
}

func (s *scene) tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.tintAt(r.Offset)
	}
	s.in.ExplainKind(r.Kind)
	return s.in.Cell(s.topic, r).Tint
}
