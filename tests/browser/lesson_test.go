//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestTheStageTakesTheScreen: two thirds of a large screen are the picture's, and the sentence
// under it can be read from the back row.
func TestTheStageTakesTheScreen(t *testing.T) {
	p := warm(t, setup{}, "en/compaction/#at=pass")
	p.atRest()
	p.look("full")
	b := p.box("#stage")
	assert.Greater(t, b.W*b.H, 1440*900*2/3.0)
	assertValue(p, "20px",
		`getComputedStyle(document.getElementById("caption")).fontSize`)
	assertValue(p, false, `document.getElementById("drawer").checkVisibility()`)
	p.experiment().click("#more")
	p.await("the tables", `document.getElementById("tables").checkVisibility()`)
	p.look("drawer")
	assert.Zero(t, eval[int](p, `document.querySelectorAll("#tables details[open]").length`))
}

// TestSoftwareGL: where WebGL is computed by the processor the picture is a document, which costs
// half as much; nothing is missing, so nothing is said about it. It rests like the canvas does.
func TestSoftwareGL(t *testing.T) {
	p := warm(t, setup{}, lesson)
	p.atRest()
	require.False(t, eval[bool](p, `!!document.querySelector("canvas")`))
	require.Contains(t, p.text("#still"), "alice")
	assertValue(p, true, `document.getElementById("notice").hidden`)
	p.assertIdle()
	turns := eval[int](p, "highwater.turns()")
	p.say("next")
	p.atRest()
	assert.Greater(t, eval[int](p, "highwater.turns()"), turns)
}

// TestTheListOfKeys: "?" shows keys and what they do, in words.
func TestTheListOfKeys(t *testing.T) {
	p := common(t)
	p.fromMenu("[data-opens=help]")
	p.await("the list", `document.querySelectorAll("#keys dt").length > 10`)
	said := eval[string](p, `document.getElementById("keys").textContent`)
	assert.NotContains(t, said, "[object")
	assert.Contains(t, said, "PgDn")
	p.press(kb.Escape)
}

// TestSpacePlays: also after a click on a button, which keeps the focus; by the keyboard alone the
// space bar presses what has it.
func TestSpacePlays(t *testing.T) {
	p := common(t).experiment()
	p.say("seek stop=before")
	p.atRest()
	p.click("#buttons .prev")
	p.atRest()
	step := status[int](p, "step")
	p.press(" ")
	p.await("playing", "highwater.last.playing")
	p.press(" ")
	p.atRest()
	assert.GreaterOrEqual(t, status[int](p, "step"), step, "not one more step back")

	p.say("end")
	p.atRest()
	stop := status[int](p, "stopIndex")
	p.do(`document.querySelector("#buttons .next").focus()`)
	p.press(tabKey)
	p.do(`document.querySelector("#buttons .prev").focus()`)
	p.press(" ")
	p.await("a stop back", fmt.Sprint("highwater.last.stopIndex < ", stop))
}

// TestAnAnswer: it plays on, with its verdict in sight. Back at the question, it is marked by more
// than colour, and what explains it can be read whole.
func TestAnAnswer(t *testing.T) {
	for _, z := range []setup{{}, {w: 390, h: 844, scale: 1, touch: true},
		{w: 760, h: 460}} {
		p := warm(t, z, "ru/tombstone-calendar/#at=trigger")
		p.atRest()
		name := fmt.Sprintf("%dx%d", z.w, z.h)
		seen := `(() => {
			const r = document.querySelector("#question .card").getBoundingClientRect();
			const t = document.getElementById("transport").getBoundingClientRect();
			return r.top >= 0 && r.bottom <= t.top + 1;
		})()`
		p.look("ask-" + name)
		assertValue(p, true, seen, "%s: the question is in sight", name)
		p.do(`document.querySelector("#question .pills button").click()`)
		p.await("the next stop", `highwater.last.stop !== "trigger" && !highwater.last.playing`)
		p.assertOnScreen("#verdict")
		assert.NotEmpty(t, p.text("#verdict"))
		p.say("seek stop=trigger")
		p.await("the answer", "highwater.last.question?.answered")
		p.look("answer-" + name)
		assertValue(p, true, seen, "%s: the answer is in sight", name)
		assert.Contains(t, eval[string](p, `getComputedStyle(
			document.querySelector("#question .right"), "::before").content`), "✓")
		assertValue(p, true, `(() => {
			const c = document.getElementById("caption");
			const t = document.getElementById("transport").getBoundingClientRect();
			const { answers, reveal } = highwater.last.question;
			const { reply } = answers.find((a) => a.chosen);
			return reply !== "" && c.textContent.replace("\n", "") ===
				(reply + reveal).replace(/[\x60*]/g, "") &&
				c.getBoundingClientRect().bottom <= t.top;
		})()`, "%s: the explanation is in sight", name)
		p.await("the announcement", `document.getElementById("live").textContent.length > 30`)
		p.click("#buttons .next")
		p.await("the way on", "!highwater.last.question")
	}
}

// TestFocusStays: a part of the page that is written anew gives the focus back to the very control
// that had it, also where several say the same; a table stays as the reader left it.
func TestFocusStays(t *testing.T) {
	p := common(t)
	p.say("seek stop=pass")
	p.atRest()
	p.drawer(true)
	// The next status arrives before the table's toggle event, as it can on a busy machine.
	name := eval[string](p, `(() => {
		document.querySelector("#tables summary").click();
		const file = [...document.querySelectorAll("#tables .files button")]
			.find((b) => b.textContent.endsWith(".log"));
		file.focus();
		highwater.say("select accounts-0/b1/3");
		highwater.host.status(programFunctions.status());
		return file.textContent;
	})()`)
	p.say("select accounts-0/b1/8.log")
	p.await("the files marked", `document.querySelector("#tables .files [aria-pressed=true]")`)
	assertValue(p, name, "document.activeElement.textContent")
	p.click("#tables summary")
	p.await("closed", `!document.querySelector("#tables details").open`)
	p.say("back")
	p.atRest()
	assertValue(p, false, `document.querySelector("#tables details").open`)
	assertValue(p, "SUMMARY", "document.activeElement.tagName")
}

// TestFewStopsForTheKeyboard: the transport comes soon after the picture, and the whole page is
// walked in a breath, tables and transcript included.
func TestFewStopsForTheKeyboard(t *testing.T) {
	p := common(t)
	p.say("seek stop=pass")
	p.atRest()
	tabs := `[...document.querySelectorAll("a[href], button, select, input, summary, [tabindex]")]
		.filter((e) => e.tabIndex >= 0 && !e.disabled && e.checkVisibility())`
	assert.Less(t, eval[int](p, tabs+".length"), 40)
	assert.Less(t, eval[int](p, tabs+`.findIndex((e) => e.closest("#transport"))`), 16)
	p.drawer(true)
	assert.Less(t, eval[int](p, tabs+".length"), 48)
}

// flaws is what a checker of accessibility finds first: controls and images without a name, ids
// that are not unique, references to nothing, empty headings of tables, small targets.
const flaws = `(() => {
	const wrong = [];
	const seen = (e) => e.checkVisibility() && !e.closest("[aria-hidden=true]");
	const name = (e) => (e.getAttribute("aria-label") || e.labels?.[0]?.textContent ||
		document.getElementById(e.getAttribute("aria-labelledby") ?? "")?.textContent ||
		e.alt || e.textContent).trim();
	const named = "button, a, summary, select, input, img, h1, h2, th";
	for (const e of document.querySelectorAll(named)) {
		if (seen(e) && !name(e)) wrong.push("no name: " + e.outerHTML.slice(0, 80));
	}
	const ids = [...document.querySelectorAll("[id]")].map((e) => e.id);
	wrong.push(...ids.filter((id, i) => ids.indexOf(id) < i).map((id) => "twice: " + id));
	for (const a of ["aria-controls", "aria-labelledby", "aria-describedby"]) {
		for (const e of document.querySelectorAll("[" + a + "]")) {
			const id = e.getAttribute(a);
			if (seen(e) && !ids.includes(id)) wrong.push(a + " of nothing: " + id);
		}
	}
	for (const e of document.querySelectorAll("button, select, summary, a")) {
		if (e.closest("#task-actions")) e.focus(); // only that shows them
		const r = e.getBoundingClientRect();
		if (seen(e) && !e.closest(".chain") && (r.width < 23.5 || r.height < 23.5)) {
			wrong.push("small: " + e.outerHTML.slice(0, 80));
		}
	}
	return wrong;
})()`

// TestNoFlaws looks at a lesson of every kind, with everything open.
func TestNoFlaws(t *testing.T) {
	p := common(t)
	for _, at := range [][2]string{{"compaction", "pass"}, {"lost-response", "sent"},
		{"deleted-comes-back", "back"}, {"segments", "guess"}} {
		p.say("lesson " + at[0])
		p.say("seek stop=" + at[1])
		p.atRest()
		assert.Empty(t, eval[[]string](p, flaws), at)
		p.drawer(true)
		p.openTables()
		assert.Empty(t, eval[[]string](p, flaws), at)
	}
}

// TestForcedColours: the signs on buttons have the colour of text, which the system chooses.
func TestForcedColours(t *testing.T) {
	// Chromium keeps some forced colours after the emulation ends, so the warm tab will not do.
	p := newTab(t, setup{media: map[string]string{"forced-colors": "active"}}).open(lesson)
	p.experiment().atRest()
	p.look("forced")
	assertValue(p, true, `(() => {
		const b = document.querySelector("#buttons .play");
		const fill = getComputedStyle(b.querySelector("svg")).fill;
		return fill === getComputedStyle(b).color && fill !== getComputedStyle(b).backgroundColor;
	})()`)
}

func TestAnAddressThatIsStillToBeWrittenDoesNotUndoALink(t *testing.T) {
	p := newTab(t, setup{}).open(lesson)
	p.atRest()
	p.do(`window.timers = [];
		window.realTimeout = setTimeout;
		window.setTimeout = (run, ms) => ms > 100 ? -timers.push(run) : realTimeout(run, ms)`)
	p.say("seek stop=pass")
	p.await("the stop", `highwater.last.stop === "pass" && timers.length > 0`)
	// The timers longer than a frame fire between the two events that tell the page of a link.
	p.do(`window.setTimeout = realTimeout;
		addEventListener("popstate", () => timers.forEach((run) => run()));
		addEventListener("hashchange", () => { window.followed = true; });
		location.hash = "#lesson=compaction&at=second&ui=player"`)
	p.await("the link", "window.followed === true")
	p.afterFrames(2)
	p.atRest()
	assertStatus(p, "second", "stop")
}

func TestAnotherLessonHasItsOwnAddress(t *testing.T) {
	p := newTab(t, setup{}).open(lesson)
	p.atRest()
	p.say("lesson tiers")
	p.await("its address", `location.pathname === "/ru/tiers/"`)
	p.leave("history.back()")
	p.await("the lesson before", `highwater.last.lesson === "compaction"`)
	p.atRest()
	assertValue(p, "/ru/compaction/", "location.pathname")
}

// TestWordsAndPicture: a word that names a thing makes it shine, and the thing under the pointer
// marks the word.
func TestWordsAndPicture(t *testing.T) {
	p := warm(t, setup{}, "ru/deleted-comes-back/#at=back")
	p.atRest()
	p.look("replicas")
	word := `document.querySelector("#caption .names").textContent`
	require.Equal(t, "alice", eval[string](p, word))
	s, stage := mirror(t, "lesson deleted-comes-back", "seek stop=back"), p.box("#stage")
	for _, h := range s.Frame(float32(stage.W), float32(stage.H)).Hits {
		if m := h.Box.Mid(); h.Line == "select accounts-0/b3/0" {
			p.mouse(input.DispatchMouseEventTypeMouseMoved, stage.X+float64(m.X),
				stage.Y+float64(m.Y), 0)
		}
	}
	p.await("the word", `document.querySelector("#caption .lit")?.textContent === "alice"`)
	plain := status[int](p, "v")
	b := p.box("#caption .names")
	x, y := b.mid()
	p.mouse(input.DispatchMouseEventTypeMouseMoved, x, y, 0)
	p.await("the picture", fmt.Sprintf("highwater.last.v > %d", plain))
}
