package refusal

import (
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Diagram takes the place of a log while a rejected config is the news of the stop.
var Diagram = inset.Diagram{Name: "refusal", Draw: drawCentred,
	Replaces: func(s *logfiles.Log) bool {
		return refused(s.In) != errcode.None && !s.In.Cue.Repeated
	},
	Room: func(s *inset.Canvas) stage.Room {
		const margin = 4
		width := s.Inner.W
		if s.Draws("sources") && s.Px > theme.Body { // those stand beside it
			width /= 2
		}
		height := refusalHeight(s, width) + margin
		return stage.Room{Height: height, Least: height}
	}}

// refused is the error with which a setting was refused, None if none was.
func refused(in *view.Input) errcode.Code {
	for i := range in.Step.Events {
		if e := &in.Step.Events[i]; e.Kind == event.ConfigRefused {
			return e.Code
		}
	}
	return errcode.None
}

// DrawAlone draws it where there is no log yet, and reports whether there is any.
func DrawAlone(k ui.Kit, in *view.Input, area draw.Box) bool {
	if refused(in) == errcode.None {
		return false
	}
	done := story.Window{From: in.Beat.Still(), To: 1}.Ease(in.Phase)
	s := inset.Unpainted(&logfiles.Log{In: in, Done: done}, area.W)
	s.Kit = k
	in.Need(area.H, refusalHeight(s, area.W))
	drawCentred(s, area)
	return true
}

func drawCentred(s *inset.Canvas, area draw.Box) {
	height := min(area.H, refusalHeight(s, area.W))
	refusal(s, draw.B(area.X, area.Y+float32((area.H-height)*0.4), area.W, height))
}

// refusalHeight is what a refused line and Kafka's words for it take.
func refusalHeight(s *inset.Canvas, width float32) float32 {
	lead := theme.Leading(s.Px)
	return 30 + draw.RichHeight(s.In.Step.Cause.Line, s.In.Theme.Data(s.Px), width-66, lead) +
		s.Px + 24 + draw.RichHeight(s.In.Step.Words, s.In.Theme.Data(s.Px), width-48, lead)
}

// refusal shows a line that was refused, with the error's name and Kafka's own words.
func refusal(s *inset.Canvas, b draw.Box) {
	t, lead := s.In.Theme, theme.Leading(s.Px)
	data := t.Data(s.Px)
	line := draw.RichHeight(s.In.Step.Cause.Line, data, b.W-66, lead)
	words := draw.RichHeight(s.In.Step.Words, data, b.W-48, lead)
	if b.H < 28+line+s.Px+16 {
		logview.Part(s.Kit, "refusal", b, func() {
			logview.Whole(s.Kit, b, data.Bold().In(t.Gone.Edge).At(draw.Middle),
				refused(s.In).String())
		})
		return
	}
	s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(t.Card).Edged(t.Gone.Edge, 1.6).Round(12)) })
	const attempt, answeredAt = 34, 0.5
	command, code := s.In.Step.Cause.Line, refused(s.In).String()
	group := draw.Group{ID: "refusal", Role: draw.RoleMessage, Box: b,
		Say: command + ": " + code + ", " + s.In.Step.Words, Names: subject.PartPrefix + "refusal"}
	s.Group(group, func() {
		s.At(draw.Labels, func() {
			s.Icon(ui.Right, draw.P(b.X+26, b.Y+14+lead/2), 9, t.Mute)
			s.Rich(draw.B(b.X+42, b.Y+14, b.W-66, line), command, data, lead, draw.RGBA{})
			s.Shown(theme.Phase(s.Done, answeredAt, 1), func() {
				tag := draw.B(b.X+24, b.Y+14+line+8, attempt, s.Px+12)
				logview.Refusal(s.Kit, draw.P(tag.X, tag.Mid().Y), draw.P(tag.Right(), tag.Mid().Y),
					t.Gone.Edge)
				s.Tag(tag.Right()+8, tag.Y, tag.H, code, t.Gone, data.Bold())
				if y := tag.Bottom() + 6; y+words <= b.Bottom()-4 {
					s.Rich(draw.B(tag.X, y, b.W-48, words), s.In.Step.Words, data.In(t.Mute), lead,
						draw.RGBA{})
				}
			})
		})
	})
}
