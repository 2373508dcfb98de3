package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// flow is the picture of a lesson: records travel from the producers into one row for each log, and
// from there into the consumers, which keep them.
type flow struct {
	*scene
	// end is the world at the stop, and last the one at the lesson's end. They decide the layout.
	end, last *world.World
	reads     []Read
	windows   []story.Window // of the step's events; nil once the step is over

	rows     []*logRow
	namePx   float32                 // the size of the names of consumers and pointers
	cell     draw.Pt                 // the size of a record in a log
	outboxes map[api.NodeID]draw.Box // where each producer's records start from
	panels   []*groupPanel
	// The brokers and the counters of damage may each have a line under the logs.
	hasBrokers, hasDamage bool
	brokerBox, damageBox  draw.Box
}

// Flows reports whether a flow can hold the world of a lesson's stop.
func Flows(cue *view.Cue) bool {
	if cue.End == nil || len(cue.End.Clusters) != 1 {
		return false
	}
	count := len(Partitions(cue.End))
	return count > 0 && count <= PartitionsMax
}

func (sc Screen) drawFlow(s *scene, area draw.Box) {
	f := &flow{scene: s, end: s.in.Cue.End, last: sc.Last, reads: sc.Reads,
		outboxes: map[api.NodeID]draw.Box{}}
	if s.in.Phase < 1 {
		f.windows = story.Windows(s.in.Step, s.in.Beat, nil)
	}
	s.nodes = map[api.NodeID]draw.Box{}
	f.arrange(area)
	s.At(draw.Boxes, func() {
		f.drawSenders()
		for _, row := range f.rows {
			f.drawRow(row)
		}
		f.drawBrokers()
		f.drawDamage()
		for _, panel := range f.panels {
			f.drawPanel(panel)
		}
	})
	f.drawLinks()
	f.drawAcknowledgements()
}

func (f *flow) draws(part string) bool { return f.in.Cue.Parts.Shows(part) }

// namesPartitions reports whether the rows have their partitions' names. Several need them.
func (f *flow) namesPartitions() bool {
	return f.draws("partition-names") ||
		len(Partitions(f.end)) > 1 && !slices.Contains(f.in.Cue.Parts.Hidden, "partition-names")
}

// line is the height of a consumer's name, a group's, or a row of pointers.
func (f *flow) line() float32 { return f.namePx + 6 }

// ruler is the height of the offsets above a log.
func (f *flow) ruler() float32 { return f.namePx + 3 }

// textPx is the size of the names of producers and logs. It grows with the cells.
func (f *flow) textPx() float32 {
	return float32(int(min(max(f.cell.Y/4, theme.Body), theme.Title)))
}

// progress is how far the step's event with an index has come, from 0 to 1.
func (f *flow) progress(index int) float32 {
	if f.windows == nil {
		return 1
	}
	window := f.windows[index]
	if f.in.Step.Events[index].Kind == event.Appended && f.in.Beat.Fly > 0 {
		window.From = 0 // the record is on its way for as long as its request is
	}
	return window.Ease(f.in.Phase)
}

// inTurn is the progress of the i-th of n records that one event moves: they leave one by one.
func inTurn(progress float32, i, n int64) float32 {
	const spread = 0.8 // of one record's time, between the first and the last
	if n < 2 || progress == 1 {
		return progress
	}
	return theme.Clamp(progress*(1+spread) - spread*float32(i)/float32(n-1))
}

// fly draws a record on its way between two places, above everything else.
func (f *flow) fly(c logview.Cell, from, to draw.Box, progress float32) {
	if f.in.Reduced || from.Empty() {
		f.Faded(progress, func() { c.Draw(f.Kit, to) })
		return
	}
	view.InFlight(f.Kit, func() { c.Draw(f.Kit, from.Lerp(to, theme.InOut(progress))) })
}

// drawLinks joins each row to those who write to it, copy it and read it.
func (f *flow) drawLinks() {
	for _, row := range f.rows {
		p := f.World.Clusters[0].Partition(row.tp.Topic, row.tp.Partition)
		if p == nil || p.Leader == 0 {
			continue
		}
		if row.follows(p.Leader) {
			f.copyLink(row, p.Leader)
			continue
		}
		for _, producer := range f.World.Producers {
			f.writeLink(producer.ID, row, p.Leader)
		}
		for i := range row.folded + 1 {
			tp := api.TP{Topic: row.tp.Topic, Partition: row.tp.Partition + i}
			for _, x := range f.progressIn(0, tp) {
				f.readLink(row, p.Leader, x.Owner)
			}
		}
	}
}

func (f *flow) writeLink(producer api.NodeID, row *logRow, leader api.NodeID) {
	card, to := f.nodes[producer], leftOf(row.track)
	if card.Empty() {
		return
	}
	works := cluster.Up(f.World, leader) && !cluster.Cut(f.World, producer, leader)
	path := bend(rightOf(card), to)
	if f.tall { // down the left edge
		from := leftOf(card)
		x := row.track.X - tallGutter + 1
		path = []draw.Pt{from, draw.P(x, from.Y), draw.P(x, to.Y), to}
		if producer != f.end.Producers[0].ID { // under the cards before it
			start, y := draw.P(card.Mid().X, card.Bottom()), card.Bottom()+flowGap/2
			path = append([]draw.Pt{start, draw.P(start.X, y), draw.P(x, y)}, path[2:]...)
		}
	}
	f.arrow(path, draw.Right, f.T.Mute, works)
}

// readLink leads from a row to its owner. On a tall stage, the owner names its partitions instead.
func (f *flow) readLink(row *logRow, leader, owner api.NodeID) {
	m, card := f.World.MemberByID(owner), f.nodes[owner]
	if m == nil || card.Empty() || f.tall {
		return
	}
	works := m.Running && cluster.Up(f.World, leader) && !cluster.Cut(f.World, owner, leader)
	f.arrow(bend(rightOf(row.track), leftOf(card)), draw.Right, f.groupInk(m.Group), works)
}

// copyLink leads from the leader's row to that of a running follower, along their right edge.
func (f *flow) copyLink(row *logRow, leader api.NodeID) {
	source := f.rowOn(row.tp, leader)
	if source == nil || !cluster.Up(f.World, row.broker) || !cluster.Up(f.World, leader) {
		return
	}
	from, to := rightOf(source.track), rightOf(row.track)
	x := from.X + copyGutter - 2
	f.arrow([]draw.Pt{from, draw.P(x, from.Y), draw.P(x, to.Y), to}, draw.Left, f.T.Mute,
		!cluster.Cut(f.World, row.broker, leader))
}

// arrow draws a path with a head, or red and dashed if nothing passes along it.
func (f *flow) arrow(path []draw.Pt, head draw.Side, ink draw.RGBA, works bool) {
	f.At(draw.Fx, func() {
		if !works {
			f.Line(draw.Edge(f.T.Gone.Edge, 1.6).Dashed(4, 4).MayCross(), path...)
			return
		}
		f.Line(draw.Edge(ink, 1.6).MayCross(), path...)
		f.Triangle(path[len(path)-1], head, 8, draw.Fill(ink).MayCross())
	})
}

// bend is a curve that leaves one point and reaches the other from left to right.
func bend(from, to draw.Pt) []draw.Pt {
	const head, points = 8, 13
	end := draw.P(to.X-head, to.Y)
	middle := (from.X + end.X) / 2
	c := curve{from, draw.P(middle, from.Y), draw.P(middle, to.Y), end}
	path := make([]draw.Pt, points, points+1)
	for i := range path {
		path[i] = c.at(float32(i) / (points - 1))
	}
	return append(path, to)
}

func leftOf(b draw.Box) draw.Pt  { return draw.P(b.X, b.Mid().Y) }
func rightOf(b draw.Box) draw.Pt { return draw.P(b.Right(), b.Mid().Y) }

// rowOn finds the row that shows a partition's log on a broker, or returns nil.
func (f *flow) rowOn(tp api.TP, broker api.NodeID) *logRow {
	i := slices.IndexFunc(f.rows, func(r *logRow) bool { return r.tp == tp && !r.follows(broker) })
	if i < 0 {
		return nil
	}
	return f.rows[i]
}

func partitionOf(e *event.Event) api.TP { return api.TP{Topic: e.Topic, Partition: e.Part} }
