//go:build full

package browser

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"math"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/paint/soft"
)

// emptyDraws makes every WebGL draw call cover no pixels. The engine still runs and the browser
// still checks the GL state, but filling one frame without a GPU takes about a second of CPU time.
// Tests that depend on the pixels set setup.pixels.
const emptyDraws = `{
	const draw = WebGL2RenderingContext.prototype.drawElements;
	WebGL2RenderingContext.prototype.drawElements = function (mode, count, type, offset) {
		draw.call(this, mode, 0, type, offset);
	};
}`

// lowFrameRate limits animations to 11 frames a second. They still play at their normal speed.
const lowFrameRate = `{
	const request = window.requestAnimationFrame.bind(window);
	let last = 0;
	window.requestAnimationFrame = (callback) => setTimeout(() => request((time) => {
		last = performance.now();
		callback(time);
	}), last + 90 - performance.now());
}`

// TestCanvasMatchesSoftwareRenderer compares screenshots of the WebGL canvas with viz/paint/soft.
func TestCanvasMatchesSoftwareRenderer(t *testing.T) {
	p := newTab(t, setup{w: 1000, h: 700, canvas: true, pixels: true}).open(lesson)
	for _, at := range [][2]string{{"compaction", "pass"}, {"lost-response", "sent"},
		{"deleted-comes-back", "back"}, {"drill", "ready"}} {
		lines := []string{"lesson " + at[0], "lang ru", "theme light", "motion none",
			"seek stop=" + at[1]}
		p.say(lines...)
		p.atRest()
		call(p, page.CaptureScreenshot, page.CaptureScreenshotParams{}) // delivers a pending resize
		p.atRest()
		shot := call(p, page.CaptureScreenshot, page.CaptureScreenshotParams{})
		got, err := png.Decode(bytes.NewReader(shot.Data))
		require.NoError(t, err)
		p.look("canvas-" + at[0])
		b := p.box("#stage canvas")
		width, height := float32(math.Round(b.W)), float32(math.Round(b.H))
		want := soft.Image(mirror(t, lines...).Frame(width, height), 1)
		origin := image.Pt(int(math.Round(b.X)), int(math.Round(b.Y)))
		blank := pixelDistance(want, image.NewUniform(want.At(0, 0)), origin)
		relative := pixelDistance(want, got, origin) / blank
		t.Logf("%s differs by %.2f, where a blank canvas is 1", at, relative)
		assert.Less(t, relative, 0.1, at)
	}
}

// TestCanvasOnAPage does once on the canvas what the other tests do on SVG.
func TestCanvasOnAPage(t *testing.T) {
	p := newTab(t, setup{w: 1000, h: 700, canvas: true}).open(lesson + "#at=before")
	p.atRest()
	p.point(mirror(t, "lesson compaction", "seek stop=before"), "select b1")
	p.await("the menu", "highwater.last.menu")
	p.press(kb.Escape)
	p.await("no menu", "!highwater.last.menu")
	step := status[int](p, "step")
	p.do(`document.getElementById("stage").focus()`)
	p.press(kb.ArrowRight)
	p.await("a step", fmt.Sprint("highwater.last.step === ", step+1))
	p.assertIdle()
	checkZoom(p)
	checkPrint(p)
}

// assertIdle requires that at rest the page gets no turn and draws no picture.
func (p *tab) assertIdle() {
	p.t.Helper()
	p.atRest()
	p.afterTimers(time.Second / 10) // lowFrameRate may still hold a turn back
	p.afterFrames(2)
	turns := eval[int](p, "(highwater.cost(), highwater.turns())")
	p.afterFrames(30)
	assert.Equal(p.t, turns, eval[int](p, "highwater.turns()"), "turns")
	assert.Zero(p.t, eval[int](p, "highwater.cost().pictures"), "pictures")
}

// checkZoom: another ratio of pixels makes a finer picture of the same moment, without loading.
func checkZoom(p *tab) {
	size := `(({ width, height }) => [width, height])(document.querySelector("#stage canvas"))`
	one, step := eval[[]float64](p, size), status[int](p, "step")
	p.do("window.old = true")
	p.resize(setup{w: 1000, h: 700, scale: 2})
	call(p, page.CaptureScreenshot, page.CaptureScreenshotParams{}) // a frame, which tells the page
	p.await("twice the pixels", fmt.Sprintf(
		`document.querySelector("#stage canvas").width === %g`, 2*one[0]))
	assert.Equal(p.t, 2*one[1], eval[[]float64](p, size)[1])
	assert.True(p.t, eval[bool](p, "window.old"))
	assert.Equal(p.t, step, status[int](p, "step"))
}

// checkPrint: the picture is on the paper, also where the screen has a canvas.
func checkPrint(p *tab) {
	p.do(`window.dispatchEvent(new Event("beforeprint"))`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	assert.True(p.t, p.visible("#still svg text"))
	assert.False(p.t, eval[bool](p, `document.querySelector("#stage canvas").checkVisibility()`))
	assert.False(p.t, eval[bool](p, `document.getElementById("transport").checkVisibility()`))
}

// pixelDistance compares want with the part of got at origin. It compares the brightness of 8×8
// blocks, so that differences in anti-aliasing cancel out.
func pixelDistance(want *image.RGBA, got image.Image, origin image.Point) (distance float64) {
	const block = 8
	for top := 0; top+block < want.Rect.Dy(); top += block {
		for left := 0; left+block < want.Rect.Dx(); left += block {
			difference := 0.0
			for i := range block * block {
				x, y := left+i%block, top+i/block
				r1, g1, b1, _ := want.RGBAAt(x, y).RGBA()
				r2, g2, b2, _ := got.At(origin.X+x, origin.Y+y).RGBA()
				difference += float64(r1+g1+b1) - float64(r2+g2+b2)
			}
			distance += math.Abs(difference)
		}
	}
	return distance
}
