package picture

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"highwater/book/lesson"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
	"highwater/viz/theme"
)

const (
	frameDelay       = 7 // hundredths of a second
	coarseFrameDelay = 10
	maxTransition    = 10.0
	lettersPerSecond = 18
	// maxTotalPixels bounds the memory of an animation, whose frames take a byte per pixel.
	maxTotalPixels = 1 << 30
	beatTolerance  = 0.005
)

// keyframe is a playhead position and how long it is shown, in hundredths of a second.
type keyframe struct {
	beat  float64
	delay int
}

func readingSeconds(text string) float64 {
	return 1 + float64(utf8.RuneCountInString(text))/lettersPerSecond
}

func hold(beat float64, caption string) keyframe {
	return keyframe{beat, int(100 * max(readingSeconds(caption), 2))}
}

// transition returns the frames strictly between two positions, slowed down to fit their caption.
func transition(from, to float64, caption string) []keyframe {
	seconds := max(min(to-from, maxTransition), readingSeconds(caption))
	frames := make([]keyframe, int(math.Ceil(seconds*100/frameDelay)))
	for i := range frames {
		frames[i] = keyframe{from + (to-from)*float64(i+1)/float64(len(frames)+1), frameDelay}
	}
	return frames
}

// firstStop returns the index of the stop at which the animation starts, or -1 for step 0.
func firstStop(end *app.Status, stops []lesson.Stop, from string) (int, error) {
	if from == "" {
		i := end.StopIndex
		for i >= 0 && stops[i].Step >= end.Step {
			i--
		}
		return i, nil
	}
	stops = stops[:end.StopIndex+1]
	if i := slices.IndexFunc(stops, func(s lesson.Stop) bool { return s.Named(from) }); i >= 0 {
		return i, nil
	}
	var names []string
	for _, s := range stops {
		names = append(names, s.ID)
	}
	return 0, fmt.Errorf("the GIF cannot start at %q: the stops up to its end are %s", from,
		cmp.Or(strings.Join(names, ", "), "none"))
}

// planNarration leaves out the questions on the way, which nobody can answer in a GIF.
func planNarration(s *app.Session, from string) ([]keyframe, error) {
	end, stops := s.Status(), s.History().Stops
	first, err := firstStop(&end, stops, from)
	if err != nil {
		return nil, err
	}
	var frames []keyframe
	beat, step := 0.0, 0
	for i := max(first, 0); i <= end.StopIndex; i++ {
		stop, at := &stops[i], end.Stops[i].Beat
		if i > first && stop.Step > step {
			frames = append(frames, transition(beat, at, stop.Watch.In(end.Lang))...)
		}
		beat, step = at, stop.Step
		if from != "" && stop.Ask == nil && at < end.Beat-beatTolerance {
			frames = append(frames, hold(at, stop.Say.In(end.Lang)))
		}
	}
	if end.Step > step {
		frames = append(frames, transition(beat, end.Beat, "")...)
	}
	caption := end.Caption
	if end.Question != nil {
		caption += end.Question.Text
	}
	return append(frames, hold(end.Beat, caption)), nil
}

// planFrames chooses the frames of a GIF. A loop is too short for a caption at each stop, so it
// gets their lines or, without any, keeps the last caption throughout.
func planFrames(s *app.Session, o *Options, limit int) ([]keyframe, error) {
	end, delay := s.Status(), frameDelay
	if o.Coarse {
		delay = coarseFrameDelay
	}
	switch {
	case o.Narrated:
		return planNarration(s, o.From)
	case end.Figure != nil:
		beats, err := rangeBeats(s)
		if err != nil {
			return nil, err
		}
		return planLoop(beats, limit, delay), nil
	}
	beats, err := loopBeats(s, o.From)
	if err != nil {
		return nil, err
	}
	if o.Caption == nil && end.Question == nil {
		caption := ""
		o.Line = lessonLines(s)
		if o.Line == nil {
			caption = end.Caption
		}
		s.ReplaceCaption(caption)
	}
	return planLoop(beats, limit, delay), nil
}

func (o Options) frameLimit() int {
	return int(maxTotalPixels / (o.Width * o.Height * o.Scale * o.Scale))
}

func (o Options) report(done, total int) error {
	if o.Progress == nil {
		return nil
	}
	return o.Progress(done, total)
}

func coloursOf(s *app.Session) *theme.Theme {
	colours, _ := theme.Named(s.Status().ThemeName)
	if s.Status().Figure != nil {
		return colours.OnPage(theme.Page{})
	}
	return colours
}

// writeGIF adds the lines' room to a height that was fitted to the picture, and else takes it out.
func writeGIF(w io.Writer, s *app.Session, o Options, fitted bool) error {
	if err := s.Do("motion full"); err != nil {
		return err
	}
	if s.Status().Turn != nil {
		return writeStepsGIF(w, s, o)
	}
	if s.History().Lesson.IsMachine() && !o.Narrated {
		return writeMachineGIF(w, s, o, fitted)
	}
	if o.Comparison != nil {
		return o.Comparison.writeGIF(w, s, o)
	}
	limit := o.frameLimit()
	frames, err := planFrames(s, &o, limit)
	if err != nil {
		return err
	}
	if len(frames) > limit {
		return fmt.Errorf("the GIF needs %d frames, and the limit at this size is %d; "+
			"choose fewer stops or a smaller size", len(frames), limit)
	}
	colours := coloursOf(s)
	band := newLineBand(s, o, frames, colours)
	if s.Status().Figure != nil { // a loop of the player keeps its length
		band.hold(frames)
	}
	if o.Coarse {
		frames = joinRests(frames)
	}
	if !fitted {
		o.Height = band.takeFrom(o.Height)
	}
	return soft.Animation(w, colours, o.Scale, func(n int) (*draw.Frame, int, error) {
		if n == len(frames) {
			return nil, 0, nil
		}
		if err := o.report(n, len(frames)); err != nil {
			return nil, 0, err
		}
		err := s.Do(fmt.Sprintf("seek beat=%g", frames[n].beat))
		f := band.under(o.frame(s), band.lineAt(frames[n].beat))
		if !o.Narrated && len(frames) > 1 {
			f = withProgress(f, float32(n+1)/float32(len(frames)), colours.Line, colours.Focus)
		}
		return f, frames[n].delay, err
	})
}
