package stage

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of the notice, in points.
const noticeGap, noticeLine = 8, 17

// Notice stands above a picture in which a weakened rule would pass for the real one. Without
// rules, there is none.
type Notice struct {
	Badge string
	Rules []string
}

func (n Notice) badge(t *theme.Theme) logview.Marker {
	return logview.Marker{ID: "weakened", Label: n.Badge, Tint: t.Wait}
}

// lines are the rules, wrapped beside the badge.
func (n Notice) lines(t *theme.Theme, width float32) (lines []string) {
	for _, rule := range n.Rules {
		lines = append(lines,
			planner.Wrap(rule, t.Words(theme.Body), width-n.badge(t).Width(t)-noticeGap)...)
	}
	return lines
}

// Height is what it needs in a width.
func (n Notice) Height(t *theme.Theme, width float32) float32 {
	return sizeIf(n.Rules != nil, float32(len(n.lines(t, width))*noticeLine+noticeGap))
}

// Draw draws it, unless the box is too low.
func (n Notice) Draw(k ui.Kit, b draw.Box) {
	if n.Rules == nil || b.H < logview.MarkerHeight {
		return
	}
	badge := n.badge(k.T)
	first, _ := b.CutTop(logview.MarkerHeight, 0)
	place, row := first.CutLeft(badge.Width(k.T), noticeGap)
	badge.Badge(k, place.Mid())
	logview.Part(k, "rules", b, func() {
		for _, line := range n.lines(k.T, b.W) {
			logview.Whole(k, row, k.T.Words(theme.Body).In(k.T.Wait.Edge), line)
			row.Y += noticeLine
		}
	})
}
