package disk

import (
	"slices"

	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// pointers are those of the partition, in the step that plays.
func (s *shot) pointers() []logrow.Reader {
	if !s.draws("positions") {
		return nil
	}
	list := slices.DeleteFunc(s.allPointers(), func(p logrow.Reader) bool {
		if !p.Committed() {
			return !s.followsClient(s.in.After.Name(p.Client))
		}
		return !s.followsClient(p.Group)
	})
	if logrow.FollowsAll(s.in) {
		return list
	}
	// Two kinds of pointer would need a legend, so a member's position stands for its group.
	return slices.DeleteFunc(slices.Clone(list), func(p logrow.Reader) bool {
		return p.Committed() && slices.ContainsFunc(list, func(member logrow.Reader) bool {
			return !member.Committed() && member.Group == p.Group
		})
	})
}

func (s *shot) allPointers() []logrow.Reader {
	return logrow.Readers(s.in, s.node.Cluster(), s.topic, s.part)
}

// unread returns the offsets that were deleted before a group read them.
func (s *shot) unread() (list []view.Offsets) {
	for _, p := range s.allPointers() {
		if p.Deleted.From < p.Deleted.To {
			list = append(list, view.Offsets(p.Deleted))
		}
	}
	for _, run := range logrow.Damage(s.in, s.topic, s.part) {
		if run.Kind == "skipped" && run.Cluster == s.node.Cluster() {
			list = append(list, view.Offsets{From: run.From, To: run.To})
		}
	}
	return list
}

// readUpTo is the offset that a read has reached at t, and the fraction of the way to the next.
func readUpTo(from, to int64, t float32) (offset int64, partial float32) {
	read := float32(to-from) * t
	return from + int64(read), read - float32(int64(read))
}

// pointerAt is readUpTo for a pointer now. One that is reset first passes what it will never read.
func (s *shot) pointerAt(from, to int64) (offset int64, partial float32) {
	for i, win := range s.wins {
		if e := &s.in.Step.Events[i]; e.Kind == event.PositionReset && e.From >= 0 && e.To == from {
			if way := win.Ease(s.in.Phase); way < 1 {
				return readUpTo(e.From, e.To, theme.InOut(way))
			}
			return readUpTo(from, to, theme.Phase(s.in.Phase, win.To, 1))
		}
	}
	return readUpTo(from, to, s.t)
}

// drawPointers draws the pointers under their lines, and a cursor where a consumer reads.
func (s *shot) drawPointers(g *grid) {
	lines := make([][]logrow.Reader, len(g.lines))
	for _, p := range s.pointers() {
		offset, partial := s.pointerAt(p.From, p.Offset)
		line, x := g.boundary(offset)
		if !p.Committed() && !s.hasCard(p.Client) {
			p.Line = "select " + s.in.After.Name(p.Client)
		}
		lines[line] = append(lines[line], p)
		if p.Committed() || p.From >= p.Offset {
			continue
		}
		if next, end := g.boundary(offset + 1); next == line {
			x = draw.Lerp(x, end, partial)
		}
		s.cursor(g.lines[line].track, x, s.T.Flight.Edge)
	}
	for i, list := range lines {
		logrow.Explain(s.in, list)
		logrow.DrawReaders(s.Kit, s.in, list, g.lines[i].pointers, s.px,
			func(from, to int64) float32 {
				offset, _ := s.pointerAt(from, to)
				_, x := g.boundary(offset)
				return x
			})
	}
}

// cursor is a line that moves along a track.
func (s *shot) cursor(track draw.Box, x float32, ink draw.RGBA) {
	nodeview.InFlight(s.Kit, func() {
		s.Rect(draw.B(x-1.5, track.Y-4, 3, track.H+8), draw.Fill(ink).MayCross())
	})
}
