package app

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/parts/morph"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// staging keeps what all frames of one transition share. Anything but the passing of time drops it.
type staging struct {
	ends    [2]draw.Frame // before and after a change of layout
	endsFor stagedMoment
	pairing *morph.Pairing // of those ends
	middle  draw.Frame     // between the ends of a press in "Step by step"
	press   stagedPress
	ahead   pressAhead
	menu    []ui.Say // of the step that was drawn last
}

type stagedMoment struct {
	run  *player.Run
	beat float32
	size draw.Pt
}

func (s *Session) forgetTransition() {
	s.output.stage.endsFor, s.layouts.slider = stagedMoment{}, sliderTicks{}
	s.output.stage.ahead.changes++
}

// restage draws the way from the picture of one moment to that of the next.
func (st *staging) restage(f *draw.Frame, now *snapshot, from, to float32, size draw.Pt) {
	r := now.run()
	if key := (stagedMoment{r, from, size}); st.endsFor != key {
		// On a lesson's page, Next makes the move.
		leaving := shot{size: size, withoutMoves: now.figure.IsBare()}
		now.restingAt(r, from).build(&st.ends[0], leaving)
		now.at(r, to).build(&st.ends[1], shot{size: size})
		st.endsFor, st.pairing = key, morph.Pair(&st.ends[0], &st.ends[1])
	}
	st.pairing.Blend(f, theme.InOut((now.playhead.Beat-from)/(to-from)))
}

// buildMachine draws a machine. For a moment after each change, its picture is on the way from that
// of the world before.
func (st *staging) buildMachine(f *draw.Frame, now *snapshot, size draw.Pt) *view.Input {
	earlier, share := now.run().LatestChange(now.playhead.Beat)
	if share >= 1 || !now.playhead.Playing || now.display.reduced() {
		return now.build(f, shot{size: size})
	}
	st.endsFor = stagedMoment{}
	now.build(&st.ends[0], shot{size: size, earlierStep: earlier})
	in := now.build(&st.ends[1], shot{size: size})
	morph.Blend(f, &st.ends[0], &st.ends[1], theme.Out(share))
	return in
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
	handle := &bare.Handle{Rail: bare.Box{rail.X / size.X, rail.Y / size.Y, rail.W / size.X,
		rail.H / size.Y}}
	if strip.Slider.Cards != nil {
		handle.Form = string(subject.Buttons)
	} else if form := strip.Slider.Form; form != subject.Handle {
		handle.Form = string(form)
	}
	if strip.Slider.Form == subject.Arrows {
		handle.Preview = s.previewStop(in.Cue.Scene.Name)
	} else if stop := s.figure.Parting(s.library, s.run()); stop >= 0 {
		handle.Preview = s.run().Stops[stop].ID
	}
	s.output.handleShare = strip.HandleShare()
	for _, tick := range strip.Ticks {
		handle.Places = append(handle.Places, tick.At)
	}
	if old := s.output.handle; old == nil || old.Rail != handle.Rail ||
		old.Preview != handle.Preview || !slices.Equal(old.Places, handle.Places) {
		s.output.handle, s.output.fresh = handle, false
		s.version++
	}
}
