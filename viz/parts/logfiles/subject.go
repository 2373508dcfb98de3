package logfiles

import (
	"slices"

	"highwater/core/log"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Draws reports whether to draw a part, if there is room.
func (s *Log) Draws(part string) bool { return s.In.Cue.Parts.Shows(part) }

// Asks reports whether a stop has named a part. Such a part may squeeze the log.
func (s *Log) Asks(part string) bool { return s.In.Cue.Parts.Names(part) }

// Follows reports whether a record has its colour and its labels.
func (s *Log) Follows(r *view.Record) bool { return s.In.Cue.About(s.Topic, s.Part, r) }

// SinglesOut reports whether the stop names a record, and does not only include it with all.
func (s *Log) SinglesOut(r *view.Record) bool {
	named := *s.Subject
	named.All = false
	return (&view.Cue{Subject: &named}).About(s.Topic, s.Part, r)
}

// Stresses reports whether the subject or the caption names a record.
func (s *Log) Stresses(r *view.Record) bool {
	return s.SinglesOut(r) || !r.NoKey && s.In.Cue.Names(view.SubjectKey, r.Key)
}

// NamedRecords returns the records at some offsets, if they are few and the scene names each by its
// key. Such records get cells in every form of the log.
func (s *Log) NamedRecords(from, to int64) (list []*view.Record) {
	const most = 8
	namesAll := s.In.Cue.Subject != nil && s.Named.All && s.Form() == AsTiers
	if to-from > most || len(s.Named.Keys) == 0 && !namesAll {
		return nil
	}
	for offset := from; offset < to; offset++ {
		r := s.Original(offset)
		if r == nil || r.NoKey || !s.Follows(r) {
			return nil
		}
		list = append(list, r)
	}
	return list
}

// FollowsSegment reports whether a segment as a whole is part of the subject.
func (s *Log) FollowsSegment(base int64) bool {
	return s.Subject.All || s.Subject.HasSegment(base)
}

// NamedOffsets returns the ranges of this partition's offsets that the subject names.
func (s *Log) NamedOffsets() (list []view.Offsets) {
	for _, o := range s.Subject.Offsets {
		if p := o.Partition; p == nil || p.Topic == s.Topic && p.Index == s.Part {
			list = append(list, view.Offsets{From: o.First, To: o.Last + 1})
		}
	}
	return list
}

// HoldsSubject reports whether a segment is the subject, or has one of its offsets.
func (s *Log) HoldsSubject(seg *log.Segment) bool {
	return s.FollowsSegment(seg.BaseOffset) || slices.ContainsFunc(s.NamedOffsets(),
		func(o view.Offsets) bool { return o.From < view.SegEnd(seg) && seg.BaseOffset < o.To })
}

// FollowsClient reports whether a consumer or a group is drawn: any, unless the scene names some.
func (s *Log) FollowsClient(name string) bool {
	if cast := s.In.Cue.Scene.Cast.Clients; cast != nil && s.In.Cue.Parts.ByName {
		return cast.Allows(name)
	}
	return s.Named.All || len(s.Named.Clients) == 0 || s.Named.HasClient(name)
}

// QuietTint is the colour of whatever is not the subject.
func (s *Log) QuietTint() theme.Pair {
	quiet := theme.Pair{Fill: s.In.Theme.Card.Mix(s.In.Theme.Mute, 0.2),
		Edge: s.In.Theme.Card.Mix(s.In.Theme.Mute, 0.45)}
	if s.In.Theme.High {
		quiet.Edge = s.In.Theme.Mute
	}
	return quiet
}

// dimTint is the colour of what another stop of the scene is about.
func (s *Log) dimTint() theme.Pair {
	return theme.Pair{Fill: s.In.Theme.Card.Mix(s.In.Theme.Flight.Fill, 0.6),
		Edge: s.In.Theme.Card.Mix(s.In.Theme.Flight.Edge, 0.5)}
}

// SegmentTint is the colour of a segment.
func (s *Log) SegmentTint(base int64) theme.Pair {
	if s.FollowsSegment(base) {
		return s.In.Theme.Flight
	}
	if s.Named.All || s.Named.HasSegment(base) {
		return s.dimTint()
	}
	return s.QuietTint()
}

// TintAt is the colour of the segment that holds an offset.
func (s *Log) TintAt(offset int64) theme.Pair {
	for _, l := range []*log.Log{s.Now(), s.After, s.Before} {
		if i := l.SegmentIndex(offset); i >= 0 && offset < l.EndOffset {
			return s.SegmentTint(l.Segments[i].BaseOffset)
		}
	}
	return s.QuietTint()
}

// Tint is the colour of a record's key, or else of its segment.
func (s *Log) Tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.TintAt(r.Offset)
	}
	s.In.ExplainKind(r.Kind)
	return s.In.Cell(s.Topic, r).Tint
}
