package view

import (
	"slices"

	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of the notice, in points.
const noticeGap, noticeLine = 8, 17

// noticeBadge begins the notice without which a weakened rule would pass for the real one.
func (in *Input) noticeBadge() logview.Marker {
	return logview.Marker{ID: "weakened", Label: in.Say("clients.weakened"), Tint: in.Theme.Wait}
}

// noticeLines are the rules, wrapped beside the badge.
func (in *Input) noticeLines(rules []string, width float32) (lines []string) {
	width -= in.noticeBadge().Width(in.Theme) + noticeGap
	for _, rule := range rules {
		lines = append(lines,
			planner.Wrap(in.Say("weakened."+rule), in.Theme.Words(theme.Body), width)...)
	}
	return lines
}

func (in *Input) noticeHeight(rules []string, width float32) float32 {
	if len(rules) == 0 || in.Bare && slices.Contains(in.Cue.Parts.Hidden, "notes") {
		return 0
	}
	return float32(len(in.noticeLines(rules, width))*noticeLine + noticeGap)
}

func (c *Clients) drawNotice(k ui.Kit) {
	if len(c.weakened) == 0 || c.notice.H < logview.MarkerHeight {
		return
	}
	badge := c.in.noticeBadge()
	first, _ := c.notice.CutTop(logview.MarkerHeight, 0)
	place, row := first.CutLeft(badge.Width(k.T), noticeGap)
	badge.Badge(k, place.Mid())
	logview.Part(k, "rules", c.notice, func() {
		for _, line := range c.in.noticeLines(c.weakened, c.notice.W) {
			logview.Whole(k, row, k.T.Words(theme.Body).In(k.T.Wait.Edge), line)
			row.Y += noticeLine
		}
	})
}
