package picture

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"highwater/book/lesson"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
	"highwater/viz/paint/svg"
)

// The largest images, in pixels.
const (
	MaxPixelsPNG = 1 << 26
	MaxPixelsGIF = 1 << 22
)

// Options describe an image.
type Options struct {
	Format        string  // "svg", "png" or "gif"
	Width, Height float32 // in points; a bare figure with no Height takes what it needs
	Scale         float32 // pixels per point, for PNG and GIF
	// From is the stop at which a GIF starts. Without it, the GIF shows the last transition.
	From string
	// Narrated makes a GIF hold each caption long enough to read, instead of being a short loop.
	Narrated bool
	// Coarse makes a smaller loop, with 10 frames a second instead of 14, and one for each rest.
	Coarse bool
	// Caption, if set, replaces the lesson's captions; an empty one leaves them out.
	Caption *string
	// Line, if set, gives the line that a GIF draws under the picture up to and at each stop. A
	// loop of the player has the lesson's own lines by default.
	Line func(*lesson.Run, *lesson.Stop) string
	// Comparison, if set, makes a PNG or a GIF of a bare figure show several values of its control.
	Comparison *Comparison
	// OnlyWatched leaves out what a machine asks of a player.
	OnlyWatched bool
	// Opaque paints the ground of a bare figure. A GIF always has it.
	Opaque bool
	// SystemFonts leaves the outlines of letters out of an SVG, which are most of its size.
	SystemFonts bool
	// Progress, if set, is called before each frame of a GIF. An error cancels the export.
	Progress func(done, total int) error
}

// Write exports the session's current position. A GIF ends there, or plays the range of a bare
// figure; that of a machine begins at its start. Write may move the playhead and change motion and
// captions, so pass a session that is not on screen.
func Write(w io.Writer, s *app.Session, o Options) error {
	if o.From != "" && o.Format != "gif" {
		return errors.New("only a GIF can span several stops")
	}
	if o.Narrated && (o.Format != "gif" || o.Caption != nil || s.Status().Figure != nil) {
		return errors.New("only a GIF with the lesson's captions can be narrated")
	}
	if o.Caption != nil {
		s.ReplaceCaption(*o.Caption)
	}
	s.PrepareImage()
	fitted := o.Height == 0
	if fitted {
		o.Height = s.FigureHeight(o.Width)
	}
	switch o.Format {
	case "svg":
		return svg.Write(w, o.frame(s), svg.Options{Glyphs: !o.SystemFonts,
			Lang: s.FigureReport().Lang})
	case "png":
		if err := o.checkSize(MaxPixelsPNG); err != nil {
			return err
		}
		return writePNG(w, s, o)
	case "gif":
		if err := o.checkSize(MaxPixelsGIF); err != nil {
			return err
		}
		return writeGIF(w, s, o, fitted)
	}
	return fmt.Errorf("unknown image format %q: expected svg, png or gif", o.Format)
}

// WriteHistory exports the session's history as one PNG or SVG that stands alone, and returns its
// height. Of the options it takes only the format, the width and the scale.
func WriteHistory(w io.Writer, s *app.Session, o Options) (height float32, err error) {
	f := s.HistoryImage(o.Width)
	switch {
	case f == nil:
		return 0, errors.New("only a history has an image of its picture, its table and its lines")
	case o.Format == "svg":
		return f.H, svg.Write(w, f, svg.Options{Glyphs: true, Lang: s.FigureReport().Lang})
	case o.Format != "png":
		return 0, fmt.Errorf("format %q: a whole history is drawn as svg or png", o.Format)
	}
	o.Height = f.H
	if err := o.checkSize(MaxPixelsPNG); err != nil {
		return 0, err
	}
	return f.H, soft.PNG(w, f, o.Scale)
}

// DrawsLines reports whether the image has the lines that Line gives.
func (o Options) DrawsLines() bool { return o.Format == "gif" || o.hasPanels() }

func (o Options) hasPanels() bool { return o.Comparison != nil && !o.Comparison.hasCards }

func writePNG(w io.Writer, s *app.Session, o Options) error {
	if !o.hasPanels() {
		return soft.PNG(w, o.frame(s), o.Scale)
	}
	f, err := o.Comparison.panels(s, o)
	if err != nil {
		return err
	}
	return soft.PNG(w, f, o.Scale)
}

func (o Options) frame(s *app.Session) *draw.Frame {
	f := s.ImageFrame(o.Width, o.Height)
	if o.Format == "svg" { // it is a live figure's still, and so has the handle
		f = new(*s.Frame(o.Width, o.Height))
	}
	f.Transparent = f.Transparent && !o.Opaque && o.Format != "gif"
	if o.OnlyWatched {
		f.Ops = slices.DeleteFunc(slices.Clone(f.Ops),
			func(op draw.Op) bool { return f.Groups[op.Group].Invites })
	}
	return f
}

func (o Options) checkSize(limit float32) error {
	w, h := o.Width*o.Scale, o.Height*o.Scale
	if w >= 1 && h >= 1 && w*h <= limit {
		return nil
	}
	return fmt.Errorf("%.0f×%.0f pixels: a %s must have from 1 to %.0f", w, h, o.Format, limit)
}
