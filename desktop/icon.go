package desktop

import (
	"image"

	"highwater/viz/draw"
	"highwater/viz/paint/soft"
	"highwater/viz/theme"
)

// Icons returns the window's icon in several sizes: three replicas and their high watermark.
func Icons() (icons []image.Image) {
	const size = 32
	t, frame := theme.Light(), draw.New(size, size, draw.RGBA{})
	pen := draw.On(frame)
	pen.Rect(draw.B(0, 0, size, size), draw.Fill(t.Wood).Round(6))
	for row, records := range []int{3, 2, 2} {
		for i, x := range []float32{4, 12, 23}[:records] {
			pen.Rect(draw.B(x, 5+float32(row)*8, 6, 6), draw.Fill(t.Key(i).Fill).Round(1))
		}
	}
	pen.Rect(draw.B(19.5, 3, 2, 26), draw.Fill(t.Pale))
	pen.Done()
	for _, scale := range []float32{0.5, 1, 2, 4} {
		icons = append(icons, soft.Image(frame, scale))
	}
	return icons
}
