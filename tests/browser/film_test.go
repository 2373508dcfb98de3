//go:build full

package browser

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"image/png"
	"maps"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

var rewritesFilms = flag.Bool("rewrite", false, "write the pictures of the READMEs")

// In hundredths of a second, as a GIF counts.
const frameTime, readingTime = 8, 380

// steppedClock lets the page's time pass only in tick, so that a slow machine drops no frame.
const steppedClock = `{
	let now = performance.now();
	const waiting = [];
	performance.now = () => now;
	window.requestAnimationFrame = (callback) => waiting.push(callback);
	window.tick = (time) => {
		now += time;
		for (const callback of waiting.splice(0)) callback(now);
	};
}`

// film is a GIF in the making. Each frame after the first has only the pixels that have changed.
type film struct {
	gif.GIF
	palette color.Palette
	indexOf map[color.Color]uint8
	last    *image.Paletted
}

// newFilm takes the commonest colours of some pictures. The first of its own is transparent.
func newFilm(samples []image.Image) *film {
	counts := map[color.RGBA]int{}
	for _, sample := range samples {
		for y := range sample.Bounds().Dy() {
			for x := range sample.Bounds().Dx() {
				counts[color.RGBAModel.Convert(sample.At(x, y)).(color.RGBA)]++
			}
		}
	}
	f := &film{palette: color.Palette{color.RGBA{}}, indexOf: map[color.Color]uint8{}}
	const coloursMost, alike = 96, 12
	taken := map[[3]uint8]bool{}
	for _, c := range slices.SortedFunc(maps.Keys(counts),
		func(a, b color.RGBA) int { return cmp.Compare(counts[b], counts[a]) }) {
		kind := [3]uint8{c.R / alike, c.G / alike, c.B / alike}
		isGround := len(f.palette) < coloursMost/8
		if len(f.palette) < coloursMost && (isGround || !taken[kind]) {
			f.palette, taken[kind] = append(f.palette, c), true
		}
	}
	return f
}

func (f *film) add(picture image.Image, delay int) {
	whole := image.NewPaletted(picture.Bounds(), f.palette)
	changed := image.NewPaletted(picture.Bounds(), f.palette)
	for i := range whole.Pix {
		c := picture.At(i%whole.Stride, i/whole.Stride)
		if _, known := f.indexOf[c]; !known {
			f.indexOf[c] = uint8(1 + f.palette[1:].Index(c))
		}
		whole.Pix[i] = f.indexOf[c]
		if f.last == nil || f.last.Pix[i] != whole.Pix[i] {
			changed.Pix[i] = whole.Pix[i]
		}
	}
	f.last, f.Image, f.Delay = whole, append(f.Image, changed), append(f.Delay, delay)
}

// filmReading scrolls through the first four cues of the scene in which a deleted key comes back.
func filmReading(t *testing.T, lang string) []byte {
	const cueCount, scrollFrames = 4, 4
	p := newTab(t, setup{w: 1120, h: 560, pixels: true,
		before: figureProbes + savingData + cueProbes})
	p.visit(siteURL + lang + "/articles/compaction-bug/")
	p.await("all figures", `!document.querySelector(".awaited:not(details *)")`)
	p.do(`document.querySelector("[scene=key-returns]").id = "f";
		window.own = [...f.closest(".passage").querySelectorAll("[data-highwater-cue]")];
		readTo(own[1])`)
	p.await("the other value's recording", "isShown()")
	p.do(backAtFigure)
	p.await("the invitation", hasNoCue+` && lastMoment("f").stop === "first-pass"`)
	p.do(steppedClock)

	var pictures, rests []image.Image
	var delays []int
	shoot := func(delay int) {
		p.afterFrames(1)
		p.do(fmt.Sprintf("tick(%d)", frameTime*10))
		shot := call(p, page.CaptureScreenshot, page.CaptureScreenshotParams{})
		picture, err := png.Decode(bytes.NewReader(shot.Data))
		require.NoError(t, err)
		pictures, delays = append(pictures, picture), append(delays, delay)
		if delay > frameTime {
			rests = append(rests, picture)
		}
	}
	shoot(readingTime / 2)
	for i := range cueCount {
		p.do(fmt.Sprintf("window.from = scrollY; readTo(own[%d]); window.to = scrollY", i))
		for frame := range scrollFrames {
			p.do(fmt.Sprintf(`scrollTo({ top: from + (to - from) * Math.sin(%d / %d * Math.PI / 2),
				behavior: "instant" })`, frame+1, scrollFrames))
			shoot(frameTime)
		}
		p.afterTimers(time.Second / 5)
		for begun := len(pictures); !eval[bool](p, "isShown()"); shoot(frameTime) {
			require.Less(t, (len(pictures)-begun)*frameTime, 350, "a cue takes about three seconds")
		}
		shoot(readingTime)
	}
	p.awaitInPicture("alice = 100")

	f := newFilm(rests)
	for i, picture := range pictures {
		f.add(picture, delays[i])
	}
	var out bytes.Buffer
	require.NoError(t, gif.EncodeAll(&out, &f.GIF))
	return out.Bytes()
}

func TestTheReadmeShowsAChapterBeingRead(t *testing.T) {
	for i, c := range []struct{ lang, readme, picture string }{
		{"en", "README.md", "docs/reading.gif"}, {"ru", "README.ru.md", "docs/reading.ru.gif"}} {
		if *rewritesFilms {
			require.NoError(t, os.WriteFile("../../"+c.picture, filmReading(t, c.lang), 0o644))
		} else if suite.InSample(i, 2) {
			assertShortAndLight(t, filmReading(t, c.lang))
		}
		text, err := os.ReadFile("../../" + c.readme)
		require.NoError(t, err)
		assert.Contains(t, string(text), "]("+c.picture+")")
		stored, err := os.ReadFile("../../" + c.picture)
		require.NoError(t, err)
		assertShortAndLight(t, stored)
	}
}

func assertShortAndLight(t *testing.T, file []byte) {
	const bytesMost, lengthMost = 1_200_000, 3500
	assert.Less(t, len(file), bytesMost)
	loop, err := gif.DecodeAll(bytes.NewReader(file))
	require.NoError(t, err)
	length := 0
	for _, delay := range loop.Delay {
		length += delay
	}
	assert.Less(t, length, lengthMost)
}
