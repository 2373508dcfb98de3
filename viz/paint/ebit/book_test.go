//go:build full

package ebit

import (
	"image"
	paste "image/draw"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/desktop"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
)

// bookReader gives the same input to a window that fills the screen and to its twin, which knows
// where the controls are and what the window must show.
type bookReader struct {
	*x11
	twin    *desktop.App
	pointer *image.Point
}

func openBook(x *x11, address string) bookReader {
	x.launch("-fullscreen", "-motion", "none", "-settings=", "-link", address)
	x.sized("1600x1000")
	x.send("mousemove", "0", "0")
	twin, err := desktop.New(nil, desktop.Options{Motion: "none", Link: address})
	require.NoError(x.t, err)
	r := bookReader{x, twin, new(image.Point)}
	r.agrees()
	return r
}

// frame is the twin's, once it is at rest.
func (r bookReader) frame() *draw.Frame {
	r.twin.Frame(screenW, screenH)
	for r.twin.Wait(); !r.twin.Idle(); {
		r.twin.Tick(100 * time.Millisecond)
	}
	return r.twin.Frame(screenW, screenH)
}

func (r bookReader) text() string {
	var words []string
	for _, op := range r.frame().Ops {
		words = append(words, strings.Fields(op.Text)...)
	}
	return strings.Join(words, " ")
}

// agrees waits until the window shows the twin's frame. Each tile must, or a changed counter or a
// focus ring would go unnoticed.
func (r bookReader) agrees() {
	r.t.Helper()
	const tile, cursor, marksWidth = 100, 24, 32
	const edgesShare = 0.01 // the two painters smooth slanted lines differently
	want := soft.Image(r.frame(), 1)
	cut := func(from *image.RGBA, at image.Point) *image.RGBA {
		part := image.NewRGBA(image.Rect(0, 0, tile, tile))
		for y := range tile {
			copy(part.Pix[y*part.Stride:][:4*tile], from.Pix[from.PixOffset(at.X, at.Y+y):])
		}
		return part
	}
	r.await("the twin's picture", func() bool {
		seen := readXWD(r.t, r.screen)
		// The screen has the cursor, and the marks of the scenes that the clock has made read.
		for _, b := range []image.Rectangle{image.Rect(0, 0, marksWidth, screenH),
			image.Rect(-cursor, -cursor, cursor, cursor).Add(*r.pointer)} {
			paste.Draw(seen, b, want, b.Min, paste.Src)
		}
		for i := range screenW / tile * screenH / tile {
			at := image.Pt(i*tile%screenW, i*tile/screenW*tile)
			if _, clear := difference(cut(seen, at), cut(want, at)); clear > edgesShare {
				return false
			}
		}
		return true
	})
}

var xKeys = map[string]string{"PageDown": "Next", "PageUp": "Prior", "Enter": "Return"}

func (r bookReader) press(chords ...string) {
	r.t.Helper()
	for _, chord := range chords {
		name := chord
		if other, differs := xKeys[chord]; differs {
			name = other
		}
		r.key(name)
		r.twin.Key(chord)
		r.agrees()
	}
}

func (r bookReader) find(label string) draw.Box {
	r.t.Helper()
	hits := r.frame().Hits
	i := slices.IndexFunc(hits, func(h draw.Hit) bool { return h.Say == label || h.Line == label })
	require.GreaterOrEqual(r.t, i, 0, "no control %q in: %s", label, r.text())
	return hits[i].Box
}

func (r bookReader) click(label string) {
	r.t.Helper()
	middle := r.find(label).Mid()
	x, y := int(middle.X), int(middle.Y)
	*r.pointer = image.Pt(x, y)
	r.send("mousemove", strconv.Itoa(x), strconv.Itoa(y), "click", "1")
	for _, kind := range []app.PointerKind{app.PointerMove, app.PointerDown, app.PointerUp} {
		r.twin.Pointer(float32(x), float32(y), kind)
		r.frame()
	}
	r.agrees()
}

// tabTo presses Tab or Shift+Tab until a control has the ring of the focus.
func (r bookReader) tabTo(tab, label string) {
	r.t.Helper()
	const pressesMax, ringWidth, ringApart = 30, 2.5, 5
	for range pressesMax {
		r.press(tab)
		frame := r.frame()
		for _, hit := range frame.Hits {
			rings := func(op draw.Op) bool {
				return op.Stroke == ringWidth && op.Box().Holds(hit.Box, 0) &&
					hit.Box.Holds(op.Box(), ringApart)
			}
			if hit.Say == label && slices.ContainsFunc(frame.Ops, rings) {
				return
			}
		}
	}
	r.t.Fatalf("Tab does not reach %q", label)
}

func TestEveryChapterIsReadToItsEndInAWindow(t *testing.T) {
	x := newX11(t)
	for _, lang := range []string{"en", "ru"} {
		r := openBook(x, "/"+lang+"/articles/basics/")
		for i := range course.Builtin().Chapters() {
			if i > 0 {
				r.click("@page/next")
			}
			r.titled(r.twin.Title())
			// A moment holds for longer than a page, so one press may leave the words as they are.
			for before := ""; before != r.text(); r.press("PageDown", "PageDown") {
				before = r.text()
			}
		}
		require.Contains(t, r.text(), map[string]string{"en": "Your system will have",
			"ru": "В вашей системе будут"}[lang])
		require.NoError(t, x.stopApplication())
	}
}

func TestASceneAndAMachineInAWindowByMouseAndByKeyboard(t *testing.T) {
	x := newX11(t)
	r := openBook(x, "/en/articles/producer/")
	r.click("The response: Lose it")
	require.Contains(t, r.text(), "twice")
	r.click("Get an order written twice")
	r.click("shop: Crash it")
	require.Contains(t, r.text(), "Share my accident")
	require.NoError(t, x.stopApplication())

	r = openBook(x, "/en/articles/basics/")
	r.tabTo("Tab", "shop: Send it")
	waiting := r.text()
	r.press("Enter")
	require.NotEqual(t, waiting, r.text())
	r.press("End", "PageUp", "PageUp")
	r.tabTo("Tab", "shop: + alice")
	waiting = r.text()
	r.press("Enter")
	require.NotEqual(t, waiting, r.text())
}
