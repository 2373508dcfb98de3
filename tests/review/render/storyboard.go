package main

import (
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"path/filepath"
	"slices"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/paint/soft"
)

// stage is the room that the page leaves for the picture, and how its frames are laid out.
type stage struct {
	name          string
	width, height float32
	frameScale    float32
	framesInRow   int
}

// The stages of a window of 1440×900 and of a phone of 390×844.
var stages = []stage{
	{name: "desktop", width: 1440, height: 644, frameScale: 0.45, framesInRow: 3},
	{name: "phone", width: 390, height: 516, frameScale: 0.8, framesInRow: 6},
}

const (
	transitionFrames = 12
	frameGap         = 4
)

// renderStoryboard writes each stop of a variant, and their names in order to stops.txt. A revision
// that lacks the lesson or the variant has no stops.
func renderStoryboard(dir, lesson, variant string, o app.Options) error {
	if !slices.Contains(assets.LessonNames(), lesson) {
		return save(dir, "stops.txt", nil)
	}
	o.Start = lesson
	o.Chrome = app.Canvas
	o.Motion = "full"
	s, err := newSession(o)
	if err != nil {
		return err
	}
	if variant != "" {
		if _, known := s.History().Lesson.Variant(variant); !known {
			return save(dir, "stops.txt", nil)
		}
		if err := s.Do("variant " + variant); err != nil {
			return err
		}
	}
	var names []byte
	stops := slices.Clone(s.Status().Stops)
	for i, stop := range stops {
		names = fmt.Appendln(names, stop.ID)
		folder := filepath.Join(dir, stop.ID)
		err := renderStill(s, folder, stop.ID)
		if err == nil && i > 0 {
			err = renderTransition(s, folder, stops[i-1].Beat, stop.Beat)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", stop.ID, err)
		}
	}
	return save(dir, "stops.txt", names)
}

func renderStill(s *app.Session, dir, stop string) error {
	if err := s.Do("seek stop=" + stop); err != nil {
		return err
	}
	for _, stage := range stages {
		picture := soft.Image(s.Frame(stage.width, stage.height), 1)
		if err := savePNG(dir, "stop-"+stage.name+".png", picture); err != nil {
			return err
		}
	}
	return save(dir, "caption.txt", []byte(s.Status().Caption))
}

// renderTransition writes a contact sheet for each stage, of frames evenly spaced in playback time.
func renderTransition(s *app.Session, dir string, from, to float64) error {
	for _, stage := range stages {
		var frames []*image.RGBA
		for i := range transitionFrames {
			beat := from + (to-from)*float64(i)/(transitionFrames-1)
			if err := s.Do(fmt.Sprint("seek beat=", beat)); err != nil {
				return err
			}
			frame := s.Frame(stage.width, stage.height)
			frames = append(frames, soft.Image(frame, stage.frameScale))
		}
		sheet := contactSheet(frames, stage.framesInRow)
		if err := savePNG(dir, "transition-"+stage.name+".png", sheet); err != nil {
			return err
		}
	}
	return save(dir, "transition.txt", fmt.Appendf(nil, "The transition takes %.1f s.", to-from))
}

func contactSheet(frames []*image.RGBA, columns int) image.Image {
	cell := frames[0].Rect.Size().Add(image.Pt(frameGap, frameGap))
	rows := (len(frames) + columns - 1) / columns
	sheet := image.NewRGBA(image.Rect(0, 0, columns*cell.X-frameGap, rows*cell.Y-frameGap))
	draw.Draw(sheet, sheet.Rect, image.NewUniform(color.Gray{Y: 128}), image.Point{}, draw.Src)
	for i, frame := range frames {
		corner := image.Pt(i%columns*cell.X, i/columns*cell.Y)
		draw.Draw(sheet, frame.Rect.Add(corner), frame, image.Point{}, draw.Src)
	}
	return sheet
}
