package mirror

import (
	"slices"
	"strings"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
)

// loss is a number of records, and the offsets that they span.
type loss struct {
	strip.Column
	records int
}

func (x *loss) add(offset int64) {
	if x.records == 0 {
		x.From = offset
	}
	x.From, x.To = min(x.From, offset), max(x.To, offset+1)
	x.records++
}

// peer is the lane at the other end of the mirror, or nil.
func (s *scene) peer(l *lane) *lane {
	switch {
	case s.link != nil && l.at == s.link.From:
		return &s.lanes[s.link.To]
	case s.link != nil && l.at == s.link.To:
		return &s.lanes[s.link.From]
	}
	return nil
}

// lossesOf returns the records that a lane has and its peer lacks, and the lost records that no
// lane has. Those are shown where they were truncated, or else in the cluster that lost them.
func (s *scene) lossesOf(l *lane) (kept, gone loss) {
	lost := logrow.Lost(s.in, s.topic, s.part)
	for _, r := range l.Has {
		if slices.ContainsFunc(lost, func(run world.DamagedRun) bool {
			return slices.Equal(s.holders(&run, r.Offset), []int{l.at})
		}) {
			kept.add(r.Offset)
		}
	}
	if s.link != nil && s.link.Ended() && s.ends != nil && l.cutTo < s.ends.Offset &&
		l.cutTo < l.cutFrom {
		return kept, gone // its truncation belongs to an earlier failover
	}
	for _, run := range lost {
		for _, r := range run.Records {
			at := slices.IndexFunc(s.lanes,
				func(x lane) bool { return x.cutTo <= r.Offset && r.Offset < x.cutFrom })
			if (at == l.at || at < 0 && run.Cluster == l.at) && s.holders(&run, r.Offset) == nil {
				gone.add(max(r.Offset, 0))
			}
		}
	}
	return kept, gone
}

// holders lists the lanes that still have a lost record.
func (s *scene) holders(run *world.DamagedRun, offset int64) (list []int) {
	for i := range s.lanes {
		if l := &s.lanes[i]; run.Covers(l.Node, l.After, offset) {
			list = append(list, l.at)
		}
	}
	return list
}

// losses frames the lost records of a log and counts them in the row under it. It reports whether
// it has used that row.
func (s *scene) losses(l *lane, box, row draw.Box) bool {
	text, left, kept := s.lossLabel(l)
	if text == "" {
		return false
	}
	if kept.records > 0 {
		from := s.ax.Left(kept.From)
		frame := draw.B(from, box.Y, s.ax.Left(kept.To)-from, box.H)
		s.At(draw.Fx, func() { s.Rect(frame, draw.Edge(s.T.Gone.Edge, 3).Round(6).MayCross()) })
	}
	count := logview.Marker{ID: partLosses, Label: text, Tint: s.T.Gone}
	if width := count.Width(s.T); !row.Empty() && width <= row.W {
		count.Badge(s.Kit, draw.P(min(max(left, row.X), row.Right()-width)+width/2, row.Mid().Y+1))
	}
	return true
}

// lossLabel counts a log's lost records in words, and says where they begin and which of them the
// log still has. The text is empty if none are marked.
func (s *scene) lossLabel(l *lane) (text string, left float32, kept loss) {
	if s.in.Cue.Question || !s.in.Cue.Parts.Shows(partLosses) || s.divergenceAhead() {
		return "", 0, kept
	}
	kept, gone := s.lossesOf(l)
	var texts []string
	left = s.ax.Left(gone.From)
	if kept.records > 0 {
		text = s.in.Say("replicas.lost", "n", kept.records)
		if peer := s.peer(l); l.up && peer != nil {
			text = s.in.Say("mirror.missing", "cluster", cluster.Letter(peer.at), "n", kept.records)
		}
		texts, left = append(texts, text), s.ax.Left(kept.From)
	}
	if gone.records > 0 {
		key := "replicas.lost"
		if l.cutTo <= gone.From && gone.From < min(l.cutFrom, l.After.EndOffset) {
			key = "mirror.truncated" // other records have taken their offsets
			left = s.ax.Left(l.cutTo)
		}
		texts = append(texts, s.in.Say(key, "n", gone.records))
	}
	return strings.Join(texts, " · "), left, kept
}
