package vector

import (
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
)

// AppendNames adds a rectangle without paint for each group that has names and can be seen. A page
// lights those that its prose points at.
func AppendNames(shapes []Shape, f *draw.Frame) []Shape {
	whole := draw.B(0, 0, f.W, f.H)
	seen := make([]draw.Box, len(f.Groups)) // the part of each group that its clip leaves
	labels := make([]draw.Box, len(f.Groups))
	for i := range f.Ops {
		op, clip := &f.Ops[i], whole
		if op.Clip != 0 {
			clip = f.Boxes[op.Clip]
		}
		if op.Fill.A == 0 && op.Edge.A == 0 {
			continue
		}
		if label := labelApart(f, op).Meet(clip); !label.Empty() {
			labels[op.Group] = labels[op.Group].Join(label)
		}
		for g := op.Group; g > 0 && seen[g].Empty(); g = f.Groups[g].Parent {
			seen[g] = f.Groups[g].Box.Meet(clip)
		}
	}
	shapes = append(shapes, Box(Clip, whole))
	for i := range f.Groups {
		names := NamesOf(&f.Groups[i])
		for _, b := range []draw.Box{seen[i], labels[i]} {
			if names != "" && !b.Empty() {
				place := Box(Rect, b)
				place.Names = names
				shapes = append(shapes, place)
			}
		}
	}
	return shapes
}

// labelApart is the box around a text that stands beside its marker's place, as a flag does beside
// its pole. It is empty for any other op.
func labelApart(f *draw.Frame, op *draw.Op) draw.Box {
	const sides, ends = 8, 5
	if op.Kind != draw.KindText || op.Group == 0 {
		return draw.Box{}
	}
	if g := &f.Groups[op.Group]; g.Role != draw.RoleMarker || g.Box.Has(op.Box().Mid()) {
		return draw.Box{}
	}
	return op.Box().Pad(-sides, -ends)
}

// roleNames are those that every group of a role has.
var roleNames = map[draw.Role]string{
	draw.RoleRecord:  subject.NameRecord,
	draw.RoleOutcome: subject.PartPrefix + "outcome",
	draw.RoleControl: subject.NameHandle,
}

// NamesOf returns all names of a group, with spaces between.
func NamesOf(g *draw.Group) string {
	for name := range strings.FieldsSeq(g.Names) {
		if name == subject.NameGap { // only laid out as a record
			return g.Names
		}
	}
	return strings.TrimSpace(g.Names + " " + roleNames[g.Role])
}
