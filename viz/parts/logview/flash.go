package logview

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Flash outlines a box whose text has changed. The outline fades as progress goes from 0 to 1.
func Flash(k ui.Kit, b draw.Box, progress float32) {
	if progress > 0 && progress < 1 {
		k.At(draw.Fx, func() {
			k.Rect(b, draw.Edge(k.T.Focus.Fade(1-progress*progress), 3).Round(6).MayCross())
		})
	}
}
