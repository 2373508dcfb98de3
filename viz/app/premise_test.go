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

func TestABadgeStandsForANoticeThatIsStillTold(t *testing.T) {
	const badge, notice = "KIP-1279 proposal", "This mirror is the unreleased proposal KIP-1279."
	s := open(t, Options{Lang: "en"})
	for keys, want := range map[string]premise{
		"failover&scene=blackout&ui=bare":                   {notice: notice},
		"failover&scene=blackout&ui=bare&hide=notice":       {notice: notice, badge: badge},
		"failover&scene=blackout&ui=bare&hide=notes,notice": {notice: notice, badge: badge},
		"pause-resume&scene=maintenance&ui=bare":            {notice: notice, badge: badge},
		"offsets-mm2&scene=rounding&ui=bare":                {},
	} {
		assert.NoError(t, s.OpenLink("#lesson="+keys))
		assert.Equal(t, want.notice, s.premise(s.run(), s.playhead.Beat).notice, keys)
		f := figureFrame(s, wideFigure)
		assert.Equal(t, want.badge != "", labelsLike(f, badge) != nil, keys)
		assert.Contains(t, s.FigureReport().Offer.Picture, want.notice, keys)
	}
}

func TestHidingTheNoticeTooDoesNotBringItBack(t *testing.T) {
	const link = "#lesson=mxfo-mxro&scene=saved-transfer&set.mode=kafka&ui=bare&hide="
	s := open(t, Options{Lang: "en"})
	cases := map[string]bool{"notice": true, "notes": false, "notes,notice": false}
	for hidden, isTold := range cases {
		assert.NoError(t, s.OpenLink(link+hidden))
		assert.Equal(t, isTold, s.premise(s.run(), s.playhead.Beat).notice != "", hidden)
	}
}
