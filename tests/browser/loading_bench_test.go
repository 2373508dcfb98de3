//go:build full

package browser

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/stretchr/testify/require"
)

var renderers = map[string]setup{"gpu": {canvas: true}, "svg": {pixels: true}}

func BenchmarkSiteFirstVisit(b *testing.B) {
	site, _ := publish(b, "")
	for name, renderer := range renderers {
		b.Run(name, func(b *testing.B) {
			p := newTab(b, renderer)
			for b.Loop() {
				b.ReportMetric(float64(firstVisit(p, site))/1e6, "MB")
			}
		})
	}
}

// BenchmarkSiteInteractive measures the time until the simulator's first picture, with
// an empty cache.
func BenchmarkSiteInteractive(b *testing.B) {
	measure := func(b *testing.B, p *tab) {
		total := 0.0
		for b.Loop() {
			call(p, network.ClearBrowserCache, cdp.Empty{})
			p.open("ru/compaction/")
			total += eval[float64](p, `performance.getEntriesByName("first-picture")[0].startTime`)
		}
		b.ReportMetric(total/float64(b.N), "first-picture-ms")
	}
	for name, renderer := range renderers {
		b.Run(name, func(b *testing.B) { measure(b, newTab(b, renderer)) })
	}
	b.Run("slow-phone", func(b *testing.B) { measure(b, slowPhone(b)) })
}

func BenchmarkSiteStills(b *testing.B) {
	site, blog := publish(b, "compaction")
	p := newTab(b, setup{})
	for b.Loop() {
		sent, _ := stepThroughStills(p, newStaticHost(b, site.dir), blog)
		b.ReportMetric(float64(sent)/1e3, "kB")
	}
}

func BenchmarkSiteArticle(b *testing.B) {
	for _, article := range []string{"storage", "producer", "compaction-bug", "mirroring"} {
		b.Run(article, func(b *testing.B) {
			w := newWorkspace(b)
			for b.Loop() {
				w.dir = b.TempDir()
				w.run("highwater site -o public -article " + article)
			}
			list, err := os.ReadFile(w.path("public/highwater-files.txt"))
			require.NoError(b, err)
			b.ReportMetric(float64(strings.Count(string(list), "\n")), "files")
		})
	}
}

// BenchmarkSiteEdit measures the time from saving a lesson file to seeing the change.
func BenchmarkSiteEdit(b *testing.B) {
	w := newWorkspace(b)
	text, err := os.ReadFile("../../assets/lessons/compaction.lesson")
	require.NoError(b, err)
	w.write("my.lesson", string(text))
	p := newTab(b, renderers["svg"])
	p.visit(w.preview("highwater serve my.lesson"))
	p.await("the preview", loaded)
	for n := 0; b.Loop(); n++ {
		w.write("my.lesson",
			strings.Replace(string(text), "\nen: ", fmt.Sprintf("\nen: %d ", n), 1))
		p.await("the edit", fmt.Sprintf(`document.title.startsWith("%d ")`, n))
	}
	b.StopTimer()
	p.visit("about:blank") // stop polling before the server ends
}
