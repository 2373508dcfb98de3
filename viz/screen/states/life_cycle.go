package states

import (
	"slices"
	"strings"

	"highwater/core/mirror"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
)

// stateGrid places the states around MIRRORING, so that no arrows cross.
var stateGrid = [3][3]mirror.State{
	{mirror.LogAlignment, mirror.EpochFencing, mirror.Pausing},
	{mirror.Stopped, mirror.Mirroring, mirror.Paused},
	{mirror.Stopping, mirror.ULERecovery, mirror.Failed},
}

// usualChanges leave out that any state can fail or be stopped, and that a retry returns to it.
var usualChanges = []sitelogs.StateChange{
	{From: mirror.LogAlignment, To: mirror.EpochFencing},
	{From: mirror.EpochFencing, To: mirror.Mirroring},
	{From: mirror.Mirroring, To: mirror.Pausing},
	{From: mirror.Pausing, To: mirror.Paused},
	{From: mirror.Paused, To: mirror.Mirroring},
	{From: mirror.Mirroring, To: mirror.Failed},
	{From: mirror.Failed, To: mirror.Mirroring},
	{From: mirror.Mirroring, To: mirror.ULERecovery},
	{From: mirror.ULERecovery, To: mirror.Mirroring},
	{From: mirror.Mirroring, To: mirror.Stopping},
	{From: mirror.Stopping, To: mirror.Stopped},
	{From: mirror.Stopped, To: mirror.LogAlignment},
}

// The sizes of the life cycle, in points.
const (
	stateHeight, stateHeightNarrow = 26, 34
	stateWidth, stateWidthNarrow   = 132, 90
	statesApart                    = 20
	LifeCycleWidest                = 520
)

// stateBoxes spreads the grid over a box.
func (s diagram) stateBoxes(b draw.Box) (boxes [mirror.Failed + 1]draw.Box) {
	size := draw.P(stateWidthNarrow, stateHeightNarrow)
	if s.IsWide {
		size = draw.P(stateWidth, stateHeight)
	}
	for row, states := range stateGrid {
		for column, state := range states {
			x := draw.Lerp(b.X, b.Right()-size.X, float32(column)/2)
			y := draw.Lerp(b.Y, b.Bottom()-size.Y, float32(row)/2)
			boxes[state] = draw.B(x, y, size.X, size.Y)
		}
	}
	return boxes
}

// drawLifeCycle draws every state. The present one is filled, and those before it are tinted.
func (s diagram) drawLifeCycle(b draw.Box) {
	if !s.In.Cue.Parts.Names(sitelogs.PartLifeCycle) {
		return
	}
	_, b = b.Pad(max(b.W-LifeCycleWidest, 0)/2, 0).CutTop(statesApart-sitecanvas.SitePadding, 0)
	boxes, made := s.stateBoxes(b), s.StateChanges()
	latest := sitelogs.StateChange{From: mirror.Unknown, To: mirror.Unknown}
	if len(made) > 0 {
		latest = made[len(made)-1]
	}
	group := draw.Group{ID: sitelogs.PartLifeCycle, Role: draw.RoleNote, Box: b,
		Say:   s.In.Say("mirror.state") + ": " + latest.To.String(),
		Names: subject.PartPrefix + sitelogs.PartLifeCycle}
	s.Group(group, func() {
		for _, change := range usualChanges {
			s.drawStateChange(boxes[change.From], boxes[change.To], change == latest)
		}
		for i, box := range boxes {
			state := mirror.State(i)
			visited := slices.ContainsFunc(made,
				func(c sitelogs.StateChange) bool { return c.To == state })
			style, words := s.progressLook(s.stateTint(state), visited, state == latest.To)
			lines := []string{state.String()}
			if !s.IsWide {
				lines = strings.SplitAfter(state.String(), "_")
			}
			s.At(draw.Boxes, func() { s.Rect(box, style) })
			sitecanvas.WriteLines(s.Kit, box, words.Bold().At(draw.Middle), lines...)
		}
	})
}

func (s diagram) stateTint(state mirror.State) theme.Pair {
	if state == mirror.Failed {
		return s.T.Gone
	}
	return s.T.State
}

// progressLook is that of a state or a step, which may have been reached and may be the latest.
func (s diagram) progressLook(tint theme.Pair, reached, latest bool) (draw.Style, draw.Words) {
	const radius = 8
	words := s.T.Words(theme.Body)
	switch {
	case latest:
		return draw.Fill(tint.Edge).Round(radius), words.In(s.T.Pale)
	case reached:
		return tint.Style(1.2, radius), words.In(tint.Edge)
	}
	return draw.Edge(s.T.Line, 1.2).Round(radius), words.In(s.T.Mute)
}

// drawStateChange joins the facing sides or corners of two neighbours in the grid.
func (s diagram) drawStateChange(from, to draw.Box, latest bool) {
	const head = 7
	nearest := func(b draw.Box, p draw.Pt) draw.Pt {
		return draw.P(min(max(p.X, b.X), b.Right()), min(max(p.Y, b.Y), b.Bottom()))
	}
	tail, tip := nearest(from, to.Mid()), nearest(to, from.Mid())
	ink, width, layer := s.T.Mute.Mix(s.T.Paper, 0.4), float32(1.4), draw.Back
	if latest {
		ink, width, layer = s.T.Ink, 2.5, draw.Links
	}
	s.At(layer, func() {
		s.Line(draw.Edge(ink, width), tail, tip)
		logview.Arrowhead(s.Kit, tail, tip, head+width, draw.Fill(ink))
	})
}

// LifeCycleHeight is what the grid needs, in points.
func LifeCycleHeight(isWide bool) float32 {
	height := float32(stateHeightNarrow)
	if isWide {
		height = stateHeight
	}
	return float32(len(stateGrid))*(height+statesApart) - sitecanvas.SitePadding
}

// DrawLifeCycle draws every state, if the stop names that part.
func DrawLifeCycle(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.drawLifeCycle(b) }
