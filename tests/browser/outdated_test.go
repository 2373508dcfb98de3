//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// failingWorkers gives the page workers that only throw an error.
func (p *tab) failingWorkers(message string) {
	p.do(`window.Worker = class {
		postMessage() { setTimeout(() => this.onerror({ message: "` + message + `" })); }
		terminate() {}
	}`)
}

// outliveSite makes the page one of an earlier build.
func (p *tab) outliveSite() {
	p.do(`document.documentElement.dataset.build = "earlier"; window.isEarlier = true`)
}

func (p *tab) takeReloadOffer() {
	p.awaitText("#outdated", "has been updated")
	p.click("#outdated .on")
	p.await("a new page", "!window.isEarlier")
}

func TestTheBoxNamesWhyItsWorkerFailed(t *testing.T) {
	p := openBox(t)
	p.fillBox("acks=1")
	for message, says := range map[string]string{
		"": "Check your connection",
		"CompileError: 'unsafe-eval' is not an allowed source": "Content Security Policy",
	} {
		p.failingWorkers(message)
		p.press(kb.Enter)
		p.awaitText("#nothing", says)
		assertValue(p, false, `!!document.getElementById("outdated")`)
	}

	p.failingWorkers("")
	p.outliveSite()
	p.press(kb.Enter)
	p.awaitText("#nothing", "has been updated")
	p.axeInBothThemes("the offer to reload")
	p.takeReloadOffer()
}

func TestASearchOfAnOutdatedPageOffersAReload(t *testing.T) {
	p := newTab(t, setup{})
	p.visit(siteURL + "en/")
	p.await("the box", `!document.getElementById("box").hidden`)
	p.outliveSite()
	p.expect("404")
	p.do(`document.getElementById("search").dataset.index = "gone.json"`)
	p.click("#search")
	p.takeReloadOffer()
}

func TestAGIFOfAnOutdatedPageOffersAReloadThatKeepsTheLines(t *testing.T) {
	const history = "# Mine\ncluster\ntopic t"
	p := openEditor(t, setup{})
	p.runHistory(history)
	p.awaitText("#title", "Mine")
	p.failingWorkers("")
	p.outliveSite()
	p.share("image")
	p.do(`window.format = document.querySelector("#share-dialog select");
		format.value = "gif:"; format.dispatchEvent(new Event("change"))`)
	p.takeReloadOffer()
	p.awaitLines(history)
}
