package picture

import (
	"math"
	"slices"
	"unicode/utf8"

	"highwater/book/lesson"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// The room around the line under an animation, in points.
const lineMarginX, lineAbove, lineBelow = 14, 6, 12

// lineBand has the lines of an animation's stops. Its height fits the longest, so nothing shifts.
type lineBand struct {
	lines  []string
	beats  []float64 // of their stops
	words  draw.Words
	height float32 // 0 if there are no lines
}

// newLineBand collects the lines of the stops that lie between two frames.
func newLineBand(s *app.Session, o Options, frames []keyframe, t *theme.Theme) (b lineBand) {
	if o.Line == nil {
		return b
	}
	b.words = t.Words(theme.Head)
	status, run := s.Status(), s.History()
	first, last := frames[0].beat-beatTolerance, frames[len(frames)-1].beat+beatTolerance
	for i, stop := range status.Stops {
		isShown := status.Figure == nil && run.Stops[i].Ask == nil ||
			status.Figure != nil && slices.Contains(status.Figure.Stops, stop.ID)
		if !isShown || stop.Beat < first || stop.Beat > last {
			continue
		}
		line := o.Line(run, &run.Stops[i])
		b.lines, b.beats = append(b.lines, line), append(b.beats, stop.Beat)
		b.fit(line, o.Width)
	}
	return b
}

// fit makes room for a line under a picture of some width.
func (b *lineBand) fit(line string, width float32) {
	if line != "" {
		rows := draw.RichHeight(line, b.words, width-2*lineMarginX, theme.Leading(b.words.Px))
		b.height = max(b.height, float32(int(rows))+lineAbove+lineBelow)
	}
}

// takeFrom gives the band at most half of a height, and returns the rest.
func (b *lineBand) takeFrom(height float32) float32 {
	b.height = min(b.height, float32(int(height/2)))
	return height - b.height
}

// hold lengthens the rest at each stop until its line can be read, as a recorded figure does.
func (b lineBand) hold(frames []keyframe) {
	const lettersInSecond = 22
	for i, line := range b.lines {
		lacking, last := 100*utf8.RuneCountInString(line)/lettersInSecond, -1
		for n, frame := range frames {
			if math.Abs(frame.beat-b.beats[i]) < beatTolerance {
				lacking -= frame.delay
				last = n
			}
		}
		if last >= 0 {
			frames[last].delay += max(lacking, 0)
		}
	}
}

// lineAt is the line of the last stop at a moment. There is none on the way between two.
func (b lineBand) lineAt(beat float64) string {
	for i, stop := range slices.Backward(b.beats) {
		if math.Abs(stop-beat) < beatTolerance {
			return b.lines[i]
		}
	}
	return ""
}

// under returns a copy of a frame with a line under it.
func (b lineBand) under(f *draw.Frame, line string) *draw.Frame {
	if b.height == 0 {
		return f
	}
	out := *f
	out.Ops, out.H = slices.Clone(f.Ops), f.H+b.height
	out.Boxes = slices.Clone(f.Boxes)
	out.Boxes[0].H = out.H // the frame's own clip
	pen, box := draw.On(&out), draw.B(lineMarginX, f.H+lineAbove, f.W-2*lineMarginX, b.height)
	pen.At(draw.Over, func() {
		pen.Rich(box, line, b.words, theme.Leading(b.words.Px), draw.RGBA{})
	})
	return &out
}

// lessonLines are a lesson's own lines, or nil if its stops up to the current one lack any.
func lessonLines(s *app.Session) func(*lesson.Run, *lesson.Stop) string {
	status := s.Status()
	if status.StopIndex < 0 || s.History().Stops[status.StopIndex].Step != status.Step ||
		s.History().Stops[status.StopIndex].Line.In(status.Lang) == "" {
		return nil
	}
	return func(_ *lesson.Run, stop *lesson.Stop) string { return stop.Line.In(status.Lang) }
}
