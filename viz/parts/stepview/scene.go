package stepview

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// clearance is the width of the bar at a log's end, and the margin of a stroke through a record.
const clearance = 3

// scene is what a screen has declared in its groups. The groups that enclose a thing decide which
// node and log it belongs to. Its position in the picture never does.
type scene struct {
	// nodes are the things that stand for nodes, and named all things by each of their names.
	nodes []*thing
	named map[string][]*thing
}

// thing is a group with the node and the log that it is, or is in. Either may be nil.
type thing struct {
	draw.Group
	index     int
	node, log *thing
	// filled is the right edge of the last record in a log. partitions are those of a node's logs.
	filled     float32
	partitions []string
}

// sceneOf reads a frame's groups from some index on.
func sceneOf(groups []draw.Group, first int) scene {
	s, things := scene{named: map[string][]*thing{}}, make([]thing, len(groups))
	for i := first; i < len(groups); i++ {
		t, parent := &things[i], &things[groups[i].Parent]
		*t = (thing{Group: groups[i], index: i, node: parent.node,
			log: parent.log})
		if t.Nodes != "" {
			t.node, s.nodes = t, append(s.nodes, t)
		}
		if t.Partition != "" && t.node != nil {
			t.log, t.node.partitions = t, append(t.node.partitions, t.Partition)
		}
		if t.Names == logview.FlagName { // a ring around its pole could not be seen
			parent.Box = t.Box.Inset(-clearance)
		}
		if t.Role == draw.RoleRecord && t.log != nil {
			t.log.filled = max(t.log.filled, t.Box.Right())
		}
		for name := range strings.FieldsSeq(t.Names) {
			s.named[name] = append(s.named[name], t)
		}
	}
	return s
}

// isIn reports whether a list of names has the node, or its cluster.
func (n Node) isIn(names string) bool {
	for name := range strings.FieldsSeq(names) {
		if name == n.Name || name == n.Site {
			return true
		}
	}
	return false
}

// differ reports whether two partitions are both given, and are not the same.
func differ(a, b string) bool { return a != "" && b != "" && a != b }

// find returns a node's own box, else that of its cluster, else nil. Of a broker that is drawn once
// for each log, it returns the box that has a partition.
func (s scene) find(n Node, partition string) (found *thing) {
	for _, wanted := range []Node{{Name: n.Name}, n} {
		for _, t := range s.nodes {
			if wanted.isIn(t.Nodes) && slices.Contains(t.partitions, partition) {
				return t
			} else if wanted.isIn(t.Nodes) {
				found = cmp.Or(found, t)
			}
		}
		if found != nil {
			break
		}
	}
	return found
}

// marked lists the things that a mark refers to. A gauge counts even if it belongs to no node,
// since it may stand outside all nodes or run across them.
func (s scene) marked(m Mark) (list []*thing) {
	node := s.find(m.Node, m.Partition)
	if node == nil {
		return nil
	} else if m.Name == "" {
		return []*thing{node}
	}
	for _, t := range s.named[m.Name] {
		isOwn := t.node == node || t.node == nil && t.Role != draw.RoleRecord
		isInOtherLog := t.log != nil && differ(t.log.Partition, m.Partition)
		if isOwn && !isInOtherLog {
			list = append(list, t)
		}
	}
	return list
}

func (s scene) boxesOf(m Mark) (boxes []draw.Box) {
	for _, t := range s.marked(m) {
		b := t.Box
		if t.Role == draw.RoleNote { // words reach up to its edges
			boxes = append(boxes, b.Pad(-gap/2, 0))
		} else {
			boxes = append(boxes, b)
		}
	}
	return boxes
}

// drawEnd marks the end of a log after a record, with its label if the log has room there.
func drawEnd(k ui.Kit, m Mark, record *thing) {
	words, b := k.T.Words(theme.Body).Bold().In(k.T.Flight.Edge), record.Box
	bar := draw.B(b.Right()+1, b.Y, clearance, b.H)
	label := draw.B(bar.Right()+gap/2, b.Mid().Y-labelHeight/2, words.Width(m.End)+gap, labelHeight)
	named(k, "end "+m.Node.Name, bar, func() {
		k.Rect(bar, draw.Fill(words.Colour).MayCross())
		if log := record.log; log != nil && log.filled <= bar.X && log.Box.Holds(label, 0) {
			k.Rect(label, draw.Fill(k.T.Card).Round(radius/2))
			k.TextIn(label, m.End, words.At(draw.Middle))
		}
	})
}

// light draws a ring around each thing that the turn is about. If the picture shows none of them,
// and the turn's message is not on a wire, it rings the nodes that act.
func (v *View) light(k ui.Kit, s scene) {
	const apart, stroke, opacity = 2.75, 2.5, 0.9 // clear of a record's own edge
	var boxes, ends []draw.Box
	for _, m := range v.Marks {
		found := s.boxesOf(m)
		if m.End == "" {
			boxes = append(boxes, found...)
		} else if len(found) > 0 && !slices.Contains(ends, found[0]) { // replicas may share a row
			ends = append(ends, found[0])
			drawEnd(k, m, s.marked(m)[0])
		}
	}
	if boxes == nil && ends == nil && !v.isOwnMessageOnWire() {
		for _, n := range []Node{v.row().From, v.row().To} {
			boxes = append(boxes, s.boxesOf(Mark{Node: n, Partition: v.Partition})...)
		}
	}
	ring := draw.Edge(k.T.Flight.Edge.Fade(opacity), stroke).Round(radius).MayCross()
	for i, b := range boxes {
		around := b.Inset(-apart)
		if slices.ContainsFunc(s.nodes, func(node *thing) bool { return node.Box == b }) {
			around = b // words and other nodes may stand right above it
		}
		if slices.Index(boxes, b) == i {
			named(k, "lit "+b.String(), b, func() {
				k.At(draw.Labels, func() { k.Rect(around, ring) }) // under its timer
			})
		}
	}
}

func (v *View) isOwnMessageOnWire() bool {
	_, hasWire := v.declared.wires[v.row().Message]
	return hasWire
}
