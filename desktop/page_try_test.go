package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/article"
	"highwater/viz/draw"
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
	assert.Contains(t, u.text(), "is written twice")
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

func TestAResultIsInViewWithItsPictureInPlaceOfTheOffers(t *testing.T) {
	for _, size := range []draw.Pt{draw.P(1440, 900), draw.P(1366, 650), draw.P(760, 650)} {
		inText := openBlock(t, "lesson: idempotence\nscene: number")
		alone := launch(t, Options{Lang: "en"})
		require.NoError(t, alone.openLink("#lesson=idempotence&scene=number"))
		for _, u := range []*user{inText, alone} {
			u.size, u.dirty = size, true
			u.click("@page/figure/0/try")
			require.True(t, u.player(0).Try("again do=(acks=1)"))
			u.dirty = true
			assert.NotContains(t, u.text(), "Change one thing")
			page := u.book.page
			whole := page.figures[0].box
			if page.figures[0].hasPanelBelow() {
				whole.H += page.figures[0].tryCard.answer
			}
			assert.True(t, page.scroller.Box.Holds(whole, 1), "%v in %v", whole, size)
			assert.Contains(t, plainWords(u.text()), plainWords(u.player(0).Panel().Result.Verdict))
		}
	}
}

func TestTheFocusFollowsATryAndEscapeReturnsItToTheButton(t *testing.T) {
	u := openBlock(t, "lesson: idempotence\nscene: number")
	focused := func() string {
		stop, _ := u.book.page.hand.current()
		return stop.label
	}
	tabTo := func(label string) {
		for i := 0; i < 30 && focused() != label; i++ {
			u.press("Tab")
		}
		require.Equal(t, label, focused())
	}
	const field = "Or type: acks=1, or kill b1; kill b2"
	const typed = "produce shop orders records=(a=1, b=f(2))"
	tabTo("Try it yourself")
	u.press("Enter")
	tabTo(field)
	u.press("Enter")
	u.enter(typed)
	require.True(t, u.player(0).HasTry(), u.text())
	assert.Contains(t, u.player(0).Panel().Result.Line, typed)
	assert.Equal(t, "Try something else", focused())

	u.press("Enter")
	assert.Equal(t, field, focused())
	u.press("Enter")
	u.enter("linger.ms=(1 s)")
	require.True(t, u.player(0).HasTry(), u.text())
	u.press("Escape")
	assert.Nil(t, u.player(0).Panel())
	assert.Equal(t, "Try it yourself", focused())
}
