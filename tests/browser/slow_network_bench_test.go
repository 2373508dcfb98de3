//go:build full

package browser

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"

	"highwater/internal/course"
)

// slow4G is the preset of Chromium's developer tools, in milliseconds and bytes a second.
var slow4G = network.Conditions{Latency: 562.5, DownloadThroughput: 180_000,
	UploadThroughput: 84_375}

// timeSlider moves the slider as soon as there is one, recorded or live, and notes when the picture
// has followed.
const timeSlider = `{
	let before = "";
	const timer = setInterval(() => {
		const recorded = document.querySelector("highwater-figure")?.shadowRoot;
		const picture = (recorded?.querySelector(".drawn svg") ??
			document.querySelector("#figure:not(.loading) #still"))?.textContent;
		if (!picture || picture === before) return;
		if (before) {
			window.timed = performance.now();
			return clearInterval(timer);
		}
		if (!recorded && !document.getElementById("slider-range").max) return;
		before = picture;
		if (recorded) {
			const slider = recorded.querySelector(".overlay [role=slider]");
			const key = slider.ariaValueNow === "1" ? "End" : "Home";
			slider.dispatchEvent(new KeyboardEvent("keydown", { key }));
		} else {
			const range = document.getElementById("slider-range");
			range.value = range.value === "0" ? range.max : "0";
			range.dispatchEvent(new Event("input"));
		}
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
			}
			b.ReportMetric(total/float64(b.N)/1e3, "s")
			b.ReportMetric(0, "ns/op")
		})
	}
	for _, route := range course.Builtin() {
		if lesson, link := route.Start(); strings.Contains(link, "opening=on") {
			measure("opening/"+route.ID, "ru/"+lesson+"/"+link, timeSlider)
		}
	}
	for name, address := range map[string]string{
		"default": "ru/deleted-comes-back/#at=hole",
		"variant": "ru/deleted-comes-back/#at=back&variant=coordinated",
		"mirror":  "ru/failover/#at=own",
	} {
		measure("stop/"+name, address, timeStop)
	}
}
