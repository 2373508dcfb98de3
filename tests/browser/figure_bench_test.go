//go:build full

package browser

import (
	"compress/gzip"
	"fmt"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
)

// compressingHost sends a directory's files with gzip, and adds the bodies' sizes to sent.
func compressingHost(b *testing.B, dir string, sent *atomic.Int64) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/") {
			r.URL.Path += "index.html"
		}
		body, err := os.ReadFile(filepath.Join(dir, r.URL.Path))
		if err != nil {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Cache-Control", "max-age=600")
		w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(r.URL.Path)))
		if ext := path.Ext(r.URL.Path); ext == ".gz" {
			_, _ = countingWriter{w, sent}.Write(body)
			return
		}
		w.Header().Set("Content-Encoding", "gzip")
		packed := gzip.NewWriter(countingWriter{w, sent})
		_, _ = packed.Write(body) // the browser may have lost interest
		_ = packed.Close()
	}))
	b.Cleanup(server.Close)
	b.Cleanup(server.CloseClientConnections) // a slow download may still be running
	return server.URL + "/"
}

// rendererMemory is the resident memory of all of the browser's renderers, in MB. A page that
// several processes share counts in proportion.
func rendererMemory(b *testing.B) (total float64) {
	r := callBrowser(b, systeminfo.GetProcessInfo)
	for _, process := range r.ProcessInfo {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", process.ID))
		if m := regexp.MustCompile(`Pss: +(\d+)`).FindSubmatch(text); err == nil &&
			m != nil && process.Type == "renderer" {
			kB, err := strconv.ParseFloat(string(m[1]), 64)
			require.NoError(b, err)
			total += kB * 1024 / 1e6
		}
	}
	require.Positive(b, total, "this benchmark needs Linux")
	return total
}

// publishedChapter publishes one of the site's chapters, and returns a function that serves it
// afresh. With stills, the page has no script.
func publishedChapter(b *testing.B, name string, sent *atomic.Int64) func(stills bool) string {
	chapter, err := os.ReadFile("../../web/articles/" + name + ".en.md")
	require.NoError(b, err)
	const placeholder = "/assets/"
	var assets string
	post := convertArticle(b, string(chapter), func(dir string) string {
		assets = dir
		return placeholder
	})
	return func(stills bool) string {
		html := strings.ReplaceAll(post, placeholder, "")
		if stills {
			html = regexp.MustCompile(`<script.*?</script>`).ReplaceAllString(html, "")
		}
		require.NoError(b, os.WriteFile(filepath.Join(assets, "post.html"), []byte(
			`<!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,">
			<meta name="viewport" content="width=device-width"><body>`+html), 0o644))
		sent.Store(0)
		return compressingHost(b, assets, sent) + "post.html"
	}
}

const figureAt = `document.querySelectorAll("highwater-figure")[%d]`

// playAll opens the asides and scrolls to each picture. Unless the page has only stills, it waits
// until each figure has played, and drags its slider from end to end.
func (p *tab) playAll(stills bool) {
	p.do(`document.querySelectorAll("details:has(highwater-figure)")
		.forEach((aside) => { aside.open = true; })`)
	p.do(`window.pictures = [...document.images].filter((image) => image.checkVisibility())`)
	for i := range eval[int](p, "pictures.length") {
		picture := fmt.Sprintf("pictures[%d]", i)
		p.do(picture + `.scrollIntoView({ block: "center" })`)
		p.await("the still", picture+".naturalWidth || !"+picture+".checkVisibility()")
	}
	if stills {
		return
	}
	for i := range eval[int](p, `document.querySelectorAll("highwater-figure").length`) {
		figure := fmt.Sprintf(figureAt, i)
		p.do(figure + `.scrollIntoView({ block: "center" })`)
		p.await("the figure", figure+".ready")
		time.Sleep(500 * time.Millisecond)
		if eval[bool](p, figure+`.hasAttribute("machine")`) {
			continue // it has no end, and a press would ask for the simulator
		}
		p.await("its end", "!"+figure+`.shadowRoot.querySelector("[data-state]")`)
		p.dragSlider(figure)
		p.pressButtons(figure)
	}
}

// pressButtons waits at each for the motion that it may download.
func (p *tab) pressButtons(figure string) {
	buttons := figure + `.shadowRoot.querySelectorAll(":is(.buttons, .moves) button")`
	for i := range eval[int](p, buttons+".length") {
		for range 2 { // the first press of an arrow only previews it
			p.do(fmt.Sprintf("%s[%d]?.click()", buttons, i))
			time.Sleep(300 * time.Millisecond)
		}
	}
}

// dragSlider returns once the figure has every value. It does nothing if there is no slider.
func (p *tab) dragSlider(figure string) {
	rail := eval[box](p, `(({ x: X, y: Y, width: W, height: H }) => ({ X, Y, W, H }))(`+figure+
		`.shadowRoot.querySelector(":is(.overlay, .parameter) .track, .buttons")
		?.getBoundingClientRect() ?? {})`)
	if rail.W == 0 {
		return
	}
	const steps = 16
	var places [][2]float64
	for i := range steps + 1 {
		places = append(places, [2]float64{rail.X + rail.W*float64(i)/steps, rail.Y + rail.H/2})
	}
	p.drag(places, func(int) { p.afterFrames(2) })
	p.await("every value", figure+`.view.prepare().then(() => true)`)
}

// BenchmarkPost reads each chapter as a post on a phone that saves data, and so gets no simulator:
// what it downloads, and its memory above the same page with stills.
func BenchmarkPost(b *testing.B) {
	for _, name := range []string{"compaction-bug", "storage", "producer", "mirroring"} {
		b.Run(name, func(b *testing.B) {
			var sent atomic.Int64
			serve := publishedChapter(b, name, &sent)
			p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true, pixels: true,
				before: savingData})
			for b.Loop() {
				memory := map[bool]float64{}
				for _, stills := range []bool{true, false} {
					p.visit(serve(stills))
					p.playAll(stills)
					memory[stills] = rendererMemory(b)
				}
				b.ReportMetric(float64(sent.Load())/1e3, "kB")
				b.ReportMetric(memory[false]-memory[true], "MB-above-stills")
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// BenchmarkChapter reads each chapter of the site on a phone that saves data, and uses every
// control that needs no simulator.
func BenchmarkChapter(b *testing.B) {
	site, _ := publish(b, "")
	for _, chapter := range course.Builtin().Chapters() {
		b.Run(chapter.ID, func(b *testing.B) {
			var sent atomic.Int64
			p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true, media: reducedMotion(),
				before: savingData})
			for b.Loop() {
				p.visit(compressingHost(b, site.dir, &sent) + "ru/articles/" + chapter.ID + "/")
				p.playAll(false)
			}
			b.ReportMetric(float64(sent.Load())/1e3/float64(b.N), "kB")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// timeFirstFigure notes when the first figure starts, and counts the page's frames while it plays.
const timeFirstFigure = `
	window.timed = { started: 0, frames: 0, ended: 0 };
	const count = (now) => {
		const figure = document.querySelector("highwater-figure");
		if (figure && !figure.shown) figure.shown = !figure.scrollIntoView({ block: "center" });
		const playing = figure?.shadowRoot?.querySelector("[data-state=playing]");
		if (playing) [timed.started, timed.frames] = [timed.started || now, timed.frames + 1];
		if (playing || !timed.started) requestAnimationFrame(count);
		else timed.ended = now;
	};
	requestAnimationFrame(count);`

// BenchmarkFirstFigureOnSlowPhone opens a chapter with empty caches.
func BenchmarkFirstFigureOnSlowPhone(b *testing.B) {
	serve, p := publishedChapter(b, "compaction-bug", new(atomic.Int64)), slowPhone(b)
	call(p, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: timeFirstFigure})
	var started, rate float64
	for b.Loop() {
		p.visit(serve(false))
		p.await("the figure's end", "timed.ended")
		started += eval[float64](p, "timed.started")
		rate += eval[float64](p, "1000 * timed.frames / (timed.ended - timed.started)")
	}
	b.ReportMetric(started/float64(b.N), "ms-to-play")
	b.ReportMetric(rate/float64(b.N), "frames/s")
	b.ReportMetric(0, "ns/op")
}
