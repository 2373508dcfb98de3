//go:build full

package browser

import (
	"testing"
)

func TestASceneOpensFromItsRecordingAtTheLinksValueAndStop(t *testing.T) {
	p := newTab(t, setup{before: savingData + figureProbes, media: reducedMotion()})
	p.visit(siteURL + "en/articles/replication/")
	p.await("all figures", allFigures)
	p.do(`document.querySelector("[scene=early-ok]").id = "f"; f.scrollIntoView()`)
	p.await("the figure", "f.ready")
	p.do(`f.view.returnTo({ stop: "replaced", value: "set acks=all", tried: "", step: -1 })`)
	p.await("the value", `/(?=.*at=replaced).*set.acks=all/.test(lastMoment("f")?.link)`)
	drawn := eval[string](p, drawnText)

	p.visit(eval[string](p, `part("f", ".menu a").href`))
	p.awaitScenePage()
	p.await("the link's moment", `/at=replaced/.test(location.hash) && `+figureRests)
	p.awaitInPicture(drawn)
	assertValue(p, true, `/set.acks=all/.test(location.hash)`)
	p.assertNoSimulator()
}

func TestASceneThatNoChapterDrawsKeepsAPressForTheSimulator(t *testing.T) {
	p := newTab(t, setup{before: savingData + figureProbes, media: reducedMotion()})
	p.visit(siteURL + "en/scene/#lesson=high-watermark&scene=min-isr&theme=dark")
	p.awaitScenePage()
	p.assertNoSimulator()
	assertValue(p, true, "!!f.getAttribute('recording')")

	release := p.holdSimulator()
	p.pressPart(".overlay [aria-pressed=false]")
	p.await("the wait", `part("f", "[aria-busy]")`)
	release()
	p.await("the value", `/set.least=/.test(location.hash)`)
}
