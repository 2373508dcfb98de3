package threads

import (
	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/stepview"
)

// feeds declares the way from a source to a thread, and reports whether a step's message is on it.
func (s diagram) feeds(t *thread, source, card draw.Box) bool {
	return s.In.Steps.Takes(s.Kit, stepview.Wire{From: sitelogs.ClusterObject(t.source.Cluster()),
		To:  sitelogs.ClusterObject(s.Link.To),
		Way: []draw.Pt{{X: source.Right(), Y: source.Mid().Y}, {X: card.X, Y: card.Mid().Y}}})
}

// declareActor lets the component that a new state is about stand for its broker, so that a step
// rings that card alone.
func (s diagram) declareActor(fetcher, coordinator draw.Box) {
	if !s.TellsState() {
		return
	}
	card := coordinator
	if s.writesPaused() {
		card = fetcher
	}
	s.Group(draw.Group{ID: "actor", Nodes: sitelogs.ClusterObject(s.Link.To), Box: card}, func() {})
}
