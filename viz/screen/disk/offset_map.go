package disk

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

const offsetMapRow = "offset-map"

func (s *shot) offsetMapPart() part {
	const height = 28
	if !s.in.Cue.Parts.Names(offsetMapRow) || s.form() != asCells {
		return part{}
	}
	return part{Name: offsetMapRow, Size: height, Least: height, Priority: gaugePriority,
		Draw: (*shot).drawOffsetMap}
}

// mapped is the offsets that the scene's latest pass has read into its map so far.
func (s *shot) mapped() (read view.Offsets) {
	const reachedAt = 0.5 // of a record's width
	if turn := s.in.Steps; turn != nil && turn.Mapped != nil && turn.Mapped.Node == s.node {
		return view.Offsets{From: turn.Mapped.From, To: turn.Mapped.To}
	}
	now := s.in.CleaningOf(s.sweep != nil || s.t >= 1, s.node, s.topic, s.part)
	if now == nil {
		return read
	}
	read = view.Offsets{From: now.FirstDirty, To: now.FirstDirty}
	if w := s.sweep; w != nil {
		read.From = w.dirty
		read.To = w.dirty + int64(float32(read.To-w.dirty)*w.build+reachedAt)
		return read
	}
	for _, stop := range s.layout.stops {
		if earlier := stop.cleaning(); earlier != nil && earlier.FirstDirty < read.To {
			read.From = earlier.FirstDirty
		}
	}
	return read
}

// mapEntries lists the latest mapped record of each key of the subject, in the order in which the
// keys first appear.
func (s *shot) mapEntries() (entries []*view.Record) {
	read := s.mapped()
	for offset := read.From; offset < read.To; offset++ {
		r := s.original(offset)
		if r == nil || r.NoKey || !s.follows(r) {
			continue
		}
		known := slices.IndexFunc(entries, func(e *view.Record) bool { return e.Key == r.Key })
		if known >= 0 {
			entries[known] = r
		} else {
			entries = append(entries, r)
		}
	}
	return entries
}

// drawOffsetMap is the part "offset-map". Entries that have no room are left out.
func (s *shot) drawOffsetMap(b draw.Box) {
	const broom, gap, margin, radius = 18, 8, 8, 6
	if !s.draws(offsetMapRow) {
		return
	}
	b = b.Pad(0, 2)
	words, title := s.T.Words(s.px).Bold(), s.in.Say("disk.map-short")
	if s.layout.wide {
		title = s.in.Say("disk.map-title")
	}
	group := draw.Group{ID: offsetMapRow, Role: draw.RoleNote, Box: b,
		Names: subject.NameCleaner + " " + subject.PartPrefix + offsetMapRow}
	s.Group(group, func() {
		sign, rest := b.CutLeft(broom, lineGap)
		s.At(draw.Labels, func() {
			logview.Broom(s.Kit, sign.Pad(0, (sign.H-broom)/2), s.T.State.Edge)
		})
		_, rest = rest.CutLeft(logview.Whole(s.Kit, rest, words.In(s.T.State.Edge), title), gap)
		entries := s.mapEntries()
		if len(entries) == 0 && s.sweep == nil {
			logview.Whole(s.Kit, rest, s.T.Words(theme.Body).In(s.T.Mute),
				s.in.Say("disk.map-empty"))
		}
		for _, r := range entries {
			text := fmt.Sprint(r.Key, " → ", r.Offset)
			width := words.Width(text) + 2*margin
			if width > rest.W {
				return
			}
			var entry draw.Box
			entry, rest = rest.CutLeft(width, lineGap)
			s.At(draw.Boxes, func() { s.Rect(entry, s.tint(r).Style(1.2, radius)) })
			s.write(entry, text, words.At(draw.Middle))
		}
	})
}
