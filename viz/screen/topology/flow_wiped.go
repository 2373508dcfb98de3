package topology

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// drawWiped draws the place of a replica whose disk is lost. A machine also shows the lost records
// that this broker had acknowledged, which no log may have any more.
func (f *flow) drawWiped(l *shownLog, cells draw.Box, ink draw.RGBA) {
	free := cells.Pad(flowGap, 0)
	for _, d := range slices.Concat(f.World.Damage(), f.World.Wiped()) {
		if f.live == nil || d.Kind != "lost" || d.TP != l.tp || d.Cause.Broker != l.id {
			continue
		}
		for _, record := range d.Records {
			if place := l.boxOf(record.Offset); !place.Empty() {
				cell := f.writtenCell(l.tp, record)
				cell.Marks |= logview.Lost
				f.drawLost(cell, place)
				free.W = min(free.W, place.X-free.X)
			}
		}
	}
	text, words := f.in.Say("flow.empty-disk"), f.T.Words(theme.Body).Bold().In(ink)
	if words.Width(text) <= free.W {
		f.label(free, words, text)
	}
}
