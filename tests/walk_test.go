package tests

import (
	"fmt"
	"hash"
	"hash/crc32"
	"image"
	"strings"
	"testing"

	"highwater/tests/support/suite"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
	"highwater/viz/paint/svg"
)

// shot is one way to look at a stop.
type shot struct {
	look
	size size
}

// geometry has the shots that check where things are: one theme, in both languages.
func geometry(sizes ...size) (shots []shot) {
	for _, l := range looks(light) {
		for _, z := range sizes {
			shots = append(shots, shot{l, z})
		}
	}
	return shots
}

// Themes differ only in colour, so each further theme is checked in one size and one language.
var (
	windowShots = append(geometry(smallest, forms[0], forms[1], forms[2]),
		shot{dark.in("ru"), forms[1]}, shot{high.in("en"), forms[0]},
		shot{night.in("ru"), forms[0]})
	// The page shows the stage alone, between its own controls.
	canvasShots = append(geometry(size{1440, 644}, size{760, 320}, size{390, 420}, size{320, 300}),
		shot{night.in("en"), size{1440, 644}})
	figureShots = append(geometry(size{760, 460}, size{390, 520}, size{320, 480}),
		shot{night.in("ru"), size{760, 460}})
	fullPictureShots = []shot{
		{light.in("en"), size{1440, 644}}, {light.in("ru"), size{390, 420}}}
)

type goldenFiles struct{ words, digests *keeper }

// checkLayout checks the layout at every stop of every variant: in a window, on the page's stage,
// as a figure and as the full picture. It compares the window with the golden files:
//   - the words: caption, question, reasons, tables and description;
//   - a digest of the pictures.
func (golden goldenFiles) checkLayout(t *testing.T, l lessonSessions) {
	name, window, canvas := l.name, l.window, l.canvas
	pictures, asked := newDigest(), askedReasons{}
	const oneIn = 2 // of the shots without a golden file, in turn from stop to stop
	turn := 0
	for _, lang := range languages {
		var words strings.Builder
		everyStop(t, window, name, func(m moment) {
			light.in(lang).apply(t, window)
			status := window.Status()
			mirror(&words, m, status)
			asked.add(m.stop, &status)
			checkShots(t, window, m.String(), lang, windowShots,
				func(view shot, frame *draw.Frame) { pictures.add(m, view, frame) })

			m.show(t, canvas)
			checkShots(t, canvas, m.String()+" canvas", lang,
				suite.Sample(canvasShots, turn, oneIn), nil)
			turn++
			say(t, canvas, "picture full")
			checkShots(t, canvas, m.String()+" full picture", lang, fullPictureShots, nil)
			say(t, canvas, "picture subject")
		})
		golden.words.text(t, name+"."+lang+".txt", words.String())
		say(t, window, "ui figure")
		everyStop(t, window, name, func(m moment) {
			checkShots(t, window, m.String()+" figure", lang,
				suite.Sample(figureShots, turn, oneIn), nil)
			turn++
		})
		say(t, window, "ui player")
	}
	asked.check(t, name)
	golden.digests.text(t, name+".txt", fmt.Sprintf("%08x\n", pictures.sum.Sum32()))
	if t.Failed() {
		t.Log("to see what changed: go run ./tests/review -changed", name)
	}
}

// checkShots checks the layout of a session's moment in those shots that are in one language. It
// first passes each frame to seen, which may be nil.
func checkShots(t *testing.T, s *app.Session, where, lang string, shots []shot,
	seen func(shot, *draw.Frame)) {
	t.Helper()
	var applied look
	for _, view := range shots {
		if view.lang != lang {
			continue
		}
		if view.look != applied {
			view.apply(t, s)
			applied = view.look
		}
		frame := s.Frame(view.size.w, view.size.h)
		if seen != nil {
			seen(view, frame)
		}
		checkFrame(t, where, view.look, s, frame)
	}
}

// digest is a checksum over the pictures of a lesson.
type digest struct {
	sum     hash.Hash32
	painter soft.Painter
	pixels  *image.RGBA
}

// paintedSize is the size in which the digest covers pixels.
var paintedSize = forms[1]

func newDigest() *digest {
	bounds := image.Rect(0, 0, int(paintedSize.w), int(paintedSize.h))
	return &digest{sum: crc32.NewIEEE(), pixels: image.NewRGBA(bounds)}
}

// add takes in what tests/review shows: the SVG in three sizes, light and dark. Painting costs
// more, so pixels are covered in one size, once light and once dark.
func (d *digest) add(m moment, view shot, frame *draw.Frame) {
	if view.size == smallest || view.theme == high.theme {
		return
	}
	fmt.Fprint(d.sum, m, svg.String(frame))
	if view.size == paintedSize && view.look != light.in("ru") {
		d.painter.Paint(d.pixels, frame, 1)
		d.sum.Write(d.pixels.Pix)
	}
}
