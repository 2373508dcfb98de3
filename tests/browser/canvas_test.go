package browser

import (
	"bytes"
	"image"
	"image/png"
	"math"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/soft"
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

// lowFrameRate limits animations to 15 frames a second. They still play at their normal speed.
const lowFrameRate = `{
	const request = window.requestAnimationFrame.bind(window);
	let last = 0;
	window.requestAnimationFrame = (callback) => setTimeout(() => request((time) => {
		last = performance.now();
		callback(time);
	}), last + 60 - performance.now());
}`

// TestCanvasMatchesSoftwareRenderer compares screenshots of the WebGL canvas with viz/soft.
func TestCanvasMatchesSoftwareRenderer(t *testing.T) {
	p := newTab(t, setup{w: 1000, h: 700, pixels: true}).open(lesson)
	for _, at := range [][2]string{{"compaction", "pass"}, {"lost-response", "sent"},
		{"deleted-comes-back", "back"}, {"drill", "calm"}} {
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
