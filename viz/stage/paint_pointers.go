package stage

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// pointersApart is the least distance of pointers that have labels of their own.
const pointersApart = 14

// PlacedPointer is a pointer with its x, which a picture with an axis of its own can give it.
type PlacedPointer struct {
	Pointer
	X float32
}

func (r *rowPainter) paintPointers(pointers []Pointer) {
	if pointers == nil {
		return
	}
	placed := make([]PlacedPointer, len(pointers))
	for i, p := range pointers {
		placed[i] = PlacedPointer{Pointer: p, X: max(r.axis.XOf(p.At), r.axis.X)}
	}
	_, row := r.widened().CutLeft(narrowEdge, 0) // a label may begin before its row
	row = row.Pad(0, max(row.H-flagRow, 0)/2)
	px := float32(theme.Body)
	if r.window != nil {
		row, px = row.Pad(0, max(row.H-textRow, 0)/2), px-1
	}
	DrawPointers(r.words, placed, row, px)
}

// DrawPointers draws pointers in a row, and reorders them. Those in one place share a label.
func DrawPointers(k ui.Kit, list []PlacedPointer, row draw.Box, px float32) {
	const rowLeast, overhang, labelGap = 15, 8, 10
	if row.H < rowLeast {
		return
	}
	slices.Reverse(list)
	for i := range list {
		list[i].X = min(list[i].X, row.Right()-narrowEdge)
	}
	sorting.Stable(list, byPlace)
	places, end := together(list, row.X), row.X-overhang
	for i, group := range places {
		room, isLast := draw.B(end, row.Y, row.Right()-end, row.H), i == len(places)-1
		if !isLast {
			room.W = places[i+1][0].X - labelGap - end
		}
		end = drawTogether(k, group, room, px, !isLast)
	}
}

// together groups sorted pointers by place. Committed offsets step just left of positions, as far
// as an edge allows.
func together(list []PlacedPointer, edge float32) (places [][]PlacedPointer) {
	const labelRoom = 80
	isPosition := func(p PlacedPointer) bool { return !p.IsCommitted }
	for len(list) > 0 {
		n := 1
		for n < len(list) && list[n].X-list[n-1].X < pointersApart {
			n++
		}
		group, aside := list[:n], max(list[n-1].X-pointersApart, edge)
		for i := range group {
			if group[i].IsCommitted && slices.ContainsFunc(group, isPosition) {
				group[i].X = min(group[i].X, aside)
			}
		}
		sorting.Stable(group, byPlace)
		if n == 2 && group[0].IsCommitted && group[1].IsMinor && group[0].X-edge >= labelRoom {
			places, group = append(places, group[:1]), group[1:] // each has its own side
		}
		places, list = append(places, group), list[n:]
	}
	return places
}

func byPlace(a, b PlacedPointer) int { return cmp.Compare(a.X, b.X) }

// drawTogether draws pointers that stand at one place, and returns where they end. They share a
// label on the side that has more room.
func drawTogether(k ui.Kit, list []PlacedPointer, room draw.Box, px float32,
	prefersLeft bool) (end float32) {
	left, right := list[0].X, list[len(list)-1].X
	at := right
	switch {
	case left == right:
	case left-room.X > room.Right()-right:
		at, room.W = left, left-room.X
	default:
		_, room = room.CutLeft(right-room.X, 0)
	}
	label, short := sharedLabel(list)
	labelled := slices.IndexFunc(list, func(p PlacedPointer) bool { return p.X == at })
	hasBookmark := slices.ContainsFunc(list, func(p PlacedPointer) bool { return p.IsCommitted })
	for i, p := range list {
		shape := logview.Pointer{X: p.X, Committed: p.IsCommitted, Px: px + 1, Left: prefersLeft,
			Pending: p.IsPending, Ringed: p.IsRinged, Bold: p.IsAlone}
		if p.Tone != Plain {
			shape.Ink = p.Tone.Pair(k.T).Edge
		}
		shape.Left = shape.Left || p.IsLeft && (!p.IsAlone || p.X-room.X > room.Right()-p.X)
		if i == labelled {
			shape.Label, shape.Short = label, short
		}
		group := draw.Group{ID: p.ID, Role: draw.RoleMarker, Say: p.Say, Names: p.Names,
			Box: draw.B(p.X-pointersApart/2, room.Y, pointersApart, room.H)}
		if hasBookmark && !p.IsCommitted { // it need not stand for both
			group.Names = strings.TrimSuffix(p.Names, " "+subject.NameBookmark)
		}
		k.Group(group, func() { end = max(end, shape.Draw(k, room)) })
		box := draw.B(p.X, room.Y, 0, room.H)
		if text := &k.Ops[len(k.Ops)-1]; p.Select != "" && text.Kind == draw.KindText {
			box = draw.B(p.X-8, room.Y, 16, room.H).Join(text.Box())
		}
		k.Hit(draw.Hit{Box: ui.Target(box), Line: p.Select, Tip: cmp.Or(p.Tip, label),
			Say: p.Target})
	}
	return end
}

// sharedLabel joins the labels of pointers. A group's consumers follow its committed offset.
func sharedLabel(list []PlacedPointer) (label, short string) {
	rank := func(p PlacedPointer) int {
		return slices.IndexFunc(list,
			func(first PlacedPointer) bool { return first.Group == p.Group })
	}
	var long, brief []string
	for _, p := range sorting.Sorted(slices.Values(list),
		func(a, b PlacedPointer) int { return rank(a) - rank(b) }) {
		isItsGroup := func(g PlacedPointer) bool { return g.IsCommitted && g.Group == p.Group }
		if !p.IsMinor || !slices.ContainsFunc(list, isItsGroup) {
			long, brief = append(long, p.Label), append(brief, p.Short)
		}
	}
	return strings.Join(long, " · "), strings.Join(slices.Compact(brief), " · ")
}
