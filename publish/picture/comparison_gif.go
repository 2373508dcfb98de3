package picture

import (
	"fmt"
	"io"
	"slices"

	"highwater/core/api"
	"highwater/viz/app"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
)

// A comparison's GIF plays one value after another, and a machine's pointer presses their buttons.

// The length of each value's part, in seconds, without the time for reading its lines.
const takeLeast, takeMost = 6.0, 14.0

// take is the part of the GIF that plays one position of the control.
type take struct {
	position int
	frames   []keyframe
	band     lineBand
}

// plan plays the figure's own value whole, and the others from where their stories part from it.
func (c *Comparison) plan(s *app.Session, o Options) ([]take, error) {
	var takes []take
	own, bandHeight := s.FigureReport().Stops, float32(0)
	for _, position := range c.shown {
		if err := c.choose(s, position); err != nil {
			return nil, err
		}
		beats, err := rangeBeats(s)
		if err != nil {
			return nil, err
		}
		start := lastSharedBeat(own, s.FigureReport().Stops) - beatTolerance
		beats = slices.DeleteFunc(beats, func(beat float64) bool { return beat < start })
		frames := planMotion(beats, o.frameLimit()/len(c.shown), coarseFrameDelay, takeLeast,
			takeMost)
		band := newLineBand(s, o, frames, coloursOf(s))
		band.hold(frames)
		bandHeight = max(bandHeight, band.height)
		takes = append(takes, take{position: position, frames: joinRests(frames), band: band})
	}
	for i := range takes {
		takes[i].band.height = bandHeight
	}
	return takes, nil
}

// lastSharedBeat is that of the stop before the first one that is told differently, or else 0.
func lastSharedBeat(own, other []bare.Stop) (beat float64) {
	for i, stop := range other {
		if i >= len(own) || stop.Title != own[i].Title || stop.Action != own[i].Action {
			return beat
		}
		beat = float64(stop.Beat)
	}
	return 0
}

// cue is a frame of a take, with what the pointer does in it.
type cue struct {
	*take
	keyframe
	hand moment
}

// cues ends each take but the last with the pointer's way to the next one's button.
func cues(takes []take) (list []cue) {
	for i := range takes {
		t := &takes[i]
		for _, frame := range t.frames {
			list = append(list, cue{take: t, keyframe: frame})
		}
		if i == len(takes)-1 {
			break
		}
		next := &takes[i+1]
		button := &press{button: fmt.Sprint("slide ", next.position)}
		end := keyframe{beat: t.frames[len(t.frames)-1].beat, delay: coarseFrameDelay}
		for left := api.Span(setsOff); left > 0; left -= machineFrame {
			list = append(list, cue{take: t, keyframe: end, hand: moment{next: button, left: left}})
		}
		start := keyframe{beat: next.frames[0].beat, delay: coarseFrameDelay}
		for n := range lingerFrames {
			list = append(list, cue{take: next, keyframe: start, hand: moment{pressed: n == 0}})
		}
	}
	return list
}

func (c *Comparison) writeGIF(w io.Writer, s *app.Session, o Options) error {
	takes, err := c.plan(s, o)
	if err != nil {
		return err
	}
	list, colours := cues(takes), coloursOf(s)
	hand := pointer{at: draw.P(o.Width/2, o.Height/2)}
	return soft.Animation(w, colours, o.Scale, func(n int) (*draw.Frame, int, error) {
		if n == len(list) {
			return nil, 0, nil
		}
		at := list[n]
		if err := o.report(n, len(list)); err != nil {
			return nil, 0, err
		}
		if n == 0 || at.take != list[n-1].take {
			if err := c.choose(s, at.position); err != nil {
				return nil, 0, err
			}
		}
		err := s.Do(fmt.Sprintf("seek beat=%g", at.beat))
		f := hand.over(at.band.under(o.frame(s), at.band.lineAt(at.beat)), at.hand, colours)
		f = stack(c.heading(at.position, o.Width, colours), f, blank(o.Width, progressHeight))
		done := float32(n+1) / float32(len(list))
		return withProgress(f, done, colours.Line, colours.Focus), at.delay, err
	})
}
