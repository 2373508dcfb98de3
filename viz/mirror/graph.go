package mirror

import (
	"highwater/core/mirror"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// statePlaces gives each state its column and row, and the states its arrows lead to. Stopping and
// failing are possible almost everywhere, so they are drawn from MIRRORING only.
var statePlaces = [...]struct {
	column, row float32
	next        []mirror.State
}{
	mirror.LogAlignment: {0, 0, []mirror.State{mirror.EpochFencing}},
	mirror.EpochFencing: {1, 0, []mirror.State{mirror.Mirroring}},
	mirror.ULERecovery:  {2, 0, []mirror.State{mirror.Mirroring}},
	mirror.Stopped:      {0, 1, []mirror.State{mirror.LogAlignment}},
	mirror.Mirroring: {1, 1, []mirror.State{mirror.EpochFencing, mirror.ULERecovery,
		mirror.Pausing, mirror.Stopping, mirror.Failed}},
	mirror.Paused:   {2, 1, []mirror.State{mirror.Mirroring}},
	mirror.Stopping: {0, 2, []mirror.State{mirror.Stopped}},
	mirror.Failed:   {1, 2, []mirror.State{mirror.Mirroring, mirror.Stopping}},
	mirror.Pausing:  {2, 2, []mirror.State{mirror.Paused}},
}

// stateGraph draws the state machine of a mirror partition, with the current state filled.
func (s *scene) stateGraph(b draw.Box) {
	title, graph := b.Inset(framePadding).CutTop(titleRow, 0)
	s.server(b, title, s.clusterName(s.link.To)+": "+s.in.After.PartName(s.topic, s.part), func() {
		s.describe(graph, []string{s.in.Say("mirror.state"), s.link.Copy.State.String()},
			func() { s.states(graph) })
	})
}

func (s *scene) states(b draw.Box) {
	box := func(state mirror.State) draw.Box {
		cell := gridCell(b, 3, 3, statePlaces[state].column, statePlaces[state].row)
		return cell.Pad(max(cell.W-170, 0)/2, max(cell.H-40, 4)/2)
	}
	for i, place := range statePlaces {
		state, ink := mirror.State(i), s.T.State.Edge
		if state == mirror.Failed {
			ink = s.T.Gone.Edge
		}
		style, w := draw.Fill(s.T.Card).Edged(ink, 1.4),
			s.T.Words(theme.Body).At(draw.Middle).In(ink)
		if state == s.link.Copy.State {
			style, w = draw.Fill(ink), w.In(s.T.Pale)
		}
		s.At(draw.Boxes, func() { s.Rect(box(state), style.Round(6)) })
		s.wrapped(box(state).Pad(2, 0), w, state.String())
		for _, next := range place.next {
			from, to := box(state), box(next)
			if other := statePlaces[next]; other.column != place.column {
				dy := (other.row - place.row) * from.H / 3 // keeps the arrowheads apart
				from, to = from.Shift(0, dy), to.Shift(0, -dy)
			}
			s.arrow(from, to, s.T.Mute)
		}
	}
}
