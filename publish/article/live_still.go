package article

import (
	"errors"
	"time"

	"highwater/publish/picture"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// LiveStill is the still of a cue, for a reader that plays its motion instead of recording it. It
// has a session only while it plays, and never that of its figure. All its frames have one size.
type LiveStill struct {
	// Value and Line are plain text. Value is empty unless the picture depends on the control.
	Value, Line string
	// Frame is the picture at rest, with the terms ringed, or else the present one of its motion.
	Frame *draw.Frame

	live    *Live
	moment  Moment
	from    string // the stop at which its motion begins
	look    []string
	view    picture.Illustration
	resting *draw.Frame
	playing *app.Session
}

// Still draws that of one of the figure's cues, after the commands that give a session its look.
// It may run while the figure or another still is being played.
func (l *Live) Still(cue *Cue, width float32, look []string) (*LiveStill, error) {
	f := l.figure
	m := f.Moments[cue.Moment]
	still := &LiveStill{live: l, moment: m, look: look}
	s, err := still.open()
	if err != nil {
		return nil, err
	}
	still.view = picture.Illustrate(s, width)
	still.resting = still.view.Frame(s, m.Terms...)
	still.Frame = still.resting
	still.from, still.Line = f.startOfMoment(cue.Moment, s), momentLine(s, m, f.shownLine)
	still.Value = valueInWords(s, m, still.view)
	l.spare.retire(f.source, s)
	return still, nil
}

func (l *LiveStill) open() (*app.Session, error) {
	f := l.live.figure
	s, err := f.newSession(&l.live.spare, l.live.texts)
	if err != nil {
		return nil, err
	}
	err = f.openMoment(s, l.moment)
	for _, command := range l.look {
		err = errors.Join(err, s.Do(command))
	}
	return s, err
}

// CanPlay is false if no motion leads to it.
func (l *LiveStill) CanPlay() bool { return l.from != l.moment.Stop }

// IsPlaying is true from Play until its motion ends.
func (l *LiveStill) IsPlaying() bool { return l.playing != nil }

// Play begins its motion anew.
func (l *LiveStill) Play() error {
	l.Stop()
	s, err := l.open()
	if err != nil {
		return err
	}
	err = errors.Join(s.Do("motion full"), s.Do("seek stop="+l.from),
		s.Do("play to="+l.moment.Stop))
	if err == nil {
		l.playing, l.Frame = s, l.view.Frame(s)
	}
	return err
}

// Tick lets time pass for a still that is playing.
func (l *LiveStill) Tick(elapsed time.Duration) {
	l.playing.Tick(elapsed)
	if l.playing.Idle() {
		l.Stop()
	} else {
		l.Frame = l.view.Frame(l.playing)
	}
}

// Stop returns to the picture at rest.
func (l *LiveStill) Stop() {
	if l.IsPlaying() {
		l.live.spare.retire(l.live.figure.source, l.playing)
		l.playing, l.Frame = nil, l.resting
	}
}
