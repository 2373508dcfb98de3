package timestrip

import (
	"fmt"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a switch and of buttons, in points.
const (
	buttonHeight, buttonPadding = 36, 16
	buttonRadius                = 9
	switchHeight, knobInset     = 30, 4
	nameGap                     = 12
	nameRow                     = 21
)

// isPressed reports whether a control is a switch, buttons or arrows, and not a handle.
func (s *Slider) isPressed() bool {
	return s != nil && (s.Form == subject.Switch || s.Form == subject.Buttons ||
		s.Form == subject.Arrows)
}

// pressedWidths are those of the control's name and of the control itself.
func (s *Strip) pressedWidths() (name, control float32) {
	words := theme.Light().Words(theme.Lead).Bold()
	for _, tick := range s.Ticks {
		control = max(control, words.Width(tick.Label)+2*buttonPadding)
	}
	if s.Slider.Form == subject.Switch {
		control += switchHeight - buttonPadding
	} else {
		control *= float32(len(s.Ticks))
	}
	return words.Width(s.Slider.Label) + 1, control
}

// pressedHeight has a row for the name if that does not fit before the control.
func (s *Strip) pressedHeight(width float32) float32 {
	if s.Slider.Cards != nil {
		return s.cardsHeight(width)
	}
	if name, control := s.pressedWidths(); name+nameGap+control > width-2*margin {
		return nameRow + buttonHeight
	}
	return buttonHeight
}

// drawPressed draws a switch or buttons after their name, and returns their box.
func (s *Strip) drawPressed(k ui.Kit, b draw.Box) (control draw.Box) {
	if s.Slider.Cards != nil {
		return s.drawCards(k, b)
	}
	var name draw.Box
	nameWidth, width := s.pressedWidths()
	b.H = s.pressedHeight(b.W)
	b = b.Pad(margin, 0)
	if b.H > buttonHeight {
		name, control = b.CutTop(nameRow, 0)
		control = control.Pad(max(b.W-width, 0)/2, 0)
	} else {
		name, control = b.Pad((b.W-nameWidth-nameGap-width)/2, 0).CutLeft(nameWidth, nameGap)
	}
	say := s.Slider.Label + ": " + s.Slider.Handle.Label
	if s.Slider.Pending {
		say = s.Slider.Label
	}
	words := k.T.Words(theme.Lead).Bold().At(draw.Middle)
	k.Group(draw.Group{ID: "control", Role: draw.RoleControl, Say: say, Box: control}, func() {
		k.At(draw.UI, func() {
			k.TextIn(name, s.Slider.Label, logview.Fitting(s.Slider.Label, name.W, words))
			if s.Slider.Urges {
				invite.Halo(k, control, buttonRadius)
			}
			if s.Slider.Form == subject.Switch {
				s.drawSwitch(k, control, words, say)
			} else {
				s.drawButtons(k, control, words)
			}
		})
	})
	return control
}

// pressLine is the command that chooses a value.
func pressLine(position int) string { return fmt.Sprint("slide ", position) }

func (s *Strip) drawSwitch(k ui.Kit, target draw.Box, words draw.Words, say string) {
	t, b := k.T, target.Pad(0, (buttonHeight-switchHeight)/2)
	ground, ink, other := t.Card, t.Wood, len(s.Ticks)-1
	knob, text := b.CutLeft(switchHeight, 0)
	if s.Slider.Handle.Value == s.Ticks[other].Value {
		ground, ink, other = t.Wood, t.Pale, 0
		knob, text = b.CutRight(switchHeight, 0)
		words = words.In(ink)
	}
	k.Rect(b, draw.Fill(ground).Edged(t.Wood, 1.5).Round(switchHeight/2))
	k.Circle(knob.Mid(), switchHeight/2-knobInset, draw.Fill(ink))
	k.TextIn(text, s.Slider.Handle.Label, words)
	k.Hit(draw.Hit{Box: target, Line: pressLine(other), Say: say, Off: !s.Slider.Ready})
}

func (s *Strip) drawButtons(k ui.Kit, row draw.Box, words draw.Words) {
	const gap, textMargin = 2, 3
	row.W /= float32(len(s.Ticks))
	for i, tick := range s.Ticks {
		b, ground, ink := row.Pad(gap, 0), k.T.Card, k.T.Ink
		if !s.Slider.Ready {
			ink = k.T.Mute
		}
		if tick.Value == s.Slider.Handle.Value && !s.Slider.Pending {
			ground, ink = k.T.Wood, k.T.Pale
		}
		k.Rect(b, draw.Fill(ground).Edged(k.T.Wood, 1.5).Round(buttonRadius))
		text := b.Pad(textMargin, 0)
		fitted := logview.Fitting(tick.Label, text.W, words.In(ink))
		height := draw.RichHeight(tick.Label, fitted, text.W, leading+1)
		if height == 2*(leading+1) {
			k.Rich(text.Pad(0, (text.H-height)/2), tick.Label, fitted, leading+1, draw.RGBA{})
		} else {
			k.TextIn(text, tick.Label, fitted)
		}
		k.Hit(draw.Hit{Box: row, Line: pressLine(i), Say: s.Slider.Label + ": " + tick.Label,
			Off: !s.Slider.Ready})
		row.X += row.W
	}
}
