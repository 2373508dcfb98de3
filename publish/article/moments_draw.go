package article

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/publish/picture"
	"highwater/publish/recording"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
	"highwater/viz/paint/svg"
	"highwater/viz/paint/vector"
	"highwater/viz/theme"
)

// drawnMoment is the still of a Moment. Its texts are plain.
type drawnMoment struct {
	Value string // of the control, with its name; empty if the figure has none
	Line  string // says what the picture shows

	Stills []still
	Clip   string // the file with its motion, if it has any
	Image  []byte // a PNG instead of these, for Options.Images
	Width  float32
}

// openMoment brings a session to a cue's moment, without the moves and the notice.
func (f *Figure) openMoment(s *app.Session, m Moment) error {
	return openAt(s, withoutMoves(f.drawnLink(), partNotice), m)
}

func openAt(s *app.Session, figure link.Link, m Moment) error {
	if err := s.OpenLink(figure.String()); err != nil {
		return err
	}
	if err := choose(s, m.Choice); err != nil {
		return fmt.Errorf("the figure %w", err)
	}
	if err := s.Do("seek stop=" + m.Stop); err != nil {
		return err
	}
	for s.Study(1) { // the thresholds of its slider
	}
	return nil
}

// drawMoments must come before any recording, which leaves its own colours in the session.
func (f *Figure) drawMoments(s *app.Session, o Options) error {
	f.DrawnMoments = nil
	if err := f.drawOwnMoments(s, o); err != nil {
		return err
	}
	for _, m := range f.Moments[len(f.DrawnMoments):] {
		if err := f.openMoment(s, m); err != nil {
			return err
		}
		view := picture.Illustrate(s, imageWidth(o))
		if err := f.drawMoment(s, m, []framing{{view: view}}, o); err != nil {
			return err
		}
	}
	return nil
}

// imageWidth is that of a picture that has one layout for every window.
func imageWidth(o Options) float32 {
	if o.Wide {
		return wideWidth
	}
	return narrowWidth
}

// framing is one of the layouts of a moment's still, and the windows that get it.
type framing struct {
	view  picture.Illustration
	media string
}

// drawMoment adds the session's moment to the figure's. It leaves the session at another value.
func (f *Figure) drawMoment(s *app.Session, m Moment, framings []framing, o Options) (err error) {
	view := framings[0].view
	drawn := drawnMoment{Line: momentLine(s, m, f.recordedLine), Width: view.Width}
	if o.Images != "" {
		drawn.Line = momentLine(s, m, f.shownLine)
		drawn.Image, err = momentImage(view.Frame(s, m.Terms...))
	} else {
		drawn.Stills, err = f.drawMomentStills(s, m, framings, o)
	}
	drawn.Value = valueInWords(s, m, view)
	f.DrawnMoments = append(f.DrawnMoments, drawn)
	return err
}

// valueInWords is empty unless another value would give another picture at the moment's stop: a
// still must not name a choice that is yet to be made. It leaves the session at another value.
func valueInWords(s *app.Session, m Moment, view picture.Illustration) string {
	control, own := s.FigureReport().Control, view.Frame(s)
	if control == nil {
		return ""
	}
	differs := func(other bare.Position) bool {
		lacksStop := errors.Join(s.Do(other.Line), s.Do("seek stop="+m.Stop)) != nil
		return lacksStop || !slices.Equal(own.Ops, view.Frame(s).Ops)
	}
	if !slices.ContainsFunc(control.Positions, differs) {
		return ""
	}
	return markup.Plain(control.Label + ": " + control.Value)
}

func momentLine(s *app.Session, m Moment, lineOf func(*lesson.Run, *lesson.Stop) string) string {
	run, line := s.History(), ""
	at := slices.IndexFunc(run.Stops, func(stop lesson.Stop) bool { return stop.ID == m.Stop })
	if at >= 0 {
		line = lineOf(run, &run.Stops[at])
	}
	return cmp.Or(line, markup.Plain(s.FigureReport().Caption))
}

func momentImage(frame *draw.Frame) ([]byte, error) {
	const pixelsPerPoint = 2
	var out bytes.Buffer
	frame.Transparent = false
	err := soft.PNG(&out, frame, pixelsPerPoint)
	return out.Bytes(), err
}

// drawMomentStills adds a picture for each layout and theme to the figure's files.
func (f *Figure) drawMomentStills(s *app.Session, m Moment, framings []framing,
	o Options) (stills []still, err error) {
	for _, framed := range framings {
		for _, name := range f.themes() {
			if err := f.takeColours(s, name, o); err != nil {
				return nil, err
			}
			frame := framed.view.Frame(s, m.Terms...)
			frame.Transparent = f.forcedTheme() == ""
			var out bytes.Buffer
			err = svg.Write(&out, frame, svg.Options{Glyphs: !o.LightStills, Lang: f.lang})
			if err != nil {
				return nil, err
			}
			file := hashedName("figures", f.Lesson, ".svg", out.Bytes())
			f.Files[file] = out.Bytes()
			stills = append(stills, still{Name: file, Width: frame.W, Height: frame.H,
				Media: layout{media: framed.media}.mediaIn(name)})
		}
	}
	return stills, s.Do("colours")
}

// takeColours gives a session those of the page in one of the figure's themes.
func (f *Figure) takeColours(s *app.Session, name string, o Options) error {
	colours := "colours"
	if o.OwnPage && f.forcedTheme() == "" {
		t, _ := theme.Named(name)
		colours += fmt.Sprintf(" ground=#%s text=#%s", vector.Hex(t.Paper), vector.Hex(t.Ink))
	}
	return errors.Join(s.Do("theme "+cmp.Or(f.forcedTheme(), name)), s.Do(colours))
}

// recordClips gives the still of each cue the motion that leads to it.
func (f *Figure) recordClips(s *app.Session, o recording.Options) error {
	for i := len(f.ownMoments); i < len(f.Moments); i++ {
		m := f.Moments[i]
		if err := f.openMoment(s, m); err != nil {
			return err
		}
		view := picture.Illustrate(s, f.DrawnMoments[i].Width)
		clip := recording.Clip{From: f.startOfMoment(i, s), To: m.Stop,
			Frame: func() *draw.Frame { return view.Frame(s) }}
		if clip.From == clip.To {
			continue
		}
		name, err := clip.Record(s, o)
		if err != nil {
			return err
		}
		f.DrawnMoments[i].Clip = path.Join("figures", name)
	}
	return nil
}

// HoldsMoment reports whether one of the document's files is a still of the figure's cues, or the
// motion of one.
func (f *Figure) HoldsMoment(file string) bool {
	isFile := func(s still) bool { return s.Name == file }
	return slices.ContainsFunc(f.DrawnMoments, func(m drawnMoment) bool {
		return m.Clip == file || slices.ContainsFunc(m.Stills, isFile)
	})
}
