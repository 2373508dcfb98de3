package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestAScenesNoteIsDrawnAndToldOnThePageAndInTheWindow(t *testing.T) {
	for _, chrome := range []Chrome{Canvas, Full} {
		s := open(t, Options{Lang: "en", Chrome: chrome})
		do(t, s, "lesson lost-response", "seek stop=retry")
		note := s.run().Stops[0].Premise.EN
		assert.True(t, slices.ContainsFunc(s.Frame(1280, 800).Groups,
			func(g draw.Group) bool { return g.ID == "premise" }))
		assert.Contains(t, s.Status().Description, note)

		do(t, s, "restart shop enable.idempotence=true")
		assert.Empty(t, s.premise(s.run(), s.playhead.Beat), "it is no longer true")
	}
}
