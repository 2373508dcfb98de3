//go:build js && wasm

package main

import (
	"errors"
	"strings"
	"syscall/js"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/svg"
)

// The sizes of a shared image, in points. A history and a bare figure are as high as they need.
const (
	imageWidth, imageHeight = 760, 460
	columnWidth             = 720
)

// stillImage takes a link and a kind: "png" for its moment, or "diagram" or "steps" for its whole
// history. It returns an SVG that needs no fonts, which the browser turns into pixels.
func (b *bridge) stillImage(_ js.Value, args []js.Value) any {
	var out strings.Builder
	frame, err := b.imageFrame(args[0].String(), args[1].String())
	if err == nil {
		err = svg.Write(&out, frame, svg.Options{Glyphs: true})
	}
	if err != nil {
		return map[string]any{"error": err.Error()}
	}
	return map[string]any{"svg": out.String(), "width": frame.W, "height": frame.H}
}

func (b *bridge) imageFrame(link, kind string) (*draw.Frame, error) {
	s, err := app.New(app.Options{Lessons: b.sources, Texts: assets.Texts, Chrome: app.Plate,
		Lang: b.session.Status().Lang, Sandbox: true, DeferParsing: true})
	if file, isOpened := b.opened[b.session.History().Lesson.ID]; isOpened && err == nil {
		err = s.OpenLesson(file)
	}
	if err == nil {
		err = s.OpenLink(link)
	}
	if err != nil {
		return nil, err
	}
	if kind != "png" {
		if frame := s.ChosenHistoryImage(columnWidth, kind == "steps"); frame != nil {
			return frame, nil
		}
		return nil, errors.New("only a history has an image of its table and its lines")
	}
	s.PrepareImage()
	if height := s.FigureHeight(columnWidth); height > 0 {
		return s.ImageFrame(columnWidth, height), nil
	}
	return s.ImageFrame(imageWidth, imageHeight), nil
}
