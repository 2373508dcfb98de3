package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/article"
)

func TestAFigureIsTriedWithAnotherSettingAndComesBack(t *testing.T) {
	u := openBlock(t, "lesson: idempotence\nscene: number")
	p := u.player(0)
	told := p.Report.Link
	u.click("@page/figure/0/try")
	assert.Contains(t, u.text(), "Change one thing")

	require.True(t, p.Try(p.Panel().Settings[0].Values[0].Line))
	u.dirty = true
	assert.Contains(t, u.text(), "As told")
	assert.Contains(t, u.text(), "duplicated")
	assert.Nil(t, p.Report.Control, "the cards of its control would be false")

	u.click("@page/figure/0/try")
	assert.Equal(t, told, p.Report.Link)
	assert.NotContains(t, u.text(), "As told")
}

func TestAFigureKeepsItsReadersValueThroughATryAndACue(t *testing.T) {
	u := openBlock(t, "lesson: deleted-comes-back\nscene: key-returns\nset: outage=6h")
	p := u.player(0)
	p.Choose(1)
	own := p.Report.Control.Value
	p.TogglePanel()
	suggestion := p.Panel().Suggestions[0]
	assert.Contains(t, suggestion.Label, "(The broker is offline for: 30")
	require.True(t, p.Try(suggestion.Line))
	p.CloseTry()
	assert.Equal(t, own, p.Report.Control.Value)

	p.AskCue(&article.Cue{Stop: "back", From: "back", Choice: "set outage=2d"})
	u.dirty = true
	assert.Contains(t, u.text(), "Back to your choice: 12 h")
	u.click("@page/figure/0/back")
	assert.Equal(t, own, p.Report.Control.Value)
}

func TestACopiedTryOpensWithItsFaultAtTheSameMoment(t *testing.T) {
	u := openBlock(t, "lesson: high-watermark\nscene: slow-follower")
	u.settings.SiteAsked = true
	require.True(t, u.player(0).Try("again do=(kill b1) at=held"))
	tried := u.player(0).Report.Try.Result
	u.dirty = true
	u.wheelTo("Copy the link")
	u.click("Copy the link")

	require.NoError(t, u.openLink(u.os.clipboard))
	u.look()
	require.NotNil(t, u.book.page.scene)
	assert.Equal(t, tried.Line, u.player(0).Report.Try.Result.Line)
	assert.Equal(t, tried.Cards, u.player(0).Report.Try.Result.Cards)
}
