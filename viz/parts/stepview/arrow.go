package stepview

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/ui"
)

const lineWidth, headSize = 2, 8

// halfway is the share of its way at which a message rests, or is lost.
const halfway = 0.5

func distance(a, b draw.Pt) float32 { return draw.Length([]draw.Pt{a, b}, false) }

// pointAt returns the point that lies a share of the way along a path.
func pointAt(way []draw.Pt, share float32) draw.Pt {
	way = draw.PathUpTo(way, share)
	return way[len(way)-1]
}

// line draws a part of a message's way.
func (r *Row) line(k ui.Kit, ink draw.RGBA, way ...draw.Pt) {
	const dash, space = 5, 4
	style := draw.Edge(ink, lineWidth).MayCross()
	if r.Shape == Response {
		style = style.Dashed(dash, space)
	}
	k.Line(style, way...)
}

// arrow draws a message's way up to its receiver, or up to the cross at which it is lost.
func (r *Row) arrow(k ui.Kit, ink draw.RGBA, way ...draw.Pt) {
	r.line(k, ink, way...)
	tip := way[len(way)-1]
	if r.Lost {
		k.Icon(ui.Cross, tip, crossSize, ink)
	} else {
		logview.Arrowhead(k, way[len(way)-2], tip, headSize, draw.Fill(ink).MayCross())
	}
}
