package disk

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// head writes whose directory it is, with the topic's settings, and returns what is left below.
func (s *scene) head(b draw.Box, shown string) draw.Box {
	if b.H < 130 {
		return view.Named(s.Kit, s.in, b)
	}
	t := s.in.Theme
	row, rest := b.CutTop(max(s.px+11, 24), 4)
	x := row.X
	if s.in.Name != "" {
		w := fitting(s.in.Name, row.W*0.5, t.Words(s.px).Bold())
		s.At(draw.Labels, func() { x += s.Tag(x, row.Y+1, row.H-3, s.in.Name, t.State, w) + 12 })
	}
	dir := s.dir() + "/*.log"
	name := t.Data(s.px + 1).Bold()
	who := s.in.Say("stage.broker", "n", cluster.Number(s.node))
	if s.hasSubject() || !s.draws("file-names") {
		dir, name = who, t.Words(s.px).In(t.Mute)
	}
	width := min(name.Width(dir), row.Right()-x)
	if width < 40 || dir == who && width < name.Width(who) {
		return rest
	}
	box := draw.B(x, row.Y, width+1, row.H)
	s.At(draw.Labels, func() { s.TextIn(box, dir, name) })
	selected := s.in.Select.Kind == view.SelectBroker && s.in.Select.Node == s.node
	target := nodeview.Target{Object: s.node.String(), Say: who, Tip: who, Selected: selected}
	target.Mark(s.Kit, box.Pad(-4, 0))
	x += width + 20
	list, room := s.settings(shown), draw.B(x, row.Y, row.Right()-x, row.H)
	s.row(room, settingsGap, list...)
	if more := overflow(list, room.W); len(more) > 0 && s.hasSubject() && b.H >= twoRowHeadLeast {
		row, rest = rest.CutTop(s.px+4, 6)
		s.row(row, settingsGap, more...)
	}
	return rest
}

const (
	settingsGap     = 16
	twoRowHeadLeast = 300 // the height of a picture that can spare a second row for configs
)

// overflow returns the settings that do not fit a row.
func overflow(list []word, width float32) []word {
	for i, setting := range list {
		width -= setting.w.Width(setting.text)
		if width < -0.5 {
			return list[i:]
		}
		width -= settingsGap
	}
	return nil
}

// settings are the topic's own as they are now, with their values as a person says them. What is
// wrong with the broker goes before them.
func (s *scene) settings(shown string) []word {
	var out []word
	if state := node.Condition(s.in.After, s.node); state != node.Online {
		text := state.Text(s.in, s.T.Words(s.px).Bold())
		out = append(out, word{text.Forms[0], text.Words})
	}
	w := s.in.Theme.Data(s.px - 1).In(s.in.Theme.Mute)
	w.Px = max(w.Px, theme.Tiny)
	if s.hasSubject() {
		out = append(out, word{s.dir(), w})
	}
	front := len(out)
	if topic := cluster.Topic(s.in.After, s.topic); topic != nil {
		for _, set := range metadata.InForce(topic.Settings) {
			drawn := s.draws("configs") || set.Key == "segment.ms" && s.aboutAge()
			if s.hasSubject() && set.Value == "-1" { // a limit that is off explains nothing
				continue
			}
			if drawn && set.Key != shown && set.Key != s.in.Setting {
				at := len(out)
				if (s.px < theme.Lead || s.hasSubject()) && s.in.Cue.Quotes(set.Key) {
					at = front // a small stage drops the last ones
					front++
				}
				style := w
				if s.hasSubject() {
					style = w.In(s.T.Ink)
				}
				if set.Key == "segment.ms" && s.aboutAge() {
					style = w.Bold().In(s.T.Gone.Edge)
				}
				out = slices.Insert(out, at,
					word{set.Key + "=" + s.value(set.Key, set.Value), style})
			}
		}
	}
	return out
}

func (s *scene) value(key, value string) string {
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case err != nil || n < 0:
		return value
	case strings.HasSuffix(key, ".ms"):
		return i18n.Duration(s.in.Lang, n)
	}
	return i18n.Number(n)
}

// passing shows a clock that runs while time jumps, and says how much of it goes by.
func (s *scene) passing(area draw.Box) {
	if s.in.Phase >= 1 || s.in.Beat.Clock <= 0 || s.clock >= 1 || s.hasSubject() {
		return
	}
	t := s.in.Theme
	text := s.in.Say("stage.clock", "ms", calm(s.in.After.Now.MS()-s.in.Before.Now.MS()))
	w := t.Words(s.px).Bold().In(t.Wait.Edge)
	width := w.Width(text) + 46
	b := draw.B(area.Right()-width, area.Y, width, s.px+15)
	s.Faded(theme.Clamp(6*s.clock)*0.99, func() {
		s.At(draw.Fx, func() {
			s.Rect(b, t.Wait.Style(1.2, b.H/2).MayCross())
			c := draw.P(b.X+18, b.Mid().Y)
			s.Circle(c, 8.5, draw.Fill(t.Card).Edged(t.Wait.Edge, 1.5))
			turn := func(turns, r float32) draw.Pt {
				a := float64(turns) * 2 * math.Pi
				return draw.P(c.X+float32(r*float32(math.Sin(a))),
					c.Y-float32(r*float32(math.Cos(a))))
			}
			hand := draw.Edge(t.Wait.Edge, 1.5)
			s.Line(hand, c, turn(s.clock*6, 6.5))
			s.Line(hand, c, turn(s.clock/2, 4.5))
			s.TextIn(draw.B(b.X+34, b.Y, width-38, b.H), text, w)
		})
	})
}

// calm keeps a running clock readable: three digits are enough.
func calm(ms int64) int64 {
	for _, unit := range [...]int64{86_400_000, 3_600_000, 60_000, 1000} {
		if ms >= 10*unit {
			return ms / unit * unit
		}
	}
	if ms > 1000 {
		return ms / 100 * 100
	}
	return ms
}

// refused is the error with which a setting was refused, None if none was.
func (s *scene) refused() errcode.Code {
	for i := range s.in.Step.Events {
		e := &s.in.Step.Events[i]
		if e.Kind == event.ConfigRefused {
			return e.Code
		}
	}
	return errcode.None
}

// nothing says that there is no log yet, or what was refused.
func (s *scene) nothing(area draw.Box) {
	if s.refused() != errcode.None {
		s.refusal(draw.B(area.X, area.Y+max((area.H-s.refusalHeight(area.W))*0.4, 0), area.W,
			min(area.H, s.refusalHeight(area.W))))
		return
	}
	w := s.in.Theme.Words(theme.Lead).In(s.in.Theme.Mute).At(draw.Middle)
	s.At(draw.Labels, func() { s.TextIn(area, s.in.Say("stage.empty"), w) })
}

// refusalHeight is what a refused line and Kafka's words for it take.
func (s *scene) refusalHeight(width float32) float32 {
	lead := theme.Leading(s.px)
	return 30 + draw.RichHeight(s.in.Step.Cause.Line, s.in.Theme.Data(s.px), width-66, lead) +
		s.px + 24 + draw.RichHeight(s.in.Step.Words, s.in.Theme.Data(s.px), width-48, lead)
}

// refusal shows a line that was refused, with the error's name and Kafka's own words.
func (s *scene) refusal(b draw.Box) {
	t, lead := s.in.Theme, theme.Leading(s.px)
	data := t.Data(s.px)
	line := draw.RichHeight(s.in.Step.Cause.Line, data, b.W-66, lead)
	words := draw.RichHeight(s.in.Step.Words, data, b.W-48, lead)
	if b.H < 28+line+s.px+16 {
		return
	}
	s.At(draw.Boxes, func() { s.Rect(b, draw.Fill(t.Card).Edged(t.Gone.Edge, 1.6).Round(12)) })
	say := func() {
		s.At(draw.Labels, func() {
			s.Icon(ui.Right, draw.P(b.X+26, b.Y+14+lead/2), 9, t.Mute)
			s.Rich(draw.B(b.X+42, b.Y+14, b.W-66, line), s.in.Step.Cause.Line, data, lead,
				draw.RGBA{})
			y := b.Y + 14 + line + 8
			s.Tag(b.X+24, y, s.px+12, s.refused().String(), t.Gone, data.Bold())
			if y += s.px + 18; y+words <= b.Bottom()-4 {
				s.Rich(draw.B(b.X+24, y, b.W-48, words), s.in.Step.Words, data.In(t.Mute), lead,
					draw.RGBA{})
			}
		})
	}
	if s.t < 1 {
		s.Faded(theme.Out(s.t*1.5), say)
		return
	}
	say()
}
