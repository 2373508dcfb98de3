// Render writes every stop of the given lessons (all by default) as SVG files and captions:
//
//	render DIR [LESSON...]
//
// tests/review copies this file into older revisions, so it must use only the released API.
package main

import (
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"

	"highwater/assets"
	"highwater/tests/parity"
	"highwater/viz/app"
	"highwater/viz/svg"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 2 {
		log.Fatal("usage: render DIR [LESSON...]")
	}
	dir, selected := os.Args[1], os.Args[2:]
	sources, err := parity.Sources()
	if err != nil {
		log.Fatal(err)
	}
	s, err := app.New(app.Options{Lessons: sources, Texts: assets.Texts, Motion: "none"})
	if err != nil {
		log.Fatal(err)
	}
	for _, lesson := range assets.LessonNames() {
		if len(selected) == 0 || slices.Contains(selected, lesson) {
			if err := renderLesson(s, dir, lesson); err != nil {
				log.Fatalf("%s: %v", lesson, err)
			}
		}
	}
}

func renderLesson(s *app.Session, dir, lesson string) error {
	if err := s.Do("lesson " + lesson); err != nil {
		return err
	}
	variants := slices.Clone(s.Status().Variants)
	for i := range max(len(variants), 1) {
		name := lesson
		if len(variants) > 0 {
			name += "." + variants[i].ID
			if err := s.Do(variants[i].Line); err != nil {
				return err
			}
		}
		for _, stop := range slices.Clone(s.Status().Stops) {
			if err := renderStop(s, filepath.Join(dir, name+"."+stop.ID), stop.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

func renderStop(s *app.Session, dir, stop string) error {
	errs := []error{os.MkdirAll(dir, 0o755), s.Do("seek stop=" + stop)}
	write := func(name, text string) {
		errs = append(errs, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	for _, lang := range []string{"en", "ru"} {
		errs = append(errs, s.Do("lang "+lang))
		write("caption-"+lang+".txt", s.Status().Caption)
		for _, theme := range []string{"light", "dark"} {
			errs = append(errs, s.Do("theme "+theme))
			for _, size := range [][2]float32{{1440, 900}, {760, 460}, {390, 844}} {
				write(fmt.Sprintf("%s-%s-%gx%g.svg", lang, theme, size[0], size[1]),
					svg.String(s.Frame(size[0], size[1])))
			}
		}
	}
	return errors.Join(errs...)
}
