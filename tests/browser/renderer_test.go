//go:build full

package browser

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// rendererAt opens a lesson's page, and tells what draws its picture.
func (p *tab) rendererAt(url string) string {
	p.t.Helper()
	p.visit("about:blank")
	p.visit(inPlayer(url))
	p.await("the picture", `window.highwater?.last && document.getElementById("poster").hidden`)
	p.assertHidden("#notice")
	return eval[string](p, `document.querySelector("#stage canvas") ? "canvas" : "svg"`)
}

func TestALessonStartsWithThePlayerThatTheReaderHas(t *testing.T) {
	const probes = `;
		Object.defineProperty(navigator, "connection", {
			value: { saveData: location.search.includes("saving") } });
		const plainFetch = fetch;
		window.fetchedCanvas = false;
		window.fetch = (url, options) => {
			fetchedCanvas ||= String(url).startsWith(document.documentElement.dataset.program);
			return plainFetch(url, options);
		};`
	const hasCanvas = `localStorage["highwater.module.canvas"]`
	p, page := newTab(t, setup{before: hardware + probes}), siteURL+lesson

	assert.Equal(t, "svg", p.rendererAt(page+"?renderer=svg"))
	assertValue(p, false, "fetchedCanvas", "the reader has chosen")
	p.do("delete " + hasCanvas) // an earlier test may have loaded it

	assert.Equal(t, "svg", p.rendererAt(page+"?renderer=auto&saving"))
	assertValue(p, false, "fetchedCanvas", "with Save-Data")

	p.do("localStorage.clear()") // on a first visit, the smaller one comes first
	assert.Equal(t, "svg", p.rendererAt(page))
	p.await("the player for the next page", "!!"+hasCanvas)
	assert.Equal(t, "canvas", p.rendererAt(page))
}
