//go:build full

package browser

import (
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"

	"highwater/book/course"
	"highwater/text/packed"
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

// timeAside opens a chapter's first aside once the first figure has run for three seconds, while
// the simulator is downloading. It notes the time from that press until the aside's figure runs.
const timeAside = `{
	const timer = setInterval(() => {
		if (!document.querySelector("highwater-figure")?.ready) return;
		clearInterval(timer);
		const aside = document.querySelector(".highwater-aside:has(highwater-figure)");
		aside.scrollIntoView({ block: "center", behavior: "instant" });
		setTimeout(() => {
			const pressed = performance.now();
			aside.addEventListener("highwater", ({ detail }) => {
				if (detail.type === "ready") window.timed ??= performance.now() - pressed;
			});
			aside.querySelector("summary").click();
		}, 3000);
	}, 20);
}`

// timeStop notes when a stop's picture is on screen.
const timeStop = `{
	const timer = setInterval(() => {
		const figure = document.querySelector("#scene highwater-figure");
		if (!figure?.ready && !figure?.querySelector("img")?.naturalWidth) return;
		window.timed = performance.now();
		clearInterval(timer);
	}, 20);
}`

// timePreview notes when a linked history's lines and the simulator's progress have been painted.
const timePreview = `{
	const timer = setInterval(() => {
		if (!["history-editor", "wait-bar"].every((id) => document.getElementById(id)
			?.checkVisibility({ visibilityProperty: true }))) return;
		clearInterval(timer);
		requestAnimationFrame(() => setTimeout(() => { window.timed = performance.now(); }));
	}, 20);
}`

// timeExample notes when the sandbox shows an example's recorded picture and its caption.
const timeExample = `{
	const timer = setInterval(() => {
		if (!document.querySelector("#poster svg text") ||
			!document.getElementById("caption").checkVisibility()) return;
		window.timed = performance.now();
		clearInterval(timer);
	}, 20);
}`

// BenchmarkSlow4G opens links on a phone with an empty cache. It needs two like hosts that
// compress, with sites that are already built.
func BenchmarkSlow4G(b *testing.B) {
	eachSite(b, func(b *testing.B, site string) {
		for _, route := range course.Builtin().Chapters() {
			timeLink(b, "chapter/"+route.ID, site+"ru/articles/"+route.ID+"/", timeControl)
		}
		timeLink(b, "stop/default", site+"ru/deleted-comes-back/#at=hole", timeStop)
		timeLink(b, "stop/variant", site+"ru/deleted-comes-back/#at=back&variant=coordinated",
			timeStop)
	})
	const sandbox = "ru/sandbox/#lesson=lines"
	timeLink(b, "sandbox", siteURL+"ru/sandbox/", timeExample)
	timeLink(b, "example", siteURL+sandbox+"&example=mirror", timeExample)
	timeLink(b, "scene", siteURL+"ru/scene/#lesson=leader-change&scene=early-ok", timeStop)
	timeLink(b, "history", siteURL+sandbox+"&history="+packed.Pack(slowConsumer), timePreview)
	for _, chapter := range []string{"storage", "producer", "compaction-bug", "mirroring"} {
		timeLink(b, "aside/"+chapter, siteURL+"ru/articles/"+chapter+"/", timeAside)
	}
}

func timeLink(b *testing.B, name, address, script string) {
	b.Run(name, func(b *testing.B) {
		p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true, pixels: true})
		call(p, page.AddScriptToEvaluateOnNewDocument,
			page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
		call(p, network.EmulateNetworkConditionsByRule,
			network.EmulateNetworkConditionsByRuleParams{
				MatchedNetworkConditions: []*network.Conditions{&slow4G}})
		total := 0.0
		for b.Loop() {
			call(p, network.ClearBrowserCache, cdp.Empty{})
			p.visit(address)
			p.await(name, "window.timed")
			total += eval[float64](p, "timed")
			p.visit("about:blank") // it ends the simulator's download
		}
		b.ReportMetric(total/float64(b.N)/1e3, "s")
		b.ReportMetric(0, "ns/op")
	})
}
