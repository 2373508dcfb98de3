package main

import (
	_ "embed" // for the moments
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/paint/soft"
	"highwater/viz/paint/svg"
)

//go:embed moments.txt
var moments string

// renderPictures writes the selected lessons, or else all of them and the moments.
func renderPictures(dir string, selected []string) error {
	s, err := newSession(app.Options{Motion: "none"})
	if err != nil {
		return err
	}
	for _, lesson := range assets.LessonNames() {
		if len(selected) == 0 || slices.Contains(selected, lesson) {
			if err := renderLesson(s, dir, lesson); err != nil {
				return fmt.Errorf("%s: %w", lesson, err)
			}
		}
	}
	if len(selected) > 0 {
		return nil
	}
	for _, row := range strings.Split(strings.TrimSpace(moments), "\n")[1:] {
		if err := renderMoment(filepath.Join(dir, "moments"), row); err != nil {
			return err
		}
	}
	return nil
}

// renderMoment writes a row of moments.txt. If this revision lacks its stop or a command, the
// message takes the picture's place.
func renderMoment(dir, row string) error {
	var name string
	var width, height float32
	o := app.Options{Motion: "none"}
	_, err := fmt.Sscanf(row, "%s %fx%f %s %s", &name, &width, &height, &o.Lang, &o.Theme)
	if err != nil {
		return fmt.Errorf("%s: %w", row, err)
	}
	s, err := newSession(o)
	if err != nil {
		return err
	}
	_, script, _ := strings.Cut(row, " "+o.Theme+" ")
	for command := range strings.SplitSeq(script, ";") {
		if err := s.Do(command); err != nil {
			return save(dir, name+".txt", fmt.Append(nil, name, ": ", err))
		}
	}
	return savePNG(dir, name+".png", soft.Image(s.Frame(width, height), 1))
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
	errs := []error{s.Do("seek stop=" + stop)}
	write := func(name, text string) {
		errs = append(errs, save(dir, name, []byte(text)))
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
