package app

import (
	"slices"

	"highwater/internal/base/subject"
	"highwater/viz/draw"
	"highwater/viz/internal/morph"
	"highwater/viz/internal/player"
	"highwater/viz/scene"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// staging keeps what all frames of one transition share. Anything but the passing of time drops it.
type staging struct {
	ends    [2]draw.Frame // before and after a change of layout
	endsFor stagedMoment
	slider  sliderTicks
	// leaving is set while a stop is drawn without its moves, which would seem to press themselves.
	leaving bool
	// earlierStep is set while a machine is drawn as it was after that step.
	earlierStep int
}

type stagedMoment struct {
	run  *player.Run
	beat float32
	size draw.Pt
}

func (st *staging) forget() { st.endsFor, st.slider = stagedMoment{}, sliderTicks{} }

// build draws a moment of the run on screen, and returns what it was drawn from.
func (s *Session) build(f *draw.Frame, beat float32, size draw.Pt) *view.Input {
	defer func(now float32) { s.playhead.Beat = now }(s.playhead.Beat)
	s.playhead.Beat = beat
	in := s.frameInput(size.X, size.Y)
	if in.Chrome == Plate {
		in.Room.LegendRows = s.legendRows(size.X, size.Y)
	}
	scene.Build(f, in)
	return in
}

// buildAtRest is build for a stop, whose note is drawn only at rest.
func (s *Session) buildAtRest(f *draw.Frame, stop float32, size draw.Pt) *view.Input {
	defer func(moving player.Playhead) { s.playhead = moving }(s.playhead)
	s.playhead.Rest(stop)
	return s.build(f, s.playhead.Beat, size)
}

// restage draws the way from the picture of one moment to that of the next.
func (s *Session) restage(f *draw.Frame, from, to float32, size draw.Pt) {
	st := &s.output.stage
	if key := (stagedMoment{s.run(), from, size}); st.endsFor != key {
		st.leaving = s.figure.IsBare() // on a lesson's page, Next makes the move
		s.buildAtRest(&st.ends[0], from, size)
		st.leaving = false
		s.build(&st.ends[1], to, size)
		st.endsFor = key
	}
	morph.Blend(f, &st.ends[0], &st.ends[1], theme.InOut((s.playhead.Beat-from)/(to-from)))
}

// noteHandle remembers where a bare figure has drawn its slider, for the status.
func (s *Session) noteHandle(in *view.Input, f *draw.Frame) {
	strip, rail, size := in.Strip, in.Room.Rail, draw.P(f.W, f.H)
	for _, group := range f.Groups {
		if group.Role == draw.RoleControl {
			rail = group.Box
		}
	}
	if !s.figure.IsBare() || strip == nil || strip.Slider == nil || rail.Empty() {
		s.output.handle = nil
		return
	}
	handle := &Handle{Rail: [4]float32{rail.X / size.X, rail.Y / size.Y, rail.W / size.X,
		rail.H / size.Y}}
	if strip.Slider.Cards != nil {
		handle.Form = string(subject.Buttons)
	} else if form := strip.Slider.Form; form != subject.Handle {
		handle.Form = string(form)
	}
	if strip.Slider.Form == subject.Arrows {
		handle.Preview = s.previewStop(in.Cue.Scene.Name)
	} else if stop := s.figure.Parting(&s.library, s.run()); stop >= 0 {
		handle.Preview = s.run().Stops[stop].ID
	}
	s.output.handleShare = strip.HandleShare()
	for _, tick := range strip.Ticks {
		handle.Places = append(handle.Places, tick.At)
	}
	if old := s.output.handle; old == nil || old.Rail != handle.Rail ||
		old.Preview != handle.Preview || !slices.Equal(old.Places, handle.Places) {
		s.output.handle, s.output.fresh = handle, false
		s.output.version++
	}
}
