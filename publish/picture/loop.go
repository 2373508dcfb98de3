package picture

import (
	"math"
	"slices"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// The timing of a loop, in seconds.
const (
	loopLeast, loopMost = 10.0, 20.0
	startHold, endHold  = 0.8, 2.2
	stopHold            = 0.6
	stopHoldsMost       = 3.0 // of all stops on the way together
)

const progressHeight = 4

// loopBeats returns the moments at which a loop rests: its start, the stops on the way and its end.
func loopBeats(s *app.Session, from string) ([]float64, error) {
	end, stops := s.Status(), s.History().Stops
	first, err := firstStop(&end, stops, from)
	if err != nil {
		return nil, err
	}
	var beats []float64
	if first < 0 {
		beats = append(beats, 0)
	}
	for i := max(first, 0); i <= end.StopIndex; i++ {
		moved := i == 0 || stops[i].Step > stops[i-1].Step
		if i == first || stops[i].Ask == nil && moved && stops[i].Step < end.Step {
			beats = append(beats, end.Stops[i].Beat)
		}
	}
	return append(beats, end.Beat), nil
}

// rangeBeats is loopBeats for a bare figure, which plays its range.
func rangeBeats(s *app.Session) ([]float64, error) {
	var ends [2]float64
	for i, command := range []string{"begin", "end"} {
		if err := s.Do(command); err != nil {
			return nil, err
		}
		ends[i] = s.Status().Beat
	}
	status, beats := s.Status(), []float64{ends[0]}
	for _, stop := range status.Stops {
		if slices.Contains(status.Figure.Stops, stop.ID) {
			beats = append(beats, stop.Beat)
		}
	}
	return append(beats, ends[1]), nil
}

// planLoop spreads at most limit frames over a loop that rests at each of the beats.
func planLoop(beats []float64, limit, leastDelay int) []keyframe {
	return planMotion(beats, limit, leastDelay, loopLeast, loopMost)
}

// planMotion is planLoop for a length from least to most seconds.
func planMotion(beats []float64, limit, leastDelay int, least, most float64) []keyframe {
	beats = slices.CompactFunc(beats,
		func(a, b float64) bool { return math.Abs(a-b) < beatTolerance })
	legs := len(beats) - 1
	if legs == 0 {
		return []keyframe{{beats[0], int(100 * least)}}
	}
	length := func(leg int) float64 { return min(beats[leg+1]-beats[leg], maxTransition) }
	rest, motion := min(stopHold, stopHoldsMost/float64(legs)), 0.0
	for leg := range legs {
		motion += length(leg)
	}
	rests := startHold + endHold + rest*float64(legs-1)
	total := min(max(rests+motion, least+0.2), most)
	delay := max(leastDelay, int(math.Ceil(100*total/float64(limit))))
	frames := make([]keyframe, int(100*total)/delay)
	leg, starts := 0, startHold
	for i := range frames {
		now := float64(i*delay) / 100
		takes := func() float64 { return length(leg) * (total - rests) / motion }
		for leg < legs-1 && now >= starts+takes()+rest {
			starts += takes() + rest
			leg++
		}
		part := min(max((now-starts)/takes(), 0), 1)
		frames[i] = keyframe{beats[leg]*(1-part) + beats[leg+1]*part, delay}
	}
	return frames
}

// joinRests makes one frame of those that show the same moment.
func joinRests(frames []keyframe) (joined []keyframe) {
	for _, frame := range frames {
		if last := len(joined) - 1; last >= 0 && joined[last].beat == frame.beat {
			joined[last].delay += frame.delay
		} else {
			joined = append(joined, frame)
		}
	}
	return joined
}

// withProgress returns a copy of a frame with a bar along its bottom edge.
func withProgress(f *draw.Frame, done float32, track, bar draw.RGBA) *draw.Frame {
	out := *f
	out.Ops = slices.Clone(f.Ops)
	pen, y := draw.On(&out), f.H-progressHeight
	pen.At(draw.Over, func() {
		pen.Rect(draw.B(0, y, f.W, progressHeight), draw.Fill(track))
		pen.Rect(draw.B(0, y, f.W*done, progressHeight), draw.Fill(bar))
	})
	return &out
}
