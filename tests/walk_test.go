package tests

import (
	"fmt"
	"hash"
	"hash/crc32"
	"image"
	"strings"
	"testing"

	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/soft"
	"highwater/viz/svg"
)

// TestLayoutAndGoldenFiles walks each lesson once. At every stop of every variant, in four sizes,
// four themes and two languages, it checks the layout, and it compares with the golden files:
//   - the words: caption, question, reasons, tables and description;
//   - a digest of the pixels in three sizes and two themes, and of the SVG in one.
func TestLayoutAndGoldenFiles(t *testing.T) {
	goldenWords, goldenDigests := keep(t, "words"), keep(t, "digests")
	eachLesson(t, func(t *testing.T, name string) {
		words := map[string]*strings.Builder{"ru": {}, "en": {}}
		pictures := newDigest()
		s := session(t, app.Options{})
		everyStop(t, s, name, func(m moment) {
			for _, l := range looks(light, dark, high, night) {
				l.apply(t, s)
				for _, z := range append([]size{smallest}, forms[:]...) {
					frame := s.Frame(z.w, z.h)
					pictures.add(m, l, z, frame)
					checkFrame(t, m.String(), l, s, frame)
				}
				if l.theme == light.theme {
					mirror(words[l.lang], m, s.Status())
				}
			}
		})
		for lang, text := range words {
			goldenWords.text(t, name+"."+lang+".txt", text.String())
		}
		goldenDigests.text(t, name+".txt", fmt.Sprintf("%08x\n", pictures.sum.Sum32()))
		if t.Failed() {
			t.Log("to see what changed: go run ./tests/review", name)
		}
	})
}

// digest is a checksum over the pictures of a lesson.
type digest struct {
	sum     hash.Hash32
	painter soft.Painter
	images  map[size]*image.RGBA
}

func newDigest() *digest {
	d := &digest{sum: crc32.NewIEEE(), images: map[size]*image.RGBA{}}
	for _, z := range forms {
		d.images[z] = image.NewRGBA(image.Rect(0, 0, int(z.w), int(z.h)))
	}
	return d
}

// add takes a frame in, if the digest covers its size and theme.
func (d *digest) add(m moment, l look, z size, frame *draw.Frame) {
	pixels := d.images[z]
	if pixels == nil || l.theme == high.theme {
		return
	}
	d.painter.Paint(pixels, frame, 1)
	d.sum.Write(pixels.Pix)
	if z == forms[1] && l.theme == light.theme {
		fmt.Fprint(d.sum, m, svg.String(frame))
	}
}
