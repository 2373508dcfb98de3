package scene

import (
	"highwater/internal/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a parameter's slider, in points.
const (
	sliderHeight    = 58
	sliderWidthMost = 760
	sliderLabelRow  = 22
	sliderThumb     = 11 // its radius
	// A stage lower than this has no room for a slider. The keys still move it.
	sliderStageLeast = 250
)

// cutSlider takes the room for a parameter's slider from a stage.
func cutSlider(in *view.Input, area draw.Box) (band, rest draw.Box) {
	if in.Panel == nil || in.Panel.Slider == nil || area.H < sliderStageLeast {
		return draw.Box{}, area
	}
	band, rest = area.CutBottom(sliderHeight, 4)
	return band.Pad(max((band.W-sliderWidthMost)/2, outcomeMargin), 0), rest
}

// parameterSlider draws a parameter's values along a track, each in the tone of its outcome.
func parameterSlider(k ui.Kit, s *view.Slider, b draw.Box) {
	if len(s.Values) == 0 {
		return
	}
	row, rail := b.CutTop(sliderLabelRow, 0)
	value := k.T.Words(theme.Head).Bold().At(draw.End)
	valueBox, labelBox := row.CutRight(min(value.Width(s.Values[s.At])+2, row.W/2), 8)
	write(k, valueBox, s.Values[s.At], value)
	write(k, labelBox, s.Label, view.Fitting(s.Label, labelBox.W, k.T.Words(theme.Lead)))
	pitch, y := rail.W/float32(len(s.Values)), rail.Mid().Y
	k.At(draw.UI, func() {
		for i, tone := range s.Tones {
			half := float32(3)
			if tone == subject.Bad { // it differs in shape too
				half = 6
			}
			stretch := draw.B(rail.X+float32(float32(i)*pitch), y-half, pitch, 2*half).Pad(1, 0)
			k.Rect(stretch, draw.Fill(trackInk(k.T, tone)).Round(2))
		}
		thumb := draw.P(rail.X+float32((float32(s.At)+0.5)*pitch), y)
		k.Circle(thumb, sliderThumb, draw.Fill(k.T.Card).Edged(k.T.Ink, 2.5))
		k.Hit(draw.Hit{Box: rail, Line: "slide", Say: s.Label, Drag: draw.DragX,
			Lo: -0.5, Hi: float32(len(s.Values)) - 0.5})
	})
}

func trackInk(t *theme.Theme, tone subject.Tone) draw.RGBA {
	if tone == subject.Plain {
		return t.Mute
	}
	return toneInk(t, tone)
}
