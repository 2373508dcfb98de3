//go:build js && wasm

package main

import (
	"errors"
	"iter"
	"strings"
	"syscall/js"
	"time"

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

// stillImage takes a link, a kind, an AbortSignal and a function. The kind is "png" for the link's
// moment, or "diagram" or "steps" for its whole history. The function gets an SVG that needs no
// fonts, which the browser turns into pixels. A long history is played in pieces first.
func (b *bridge) stillImage(_ js.Value, args []js.Value) any {
	link, kind, signal, done := args[0].String(), args[1].String(), args[2], args[3]
	s, err := b.imageSession()
	if err != nil {
		done.Invoke(imageReply(nil, err))
		return nil
	}
	next, stop := iter.Pull(s.PlayAhead(s.HistoryOpenedBy(link)))
	var piece func()
	piece = func() {
		for end := time.Now().Add(laterPiece); time.Now().Before(end); {
			if signal.Get("aborted").Bool() {
				stop()
				return
			}
			if _, goesOn := next(); !goesOn {
				done.Invoke(imageReply(imageFrame(s, link, kind)))
				return
			}
		}
		inNextTask(piece)
	}
	inNextTask(piece)
	return nil
}

func imageReply(frame *draw.Frame, err error) map[string]any {
	var out strings.Builder
	if err == nil {
		err = svg.Write(&out, frame, svg.Options{Glyphs: true})
	}
	if err != nil {
		return map[string]any{"error": err.Error()}
	}
	return map[string]any{"svg": out.String(), "width": frame.W, "height": frame.H}
}

// imageSession leaves the one on screen alone.
func (b *bridge) imageSession() (*app.Session, error) {
	s, err := app.New(app.Options{Lessons: b.sources, Texts: assets.Texts, Chrome: app.Plate,
		Lang: b.session.Status().Lang, Sandbox: true, DeferParsing: true})
	if file, isOpened := b.opened[b.session.History().Lesson.ID]; isOpened && err == nil {
		err = s.OpenLesson(file)
	}
	return s, err
}

func imageFrame(s *app.Session, link, kind string) (*draw.Frame, error) {
	if err := s.OpenLink(link); err != nil {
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
