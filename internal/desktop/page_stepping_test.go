package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFigureIsSteppedByItsButtonsAndKeysAndOpensItsStepInTheLesson(t *testing.T) {
	u, _ := openPost(t, "```highwater\nlesson: idempotence\nscene: number\nsteps: on\n```\n")
	u.do("motion full")
	assert.Contains(t, u.text(), "0 of ")
	u.click("Next step", "Next step")
	u.press("ArrowRight")
	assert.Contains(t, u.text(), "3 of ")
	u.click("@page/figure/0/previous-step")
	caption := u.player(0).Report.Caption
	assert.Contains(t, u.text(), "2 of ")
	u.click("@page/figure/0/menu", "Open this step in the lesson")
	require.NotNil(t, u.session.Status().Turn)
	assert.Equal(t, caption, u.session.Status().Caption)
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
