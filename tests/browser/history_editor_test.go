//go:build full

package browser

import (
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"highwater/book/migrate"
	"highwater/tests/support/released"
	"highwater/text/packed"
)

const (
	refusedDraft = "# My question\ncluster brokers=2\ntopic orders\nproducer shop\nwiat 1m"
	offeredWords = `[...document.querySelectorAll("#history-words button")]
		.map((button) => button.textContent)`
)

// openEditor forgets the drafts of other tests, whose tabs share the browser's storage.
func openEditor(t *testing.T, s setup) *tab {
	s.before = `if (origin !== "null" && !sessionStorage.isCleared) {
		for (const key in localStorage) if (key.includes("draft")) delete localStorage[key];
		sessionStorage.isCleared = true;
	}` + s.before
	return openHistory(t, s)
}

func (p *tab) writeLines(text string) {
	if !p.visible("#history textarea") {
		p.click("#history-toggle")
	}
	p.click("#history textarea")
	p.do("document.activeElement.select()")
	p.typeText(text)
}

func (p *tab) awaitLines(text string) {
	p.t.Helper()
	p.await(text, historyLines+" === "+strconv.Quote(text)+" && "+loaded)
}

// chooseLines picks an example or a draft, by a selector of its option.
func (p *tab) chooseLines(option string) {
	p.do(`{ const list = document.getElementById("history-examples");
		list.querySelector(` + strconv.Quote(option) + `).selected = true;
		list.dispatchEvent(new Event("change")); }`)
}

func (p *tab) reloadEditor() {
	p.leave("window.highwater = undefined; location.reload()")
	p.await("the page", loaded)
}

// pressWithControl takes a key's letter in the layout, and its position.
func (p *tab) pressWithControl(letter, code string) {
	call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: kb.KeyDown, Key: letter,
		Code: code, Modifiers: int64(chromedp.ModifierCtrl)})
}

func (p *tab) undo() { p.pressWithControl("z", "KeyZ") }

func TestUndoReturnsALongHistoryFromItsOffersAndGoesNoFurther(t *testing.T) {
	p := openEditor(t, setup{})
	example := eval[string](p, historyLines)
	long := "cluster\nwiat 1s\n" + strings.Repeat("# "+strings.Repeat("long ", 20)+"\n", 100) +
		"wiat 2s"
	p.runHistory(long)
	p.awaitText("#history-errors", "Line 103")
	p.click("#history-errors .all-offers")
	p.await("the run", `highwater.last.history.text.endsWith("wait 2s")`)
	p.do(`document.querySelector("#history textarea").focus()`)
	for _, want := range []string{long, example, example} {
		p.undo()
		assertValue(p, want, historyLines)
	}
	p.pressWithControl("y", "KeyY")
	assertValue(p, long, historyLines)
	p.atRest()
	p.reloadEditor()
	p.awaitLines(long)
}

func TestUndoFollowsTheLayoutAndTheBrowsersMenu(t *testing.T) {
	p := openEditor(t, setup{})
	p.writeLines("wait ")
	for layout, undo := range map[string]func(){
		"French":  func() { p.pressWithControl("z", "KeyW") },
		"German":  func() { p.pressWithControl("z", "KeyY") },
		"Russian": func() { p.pressWithControl("я", "KeyZ") },
		"menu":    func() { p.do(`document.execCommand("undo")`) },
	} {
		p.press("10s")
		undo()
		assertValue(p, "wait ", historyLines, layout)
	}
}

func TestTwoTabsOnOneDraftKeepBothTexts(t *testing.T) {
	const begun = "# Shared\ncluster"
	first := openEditor(t, setup{})
	first.writeLines(begun)
	second := openHistory(t, setup{})
	second.click("#history-back")
	second.await("the run", "highwater.last.history.text === "+strconv.Quote(begun))
	second.writeLines("# Second")
	second.awaitText("#history-examples", "Shared") // the first tab has saved it again

	call(first, page.BringToFront, cdp.Empty{})
	first.writeLines("# First")
	first.reloadEditor()
	first.awaitLines("# First")
	call(second, page.BringToFront, cdp.Empty{})
	second.reloadEditor()
	second.awaitLines("# Second")
}

func TestATabThatHasMissedAnothersChangeDoesNotOverwriteIt(t *testing.T) {
	const stored = `Object.keys(localStorage).filter((key) => key.includes("draft"))`
	p := openEditor(t, setup{})
	for _, own := range []string{"# Mine again", " "} {
		p.writeLines("# Mine")
		p.do(stored + `.forEach((key) => localStorage[key] = "1 # Theirs")`)
		theirs := eval[[]string](p, stored)
		p.writeLines(own)
		for _, key := range theirs {
			assertValue(p, "1 # Theirs", "localStorage["+strconv.Quote(key)+"]", own)
		}
	}
}

func TestAReleasedDraftOpens(t *testing.T) {
	for _, dir := range []string{released.Dir3ed2c29a, released.Dir63d0f311} {
		for key, value := range released.ReadBrowser(t, dir).LocalStorage {
			t.Run(key, func(t *testing.T) { // an open tab would save its own draft again
				p := openEditor(t, setup{before: "if (origin !== 'null') localStorage[" +
					strconv.Quote(key) + "] ??= " + strconv.Quote(value)})
				_, text, _ := strings.Cut(value, " ")
				text = migrate.History(text)
				title, _, _ := strings.Cut(strings.TrimPrefix(text, "# "), "\n")
				p.click("#history-back")
				p.awaitLines(text)
				p.awaitText("#title", title)
				assertValue(p, strings.TrimSpace(text), "highwater.last.history.text")
			})
		}
	}
}

func TestTheTypedTextOfAChallengeSurvivesUndoAReloadAndItsDraft(t *testing.T) {
	p := openEditor(t, setup{})
	p.open("en/sandbox/#lesson=sandbox&variant=challenge-loss")
	p.await("the challenge", loaded+` && highwater.last.variant === "challenge-loss"`)
	p.click("#history textarea") // which stops the clock
	p.await("a pause", "!highwater.last.playing")
	start := status[string](p, "history.text")
	first := start + "\n# why\nkill b2"
	for _, text := range []string{first, start + "\nkill b3"} {
		p.writeLines(text)
		p.click("#history-run")
		p.await("the edit", "highwater.last.history.text === "+strconv.Quote(text))
	}
	p.click(`#history [data-id="undo"]`)
	p.awaitLines(first)

	p.chooseLines("option:nth-child(3)")
	p.await("the example", `highwater.last.history.text.includes("goal compacted")`)
	p.click("#history-back")
	p.awaitLines(first)
	p.await("the draft's goal", "highwater.last.goals?.length === 1")

	p.await("the address", "location.hash === highwater.last.link")
	p.reloadEditor()
	p.awaitLines(first)
	assertValue(p, "lose", "highwater.last.goals[0].id")
}

func TestADraftSurvivesAReloadAnExampleBackAndALink(t *testing.T) {
	p := openEditor(t, setup{})
	example := status[string](p, "history.examples[1].text.trim()")
	p.writeLines(refusedDraft)
	p.reloadEditor()
	p.awaitLines(refusedDraft)
	p.awaitText("#history-result", "Press Run")
	p.click("#history-run")
	p.awaitText("#history-errors", "Line 5")

	p.chooseLines("option:nth-child(3)")
	p.await("the example", "highwater.last.history.text === "+strconv.Quote(example))
	p.awaitText("#history-back", "My question")
	p.leave("history.back()")
	p.awaitLines(refusedDraft)

	p.chooseLines("option:nth-child(3)")
	p.writeLines("# An example, edited")
	p.chooseLines("[data-draft]")
	p.awaitLines(refusedDraft)
	p.click("#history textarea")
	p.undo()
	assertValue(p, refusedDraft, historyLines, "Ctrl+Z stays within one draft")

	const others = "# Somebody's\ncluster brokers=1\ntopic t"
	p.open("en/open/#lesson=lines&history=" + packed.Pack(others)).awaitLines(others)
	p.awaitText("#history-examples", "An example, edited")
	p.click("#history-back")
	p.awaitLines(refusedDraft)
	p.awaitText("#history-errors", "Line 5")
}

func TestADraftThatCannotBeStoredSaysSoAndSurvivesAnExample(t *testing.T) {
	for name, storage := range map[string]string{
		"full": `Storage.prototype.setItem = () => { throw new Error("full"); };`,
		"absent": `Object.defineProperty(window, "localStorage",
			{ get() { throw new Error("denied"); } });`,
	} {
		t.Run(name, func(t *testing.T) {
			p := openEditor(t, setup{before: storage})
			p.writeLines(refusedDraft)
			p.assertVisible("#history-unstored")
			assertValue(p, false, `dispatchEvent(new Event("beforeunload", { cancelable: true }))`,
				"the browser is to ask before it leaves")
			p.chooseLines("option:nth-child(3)")
			p.click("#history-back")
			p.awaitLines(refusedDraft)
		})
	}
}

func TestTheProgressOfLongLinesTakesTheFocusWithoutPlayingThemAgain(t *testing.T) {
	p := openEditor(t, setup{})
	p.writeLines("# Long\ncluster\ntopic t\nproducer p\ntraffic p t every=1s\nclock 30m")
	p.do(`document.activeElement.dispatchEvent(
		new KeyboardEvent("keydown", { key: "Enter", ctrlKey: true }))`)
	p.await("the run", `highwater.last.title === "Long"`)
	assertValue(p, false, `document.getElementById("history-wait").open`)
}

func TestTheEditorShowsALinesFormAndCompletesIt(t *testing.T) {
	p := openEditor(t, setup{})
	const begun = "cluster\ntopic orders\nproducer shop\n"
	p.writeLines(begun)
	p.press("produce s")
	p.awaitText("#history-form", "produce CLIENT TOPIC")
	p.awaitText("#live", "Tab completes it to shop")
	p.press(kb.Tab)
	assertValue(p, begun+"produce shop ", historyLines)
	p.undo()
	assertValue(p, begun+"produce s", historyLines)

	p.writeLines(begun + "txn shop ")
	assertValue(p, []string{"init", "begin", "offsets", "commit", "abort"}, offeredWords)
	p.axeInBothThemes("the editor's suggestions")
	p.press(kb.Tab + kb.ArrowRight + kb.Enter + kb.Enter + "wai" + kb.Enter)
	assertValue(p, begun+"txn shop begin \nwai\n", historyLines, "Enter is never taken")
	p.press("wai" + kb.Escape + kb.Tab + kb.Tab)
	assertValue(p, "DIV", "document.activeElement.tagName", "Tab is no trap")

	p.writeLines("wait")
	about := p.text("#history-form p")
	p.say("lang ru")
	p.await("the Russian help", `document.querySelector("#history-form p").textContent !== `+
		strconv.Quote(about))
}

func TestAPhoneCompletesAWordShowsANoteAndTakesItsOffer(t *testing.T) {
	p := openEditor(t, setup{w: 390, h: 844, touch: true})
	p.writeLines("cluster\ntopi")
	p.click("#history-words button")
	assertValue(p, "TEXTAREA", "document.activeElement.tagName", "the keyboard stays")
	p.typeText("a\nkill b1")
	p.click("#history-run")
	p.awaitText("#history-notes code", "wait 15s")
	p.assertHidden("#history textarea")
	p.assertOnScreen("#history-notes button")
	p.axeInBothThemes("a note under folded lines")

	p.click("#history-notes button")
	p.await("the run", `highwater.last.history.text === "cluster\ntopic a\nkill b1\nwait 15s"`)
	p.click("#history-toggle")
	p.click("#history textarea")
	p.undo()
	assertValue(p, "cluster\ntopic a\nkill b1", historyLines)
}

func TestAnOfferFollowsItsLineThroughEdits(t *testing.T) {
	p := openEditor(t, setup{})
	p.runHistory("cluster\nwiat 1m\ntopic t")
	p.awaitText("#history-errors code", "wait 1m")
	p.writeLines("cluster\nwiat 2m")
	assertValue(p, 0, `document.querySelectorAll(".offer").length`, "its line has changed")
	p.writeLines("# Title\ncluster\nwiat 1m\ntopic t")
	p.awaitText("#history-errors", "Line 3")
	p.click("#history-errors button")
	p.awaitText("#title", "Title")
	assertValue(p, "# Title\ncluster\nwait 1m\ntopic t", historyLines)
	p.assertText("", "#history-errors")
}

func TestOnePressTakesAllOffers(t *testing.T) {
	p := openEditor(t, setup{})
	p.runHistory("cluster\nproducer p\nproduce p t a=1\nconsume c t\nsleep 1s")
	p.awaitText("#history-errors", "Line 5")
	p.click("#history-errors .all-offers")
	p.awaitLines("cluster\nproducer p\nproduce p t records=(a=1)\nconsume c t\nwait 1s")
	p.await("the run", `highwater.last.history.text.endsWith("wait 1s")`)
	p.assertText("", "#history-errors")
}
