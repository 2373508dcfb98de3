package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/article"
)

func TestAFinishedFigureOffersItsWhatIfAndItsReadersValue(t *testing.T) {
	u := openBlock(t, "lesson: deleted-comes-back\nscene: key-returns\nset: outage=6h")
	p := u.player(0)
	p.Step(-1)
	u.dirty = true
	assert.NotContains(t, u.text(), p.WhatIf.Question)
	height := u.shownPage().figures[0].height

	p.Choose(1)
	u.dirty = true
	assert.Contains(t, u.text(), p.WhatIf.Question+" (The broker is offline for: 30")
	assert.Equal(t, height, u.shownPage().figures[0].height)
	own := p.Report.Control.Value
	u.click("@page/figure/0/what-if")
	require.True(t, p.Report.Offer.Steps.IsBranch)
	u.click("@page/figure/0/previous-step")
	assert.Equal(t, own, p.Report.Control.Value)

	p.AskCue(&article.Cue{Stop: "back", From: "back", Choice: "set outage=2d"})
	u.dirty = true
	assert.Contains(t, u.text(), "Back to your choice: 12 h")
	u.click("@page/figure/0/back")
	assert.Equal(t, own, p.Report.Control.Value)
}
