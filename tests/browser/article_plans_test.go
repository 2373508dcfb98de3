//go:build full

package browser

import (
	"os"
	"path"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/plans"
)

// unfoldedFigure selects a figure that no closed question hides.
const unfoldedFigure = `"highwater-figure:not(details:not([open]) *)"`

func TestTheAuthorsPagePlaysAPlanAndOffersItsText(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 844, before: figureProbes})
	p.visit(siteURL + "en/authors/")
	assert.Equal(t, len(plans.Names), eval[int](p, `document.querySelectorAll("#plans h3").length`))
	p.do(`window.plan = document.getElementById("plan-producer").closest("details");
		plan.querySelector("summary").click()`)
	p.await("a figure", `!!plan.querySelector(`+unfoldedFigure+`)`)
	p.do(`plan.querySelector(` + unfoldedFigure + `).id = "f"; f.scrollIntoView();
		f.parentElement.querySelector("[data-task]").click()`)
	p.await("the article's names",
		`f.matches("[data-awake]") && f.shadowRoot.textContent.includes("Orders")`)
	text, _ := plans.Text("producer")
	assert.Equal(t, string(text), eval[string](p, `plan.querySelector("pre[lang]").textContent`))
	assert.True(t, eval[bool](p, `!plan.querySelector("pre[lang] + button").hidden`))
	assert.True(t, eval[bool](p, `document.documentElement.scrollWidth <= innerWidth`))
}

// BenchmarkPlan publishes each built-in plan as a post of its own, and counts what a phone
// downloads until the first figure plays.
func BenchmarkPlan(b *testing.B) {
	for _, name := range plans.Names {
		b.Run(name, func(b *testing.B) {
			w := newWorkspace(b)
			text, _ := plans.Text(name)
			w.write("post.md", string(text))
			seconds := func(command string) float64 {
				start := time.Now()
				w.run(command)
				return time.Since(start).Seconds()
			}
			for b.Loop() {
				b.ReportMetric(seconds("highwater article post.md -o public"), "s/live")
				b.ReportMetric(seconds("highwater article post.md -o habr -images gif"), "s/gif")
				b.ReportMetric(bytesUntilFirstFigure(b, w)/1e3, "kB")
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

func bytesUntilFirstFigure(b *testing.B, w workspace) float64 {
	post, err := os.ReadFile(w.path("public/index.md"))
	require.NoError(b, err)
	page := path.Base(newStaticHost(b, w.path("public")).post(string(post)))
	var sent atomic.Int64
	p := newTab(b, setup{w: 390, h: 844, scale: 2, touch: true})
	p.visit(compressingHost(b, w.path("public"), &sent) + page)
	p.await("the first figure", "document.querySelector("+unfoldedFigure+").ready")
	return float64(sent.Load())
}
