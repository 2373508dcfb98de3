package recording

import (
	"errors"
	"fmt"
	"time"

	"highwater/core/lesson"
	"highwater/internal/base/markup"
	"highwater/internal/ui/vector"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// LengthMax limits the motion of a figure, over all values of its control.
const LengthMax = 10 * time.Minute

// momentEvery is how many frames pass between two looks at the status, which is slow to make.
const momentEvery = 5

// Options describe a recording.
type Options struct {
	Width, Height float32
	Attributes    map[string]string // see Take
	// Store keeps a script, and returns its name. All of them must lie in one directory.
	Store func(script []byte) string
	// Line, if set, gives the plain text under the picture in place of a stop's own line.
	Line func(*lesson.Run, *lesson.Stop) string
	// Progress, if set, is called before each take, counted from 1.
	Progress func(take, takes int)
}

type recorder struct {
	Options
	session *app.Session
	colours map[draw.RGBA]Colour
	frames  int // of all takes
	takes   int // that have begun
}

// Record plays the bare figure that a session has open, once for each value of its control. It
// returns the name of the first take. It leaves the session at another moment and in another look.
func Record(s *app.Session, o Options) (string, error) {
	status := s.Status()
	if status.Figure == nil || len(status.Figure.Stops) == 0 || status.Incident != nil {
		return "", errors.New("it has no range of stops")
	}
	r := &recorder{Options: o, session: s, colours: map[draw.RGBA]Colour{}}
	if err := errors.Join(s.Do("motion auto"), r.setLook(recordedLook)); err != nil {
		return "", err
	}
	for s.Study(1) { // the thresholds of its slider
	}
	first, err := r.take()
	if err != nil {
		return "", err
	}
	first.Attributes = o.Attributes
	if control := s.Status().Figure.Control; control != nil {
		if first.Control, err = r.otherValues(control); err != nil {
			return "", err
		}
	}
	return r.store(first)
}

func (r *recorder) store(value any) (string, error) {
	script, err := scriptOf(value)
	if err != nil {
		return "", err
	}
	return r.Store(script), nil
}

func (r *recorder) otherValues(control *app.FigureControl) (*Control, error) {
	recorded := &Control{Label: markup.Plain(control.Label), Handle: control.Handle}
	stills := Stills{Version: Version, Takes: map[string]*Take{}}
	for i, p := range control.Positions {
		position := Position{Label: p.Label, Line: p.Line, Outcome: p.Outcome, Tone: p.Tone}
		if !control.Choices[i].On {
			if err := r.recordValue(&position, stills); err != nil {
				return nil, fmt.Errorf("%s: %w", p.Line, err)
			}
		}
		recorded.Positions = append(recorded.Positions, position)
	}
	var err error
	recorded.Stills, err = r.store(stills)
	return recorded, err
}

func (r *recorder) recordValue(p *Position, stills Stills) error {
	if err := r.session.Do(p.Line); err != nil {
		return err
	}
	t, err := r.take()
	if err != nil {
		return err
	}
	if p.File, err = r.store(t); err != nil {
		return err
	}
	stills.Takes[p.Line] = t
	return r.keepStops(t)
}

// keepStops takes the motion out of a take.
func (r *recorder) keepStops(t *Take) error {
	var encoder vector.Encoder
	t.Frames, t.Moments, t.Colours = nil, nil, map[string]Colour{}
	for i := range t.Stops {
		if err := r.session.Do("seek stop=" + t.Stops[i].ID); err != nil {
			return err
		}
		if err := r.addFrame(t, &encoder); err != nil {
			return err
		}
		t.Stops[i].Frame = i
		t.addMoment(r.session.Status())
	}
	return nil
}

func (r *recorder) frame() *draw.Frame { return r.session.Frame(r.Width, r.Height) }

// take plays the range as a reader's figure would. The rests at its stops have no frames.
func (r *recorder) take() (*Take, error) {
	s, status := r.session, r.session.Status()
	if len(status.Figure.Stops) == 0 {
		return nil, errors.New("it has no stops")
	}
	if r.takes++; r.Progress != nil {
		takes := 1
		if control := status.Figure.Control; control != nil {
			takes = len(control.Positions)
		}
		r.Progress(r.takes, takes)
	}
	t := &Take{Version: Version, Rate: FrameRate, Lesson: status.Lesson, Pages: usualPages(),
		Title: markup.Plain(status.Title), Still: status.Figure.Still, Colours: map[string]Colour{}}
	if err := errors.Join(s.Do("seek stop="+status.Figure.Stops[0]), s.Do("play")); err != nil {
		return nil, err
	}
	var encoder vector.Encoder
	resting := true
	for moved := true; ; moved = r.tick() {
		if moved {
			if err := r.addFrame(t, &encoder); err != nil {
				return nil, err
			}
		}
		switch first := len(t.Frames) == 1 && moved; {
		case first || s.Idle() || !moved && !resting:
			r.addStop(t, s.Status())
			resting = true
		case !moved:
			t.Stops[len(t.Stops)-1].Rest++
		default:
			resting = false
			if len(t.Frames)%momentEvery == 0 {
				t.addMoment(s.Status())
			}
		}
		if s.Idle() {
			return t, nil
		}
	}
}

// tick lets the time of one frame pass, and reports whether the moment has changed.
func (r *recorder) tick() bool {
	before := r.session.Version()
	r.session.Tick(time.Second / FrameRate)
	return r.session.Version() != before
}

func (r *recorder) addFrame(t *Take, encoder *vector.Encoder) error {
	r.frames++
	if r.frames > int(LengthMax.Seconds())*FrameRate {
		return fmt.Errorf("it moves for more than %.0f minutes", LengthMax.Minutes())
	}
	f := r.frame()
	used := coloursOf(f)
	t.Frames = append(t.Frames, encoder.Append(nil, f))
	if err := r.learnColours(f); err != nil {
		return err
	}
	for i, c := range used {
		if c.A > 0 && (i < 2 || c != used[i-2]) {
			t.Colours[vector.Hex(c)] = r.colours[opaque(c)]
		}
	}
	return nil
}

func (r *recorder) addStop(t *Take, status app.Status) {
	line := markup.Plain(status.Stops[status.StopIndex].Title)
	if run := r.session.History(); r.Line != nil {
		line = r.Line(run, &run.Stops[status.StopIndex])
	}
	t.Stops = append(t.Stops, Stop{ID: status.Stop, Frame: len(t.Frames) - 1, Title: line})
	t.addMoment(status)
}

func (t *Take) addMoment(status app.Status) {
	m := Moment{Frame: len(t.Frames) - 1, Stop: status.Stop, Step: status.Step,
		Caption: status.Caption, Link: status.Link}
	if n := len(t.Moments); n > 0 {
		last := t.Moments[n-1]
		last.Frame = m.Frame
		if last == m {
			return
		}
	}
	t.Moments = append(t.Moments, m)
}
