//go:build full

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/stretchr/testify/require"
)

// warmTab has the SVG player loaded, and serves every test that is not about loading it.
var warmTab *tab

// tablesOpened is set once the warm tab remembers open tables, which nothing makes it forget.
var tablesOpened bool

// keepFunctions keeps what the program gives to the page, as programFunctions.
const keepFunctions = `Object.defineProperty(window, "highwater", { configurable: true, set(page) {
	Object.defineProperty(window, "highwater", { value: page, writable: true });
	const { connect } = page.host;
	page.host.connect = (functions) => connect(window.programFunctions = functions);
} });`

// tidyPage undoes what a test may have left in the page. Opening a lesson resets the program.
const tidyPage = `{
	for (const open of document.querySelectorAll("dialog[open]")) open.close();
	for (const open of document.querySelectorAll("details[open]")) open.open = false;
	for (const [id, state, button] of [["figure", "more", "more"], ["now", "all", "why-all"],
		["settings", "open", "settings-open"]]) {
		if (document.getElementById(id).classList.contains(state)) {
			document.getElementById(button).click();
		}
	}
	document.getElementById("line").value = "";
	document.activeElement.blur();
	scrollTo(0, 0);
}`

// warm shows an address, LANG/LESSON/#KEYS, in the warm tab. Only the size, touch and media of the
// setup count.
func warm(t *testing.T, s setup, address string) *tab {
	t.Helper()
	if warmTab == nil {
		warmTab = openTab(t, setup{before: keepFunctions})
		warmTab.open(lesson)
	}
	p := warmTab
	p.t = t
	t.Cleanup(func() { p.leaveWarm(t) })
	call(p, page.BringToFront, cdp.Empty{})
	p.do(tidyPage)
	p.emulateMedia(s.media)
	p.resize(s)
	path, keys, _ := strings.Cut(address, "#")
	lang, id, found := strings.Cut(strings.TrimSuffix(path, "/"), "/")
	require.True(t, found, "%s does not start with LANG/LESSON/", address)
	p.follow(fmt.Sprintf("#ui=player&theme=auto&motion=auto&speed=1&lang=%s&lesson=%s&%s",
		lang, id, keys))
	return p
}

// common is the warm tab with one lesson at its beginning, in Russian, on a large screen.
func common(t *testing.T) *tab {
	t.Helper()
	p := warm(t, setup{}, lesson+"#at=0")
	p.atRest()
	return p
}

// follow opens a link in the running program, and waits until the page is laid out for it.
func (p *tab) follow(link string) {
	p.t.Helper()
	version := status[int](p, "v")
	p.say("link " + link)
	p.await(link, fmt.Sprint("highwater.last.v > ", version))
	p.afterFrames(2)
}

// openTables unfolds the tables of all replicas.
func (p *tab) openTables() {
	p.t.Helper()
	tablesOpened = tablesOpened || p == warmTab
	p.do(`for (const table of document.querySelectorAll("#tables details")) table.open = true`)
}

// leaveWarm stops the clock for the next test. After a failure the tab's state is unknown, so it
// is closed.
func (p *tab) leaveWarm(t *testing.T) {
	if p != warmTab {
		return
	}
	p.t = t
	p.check()
	if t.Failed() || tablesOpened {
		warmTab, tablesOpened = nil, false
		p.close()
		return
	}
	p.say("lesson compaction")
	p.atRest()
}
