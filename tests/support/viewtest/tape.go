package viewtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/tests/support/checkout"
	"highwater/text/i18n"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Tape is a story, played.
type Tape struct {
	Name string
	Run  view.Source
	Plan story.Plan
	// Screen is what the inputs are drawn with, nil where only the data of a screen is looked at.
	Screen view.Screen

	over   *view.Overview
	copies *view.Copies
	base   view.Input
}

// Tapes plays stories of sim by the beginning of their paths (producer/s01), each under all
// its variants.
func Tapes(names ...string) ([]*Tape, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	var out []*Tape
	for _, name := range names {
		files, err := filepath.Glob(checkout.Path("sim/testdata/" + name + "*.txt"))
		if err != nil || len(files) == 0 {
			return nil, fmt.Errorf("no story begins with %s: %w", name, err)
		}
		for _, file := range files {
			if out, err = play(out, file, texts); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

// Lesson plays a lesson that ships with the program, under each of its variants.
func Lesson(name string) ([]*Tape, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	return play(nil, checkout.Path("assets/lessons/"+name+".lesson"), texts)
}

// play adds a story under all its variants.
func play(out []*Tape, file string, texts *i18n.Texts) ([]*Tape, error) {
	src, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return playText(out, filepath.Base(file), src, texts)
}

// Commands plays commands that are separated by semicolons.
func Commands(list string) (*Tape, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	src := "lesson id=commands screen=cluster\nen: Commands\n\n" +
		strings.ReplaceAll(list, "; ", "\n") + "\n"
	out, err := playText(nil, "commands.lesson", []byte(src), texts)
	if err != nil {
		return nil, err
	}
	return out[0], nil
}

func playText(out []*Tape, name string, src []byte, texts *i18n.Texts) ([]*Tape, error) {
	l, err := lesson.Parse(name, src)
	if err != nil {
		return nil, err
	}
	variants := []string{""}
	for i, v := range l.Variants {
		variants = append(variants[:i], v.ID)
	}
	for _, v := range variants {
		r, err := l.Play(v, nil)
		if err != nil {
			return nil, err
		}
		c := view.NewCache()
		out = append(out, &Tape{Name: l.ID + "/" + v, Run: r.Timeline,
			Plan: story.Make(r.Timeline, nil, nil), over: view.NewOverview(r.Timeline, c),
			base: view.Input{W: 1440, H: 900, Theme: theme.Light(), Texts: texts, Lang: i18n.EN,
				Cache: c, View: view.View{Zoom: 1}}})
	}
	return out, nil
}

// At is the input of a moment.
func (p *Tape) At(beat float32) *view.Input {
	in := p.base
	n, phase := p.Plan.At(beat)
	in.Screen, in.Overview, in.Phase, in.After = p.Screen, p.over, phase, p.Run.World(n)
	in.Before = in.After
	if n > 0 {
		in.Step, in.Beat = p.Run.Step(n), p.Plan.Beats[n-1]
		if phase < 1 {
			in.Before = p.Run.World(n - 1)
		}
	}
	in.Panel = &view.Panel{Title: "t"}
	return &in
}

// History adds to an input what the run as a whole tells of consumers and tombstones.
func (p *Tape) History(in *view.Input) *view.Input {
	in.Readings, in.Diary = view.NewReadings(p.Run, in.Cache), view.NewDiary(p.Run, in.Cache)
	return in
}

// Copies is what the replicas of the story have held.
func (p *Tape) Copies() *view.Copies {
	if p.copies == nil {
		p.copies = view.NewCopies(p.Run, p.over, p.base.Cache)
	}
	return p.copies
}

// After is the input of the world after a step.
func (p *Tape) After(step int) *view.Input { return p.At(p.Plan.Beat(step)) }
