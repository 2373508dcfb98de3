package stepview

import (
	"slices"
	"strings"

	"highwater/internal/base/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// scene is the part of a frame that a screen has drawn.
type scene struct {
	*draw.Frame
	firstGroup int
	ops        []draw.Op
	partitions []string
	partition  string
	// A route stays within bounds, and off what is taken.
	bounds draw.Box
	taken  []draw.Box
}

func isActor(g *draw.Group) bool { return g.Role == draw.RoleBroker || g.Role == draw.RoleClient }

func hasName(g *draw.Group, name string) bool {
	return name != "" && (g.ID == name || slices.Contains(strings.Fields(g.Names), name))
}

// find returns the group that stands for a node, or 0 if the picture has none. A broker that is
// drawn once for each log is found with the turn's partition.
func (s scene) find(n Node) (found int) {
	names := []string{n.Name}
	if n.Site != "" {
		names = append(names, n.Site, subject.NameBrokers)
	}
	for _, name := range names {
		for i := s.firstGroup; i < len(s.Groups); i++ {
			if g := &s.Groups[i]; isActor(g) && hasName(g, name) &&
				(found == 0 || s.holdsLog(i) && !s.holdsLog(found)) {
				found = i
			}
		}
		if found > 0 {
			break
		}
	}
	return found
}

func (s scene) holdsLog(actor int) bool {
	return slices.ContainsFunc(s.Groups[s.firstGroup:], func(g draw.Group) bool {
		return g.Role == draw.RoleLog && g.ID == s.partition && s.Groups[actor].Box.Has(g.Box.Mid())
	})
}

// boxesOf lists the places of a mark. A marker may run across several nodes.
func (s scene) boxesOf(m Mark) (boxes []draw.Box) {
	node := s.find(m.Node)
	if node == 0 {
		return nil
	}
	within := s.Groups[node].Box
	if m.Name == "" {
		return []draw.Box{within}
	}
	for i := s.firstGroup; i < len(s.Groups); i++ {
		if g := &s.Groups[i]; hasName(g, m.Name) && !within.Meet(g.Box).Empty() &&
			!s.isInOtherLog(i, m.Partition) {
			boxes = append(boxes, g.Box)
		}
	}
	return boxes
}

// drawEnd marks the end of a log after its last record, with its label if that covers nothing.
func (s scene) drawEnd(k ui.Kit, m Mark, record draw.Box) {
	words := k.T.Words(theme.Body).Bold().In(k.T.Flight.Edge)
	bar := draw.B(record.Right()+1, record.Y, clearance, record.H)
	label := draw.B(bar.Right()+gap/2, record.Mid().Y-labelHeight/2, words.Width(m.End)+gap,
		labelHeight)
	isFree := !slices.ContainsFunc(s.ops, func(op draw.Op) bool {
		return !op.Box().Inset(-1).Meet(label).Empty() && !op.Box().Holds(label.Join(bar), 1)
	})
	named(k, "end "+m.Node.Name, bar, func() {
		k.Rect(bar, draw.Fill(words.Colour).MayCross())
		if isFree && s.Groups[s.find(m.Node)].Box.Holds(label, 0) {
			k.Rect(label, draw.Fill(k.T.Card).Round(radius/2))
			k.TextIn(label, m.End, words.At(draw.Middle))
		}
	})
}

// quieten fades the picture's own wires between its actors, which look like a message's route.
func (s scene) quieten() {
	const opacity = 0.25
	isInActor := func(p draw.Pt) bool {
		return slices.ContainsFunc(s.Groups[s.firstGroup:],
			func(g draw.Group) bool { return isActor(&g) && g.Box.Inset(clearance).Has(p) })
	}
	for i := range s.ops {
		op := &s.ops[i]
		if op.Layer == draw.Links && op.N > 0 && s.Groups[op.Group].Role != draw.RoleMarker &&
			!slices.ContainsFunc(s.Points(op), isInActor) {
			op.Fill, op.Edge = op.Fill.Fade(opacity), op.Edge.Fade(opacity)
		}
	}
}

// isInOtherLog reports whether a group belongs to a log that has another partition's name.
func (s scene) isInOtherLog(group int, partition string) bool {
	for g := &s.Groups[group]; g != &s.Groups[0]; g = &s.Groups[g.Parent] {
		if g.Role == draw.RoleLog && slices.Contains(s.partitions, g.ID) {
			return g.ID != partition
		}
	}
	return false
}

// light rings what the turn is about. If the picture has none of that, it rings who decides.
func (v *View) light(k ui.Kit, s scene) {
	const apart, stroke, opacity = 1.5, 3.5, 0.9
	var boxes, ends, struck []draw.Box
	for _, m := range v.Marks {
		if found := s.boxesOf(m); m.IsStruck {
			struck = append(struck, found...)
		} else if m.End == "" {
			boxes = append(boxes, found...)
		} else if len(found) > 0 && !slices.Contains(ends, found[0]) { // replicas may share a row
			ends = append(ends, found[0])
			s.drawEnd(k, m, found[0])
		}
	}
	if boxes == nil && ends == nil && struck == nil && v.row().Shape == Note {
		boxes = s.boxesOf(Mark{Node: v.row().From})
	}
	ring := draw.Edge(k.T.Flight.Edge.Fade(opacity), stroke).Round(radius).MayCross()
	for i, b := range boxes {
		if slices.Index(boxes, b) == i {
			named(k, "lit "+b.String(), b, func() {
				k.At(draw.Labels, func() { k.Rect(b.Inset(-apart), ring) }) // under its timer
			})
		}
	}
	for i, b := range struck {
		if slices.Index(struck, b) == i {
			strike(k, b)
		}
	}
}

func strike(k ui.Kit, record draw.Box) {
	ink, b := draw.Edge(k.T.Gone.Edge, lineWidth).MayCross(), record.Inset(clearance)
	named(k, "struck "+record.String(), record, func() {
		k.Rect(record, ink.Round(radius))
		k.Line(ink, draw.P(b.X, b.Bottom()), draw.P(b.Right(), b.Y))
	})
}

// obstacles are what a route should keep off: actors, and the words and lines between them.
func (s scene) obstacles() (list []obstacle) {
	for i := s.firstGroup; i < len(s.Groups); i++ {
		if g := &s.Groups[i]; isActor(g) {
			list = append(list, obstacle{Box: g.Box, cost: actorCost})
		}
	}
	actors := list
	for _, b := range s.taken {
		list = append(list, obstacle{Box: b.Inset(-clearance), cost: textCost})
	}
	for i := range s.ops {
		op := &s.ops[i]
		b := op.Box()
		switch {
		case slices.ContainsFunc(actors, func(o obstacle) bool { return o.Holds(b, 1) }):
		case op.Kind == draw.KindText:
			list = append(list, obstacle{Box: b.Inset(-clearance), cost: textCost})
		case op.Kind == draw.KindLine:
			list = append(list, alongLine(s.Points(op))...)
		}
	}
	return list
}
