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
	value string // of the control, with its name; empty if the figure has none
	line  string // says what the picture shows

	stills []still
	clip   string // the file with its motion, if it has any
	image  []byte // a PNG instead of these, for Options.Images
	width  float32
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
	f.moments = nil
	if err := f.drawOwnMoments(s, o); err != nil {
		return err
	}
	for _, m := range f.Moments[len(f.moments):] {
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
	drawn := drawnMoment{line: momentLine(s, m, f.recordedLine), width: view.Width}
	if o.Images != "" {
		drawn.line = momentLine(s, m, f.shownLine)
		drawn.image, err = momentImage(view.Frame(s, m.Terms...))
	} else {
		drawn.stills, err = f.drawMomentStills(s, m, framings, o)
	}
	drawn.value = valueInWords(s, m, view)
	f.moments = append(f.moments, drawn)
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
			f.files[file] = out.Bytes()
			stills = append(stills, still{name: file, width: frame.W, height: frame.H,
				media: layout{media: framed.media}.mediaIn(name)})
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
		view := picture.Illustrate(s, f.moments[i].width)
		clip := recording.Clip{From: f.startOfMoment(i, s), To: m.Stop,
			Frame: func() *draw.Frame { return view.Frame(s) }}
		if clip.From == clip.To {
			continue
		}
		name, err := clip.Record(s, o)
		if err != nil {
			return err
		}
		f.moments[i].clip = path.Join("figures", name)
	}
	return nil
}

// HoldsMoment reports whether one of the document's files is a still of the figure's cues, or the
// motion of one.
func (f *Figure) HoldsMoment(file string) bool {
	isFile := func(s still) bool { return s.name == file }
	return slices.ContainsFunc(f.moments, func(m drawnMoment) bool {
		return m.clip == file || slices.ContainsFunc(m.stills, isFile)
	})
}
