package threads

import (
	"slices"

	"highwater/core/event"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// work is what the parts of a destination broker have done in a world. A part has acted once its
// number differs from that at the scene's first stop.
type work [componentCount]int64

const (
	threadWork      = iota // the end of the copy
	managerWork            // the state that the operator has asked for
	coordinatorWork        // the number of stored states
	componentCount
)

func (s diagram) workIn(w *cluster.World, step int) (done work) {
	if s.Link.To >= cluster.Clusters(w) {
		return done
	}
	if l := cluster.Log(w, s.Lanes[s.Link.To].Node, s.Topic, s.Part); l != nil {
		done[threadWork] = l.EndOffset
	}
	if m := cluster.MirrorIn(w, s.Link.To, s.Topic, s.Part); m != nil {
		done[managerWork] = int64(m.Desired)
	}
	for _, n := range s.In.Mirrors.Notes {
		if n.Kind == event.MirrorState && n.Step <= step {
			done[coordinatorWork]++
		}
	}
	return done
}

// revealed is how far a part has appeared, from 0 to 1. Where records show the broker at work, a
// part that acts later in the scene appears only then.
func (s diagram) revealed(part int) float32 {
	const fadeIn = 0.2 // of the step
	if s.IsLive() || !s.In.Cue.Parts.Names(sitelogs.PartTiles) {
		return 1
	}
	stops, step := s.In.Stops(), s.In.Step.N
	first := s.workIn(stops[0].After, stops[0].Step.N)[part]
	hasActed := func(in *view.Input) bool { return s.workIn(in.After, in.Step.N)[part] != first }
	switch acts := slices.IndexFunc(stops, hasActed); {
	case acts < 0 || stops[acts].Step.N <= s.In.Told():
		return 1
	case part == threadWork && s.In.Steps != nil: // they tell its Fetch before its first copy
		return 1
	case step <= stops[0].Step.N || !hasActed(s.In):
		return 0
	case s.workIn(s.In.Before, step-1)[part] != first:
		return 1
	}
	return theme.Phase(s.Play.T, 0, fadeIn)
}

// reveal paints a part or, until it appears, a question mark in its box. Prose can point at either.
func (s diagram) reveal(part int, names string, b draw.Box, paint func()) {
	const radius = 6
	if shown := s.revealed(part); shown > 0 {
		s.Faded(shown, paint)
		return
	}
	s.Group(draw.Group{ID: names, Role: draw.RoleNote, Names: names, Box: b}, func() {
		s.At(draw.Boxes, func() { s.Rect(b, draw.Edge(s.T.Mute, 1).Dashed(4, 3).Round(radius)) })
		s.CardLines(b, "?")
	})
}
