package mirror

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// stateGrid places the states around MIRRORING, so that no arrows cross.
var stateGrid = [3][3]mirror.State{
	{mirror.LogAlignment, mirror.EpochFencing, mirror.Pausing},
	{mirror.Stopped, mirror.Mirroring, mirror.Paused},
	{mirror.Stopping, mirror.ULERecovery, mirror.Failed},
}

// stateChange is an arrow of the life cycle.
type stateChange struct{ from, to mirror.State }

// usualChanges leave out that any state can fail or be stopped, and that a retry returns to it.
var usualChanges = []stateChange{
	{from: mirror.LogAlignment, to: mirror.EpochFencing},
	{from: mirror.EpochFencing, to: mirror.Mirroring},
	{from: mirror.Mirroring, to: mirror.Pausing},
	{from: mirror.Pausing, to: mirror.Paused},
	{from: mirror.Paused, to: mirror.Mirroring},
	{from: mirror.Mirroring, to: mirror.Failed},
	{from: mirror.Failed, to: mirror.Mirroring},
	{from: mirror.Mirroring, to: mirror.ULERecovery},
	{from: mirror.ULERecovery, to: mirror.Mirroring},
	{from: mirror.Mirroring, to: mirror.Stopping},
	{from: mirror.Stopping, to: mirror.Stopped},
	{from: mirror.Stopped, to: mirror.LogAlignment},
}

// The sizes of the life cycle, in points.
const (
	stateHeight, stateHeightNarrow = 26, 34
	stateWidth, stateWidthNarrow   = 132, 90
	statesApart                    = 20
	lifeCycleWidest                = 520
)

func (p *planner) lifeCyclePart() part {
	height := float32(stateHeightNarrow)
	if p.wide {
		height = stateHeight
	}
	rows := float32(len(stateGrid))
	return part{Name: partLifeCycle, Size: rows*(height+statesApart) - sitePadding,
		Priority: keepMachine, Draw: (*scene).drawLifeCycle}
}

// stateChanges lists those that the mirror has made so far.
func (s *scene) stateChanges() (list []stateChange) {
	if s.link == nil {
		return nil
	}
	for _, n := range s.notes(s.link) {
		if n.Kind == event.MirrorState && n.From != n.To {
			list = append(list, stateChange{from: mirror.State(n.From), to: mirror.State(n.To)})
		}
	}
	return list
}

// isBetweenStates reports whether the picture shows that the mirror is in a passing state. That is
// written before the leader hears of it, and the link must not disagree.
func (s *scene) isBetweenStates() bool {
	if parts := &s.in.Cue.Parts; !parts.Names(partLifeCycle) && !parts.Names(partStopSteps) {
		return false
	}
	made := s.stateChanges()
	return made != nil && restingState(made[len(made)-1].to) != made[len(made)-1].to
}

// shownState is the one that is lit in the life cycle, if that is drawn, or else the leader's.
func (s *scene) shownState() mirror.State {
	if s.in.Cue.Parts.Names(partLifeCycle) {
		if made := s.stateChanges(); made != nil {
			return made[len(made)-1].to
		}
	}
	return s.mirrorState()
}

// stateBoxes spreads the grid over a box.
func (s *scene) stateBoxes(b draw.Box) (boxes [mirror.Failed + 1]draw.Box) {
	size := draw.P(stateWidthNarrow, stateHeightNarrow)
	if s.room.wide {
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
func (s *scene) drawLifeCycle(b draw.Box) {
	if !s.in.Cue.Parts.Names(partLifeCycle) {
		return
	}
	_, b = b.Pad(max(b.W-lifeCycleWidest, 0)/2, 0).CutTop(statesApart-sitePadding, 0)
	boxes, made := s.stateBoxes(b), s.stateChanges()
	latest := stateChange{from: mirror.Unknown, to: mirror.Unknown}
	if len(made) > 0 {
		latest = made[len(made)-1]
	}
	group := draw.Group{ID: partLifeCycle, Role: draw.RoleNote, Box: b,
		Say:   s.in.Say("mirror.state") + ": " + latest.to.String(),
		Names: subject.PartPrefix + partLifeCycle}
	s.Group(group, func() {
		for _, change := range usualChanges {
			s.drawStateChange(boxes[change.from], boxes[change.to], change == latest)
		}
		for i, box := range boxes {
			state := mirror.State(i)
			visited := slices.ContainsFunc(made, func(c stateChange) bool { return c.to == state })
			style, words := s.progressLook(s.stateTint(state), visited, state == latest.to)
			lines := []string{state.String()}
			if !s.room.wide {
				lines = strings.SplitAfter(state.String(), "_")
			}
			s.At(draw.Boxes, func() { s.Rect(box, style) })
			writeLines(s.Kit, box, words.Bold().At(draw.Middle), lines...)
		}
	})
}

func (s *scene) stateTint(state mirror.State) theme.Pair {
	if state == mirror.Failed {
		return s.T.Gone
	}
	return s.T.State
}

// progressLook is that of a state or a step, which may have been reached and may be the latest.
func (s *scene) progressLook(tint theme.Pair, reached, latest bool) (draw.Style, draw.Words) {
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
func (s *scene) drawStateChange(from, to draw.Box, latest bool) {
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
