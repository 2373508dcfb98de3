//go:build full

package browser

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// collectAnnouncements keeps them all, since each replaces the one before.
func (p *tab) collectAnnouncements() {
	p.do(`window.announced = "";
		new MutationObserver(() => { announced += live.textContent.replace(/\s/g, " "); })
			.observe(live, { childList: true })`)
}

func (p *tab) awaitAnnounced(text string) {
	require.NotEmpty(p.t, text)
	p.await("the announcement of "+text, fmt.Sprintf(`announced.includes(%q)`, text))
}

func (p *tab) pressOn(selector string) {
	p.do(fmt.Sprintf(`document.querySelector(%q).focus()`, selector))
	p.press(kb.Enter)
}

func (p *tab) focusedID() string { return eval[string](p, "document.activeElement.id") }

func TestALessonIsAnnouncedAndKeepsTheFocus(t *testing.T) {
	p := warm(t, setup{w: 1366, h: 650}, "en/deleted-comes-back/#at=setting&motion=none")
	p.atRest()
	p.collectAnnouncements()
	words := func(marks ...string) string { return wordsOf(t, "deleted-comes-back", marks...) }
	for _, announcement := range []string{words("say at=deleted", "en:"),
		words("say at=first-pass", "en:"),
		words("say at=forgotten", "en:"),
		words("ask at=guess", "en:")} {
		p.pressOn("#buttons .next")
		p.awaitAnnounced(announcement)
	}
	answer := eval[string](p, `highwater.last.question.answers[0].text.replace(/\s/g, " ")`)
	p.awaitAnnounced("1: " + answer + ". 2:")
	p.pressOn("#question .pills button")
	p.awaitAnnounced(words("say at=hole", "en:"))
	assert.Equal(t, "verdict", p.focusedID())

	p.pressOn("#buttons .next")
	p.awaitAnnounced("Not quite. Your answer: “" + answer + "”.")
	p.awaitAnnounced("Outcome: alice = 100")
	p.awaitAnnounced("There is a slider here")
	p.do(`document.getElementById("slider-range").focus()`)
	p.press(kb.Home)
	p.awaitAnnounced("Outcome: " + words("outcome key-value", "tone=good", "en:"))

	p.pressOn("#buttons .next")
	p.awaitAnnounced(words("\nsandbox ", "\nen:"))
	assert.Equal(t, "caption", p.focusedID(), "Next has gone")
	p.do(`announced = ""`)
	p.pressOn("#goals button")
	p.await("the hint", `highwater.last.goals[0].hint`)
	p.awaitAnnounced(eval[string](p, `highwater.last.goals[0].hint.split(/[^a-z ]/i)[0]`))
	p.say("do stop b2")
	p.awaitAnnounced("You ran stop b2")
	p.say("undo")
	p.awaitAnnounced("Undone.")
}

func TestAMoveIsAnnouncedOnceWhenItHasPlayed(t *testing.T) {
	p := warm(t, setup{w: 1366, h: 650}, "en/deleted-comes-back/#at=free&motion=full")
	p.atRest()
	p.afterTimers(time.Second) // the goal has been announced
	p.do(`window.said = [];
		new MutationObserver(() => said.push(live.textContent)).observe(live, { childList: true })`)
	p.pressOn("#task-actions button")
	p.await("the result", `said.some((text) => text.includes("That did not work"))`)
	p.afterTimers(time.Second)
	assertValue(p, 1, "said.length")
	assertValue(p, "task-action-1", "document.activeElement.dataset.key")
}

func TestADigitAnswersTheQuestion(t *testing.T) {
	p := warm(t, setup{w: 1366, h: 650}, "en/deleted-comes-back/#at=guess&motion=none")
	p.atRest()
	p.do(`document.getElementById("stage").focus()`)
	second := status[string](p, "question.answers[1].text")
	p.press("2")
	p.await("the answer", fmt.Sprintf("highwater.last.verdict?.includes(%q)", second))
}

func TestAnIncidentAnnouncesItsHeadlineAndFocusesTheComparison(t *testing.T) {
	p := warm(t, setup{w: 1440, h: 900}, "en/sandbox/#motion=none")
	p.collectAnnouncements()
	p.say("pause", "kill b1", "kill b2", "wait 20s")
	p.await("the outcome", `highwater.last.incident.outcome?.headline`)
	p.awaitAnnounced(eval[string](p,
		`highwater.last.incident.outcome.headline.replace(/\s/g, " ").replace(/\d.*/, "")`))
	p.showMore()
	p.say("why settings")
	p.await("a setting", `document.querySelector("#again-choices button")`)
	p.pressOn("#again-choices button")
	p.await("the focus", `document.activeElement.matches("[data-comparing] #now *")`)
}

func TestEnterOnATermOpensNoMenu(t *testing.T) {
	p := warm(t, setup{w: 1440, h: 900}, "en/deleted-comes-back/#at=first-pass&motion=none")
	p.atRest()
	p.pressOn(".term")
	p.afterFrames(2)
	assertValue(p, true, `!highwater.last.menu && document.activeElement.matches(".term")`)
}
