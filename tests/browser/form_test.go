package browser

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// forms are the sizes that the page must suit, and the form it takes there.
var forms = []struct {
	w, h  int
	touch bool
	form  string
}{
	{1440, 900, false, "full"},
	{900, 600, false, "full"},
	{3840, 2160, false, "full"},
	{760, 460, false, "figure"},
	{760, 1000, false, "stack"},
	{390, 844, true, "stack"},
	{320, 480, true, "figure"},
	{844, 390, true, "figure"},
}

// overlaps lists, in words, what is wrong with the boxes of the document: parts of the page that
// cover each other, text that is cut or too small, things to press that are too small for a
// finger or out of reach.
const overlaps = `(() => {
	const wrong = [];
	const name = (e) => e.id || e.className || e.tagName + " " + e.textContent.slice(0, 20);
	const seen = (e) => e.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
		e.getBoundingClientRect().width > 1 && !e.closest(".unseen, [aria-hidden=true], noscript");
	const page = document.scrollingElement;
	if (page.scrollWidth > innerWidth) wrong.push("the page scrolls sideways");
	const form = document.documentElement.dataset.form;
	if (form !== "stack" && page.scrollHeight > innerHeight) wrong.push("the page scrolls");

	const rect = (e) => e.getBoundingClientRect();
	const apart = (a, b) => a.right <= b.left + .5 || b.right <= a.left + .5 ||
		a.bottom <= b.top + .5 || b.bottom <= a.top + .5;
	// What is longer than its room scrolls in it, and covers nothing.
	const now = document.getElementById("now");
	const shown = (e) => {
		const r = rect(e), n = rect(now);
		return n.height && now.contains(e) ? { left: r.left, right: r.right,
			top: Math.max(r.top, n.top), bottom: Math.min(r.bottom, n.bottom) } : r;
	};
	const parts = ["head", "stage", "said", "question", "deeds", "drawer", "transport"].map((id) =>
		document.getElementById(id)).filter((e) => seen(e) && e.childNodes.length);
	for (const a of parts) for (const b of parts) {
		const sticky = form === "stack" && (a.id === "transport" || b.id === "transport");
		if (a.id < b.id && !sticky && !apart(shown(a), shown(b))) {
			wrong.push(a.id + " covers " + b.id);
		}
	}
	for (const group of ["head", "buttons", "now", "transport"]) {
		const all = [...document.getElementById(group)
			.querySelectorAll("button, select, summary, h1, #place, #caption p, #track")]
			.filter(seen);
		for (const a of all) for (const b of all) {
			if (a !== b && !a.contains(b) && !b.contains(a) && !apart(rect(a), rect(b))) {
				wrong.push(name(a) + " covers " + name(b));
			}
		}
	}
	const touch = matchMedia("(pointer: coarse)").matches;
	const words = "button, select, summary, a, h1, h2, p, li, td, th";
	for (const e of document.querySelectorAll(words)) {
		if (!seen(e)) continue;
		const r = rect(e);
		if (e.textContent.trim() && parseFloat(getComputedStyle(e).fontSize) < 11) {
			wrong.push("small text: " + name(e));
		}
		if (r.left < -.5 || r.right > innerWidth + .5) wrong.push("out of sight: " + name(e));
		if (e.matches("button, h1, p") && e.scrollWidth > e.clientWidth + 1 &&
			getComputedStyle(e).display !== "inline") wrong.push("cut: " + name(e));
		if (touch && e.matches("#buttons button, #speed, #head button, #head > * > summary") &&
			(r.width < 43.5 && !e.closest(".crumbs") || r.height < 43.5 && !e.closest(".crumbs"))) {
			wrong.push("small for a finger: " + name(e) + " " + r.width + "x" + r.height);
		}
	}
	const stage = rect(document.getElementById("stage"));
	if (stage.height < 120) wrong.push("the stage is only " + stage.height + " high");
	return wrong;
})()`

// TestForms: at every size, at every stop of a lesson, nothing covers anything, nothing is cut and
// everything can be reached. The first lesson is looked at in all sizes and both languages, each of
// the others in two of them, in the language with the longer words.
func TestForms(t *testing.T) {
	p := warm(t, setup{}, lesson+"#motion=none")
	// Lessons are the outer loop, so that each is simulated once.
	for i, id := range eval[[]string](p, "highwater.last.lessons.map((l) => l.id)") {
		for k, f := range forms {
			large := f.w*f.h > 2e6 // such a screen has room for every lesson
			if i > 0 && (large || i%4 != k%4) {
				continue
			}
			p.resize(setup{w: f.w, h: f.h, touch: f.touch})
			require.Equal(t, f.form, eval[string](p, "document.documentElement.dataset.form"))
			p.lookAtStops(id, "ru", "on")
			if i < 8 {
				p.lookAtStops(id, "ru", "off")
			}
			if i == 0 {
				p.lookAtStops(id, "en", "off")
				p.lookAtStops(id, "en", "on")
			}
		}
	}
}

// atEveryStop runs overlaps at each stop of the open lesson. It takes the status as soon as there
// is one, and so spends no frames on the picture.
const atEveryStop = `(() => {
	const show = () => highwater.host.status(programFunctions.status());
	show();
	return highwater.last.stops.flatMap(({ id }) => {
		highwater.say("seek stop=" + id);
		show();
		if (highwater.last.stop !== id) return [id + " is not reached"];
		return ` + overlaps + `
			.map((wrong) => innerWidth + "x" + innerHeight + " " + id + ": " + wrong);
	});
})()`

// lookAtStops checks the boxes at every stop of a lesson.
func (p *tab) lookAtStops(id, lang, experiment string) {
	p.t.Helper()
	p.say("lesson "+id, "lang "+lang, "experiment "+experiment)
	assert.Empty(p.t, eval[[]string](p, atEveryStop), "%s in %s, experiment %s",
		id, lang, experiment)
	require.Equal(p.t, id+" "+lang, status[string](p, `lesson + " " + highwater.last.lang`))
}

// TestMorePanel: what the small form has no room for is behind one button, and Esc closes it.
func TestMorePanel(t *testing.T) {
	p := warm(t, setup{w: 320, h: 480, touch: true}, lesson).experiment()
	hidden := `document.getElementById("side").checkVisibility()`
	require.False(t, eval[bool](p, hidden))
	p.click("#more")
	require.True(t, eval[bool](p, hidden))
	assertValue(p, "true", `document.getElementById("more").ariaExpanded`)
	p.press("\x1b")
	require.False(t, eval[bool](p, hidden))
	assert.Equal(t, "more", p.focused())
}
