package mirror

import (
	"fmt"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// A machine's logs grow without end. What has happened to them stays in view, between piles.

// notableOffsets lists those of a family that deserve a tile, the most notable first: what a fix
// has saved, the end of each log, and then what its marks point at.
func (s *scene) notableOffsets(family int) (offsets []int64) {
	const ofEachMark = 3
	var saved []int64
	var ranks [ofEachMark][]int64
	for _, l := range s.Logs {
		if l.Family != family {
			continue
		}
		for _, offset := range s.savedIn(l) {
			saved = append(saved, offset+l.Shift)
		}
		offsets = append(offsets, l.After.EndOffset-1+l.Shift)
		for _, m := range slices.Concat(s.readMarks(l), s.onlyMarks(l), s.pointerMarks(l)) {
			for i := range min(max(m.To-m.From, 1), ofEachMark) {
				ranks[i] = append(ranks[i], m.From+i+l.Shift)
			}
			if m.From < m.To {
				ranks[0] = append(ranks[0], m.To-1+l.Shift)
			}
		}
	}
	return slices.Concat(saved, offsets, slices.Concat(ranks[:]...))
}

// foldAround divides a span into at most count columns. As many notable offsets as possible get
// their own, and then the newest.
func foldAround(notable []int64, span stage.Column, count int) []stage.Column {
	span.To = max(span.To, span.From+int64(count))
	for i := range int64(count) {
		notable = append(notable, span.To-1-i)
	}
	fold := logview.Fold{From: span.From, To: span.To, Most: count}
	fold.Cut(span.From)
	for _, offset := range notable {
		fold.Keep(offset)
	}
	return logview.Columns[stage.Column](&fold)
}

// drawPiles draws the records of a log that have no room for a tile.
func (s *scene) drawPiles(l *sitelogs.Lane) {
	const radius = 5
	for c := range s.room.tiles.columnsOf(l) {
		n := min(c.To, l.After.EndOffset) - max(c.From, l.After.LogStart) // with control records
		if l.IsCompacted() {
			n = recordsIn(l.Runs, c)
		}
		if c.Single() || n <= 0 {
			continue
		}
		pile := draw.Group{ID: fmt.Sprint("pile ", c.From), Role: draw.RoleNote,
			Box: s.tileBox(l, c), Say: s.In.Say("sites.risk-brief", "n", n)}
		s.Group(pile, func() {
			logview.MorePile(s.Kit, pile.Box, int(n), s.T.Plain.Style(1, radius), theme.Body)
		})
	}
}

func recordsIn(runs []sitelogs.Run, c stage.Column) (n int64) {
	for _, r := range runs {
		n += max(min(r.To, c.To)-max(r.From, c.From), 0)
	}
	return n
}
