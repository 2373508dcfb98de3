package recording

import (
	"errors"
	"slices"

	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

// Clip is the motion that leads to a still. It has no controls and no rests, so it is recorded as a
// Take that has only frames and colours. web/embed/clip.js plays it.
type Clip struct {
	// From and To are stops of the figure, in that order.
	From, To string
	// Frame draws the session's present moment.
	Frame func() *draw.Frame
}

// Record returns the name of the clip's file. Of the options it takes Store and Colours. It leaves
// the session at another moment and in another look.
func (c Clip) Record(s *app.Session, o Options) (string, error) {
	r := &recorder{Options: o, session: s, drawFrame: c.Frame}
	err := errors.Join(s.Do("motion auto"), r.setLook(recordedLook), s.Do("seek stop="+c.From))
	if err != nil {
		return "", err
	}
	t := &Take{Version: Version, Rate: FrameRate, Pages: usualPages(), Colours: map[string]Colour{}}
	var encoder vector.Encoder
	stops := s.FigureReport().StopIDs()
	for range slices.Index(stops, c.To) - slices.Index(stops, c.From) {
		if err := errors.Join(r.addFrame(t, &encoder), s.Do("next")); err != nil {
			return "", err
		}
		for !s.Idle() {
			if !r.tick() {
				continue
			}
			if err := r.addFrame(t, &encoder); err != nil {
				return "", err
			}
		}
	}
	return r.store(t)
}
