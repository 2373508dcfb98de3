package disk

import (
	"slices"

	"highwater/core/log"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// draws reports whether to draw a part, if there is room.
func (s *shot) draws(part string) bool { return s.in.Cue.Parts.Shows(part) }

// asks reports whether a stop has named a part. Such a part may squeeze the log.
func (s *shot) asks(part string) bool { return s.in.Cue.Parts.Names(part) }

// follows reports whether a record has its colour and its labels.
func (s *shot) follows(r *view.Record) bool { return s.in.Cue.About(s.topic, s.part, r) }

// singlesOut reports whether the stop names a record, and does not only include it with all.
func (s *shot) singlesOut(r *view.Record) bool {
	named := *s.subject
	named.All = false
	return (&view.Cue{Subject: &named}).About(s.topic, s.part, r)
}

// stressed reports whether the subject or the caption names a record.
func (s *shot) stressed(r *view.Record) bool {
	return s.singlesOut(r) || !r.NoKey && s.in.Cue.Names(view.SubjectKey, r.Key)
}

// namedRecords returns the records at some offsets, if they are few and the scene names each by its
// key. Such records get cells in every form of the log.
func (s *shot) namedRecords(from, to int64) (list []*view.Record) {
	const most = 8
	namesAll := s.in.Cue.Subject != nil && s.named.All && s.form() == asTiers
	if to-from > most || len(s.named.Keys) == 0 && !namesAll {
		return nil
	}
	for offset := from; offset < to; offset++ {
		r := s.original(offset)
		if r == nil || r.NoKey || !s.follows(r) {
			return nil
		}
		list = append(list, r)
	}
	return list
}

// followsSegment reports whether a segment as a whole is part of the subject.
func (s *shot) followsSegment(base int64) bool {
	return s.subject.All || s.subject.HasSegment(base)
}

// namedOffsets returns the ranges of this partition's offsets that the subject names.
func (s *shot) namedOffsets() (list []view.Offsets) {
	for _, o := range s.subject.Offsets {
		if p := o.Partition; p == nil || p.Topic == s.topic && p.Index == s.part {
			list = append(list, view.Offsets{From: o.First, To: o.Last + 1})
		}
	}
	return list
}

// holdsSubject reports whether a segment is the subject, or has one of its offsets.
func (s *shot) holdsSubject(seg *log.Segment) bool {
	return s.followsSegment(seg.BaseOffset) || slices.ContainsFunc(s.namedOffsets(),
		func(o view.Offsets) bool { return o.From < view.SegEnd(seg) && seg.BaseOffset < o.To })
}

// followsClient reports whether a consumer or a group is drawn: any, unless the scene names some.
func (s *shot) followsClient(name string) bool {
	if cast := s.in.Cue.Scene.Cast.Clients; cast != nil && s.in.Cue.Parts.ByName {
		return cast.Allows(name)
	}
	return s.named.All || len(s.named.Clients) == 0 || s.named.HasClient(name)
}

// quietTint is the colour of whatever is not the subject.
func (s *shot) quietTint() theme.Pair {
	quiet := theme.Pair{Fill: s.T.Card.Mix(s.T.Mute, 0.2), Edge: s.T.Card.Mix(s.T.Mute, 0.45)}
	if s.T.High {
		quiet.Edge = s.T.Mute
	}
	return quiet
}

// dimTint is the colour of what another stop of the scene is about.
func (s *shot) dimTint() theme.Pair {
	return theme.Pair{Fill: s.T.Card.Mix(s.T.Flight.Fill, 0.6),
		Edge: s.T.Card.Mix(s.T.Flight.Edge, 0.5)}
}

// segmentTint is the colour of a segment.
func (s *shot) segmentTint(base int64) theme.Pair {
	if s.followsSegment(base) {
		return s.T.Flight
	}
	if s.named.All || s.named.HasSegment(base) {
		return s.dimTint()
	}
	return s.quietTint()
}

// tintAt is the colour of the segment that holds an offset.
func (s *shot) tintAt(offset int64) theme.Pair {
	for _, l := range []*log.Log{s.now(), s.after, s.before} {
		if i := l.SegmentIndex(offset); i >= 0 && offset < l.EndOffset {
			return s.segmentTint(l.Segments[i].BaseOffset)
		}
	}
	return s.quietTint()
}

func (s *shot) tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.tintAt(r.Offset)
	}
	s.in.ExplainKind(r.Kind)
	return s.in.Cell(s.topic, r).Tint
}
