//go:build full

package browser

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"

	"highwater/book/course"
)

// sessionProbe watches the channel between a machine and its session. tell gives that commands.
// timeAnswer does something, and gives the milliseconds until the answer has been painted.
const sessionProbe = `;{
	const post = MessagePort.prototype.postMessage;
	let latest = null;
	MessagePort.prototype.postMessage = function (request, ...rest) {
		if (request?.lines) latest = { port: this, serial: request.serial };
		post.call(this, request, ...rest);
	};
	window.tell = (...lines) => latest.port.postMessage({ lines, serial: latest.serial });
	window.timeAnswer = (act) => new Promise((resolve, reject) => {
		const start = performance.now();
		const { port, serial } = latest;
		port.addEventListener("message", function hear({ data }) {
			if (data.type !== "status" || data.serial <= serial || data.serial < latest.serial) return;
			port.removeEventListener("message", hear);
			requestAnimationFrame(() => resolve(performance.now() - start));
		});
		setTimeout(() => reject(new Error("no answer to " + act)), 10000);
		act();
	});
	let presses = 0;
	window.pressAMove = () => {
		const all = f.shadowRoot.querySelectorAll(
			'.moves [value^="move "]:not([aria-pressed], [aria-disabled])');
		all[(7 * presses++) % all.length]?.click();
	};
	window.otherCard = () =>
		part("f", '.moves [value^="machine world"]:not([aria-pressed=true])');
}`

// eachMachine runs a benchmark for each chapter, in a new tab in which its machine has the id f.
func eachMachine(b *testing.B, site string, open func(*testing.B) *tab,
	measure func(*testing.B, *tab)) {
	for _, chapter := range course.Builtin().Chapters() {
		if chapter.ID == "design" { // BenchmarkLevelAttack has its levels
			continue
		}
		b.Run(chapter.ID, func(b *testing.B) {
			p := open(b)
			call(p, page.AddScriptToEvaluateOnNewDocument,
				page.AddScriptToEvaluateOnNewDocumentParams{Source: figureProbes + sessionProbe})
			for b.Loop() {
				p.visit(site + "en/articles/" + chapter.ID + "/")
				p.do(`document.querySelector("[machine]").id = "f";
					for (const other of document.querySelectorAll("highwater-figure:not(#f)")) {
						other.remove();
					}
					f.scrollIntoView({ block: "center", behavior: "instant" })`)
				p.awaitSimulator()
				measure(b, p)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// awaitSimulator waits for a picture without the colour variables of a recording.
func (p *tab) awaitSimulator() {
	p.await("the simulator", `f.ready && part("f", ".live svg")?.style.length === 0`)
}

func laptopTab(b *testing.B) *tab { return newTab(b, setup{pixels: true}) }

// playFor plays a machine at eight times its speed, with a move for every ten of its seconds.
func (p *tab) playFor(span time.Duration) {
	const speed, moveEvery = 8, 10 * time.Second
	p.do(fmt.Sprintf(`tell("speed %d")`, speed))
	for range span / moveEvery {
		p.do(`pressAMove(); heard.splice(0, heard.length - 1)`)
		time.Sleep(moveEvery / speed)
	}
	p.do(`tell("speed 1")`)
}

// timeAnswers does something 20 times, and returns the second slowest answer.
func (p *tab) timeAnswers(action string) float64 {
	times := make([]float64, 20)
	for i := range times {
		time.Sleep(150 * time.Millisecond)
		times[i] = eval[float64](p, "timeAnswer(() => "+action+")")
	}
	slices.Sort(times)
	return times[len(times)-2]
}

// BenchmarkMachineAnswers times what a reader can do after two minutes of play: the second slowest
// of 20 of each action. HIGHWATER_SITE must name a built site.
func BenchmarkMachineAnswers(b *testing.B) {
	eachMachine(b, siteURL, laptopTab, func(b *testing.B, p *tab) {
		p.playFor(2 * time.Minute)
		if eval[bool](p, "!!otherCard()") {
			b.ReportMetric(eval[float64](p, "timeAnswer(() => otherCard().click())"), "replay-ms")
			b.ReportMetric(p.timeAnswers("otherCard().click()"), "card-ms")
		}
		b.ReportMetric(p.timeAnswers(`part("f", ".time .slider").dispatchEvent(
			new KeyboardEvent("keydown", { key: "ArrowLeft" }))`), "rewind-ms")
		b.ReportMetric(p.timeAnswers("pressAMove()"), "press-ms")
	})
}

// countFrames gives the page's frames a second, over five seconds.
const countFrames = `new Promise((resolve) => {
	const start = performance.now();
	let frames = 0;
	const count = (now) => now - start < 5000 ? (frames++, requestAnimationFrame(count))
		: resolve(1000 * frames / (now - start));
	requestAnimationFrame(count);
})`

// BenchmarkMachineOnSlowPhone makes a move every second, with both worlds open.
func BenchmarkMachineOnSlowPhone(b *testing.B) {
	eachSite(b, func(b *testing.B, site string) {
		eachMachine(b, site, slowPhone, func(b *testing.B, p *tab) {
			p.do(`otherCard()?.click(); setInterval(pressAMove, 1000)`)
			b.ReportMetric(eval[float64](p, countFrames), "frames/s")
		})
	})
}

// BenchmarkMachineHalfHour takes four minutes for each machine.
func BenchmarkMachineHalfHour(b *testing.B) {
	eachSite(b, func(b *testing.B, site string) {
		eachMachine(b, site, laptopTab, func(b *testing.B, p *tab) {
			p.do(`otherCard()?.click()`)
			p.playFor(30 * time.Minute)
			b.ReportMetric(rendererMemory(b), "MB")
		})
	})
}
