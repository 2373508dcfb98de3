package mirror

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// line is two logs to scale, one above the other: the topic, and the copy that MirrorMaker 2 makes
// of it under another name, with offsets of its own.
type line struct {
	x, pitch   float32
	top, below draw.Box
}

func (c *line) at(o int64) float32 { return c.x + float32(o)*c.pitch }

// cellLeast is the width from which records have cells of their own.
const cellLeast = 24

// relayed draws what MirrorMaker 2 makes of the topic: where each group would go on, and how much
// it would read again.
func (s *scene) relayed(end *scene) view.Target {
	if s.relay == nil { // it is about to start
		starting := *end.relay
		starting.Groups = nil
		s.relay = &starting
	}
	const heightLeast = 90
	if b := s.room.seats[0].box; b.H >= heightLeast {
		s.reels(b.Pad(clusterEdge, blockMargin))
	}
	return func(*view.Action) (draw.Box, bool) { return draw.Box{}, false }
}

// reels draws the two clusters with their logs, and the groups' offsets between them.
func (s *scene) reels(b draw.Box) {
	source := s.logOf(s.relay.From, s.relay.Source)
	copied := s.logOf(s.relay.To, s.relay.Copy)
	source.Now, copied.Now = cmp.Or(source.Now, &noLog), cmp.Or(copied.Now, &noLog)
	rows := float32(2)
	if b.H < 150 {
		rows = 1
	}
	px := min(s.room.text, theme.Body)
	head := rows*(px+6) + 8
	if s.room.side == 0 { // the names stand there as well
		head += 15
	}
	strip := min(max((b.H-2*head)*0.36, 12), 110)
	c := line{x: b.X + s.room.side}
	width := b.Right() - c.x - 16
	c.pitch = min(width/float32(max(source.Now.EndOffset, copied.Now.EndOffset, 1)),
		logview.RecordWidth+logview.RecordGap)
	c.top = draw.B(c.x, b.Y+head, float32(source.Now.EndOffset)*c.pitch, strip)
	c.below = draw.B(c.x, b.Bottom()-head-strip, float32(copied.Now.EndOffset)*c.pitch, strip)
	seat := s.room.seats[0].box
	upper, _ := seat.CutTop(head+strip+2*blockMargin, 0)
	lower, _ := seat.CutBottom(upper.H, 0)
	s.actor(s.relay.From).Draw(s.Kit, upper, func(ui.Kit) { s.reel(&c, source, c.top, b, true) })
	s.actor(s.relay.To).Draw(s.Kit, lower, func(ui.Kit) { s.reel(&c, copied, c.below, b, false) })
	if s.room.side > 0 && lower.Y-upper.Bottom() > logview.MarkerHeight {
		s.maker(draw.B(b.X, b.Mid().Y-logview.MarkerHeight/2, s.room.side, logview.MarkerHeight))
	}
	logview.Note(s.Kit, partPositions, b, func() { s.arrows(&c, b, px, int(rows)) })
}

// logOf is the log of a partition's leader or, if there is none, what lies on a disk. Its Now is
// nil if there is no such log.
func (s *scene) logOf(in int, topic int32) *strip.Log {
	l := &strip.Log{Topic: topic, Part: s.part}
	if p := cluster.PartitionIn(s.in.After, in, topic, s.part); p != nil && len(p.Replicas) > 0 {
		l.Node = cmp.Or(p.Leader, p.Replicas[0])
		l.Now = cluster.Log(s.in.After, l.Node, topic, s.part)
	}
	l.Before, l.After = l.Now, l.Now
	return l
}

// reel is one of the two logs, with its name: cells, or a bar where there are too many.
func (s *scene) reel(c *line, held *strip.Log, b, all draw.Box, top bool) {
	if held.Node == 0 {
		return
	}
	s.names(held, b, all, top)
	name, frame := cluster.TopicName(s.in.After, held.Topic), b.Pad(-blockMargin, 0)
	logview.Log{ID: name, Say: name}.Draw(s.Kit, frame, func() {
		if c.pitch < cellLeast {
			s.numbers(c, held.Now, b, s.T.Plain)
		} else {
			s.cells(c, held, frame)
		}
	})
}

// cells draws the records of a short log under their offsets.
func (s *scene) cells(c *line, held *strip.Log, b draw.Box) {
	l := held.Now
	ruler, cells := b.CutTop(min(16, max(b.H-20, 0)), 0)
	row := logrow.Row{Kit: s.Kit, In: s.in, Log: held}
	for i := range l.Segments {
		s.in.Cache.Each(&l.Segments[i], l.LogStart, l.EndOffset, func(r *view.Record) {
			column := draw.B(c.at(r.Offset), cells.Y, c.pitch, cells.H)
			s.in.DrawCell(s.Kit, row.Cell(r), logview.InColumn(column))
			if column.Y, column.H = ruler.Y, ruler.H; ruler.H >= 14 {
				logview.Offset(s.Kit, column, r.Offset, r.Offset+1, s.room.text)
			}
		})
	}
}

// numbers writes round offsets into a bar.
func (s *scene) numbers(c *line, l *log.Log, b draw.Box, pair theme.Pair) {
	w := s.T.Data(min(s.room.text, theme.Small, b.H-3)).In(pair.Edge)
	if w.Px < theme.Tiny {
		return
	}
	by := int64(1)
	for n := 0; float32(by)*c.pitch < w.Width(fmt.Sprint(l.EndOffset))+26; n++ {
		by *= [...]int64{2, 5, 2}[n%3] // 2, 10, 20, 40?
	}
	for o := by; o < l.EndOffset; o += by {
		x := c.at(o)
		s.At(draw.Boxes, func() {
			s.Line(draw.Edge(pair.Edge.Fade(0.4), 1), draw.P(x, b.Y+2), draw.P(x, b.Bottom()-2))
		})
		if at := draw.B(x+4, b.Y, 60, b.H); at.X+w.Width(fmt.Sprint(o)) < b.Right()-4 {
			s.At(draw.Labels, func() { s.TextIn(at, fmt.Sprint(o), w) })
		}
	}
}

// names says which topic of which cluster a log is.
func (s *scene) names(l *strip.Log, b, all draw.Box, top bool) {
	where := s.in.Say("mirror.cluster", "n", cluster.Letter(l.Node.Cluster()))
	label := nodeview.Label{Name: cluster.TopicName(s.in.After, l.Topic), Px: theme.Small,
		Note: nodeview.Text{Forms: []string{where}, Words: s.T.Words(theme.Small).In(s.T.Mute)}}
	if s.room.side == 0 {
		row, _ := all.CutTop(15, 0)
		if !top {
			row, _ = all.CutBottom(15, 0)
		}
		label.Above(s.Kit, row)
		return
	}
	side := draw.B(all.X, b.Y, s.room.side-clusterEdge, 2*labelRow)
	if top {
		side.Y = b.Bottom() - side.H
	}
	label.Beside(s.Kit, side, side.Y, 0)
}

// maker is the process between the two.
func (s *scene) maker(b draw.Box) {
	pair, text := s.T.Flight, "MirrorMaker 2"
	w := s.T.Words(theme.Small).Bold()
	if !s.relay.Up {
		pair, w = node.Stopped.Tint(s.in), w.Struck()
	}
	s.At(draw.Labels, func() { b.W = s.Tag(b.X, b.Y, b.H, text, pair, w) })
	q := &s.in.Select
	selected := q.Kind == view.SelectClient && s.in.After.Name(q.Node) == s.relay.Name
	nodeview.Target{Object: s.relay.Name, Say: text, Selected: selected}.Mark(s.Kit, b)
}

// arrows draws for each group from where it stands to where it would go on.
func (s *scene) arrows(c *line, b draw.Box, px float32, rows int) {
	t := s.in.Theme
	list := slices.Clone(s.relay.Groups)
	slices.SortFunc(list, func(a, b world.Translation) int {
		return cmp.Compare(a.Upstream, b.Upstream)
	})
	upper, lower := newShelf(b, rows), newShelf(b, rows)
	for _, g := range list {
		from := draw.P(c.at(g.Upstream), c.top.Bottom())
		pair := t.Live
		if g.Again > 0 {
			pair = t.Wait
		}
		text := s.in.Say("mirror.group", "name", g.Group, "n", g.Upstream)
		w := t.Words(px).Bold().In(t.Flight.Edge)
		upper.put(s, text, from.X, w, func(row int) float32 {
			return c.top.Y - float32(row+1)*(px+6) - 4
		})
		s.At(draw.Fx, func() {
			s.Line(draw.Edge(t.Flight.Edge, 2).MayCross(), draw.P(from.X, c.top.Y-3), from)
		})
		if g.Downstream < 0 {
			continue
		}
		to := draw.P(c.at(g.Downstream), c.below.Y)
		again := draw.B(to.X, c.below.Y, float32(g.Again)*c.pitch, c.below.H)
		s.At(draw.Fx, func() {
			s.Line(draw.Edge(pair.Edge, 2).MayCross(), from, draw.P(to.X, to.Y-2))
			logview.Arrowhead(s.Kit, from, draw.P(to.X, to.Y-1), 9, draw.Fill(pair.Edge).MayCross())
			s.Rect(draw.B(again.X, again.Bottom()+1, max(again.W, 2), 3), draw.Fill(pair.Edge))
		})
		say := fmt.Sprint(g.Downstream)
		if g.Again > 0 {
			say = s.in.Say("mirror.again", "n", g.Downstream, "again", g.Again)
		}
		lower.put(s, say, to.X, w.In(pair.Edge), func(row int) float32 {
			return c.below.Bottom() + 5 + float32(row)*(px+6)
		})
		tip := s.in.Say("mirror.again-tip", "name", g.Group, "from", g.Upstream, "n", g.Downstream,
			"again", g.Again)
		s.Hit(draw.Hit{Box: draw.B(to.X-12, to.Y-24, 24, 24), Tip: tip, Say: tip})
	}
}

// shelf is rows in which labels find room from left to right.
type shelf struct {
	b    draw.Box
	free []float32
}

func newShelf(b draw.Box, rows int) *shelf {
	s := &shelf{b: b, free: make([]float32, rows)}
	for i := range s.free {
		s.free[i] = b.X
	}
	return s
}

// put writes a label near x in the first row that has room; else the arrow tells it when it is
// pointed at.
func (h *shelf) put(s *scene, text string, x float32, w draw.Words, y func(row int) float32) {
	width := w.Width(text)
	for row := range h.free {
		at := min(x-4, h.b.Right()-width-1)
		if at < h.free[row] && x-width/2 >= h.free[row] {
			at = min(x-width/2, at)
		}
		at = max(at, h.free[row], h.b.X+s.room.side)
		if at > x+8 || at+width+1 > h.b.Right() {
			continue
		}
		s.At(draw.Labels, func() { s.TextIn(draw.B(at, y(row), width+1, w.Px+5), text, w) })
		h.free[row] = at + width + 12
		return
	}
}
