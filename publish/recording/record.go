package recording

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"highwater/book/lesson"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

// LengthMax limits the motion of a figure, over all values of its control.
const LengthMax = 10 * time.Minute

// machineLength is for how long a recorded machine runs.
const machineLength = 6 * time.Second

// momentEvery is how many frames pass between two looks at a moving figure's report.
const momentEvery = 5

// Options describe a recording.
type Options struct {
	Width, Height float32
	Attributes    map[string]string // see Take
	Tries         string            // from RecordTries
	// StepsWith lists the commands of the control's values with which "Step by step" is recorded
	// too. An empty one stands for the author's value.
	StepsWith []string
	// Colours, if set, has what the figure's other widths have learnt, and is added to.
	Colours map[draw.RGBA]Colour
	// Store keeps a script, and returns its name. All of them must lie in one directory.
	Store func(script []byte) string
	// NoteSteps, if set, is told which of those names are the takes of steps.
	NoteSteps func(name string)
	// NoteLink, if set, is told the command of each value, and the link at which its take begins.
	NoteLink func(choice, link string)
	// OnlyFirstTake leaves the control's other values to the simulator.
	OnlyFirstTake bool
	// Line, if set, gives the plain text under the picture in place of a stop's own line.
	Line func(*lesson.Run, *lesson.Stop) string
	// Progress, if set, is called before each take, counted from 1.
	Progress func(take, takes int)
}

type recorder struct {
	Options
	session *app.Session
	listed  map[draw.RGBA]bool // in the present take
	last    draw.Frame         // a picture often stands still while its line is read
	frames  int                // of all takes
	takes   int                // that have begun
	// drawFrame, if set, replaces the session's own frame.
	drawFrame func() *draw.Frame
}

// Record plays the bare figure that a session has open, once for each value of its control. It
// returns the name of the first take. It leaves the session at another moment and in another look.
func Record(s *app.Session, o Options) (string, error) {
	report := s.FigureReport()
	isMachine := report.Offer.Machine != nil
	if !report.IsBare || !isMachine && (len(report.Stops) == 0 || report.Endless) {
		return "", errors.New("it has no range of stops")
	}
	if o.Colours == nil {
		o.Colours = map[draw.RGBA]Colour{}
	}
	r := &recorder{Options: o, session: s}
	if err := errors.Join(s.Do("motion auto"), r.setLook(recordedLook)); err != nil {
		return "", err
	}
	take := r.machineTake
	if !isMachine {
		take = func() (*Take, error) { return r.sceneTake("") }
		for s.Study(1) { // the thresholds of its slider
		}
	}
	first, err := take()
	if err != nil {
		return "", err
	}
	first.Attributes, first.Tries = o.Attributes, o.Tries
	if control := s.FigureReport().Control; control != nil {
		first.Control, err = r.otherValues(control)
		if err != nil {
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

func (r *recorder) otherValues(control *bare.Control) (*Control, error) {
	recorded := &Control{Label: control.Label, Handle: control.Handle, ByMoves: control.ByMoves}
	isPressed := control.ByMoves || control.Handle != nil && control.Handle.Form != ""
	if control.Handle != nil {
		control.Handle.Share = 0 // a player knows the place of each recorded value
	}
	stills := Stills{Version: Version, Takes: map[string]*Take{}}
	for i, p := range control.Positions {
		position := Position{Label: p.Label, Line: p.Line, Outcome: p.Outcome, Tone: p.Tone}
		position.IsUnrecorded = i != control.At && r.OnlyFirstTake
		if i != control.At && !position.IsUnrecorded {
			t, err := r.recordValue(&position)
			if err == nil && !isPressed { // a press plays, so it needs the whole take anyway
				stills.Takes[p.Line], err = t, r.keepStops(t)
			}
			if err != nil {
				return nil, fmt.Errorf("%s: %w", p.Line, err)
			}
		}
		recorded.Positions = append(recorded.Positions, position)
	}
	var err error
	if !isPressed && !r.OnlyFirstTake {
		recorded.Stills, err = r.store(stills)
	}
	return recorded, err
}

func (r *recorder) recordValue(p *Position) (*Take, error) {
	if err := r.session.Do(p.Line); err != nil {
		return nil, err
	}
	t, err := r.sceneTake(p.Line)
	if err == nil {
		p.File, err = r.store(t)
	}
	return t, err
}

// keepStops takes the motion out of a take.
func (r *recorder) keepStops(t *Take) error {
	encoder := vector.Encoder{WithNames: true}
	t.Frames, t.Moments, t.Colours = nil, nil, map[string]Colour{}
	for i := range t.Stops {
		if err := r.session.Do("seek stop=" + t.Stops[i].ID); err != nil {
			return err
		}
		if err := r.addFrame(t, &encoder); err != nil {
			return err
		}
		t.Stops[i].Frame = i
		t.addMoment(r.session.FigureReport())
	}
	return nil
}

func (r *recorder) frame() *draw.Frame {
	if r.drawFrame != nil {
		return r.drawFrame()
	}
	return r.session.Frame(r.Width, r.Height)
}

func newTake(report bare.Report) *Take {
	return &Take{Version: Version, Rate: FrameRate, Lesson: report.Lesson, Pages: usualPages(),
		Title: markup.Plain(report.Title), Still: report.Still, Colours: map[string]Colour{}}
}

// machineTake lets a machine run untouched. A move would give its dare away.
func (r *recorder) machineTake() (*Take, error) {
	s, t := r.session, newTake(r.session.FigureReport())
	if err := s.Do("play"); err != nil {
		return nil, err
	}
	encoder := vector.Encoder{WithNames: true}
	frames := int(machineLength.Seconds()) * FrameRate
	for frame := 0; ; frame++ {
		if err := r.addFrame(t, &encoder); err != nil {
			return nil, err
		}
		isLast := s.Idle() || frame == frames
		if frame%momentEvery == 0 || isLast {
			t.addMoment(s.FigureReport())
		}
		if isLast {
			break
		}
		r.tick()
	}
	t.Still = t.Moments[0].Stop
	t.Stops = []Stop{{ID: t.Still}, {Frame: len(t.Frames) - 1}}
	return t, nil
}

// sceneTake is take, with the steps if they are wanted for the value that is chosen.
func (r *recorder) sceneTake(choice string) (*Take, error) {
	t, err := r.take()
	if err == nil && r.NoteLink != nil {
		r.NoteLink(choice, t.Moments[0].Link)
	}
	if err != nil || !slices.Contains(r.StepsWith, choice) {
		return t, err
	}
	if offer := r.session.FigureReport().Offer; offer.HasNoSteps || offer.Steps != nil {
		return t, nil // it has none to open
	}
	if err := r.session.Do("steps on"); err != nil {
		return nil, err
	}
	stepping := recorder{Options: r.Options, session: r.session}
	stepping.Height, stepping.Progress = r.session.FigureHeight(r.Width), nil
	steps, err := stepping.take()
	if err != nil {
		return nil, err
	}
	steps.Height = stepping.Height
	t.Steps, err = r.store(steps)
	if err != nil {
		return nil, err
	}
	if r.NoteSteps != nil {
		r.NoteSteps(t.Steps)
	}
	return t, r.session.Do("steps off")
}

// take plays the range as a reader's figure would. The rests at its stops have no frames.
func (r *recorder) take() (*Take, error) {
	s, report := r.session, r.session.FigureReport()
	if len(report.Stops) == 0 {
		return nil, errors.New("it has no stops")
	}
	r.takes++
	if r.Progress != nil {
		takes := 1
		if report.Control != nil {
			takes = len(report.Control.Positions)
		}
		r.Progress(r.takes, takes)
	}
	t := newTake(report)
	play, isStepped := "play", report.Offer.Steps != nil
	if isStepped {
		play = "pause" // its first frame is at rest
	}
	if err := errors.Join(s.Do("seek stop="+report.Stops[0].ID), s.Do(play)); err != nil {
		return nil, err
	}
	encoder := vector.Encoder{WithNames: true}
	resting := true
	for moved := true; ; moved = r.tick() {
		if moved {
			if err := r.addFrame(t, &encoder); err != nil {
				return nil, err
			}
		}
		switch first := len(t.Frames) == 1 && moved; {
		case first || s.Idle() || !moved && !resting:
			r.addStop(t, s.FigureReport())
			resting = true
		case !moved:
			t.Stops[len(t.Stops)-1].Rest++
		default:
			if resting || len(t.Frames)%momentEvery == 0 {
				t.addMoment(s.FigureReport())
			}
			resting = false
		}
		if !s.Idle() {
			continue
		}
		if !isStepped || len(t.Stops) == len(report.Stops) {
			return t, nil
		}
		if err := s.Do("next"); err != nil {
			return nil, err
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
	if len(t.Frames) == 0 {
		r.listed = map[draw.RGBA]bool{}
	}
	f := r.frame()
	if len(t.Frames) > 0 && looksAlike(f, &r.last) {
		t.Frames = append(t.Frames, []byte(vector.NoChanges))
		return nil
	}
	r.last = draw.Frame{Ops: append(r.last.Ops[:0], f.Ops...),
		Pts: append(r.last.Pts[:0], f.Pts...), Boxes: append(r.last.Boxes[:0], f.Boxes...),
		Groups: append(r.last.Groups[:0], f.Groups...)}
	used := coloursOf(f)
	t.Frames = append(t.Frames, encoder.Append(nil, f))
	if err := r.learnColours(used); err != nil {
		return err
	}
	for _, c := range used {
		if c.A > 0 && !r.listed[c] {
			r.listed[c] = true
			t.Colours[vector.Hex(c)] = r.Colours[opaque(c)]
		}
	}
	return nil
}

func looksAlike(a, b *draw.Frame) bool {
	return slices.Equal(a.Ops, b.Ops) && slices.Equal(a.Pts, b.Pts) &&
		slices.Equal(a.Boxes, b.Boxes) && slices.Equal(a.Groups, b.Groups)
}

func (r *recorder) addStop(t *Take, report bare.Report) {
	stop := Stop{ID: report.Stop, Frame: len(t.Frames) - 1}
	for _, listed := range report.Stops {
		if listed.ID == stop.ID {
			stop.Title, stop.Action, stop.Waits = listed.Title, listed.Action, listed.Waits
			stop.Forks, stop.Concludes = listed.Forks, listed.Concludes
		}
	}
	run := r.session.History()
	for i := range run.Stops {
		if run.Stops[i].ID == stop.ID && r.Line != nil && report.Offer.Steps == nil {
			stop.Title = r.Line(run, &run.Stops[i])
		}
	}
	t.Stops = append(t.Stops, stop)
	t.addMoment(report)
}

func (t *Take) addMoment(report bare.Report) {
	m := Moment{Frame: len(t.Frames) - 1, Stop: report.Stop, Step: report.Step,
		Caption: report.Caption, Link: report.Link, Offer: report.Offer}
	if n := len(t.Moments); n > 0 {
		last := t.Moments[n-1]
		last.Frame = m.Frame
		if reflect.DeepEqual(last, m) {
			return
		}
	}
	t.Moments = append(t.Moments, m)
}
