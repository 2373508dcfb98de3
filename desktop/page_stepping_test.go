package desktop

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFigureIsSteppedByItsButtonsAndKeysAndOpensItsStepInFullScreen(t *testing.T) {
	u, _ := openPost(t, "```highwater\nlesson: idempotence\nscene: number\nsteps: on\n```\n")
	u.do("motion full")
	assert.Contains(t, u.text(), "0 of ")
	u.click("Next step", "Next step")
	u.press("ArrowRight")
	assert.Contains(t, u.text(), "3 of ")
	u.click("@page/figure/0/previous-step")
	caption := u.player(0).Report.Caption
	assert.Contains(t, u.text(), "2 of ")
	u.click("More", "Full screen")
	require.NotNil(t, u.book.page.scene)
	assert.Equal(t, caption, u.player(0).Report.Caption)
}

func TestAHurriedFigureGoesOnFromItsNextStopButNotPastADecision(t *testing.T) {
	p := openBlock(t, "lesson: basics-replicas\nscene: takeover").player(0)
	p.Move(p.Report.Offer.Moves[0])
	p.Hurry()
	assert.Equal(t, "copied", p.Report.Stop)
	assert.False(t, p.Report.Playing)
	p.Move(p.Report.Offer.Moves[0])
	p.Hurry()
	assert.Equal(t, "down", p.Report.Stop)
	assert.True(t, p.Report.Playing)
}

func TestATalkStepsThroughItsSlideAndEscapeReturnsToThat(t *testing.T) {
	u := openBlock(t, "lesson: idempotence\nscene: number")
	u.press("F5")
	slide, p := u.text(), u.player(0)
	u.press("KeyS", "PageDown", "PageDown", "PageUp")
	require.True(t, p.HasOpenedSteps())
	assert.Equal(t, float32(1), p.Position())
	u.press("Escape")
	assert.Equal(t, slide, u.text())

	u.click("Step by step (S)")
	for range p.Report.Stops {
		u.press("PageDown")
	}
	assert.Equal(t, slide, u.text(), "the last step leads back to the slide")
}

func TestAGamesStepsKeepItsWidthAndItsSave(t *testing.T) {
	u, machine := playedMachine(t)
	before, width, saved := machine.Report, machine.Frame.W, fmt.Sprint(u.settings.Games)
	u.tabToPage("Why?")
	u.press("Enter", "ArrowLeft")
	require.True(t, machine.HasOpenedSteps())
	assert.Equal(t, float32(len(machine.Report.Stops)-2), machine.Position())
	assert.Equal(t, width, machine.Frame.W)
	assert.Equal(t, saved, fmt.Sprint(u.settings.Games))
	u.press("Escape")
	assert.Equal(t, before, machine.Report)
}

func TestOpenedStepsBringTheirButtonsIntoView(t *testing.T) {
	u, machine := playedMachine(t)
	p := u.book.page
	i := slices.IndexFunc(p.figures, func(f pageFigure) bool { return f.player == machine })
	const hidden = 100
	p.scroller.By(p.figures[i].box.Bottom() - p.scroller.Box.Bottom() - hidden)
	machine.ToggleSteps()
	u.dirty = true
	u.press("Shift", "Shift")
	assert.InDelta(t, p.scroller.Box.Bottom(), p.figures[i].box.Bottom(), 1)
}

func TestQuickPressesInAFigureAllCount(t *testing.T) {
	u := openChapter(t, "en/articles/replication/")
	p, look := u.player(0), u.figureLook(wideFigure)
	look.Reduced = false
	p.SetLook(look)
	p.ToggleSteps()
	for _, by := range []int{1, 1, 1, -1, -1, 1, 1, 1} {
		p.Step(by)
		p.Tick(time.Second / 20)
		require.True(t, p.Report.Playing)
	}
	assert.Equal(t, float32(4), p.ShownStep())
}
