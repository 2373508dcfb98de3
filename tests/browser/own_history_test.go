//go:build full

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const (
	markedUpTitle = "<img id=planted> *two* values?"
	markedUpLines = "# " + markedUpTitle + "\ncluster brokers=1\n" +
		"topic prices cleanup.policy=compact max.compaction.lag.ms=1\nproducer app\n" +
		"produce app prices records=(<s>=1)\nproduce app prices records=(<s>=2)"
	historyLines = `document.querySelector("#history textarea").value`
	keepCopies   = `Object.defineProperty(navigator, "clipboard",
		{ value: { writeText: async (text) => { window.copied = text; } } });`
)

func (p *tab) pasteIntoConsole(text string) {
	p.do(fmt.Sprintf(`{ const clipboardData = new DataTransfer();
		clipboardData.setData("text", %q);
		line.dispatchEvent(new ClipboardEvent("paste",
			{ clipboardData, cancelable: true })); }`, text))
}

func (p *tab) runHistory(text string) {
	p.writeLines(text)
	p.click("#history-run")
}

// share opens a tab of the sandbox's Share dialog.
func (p *tab) share(tab string) {
	p.click("#history-share")
	p.click("#share-dialog [data-id=" + tab + "]")
}

func (p *tab) copiedBy(button string) string {
	p.do("window.copied = ''")
	p.click(button)
	p.await("the copy", "window.copied")
	return eval[string](p, "window.copied")
}

func TestAHistoryIsPastedEditedSharedAndReopened(t *testing.T) {
	p := newTab(t, setup{before: keepCopies}).open("en/sandbox/")
	p.pasteIntoConsole("kill b1\nwiat\nkill b3")
	p.await("the first error", `highwater.last.console.line === "wiat" && highwater.last.canUndo`)
	p.pasteIntoConsole("```\n" + markedUpLines + "\n```")
	p.awaitText("#title", markedUpTitle)
	p.click("#offers [data-id=records]")
	p.awaitText("#fates table", "<s>=1")
	p.click("#steps-next")
	p.await("the step's line", `document.querySelector("#history .current")?.textContent
		.includes("<s>=1")`)

	said := p.text("#steps-said")
	p.runHistory(markedUpLines + "\nwiat 1m")
	p.awaitText("#history-errors", "Line 7")
	assertValue(p, markedUpLines+"\nwiat 1m", historyLines)
	p.assertText(said, "#steps-said")
	p.look("history-error")
	p.axeInBothThemes("a history with an error")

	const ending = "\nwait 1m\n# <s>Roll</s> it."
	p.runHistory(markedUpLines + ending)
	p.say("steps follow=<s>=1", "steps to=2")
	p.await("the step", "highwater.last.turn.at === 2")
	p.assertText("", "#history-errors")
	said = p.text("#steps-said")
	p.share("link")
	link := p.copiedBy("#share-dialog [data-id=copy]")
	p.click("#share-dialog [data-id=thread]")
	markdown := p.copiedBy("#share-dialog [data-id=copy]")
	assert.Contains(t, markdown, `\<img id=planted\> \*two\*`)
	assert.Contains(t, markdown, "("+link+")")
	p.click("#share-dialog [data-id=image]")
	const imageHeight = `document.querySelector("#share-dialog img")?.naturalHeight`
	p.await("the image", imageHeight)
	short := eval[int](p, imageHeight)
	assert.Less(t, short, 2*900, "one screen, at twice the resolution")
	p.do(`{ const list = document.querySelector("#share-dialog select");
		list.value = "steps:";
		list.dispatchEvent(new Event("change")); }`)
	p.await("the image with the steps", fmt.Sprint(imageHeight, " > ", short))

	phone := newTab(t, setup{w: 390, h: 844, scale: 1}).
		openAsItIs(strings.TrimPrefix(link, siteURL))
	phone.awaitText("#steps-said", said)
	phone.assertText(markedUpTitle, "#title")
	phone.click("#history-toggle")
	phone.assertVisible("#history-credit")
	assert.Contains(t, eval[string](phone, `document.getElementById("history-credit").textContent`),
		"not part of the Highwater book")
	assertValue(phone, markedUpLines+ending, historyLines)
	assert.Contains(t, phone.text("#history-remarks"), ": <s>Roll</s> it.")
	assertValue(phone, 0, `document.querySelectorAll("#planted, s").length`)
	phone.look("history-phone")
}

func TestTheBoxOpensAComplaintsSymptomsAndAHistory(t *testing.T) {
	p := openBox(t)
	p.fillBox("my consumer keeps rebalancing")
	p.press(kb.Enter)
	p.await("the symptoms", `location.hash.includes("ask=rebalances")`)
	p.click(".answer-back")
	p.await("the front page", `document.getElementById("setup").hidden`)
	p.fillBox(markedUpLines + "\nwiat 1m")
	p.press(kb.Enter)
	p.await("the error", `window.highwater?.last?.history &&
		document.getElementById("history-errors").textContent.includes("Line 7")`)
	p.runHistory(markedUpLines)
	p.awaitText("#title", markedUpTitle)
}
