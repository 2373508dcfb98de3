package recording

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestARecordingDescribesItsPictureOnlyAtItsStops(t *testing.T) {
	scripts, first := record(t, "lost-response", "from=timeout&to=retry")
	take := parse(t, scripts[first])
	for _, m := range take.Moments {
		assert.Contains(t, m.Offer.Picture, "Idempotence is off")
		if !slices.ContainsFunc(take.Stops, func(s Stop) bool { return s.Frame == m.Frame }) {
			assert.NotContains(t, m.Offer.Picture, "alice", m.Frame)
		}
	}
	assert.Contains(t, take.Moments[0].Offer.Picture, "log: alice placed, alice paid")
	assert.Contains(t, take.Moments[len(take.Moments)-1].Offer.Picture, "alice paid (duplicate)")
}

func TestADescriptionDoesNotGiveAwayAnotherCardsResult(t *testing.T) {
	s := openFigure(t, "lost-response", "scene=one-attempt&at=no-retry")
	s.Frame(testWidth, s.FigureHeight(testWidth))
	assert.Contains(t, s.FigureReport().Offer.Picture, "Never written")
	assert.NotContains(t, s.FigureReport().Offer.Picture, "Written")
}
