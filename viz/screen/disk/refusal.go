package disk

import (
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// refused is the error with which a setting was refused, None if none was.
func (s *shot) refused() errcode.Code {
	for i := range s.in.Step.Events {
		e := &s.in.Step.Events[i]
		if e.Kind == event.ConfigRefused {
			return e.Code
		}
	}
	return errcode.None
}

// refusalMargin is the space around a refusal in a broker.
const refusalMargin = 4

// showsRefusal reports whether a rejected config is the news of this stop.
func (s *shot) showsRefusal() bool { return s.refused() != errcode.None && !s.in.Cue.Repeated }

// nothing says that there is no log yet, or what was refused.
func (s *shot) nothing(area draw.Box) {
	if s.refused() != errcode.None {
		s.refusal(draw.B(area.X, area.Y+max((area.H-s.refusalHeight(area.W))*0.4, 0), area.W,
			min(area.H, s.refusalHeight(area.W))))
		return
	}
	logview.Placeholder(s.Kit, area, s.in.Say("stage.empty"))
}

// refusalHeight is what a refused line and Kafka's words for it take.
func (s *shot) refusalHeight(width float32) float32 {
	lead := theme.Leading(s.px)
	return 30 + draw.RichHeight(s.in.Step.Cause.Line, s.in.Theme.Data(s.px), width-66, lead) +
		s.px + 24 + draw.RichHeight(s.in.Step.Words, s.in.Theme.Data(s.px), width-48, lead)
}

// refusal shows a line that was refused, with the error's name and Kafka's own words.
func (s *shot) refusal(b draw.Box) {
	t, lead := s.in.Theme, theme.Leading(s.px)
	data := t.Data(s.px)
	line := draw.RichHeight(s.in.Step.Cause.Line, data, b.W-66, lead)
	words := draw.RichHeight(s.in.Step.Words, data, b.W-48, lead)
	if b.H < 28+line+s.px+16 {
		logview.Part(s.Kit, "refusal", b, func() {
			logview.Whole(s.Kit, b, data.Bold().In(t.Gone.Edge).At(draw.Middle),
				s.refused().String())
		})
		return
	}
	s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(t.Card).Edged(t.Gone.Edge, 1.6).Round(12)) })
	const attempt, answeredAt = 34, 0.5
	command, code := s.in.Step.Cause.Line, s.refused().String()
	group := draw.Group{ID: "refusal", Role: draw.RoleMessage, Box: b,
		Say: command + ": " + code + ", " + s.in.Step.Words, Names: subject.PartPrefix + "refusal"}
	s.Group(group, func() {
		s.At(draw.Labels, func() {
			s.Icon(ui.Right, draw.P(b.X+26, b.Y+14+lead/2), 9, t.Mute)
			s.Rich(draw.B(b.X+42, b.Y+14, b.W-66, line), command, data, lead, draw.RGBA{})
			s.shown(theme.Phase(s.t, answeredAt, 1), func() {
				tag := draw.B(b.X+24, b.Y+14+line+8, attempt, s.px+12)
				logview.Refusal(s.Kit, draw.P(tag.X, tag.Mid().Y), draw.P(tag.Right(), tag.Mid().Y),
					t.Gone.Edge)
				s.Tag(tag.Right()+8, tag.Y, tag.H, code, t.Gone, data.Bold())
				if y := tag.Bottom() + 6; y+words <= b.Bottom()-4 {
					s.Rich(draw.B(tag.X, y, b.W-48, words), s.in.Step.Words, data.In(t.Mute), lead,
						draw.RGBA{})
				}
			})
		})
	})
}
