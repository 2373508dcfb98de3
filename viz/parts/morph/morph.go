package morph

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/font"
)

// Blend writes the picture that is a share t of the way from one to another. A group that both
// have moves; any other fades, and follows the group around it.
func Blend(out, from, to *draw.Frame, t float32) { Pair(from, to).Blend(out, t) }

// Pairing says which stroke of one picture becomes which of another, so that the frames of a
// transition need not each find out. It holds for as long as neither picture changes.
type Pairing struct {
	from, to side
	partners []int
}

// Entrance is a group of the later picture that slides to its place, instead of fading in there.
// Without a Group, the one that it Replaces slides to From and fades there.
type Entrance struct {
	Group int
	From  draw.Pt
	// Replaces is the group that shows the same thing in the earlier picture, or 0.
	Replaces int
}

// Pair matches two pictures.
func Pair(from, to *draw.Frame, entrances ...Entrance) *Pairing {
	b := blend{from: sideOf(from), to: sideOf(to)}
	for _, e := range entrances {
		if e.Group == 0 {
			b.from.slide(e.Replaces, e.From)
			continue
		}
		b.to.slide(e.Group, e.From)
		if e.Replaces > 0 {
			b.from.slide(e.Replaces, to.Groups[e.Group].Box.Mid())
		}
	}
	return &Pairing{from: b.from, to: b.to, partners: b.partners()}
}

// slide notes where a group is at the other end of the blend, with the groups inside it.
func (s *side) slide(group int, other draw.Pt) {
	middle := s.Groups[group].Box.Mid()
	for i := group; i == group || i < len(s.Groups) && int(s.Groups[i].Parent) >= group; i++ {
		s.slides[uint16(i)] = draw.P(other.X-middle.X, other.Y-middle.Y)
	}
}

// Blend is the function of that name for the two pictures.
func (p *Pairing) Blend(out *draw.Frame, t float32) {
	from, to, partners := p.from.Frame, p.to.Frame, p.partners
	out.Reset(to.W, to.H, to.Ground)
	out.Title, out.Say, out.Transparent = to.Title, to.Say, to.Transparent
	out.Hits = append(out.Hits, to.Hits...)
	b := blend{out: out, from: p.from, to: p.to, t: t}
	out.Groups = append(out.Groups[:0], to.Groups...)
	for i, name := range b.to.names {
		if twin, ok := b.from.groups[name]; ok {
			out.Groups[i].Box = from.Groups[twin].Box.Lerp(to.Groups[i].Box, t)
		}
	}
	paired := make([]bool, len(from.Ops))
	for _, i := range partners {
		if i >= 0 {
			paired[i] = true
		}
	}
	// What leaves is painted right after the op that it followed, so that it stays on its ground.
	leaveAfter := func(i int) {
		for i++; i < len(paired) && !paired[i]; i++ {
			b.alone(&b.from, &b.to, i, t)
		}
	}
	leaveAfter(-1)
	for j, i := range partners {
		if i < 0 {
			b.alone(&b.to, &b.from, j, 1-t)
		} else {
			b.both(&from.Ops[i], &to.Ops[j])
			leaveAfter(i)
		}
	}
	draw.On(out).Done()
}

type blend struct {
	out      *draw.Frame
	from, to side
	t        float32
}

// side is a picture, with a name for each group that no other group of it has.
type side struct {
	*draw.Frame
	names  []groupName
	groups map[groupName]int
	slides map[uint16]draw.Pt // the whole way of each sliding group
}

// groupName tells apart the groups that have one path, such as those of two runs.
type groupName struct {
	path   string
	role   draw.Role
	repeat int
}

func sideOf(f *draw.Frame) side {
	s := side{Frame: f, groups: make(map[groupName]int, len(f.Groups)),
		slides: map[uint16]draw.Pt{}}
	for i, g := range f.Groups {
		name := groupName{path: f.Path(i), role: g.Role}
		for s.groups[name] > 0 {
			name.repeat++
		}
		s.names = append(s.names, name)
		s.groups[name] = i
	}
	return s
}

// boxes returns where the group of an op stands in its own picture and in the other. One that the
// other lacks goes with the group around it.
func (s *side) boxes(op *draw.Op, other *side) (here, there draw.Box) {
	for group := op.Group; group > 0; group = s.Groups[group].Parent {
		if twin, ok := other.groups[s.names[group]]; ok {
			return s.Groups[group].Box, other.Groups[twin].Box
		}
	}
	return draw.Box{}, draw.Box{}
}

// opName is equal for two ops that are the same stroke of one thing.
type opName struct {
	group  groupName
	kind   draw.Kind
	layer  draw.Layer
	face   font.Face
	points int32
	text   string
	place  draw.Box // only in a group that stays where it is
}

func (s *side) nameOf(op *draw.Op, other *side) opName {
	name := opName{group: s.names[op.Group], kind: op.Kind, layer: op.Layer, face: op.Face,
		points: op.N, text: op.Text}
	if here, there := s.boxes(op, other); here == there {
		name.place = draw.B(op.X, op.Y, op.W, op.H)
	}
	return name
}

// partners returns, for each op of the later picture, its op in the earlier one or -1.
func (b *blend) partners() []int {
	waiting := make(map[opName][]int, len(b.from.Ops))
	for i := range b.from.Ops {
		name := b.from.nameOf(&b.from.Ops[i], &b.to)
		waiting[name] = append(waiting[name], i)
	}
	partners := slices.Repeat([]int{-1}, len(b.to.Ops))
	for j := range partners {
		if _, slides := b.to.slides[b.to.Ops[j].Group]; slides {
			continue
		}
		if name := b.to.nameOf(&b.to.Ops[j], &b.from); len(waiting[name]) > 0 {
			partners[j] = waiting[name][0]
			waiting[name] = waiting[name][1:]
		}
	}
	return partners
}

func (b *blend) both(x, y *draw.Op) {
	op, t := *y, b.t
	box := draw.B(x.X, x.Y, x.W, x.H).Lerp(draw.B(y.X, y.Y, y.W, y.H), t)
	op.X, op.Y, op.W, op.H = box.X, box.Y, box.W, box.H
	op.R, op.Stroke = draw.Lerp(x.R, y.R, t), draw.Lerp(x.Stroke, y.Stroke, t)
	op.Fill, op.Edge = mix(x.Fill, y.Fill, t), mix(x.Edge, y.Edge, t)
	if x.Px != y.Px { // whole sizes, so that a renderer has few to prepare
		op.Px = float32(int(draw.Lerp(x.Px, y.Px, t) + 0.5))
		op.W = font.Measure(op.Face, op.Px, op.Text)
	}
	op.From = int32(len(b.out.Pts))
	for k, end := range b.to.Points(y) {
		start := b.from.Points(x)[k]
		b.out.Pts = append(b.out.Pts,
			draw.P(draw.Lerp(start.X, end.X, t), draw.Lerp(start.Y, end.Y, t)))
	}
	b.add(op, b.from.Boxes[x.Clip].Lerp(b.to.Boxes[y.Clip], t))
}

// mix fades a colour in or out, rather than through black, where one side has none.
func mix(x, y draw.RGBA, t float32) draw.RGBA {
	switch {
	case x == y:
		return x
	case x.A == 0:
		return y.Fade(t)
	case y.A == 0:
		return x.Fade(1 - t)
	}
	return x.Mix(y, t)
}

// alone adds an op that only one picture has, when the blend is a share away from that picture.
// It is gone halfway, so that old and new words never stand on each other.
func (b *blend) alone(own, other *side, i int, away float32) {
	const handOver = 0.08 // the share of the blend in which a sliding thing appears or goes
	op, opacity := own.Ops[i], 1-2*away
	way, slides := own.slides[op.Group]
	if !slides {
		here, there := own.boxes(&op, other)
		way = draw.P(there.X-here.X, there.Y-here.Y)
	} else if away > 0 {
		op.Layer, op.Clip, opacity = draw.Over, 0, min((1-away)/handOver, 1)
		if own == &b.from { // under what replaces it
			op.Layer = draw.UI
		}
	}
	if opacity <= 0 {
		return
	}
	shift, clip := draw.P(draw.Lerp(0, way.X, away), draw.Lerp(0, way.Y, away)), own.Boxes[op.Clip]
	if !slides {
		clip = clip.Shift(shift.X, shift.Y)
	}
	op.Group = uint16(b.to.groups[own.names[op.Group]])
	op.X, op.Y = op.X+shift.X, op.Y+shift.Y
	op.Fill, op.Edge = op.Fill.Fade(opacity), op.Edge.Fade(opacity)
	op.From = int32(len(b.out.Pts))
	for _, p := range own.Points(&own.Ops[i]) {
		b.out.Pts = append(b.out.Pts, draw.P(p.X+shift.X, p.Y+shift.Y))
	}
	b.add(op, clip)
}

func (b *blend) add(op draw.Op, clip draw.Box) {
	at := slices.Index(b.out.Boxes, clip)
	if at < 0 {
		at, b.out.Boxes = len(b.out.Boxes), append(b.out.Boxes, clip)
	}
	op.Clip, op.In, op.Flags = uint16(at), 0, op.Flags|draw.Fading
	b.out.Ops = append(b.out.Ops, op)
}
