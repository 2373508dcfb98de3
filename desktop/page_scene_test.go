package desktop

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/publish/article"
	"highwater/viz/app"
	"highwater/viz/draw"
)

const questionBlock = "lesson: basics-replicas\nscene: takeover\nask: guess"

// openBlock opens an article with one figure, which moves.
func openBlock(t *testing.T, block string) *user {
	post := tempFile(t, "post.md", "```highwater\n"+block+"\nlines: titles\n```\n")
	u := launch(t, Options{Lang: "en", Args: []string{post}})
	u.do("motion full")
	u.rereadPage()
	u.look()
	return u
}

func (u *user) makeFirstMove() { u.click(u.player(0).Report.Offer.Moves[0].Name) }

func TestAPredictionIsJudgedAfterThePictureHasShownIt(t *testing.T) {
	u := openBlock(t, questionBlock)
	assert.NotContains(t, u.text(), "PREDICT FIRST")
	u.makeFirstMove()
	u.makeFirstMove()
	assert.Equal(t, "down", u.player(0).Report.Stop)
	u.click(u.player(0).Quiz.Answers[0].Text)
	assert.NotContains(t, u.text(), "Not quite.")
	u.makeFirstMove()
	assert.Contains(t, u.text(), "Not quite. It cannot lead at once")
	u.click("A follower with its old log")
	assert.Contains(t, u.text(), "Correct.")
}

func TestAQuestionBelowTheWindowHoldsNothing(t *testing.T) {
	u := openBlock(t, questionBlock)
	u.size = draw.P(760, 460)
	u.makeFirstMove()
	u.makeFirstMove()
	assert.Equal(t, "moved", u.player(0).Report.Stop)
}

func TestACardKeepsTheResultThatHasBeenSeen(t *testing.T) {
	u := openBlock(t, "lesson: high-watermark\nscene: min-isr")
	values := u.player(0).Report.Control.Positions
	u.makeFirstMove()
	assert.NotContains(t, u.text(), values[1].Outcome)
	u.makeFirstMove()
	assert.NotContains(t, u.text(), values[0].Outcome)
	u.click(values[0].Label, "Undo")
	assert.Contains(t, u.text(), values[0].Outcome)
	assert.Contains(t, u.text(), values[1].Outcome)
}

func TestAHandleShowsTheThresholdThatItCrossesAndKeepsItsResult(t *testing.T) {
	u := openBlock(t, "lesson: deleted-comes-back\nscene: key-returns")
	assert.NotContains(t, u.text(), "25 h")
	rail := u.find(u.player(0).Report.Control.Label)
	u.Pointer(rail.X+1, rail.Mid().Y, app.PointerDown)
	assert.Contains(t, u.text(), "25 h")
	u.Pointer(rail.X+1, rail.Mid().Y, app.PointerUp)
	assert.False(t, u.player(0).Report.Playing)
	assert.Equal(t, "back", u.player(0).Report.Stop)
}

func TestTabReachesAMoveThatIsNotDrawnYet(t *testing.T) {
	u := openBlock(t, "lesson: transactions\nscene: atomic")
	move := u.player(0).Report.Offer.Moves[0].Name
	u.do("motion none")
	u.rereadPage()
	u.tabToPage(move)
}

func TestStepByStepOpensInItsAsideAndFullScreenLeadsBackToTheSameFigure(t *testing.T) {
	u := openChapter(t, "en/articles/producer/#delivery-timeout")
	index := slices.IndexFunc(u.book.page.doc.Figures,
		func(f *article.Figure) bool { return f.Aside == "delivery-timeout" })
	u.player(index).Scrub(1)
	u.dirty = true
	p, id := u.player(index), fmt.Sprint("@page/figure/", index)
	u.scrollTo("Step by step")
	figure := p.Report
	u.click(id+"/steps", "Next step")
	u.press("ArrowRight")
	assert.Equal(t, pageScreen, u.screen)
	assert.Equal(t, float32(2), p.Position())
	before := u.text()
	u.click(id+"/menu", "Full screen")
	assert.Equal(t, p.Report.Caption, u.player(0).Report.Caption)
	u.press("Escape", "Escape", "Escape") // for the steps, the focus and the full screen
	assert.Equal(t, before, u.text())
	u.click("Close")
	assert.Equal(t, figure, p.Report)

	before = u.text()
	u.click(id+"/menu", "Full screen")
	assert.Regexp(t, `\? · Highwater$`, u.Title())
	assert.Equal(t, p.Line(), u.player(0).Line())
	assert.Equal(t, p.Report.Stops, u.player(0).Report.Stops)
	u.player(0).Scrub(0)
	u.click("← Back to the text")
	assert.Equal(t, before, u.text())
}

func TestInALowWindowAQuestionComesFirstAndLabelsKeepTheirSize(t *testing.T) {
	const leastLabel = 12
	u := openBlock(t, "lesson: blocked-consumer\nscene: on-call\nask: guess")
	u.size = draw.P(1366, 650)
	answer := u.find(u.player(0).Quiz.Answers[0].Text)
	picture, frame := u.book.page.figures[0].box, u.player(0).Frame
	assert.Less(t, answer.Bottom(), picture.Y)
	for _, op := range frame.Ops {
		if op.Text != "" {
			assert.GreaterOrEqual(t, op.Px*picture.W/frame.W, float32(leastLabel), op.Text)
		}
	}
}

func TestAPredictionIsJudgedBeforeAMoveChangesItsAnswer(t *testing.T) {
	u := openBlock(t, "lesson: blocked-consumer\nscene: on-call\nask: guess")
	u.click(u.player(0).Quiz.Answers[0].Text)
	assert.False(t, u.player(0).Quiz.Shown[0])
	u.makeFirstMove()
	assert.True(t, u.player(0).Quiz.Shown[0])
	assert.NotEmpty(t, u.player(0).Report.Offer.Moves)
}
