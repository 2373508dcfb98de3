package logview

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// LogPadding is the space between a log's edge and its records, and RecordGap that between two.
const LogPadding, RecordGap = 6, 6

// LogPaddingLeast is that above and below the records of a low log.
const LogPaddingLeast = 3

// Log is the ground of some records: a partition's, or one segment's. Its right end is open.
type Log struct {
	// ID and Say are those of its group. Say may be empty, as for the only log of a broker.
	ID, Say string
	Role    Role
	Closed  bool // a rolled segment
	Expired bool // dashed: it is deleted, or about to be
	InFiles bool // its segments have the grounds
	// Edge, if set, is a stronger outline: that of a role, on a broker with several logs.
	Edge draw.RGBA
	// Segment is set if it is only one file of a log, which starts at the offset Base.
	Segment bool
	Base    int64
	// Topic, if set, lets prose point at it by that name.
	Topic string
	// Partition is as in its group. A segment needs none.
	Partition string
}

// Draw draws the ground, and then what lies on it.
func (l Log) Draw(k ui.Kit, b draw.Box, records func()) {
	const radius, stroke = 8, 1.2
	t := k.T
	style := draw.Fill(t.Card).Edged(t.Wood, stroke)
	switch {
	case l.Expired:
		style = draw.Edge(t.Wait.Edge, 1.5*stroke).Dashed(6, 4)
	case l.Edge.A > 0:
		style = style.Edged(l.Edge, 2*stroke)
	case l.Role == Mirrored:
		style = style.Edged(t.State.Edge, stroke)
	case l.Role == Offline:
		style.Fill = t.Off().Fill.Mix(draw.Hex(0x000000), 0.3)
	}
	style = style.Round(min(radius, b.H/4))
	group := draw.Group{ID: l.ID, Role: draw.RoleLog, Say: l.Say, Names: subject.NameLog, Box: b,
		Partition: l.Partition}
	if l.Segment {
		group.Names = subject.SegmentNames(l.Base)
	}
	if l.Topic != "" {
		group.Names += " " + subject.LogPrefix + l.Topic
	}
	k.Group(group, func() {
		k.At(draw.Back, func() {
			if l.Closed || l.Expired {
				k.Rect(b, style)
			} else if !l.InFiles {
				k.OpenBox(b, style)
			}
		})
		records()
	})
}
