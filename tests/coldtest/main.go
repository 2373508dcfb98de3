// Command coldtest draws random transitions for a judge who sees no title and no caption.
// docs/testing.md describes the method.
//
//	go run ./tests/coldtest -seed 1 -o DIR
package main

import (
	"bytes"
	"flag"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"

	"highwater/assets"
	"highwater/tests/parity"
	"highwater/viz/app"
	"highwater/viz/paint/soft"
)

// stages are the sizes of the picture in a figure of 760×460 and of 390×844.
var stages = []image.Point{{760, 340}, {390, 640}}

// transition leads to a stop of a lesson's first variant.
type transition struct {
	lesson, stop, watch, caption string
	from, to                     float64
}

func main() {
	seed := flag.Uint64("seed", 1, "seed of the sample")
	count := flag.Int("n", 40, "number of transitions")
	dir := flag.String("o", "dist/coldtest", "directory for pictures/ and answers.txt")
	only := flag.String("lesson", "", "draw all transitions of these lessons instead, as A,B")
	flag.Parse()
	if err := run(*seed, *count, *dir, *only); err != nil {
		log.Fatal(err)
	}
}

func run(seed uint64, count int, dir, only string) error {
	lessons, err := parity.Sources()
	if err != nil {
		return err
	}
	s, err := app.New(app.Options{Lessons: lessons, Texts: assets.Texts, Chrome: app.Canvas,
		Lang: "en", Theme: "light", Motion: "full", UI: "figure"})
	if err != nil {
		return err
	}
	names := assets.LessonNames()
	if only != "" {
		names = strings.Split(only, ",")
	}
	sample, err := transitions(s, names)
	if err != nil {
		return err
	}
	if only == "" {
		random := rand.New(rand.NewPCG(seed, 0))
		random.Shuffle(len(sample), func(i, j int) { sample[i], sample[j] = sample[j], sample[i] })
		sample = sample[:max(min(count, len(sample)), 0)]
	}
	if err := os.MkdirAll(filepath.Join(dir, "pictures"), 0o755); err != nil {
		return err
	}
	var answers strings.Builder
	for i, t := range sample {
		name := fmt.Sprintf("%02d", i+1)
		fmt.Fprintf(&answers, "%s %s/%s\n  %s\n  %s\n", name, t.lesson, t.stop, t.watch, t.caption)
		if err := t.write(s, stages[i%2], filepath.Join(dir, "pictures", name+".png")); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(dir, "answers.txt"), []byte(answers.String()), 0o644)
}

// transitions lists those in which steps play and that end in a caption.
func transitions(s *app.Session, lessons []string) (list []transition, err error) {
	for _, name := range lessons {
		if err := s.Do("lesson " + name); err != nil {
			return nil, err
		}
		stops, marks := s.History().Stops, s.Status().Stops
		for i := 1; i < len(stops); i++ {
			if st := &stops[i]; st.Step > stops[i-1].Step && st.Ask == nil && !st.Sandbox {
				list = append(list, transition{name, st.ID, st.Watch.EN, st.Say.EN,
					marks[i-1].Beat, marks[i].Beat})
			}
		}
	}
	return list, nil
}

// write saves the start, the middle and the end in one picture.
func (t *transition) write(s *app.Session, size image.Point, file string) error {
	const gap = 12
	step := image.Pt(0, size.Y+gap)
	if size.X < size.Y {
		step = image.Pt(size.X+gap, 0)
	}
	sheet := image.NewRGBA(image.Rectangle{Max: size.Add(step.Mul(2))})
	draw.Draw(sheet, sheet.Bounds(), image.Black, image.Point{}, draw.Src)
	if err := s.Do("lesson " + t.lesson); err != nil {
		return err
	}
	for i, seek := range []string{fmt.Sprint("beat=", t.from), fmt.Sprint("beat=", (t.from+t.to)/2),
		"stop=" + t.stop} {
		if err := s.Do("seek " + seek); err != nil {
			return err
		}
		frame := soft.Image(s.Frame(float32(size.X), float32(size.Y)), 1)
		draw.Draw(sheet, frame.Bounds().Add(step.Mul(i)), frame, image.Point{}, draw.Src)
	}
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, sheet); err != nil {
		return err
	}
	return os.WriteFile(file, encoded.Bytes(), 0o644)
}
