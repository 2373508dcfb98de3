//go:build full

package browser

import (
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"

	"highwater/internal/course"
)

// slow4G is the preset of Chromium's developer tools, in milliseconds and bytes a second.
var slow4G = network.Conditions{Latency: 562.5, DownloadThroughput: 180_000,
	UploadThroughput: 84_375}

// timeControl scrolls to a chapter's first figure, makes its first move or else uses its control as
// soon as that is there, and notes when the picture has followed.
const timeControl = `{
	const timer = setInterval(() => {
		const figure = document.querySelector("highwater-figure");
		figure?.scrollIntoView({ behavior: "instant" });
		const control = figure?.shadowRoot?.querySelector(
			".overlay :is([role=slider], [role=switch], [aria-pressed=false], .moves button)");
		if (!control) return;
		clearInterval(timer);
		const isMove = control.matches(".moves *");
		figure.addEventListener("highwater", ({ detail }) => {
			if (isMove || detail.link?.includes("&set.")) window.timed ??= performance.now();
		});
		const key = control.ariaValueNow === "1" ? "End" : "Home";
		control.dispatchEvent(new KeyboardEvent("keydown", { key }));
		control.click();
	}, 20);
}`

// timeStop notes when a stop's picture and its caption are both on screen.
const timeStop = `{
	const timer = setInterval(() => {
		if (!document.querySelector("#still text")?.checkVisibility()) return;
		if (!document.querySelector("#caption p")?.checkVisibility()) return;
		window.timed = performance.now();
		clearInterval(timer);
	}, 20);
}`

// BenchmarkSlow4G opens links on a phone with an empty cache, from a host that compresses.
func BenchmarkSlow4G(b *testing.B) {
	site, _ := publish(b, "")
	timeLinks(b, site.dir)
}

func timeLinks(b *testing.B, dir string) {
	measure := func(name, address, script string) {
		b.Run(name, func(b *testing.B) {
			p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true, pixels: true})
			call(p, page.AddScriptToEvaluateOnNewDocument,
				page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
			call(p, network.EmulateNetworkConditionsByRule,
				network.EmulateNetworkConditionsByRuleParams{
					MatchedNetworkConditions: []*network.Conditions{&slow4G}})
			total := 0.0
			for b.Loop() {
				p.visit(compressingHost(b, dir, new(atomic.Int64)) + address)
				p.await(name, "window.timed")
				total += eval[float64](p, "timed")
				p.visit("about:blank") // the simulator would outlast its host
			}
			b.ReportMetric(total/float64(b.N)/1e3, "s")
			b.ReportMetric(0, "ns/op")
		})
	}
	for _, route := range course.Builtin().Chapters() {
		measure("chapter/"+route.ID, "ru/articles/"+route.ID+"/", timeControl)
	}
	for name, address := range map[string]string{
		"default": "ru/deleted-comes-back/#at=hole",
		"variant": "ru/deleted-comes-back/#at=back&variant=coordinated",
		"mirror":  "ru/failover/#at=reopened",
	} {
		measure("stop/"+name, address, timeStop)
	}
}
