package topology

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// shownLog is a replica in its row, as one frame draws it.
type shownLog struct {
	replica
	host   *host
	row    *logRow
	window *window
	gap    float32 // between its records
	harmed harmedKeys
}

// longestLog returns the replica of a partition that has come furthest, or nil if there is none.
func longestLog(w *world.World, tp api.TP) (id api.NodeID, longest *log.Log) {
	for b := range w.AllBrokers() {
		r := b.Replica(tp.Topic, tp.Partition)
		if r != nil && (longest == nil || r.Log.EndOffset > longest.EndOffset) {
			id, longest = b.ID, r.Log
		}
	}
	return id, longest
}

// leading returns the drawn log of a partition's leader, or nil.
func (f *flow) leading(tp api.TP) *shownLog {
	for _, l := range f.logs {
		if l.tp == tp && l.leads {
			return l
		}
	}
	return nil
}

// logsOfPartition lists the drawn logs of a partition, from the top.
func (f *flow) logsOfPartition(tp api.TP) []*shownLog {
	return slices.DeleteFunc(slices.Clone(f.logs), func(l *shownLog) bool { return l.tp != tp })
}

// clusterTitle names the box that has all logs.
func clusterTitle(in *view.Input) string {
	if len(cluster.Brokers(in.After)) == 1 {
		return "Kafka"
	}
	return in.Say("flow.brokers")
}

// nameWithState is the height of a broker's name and its state, in points.
const nameWithState = 40

// drawHost draws a broker's own box, or that of all logs.
func (f *flow) drawHost(h *host) {
	a := actor.Cluster(f.in, f.World, 0, clusterTitle(f.in))
	a.ID = subject.NameBrokers
	label := nodeview.Label{Name: a.Say}
	if h.broker != 0 {
		a, label = f.broker(h)
	}
	a.Owners = h.owners
	label.Target, label.Shape, label.Px = a.Target, nodeview.Server, nodeview.NameSize
	log := h.rows[0].box // a label has up to three lines, and stays under the offsets
	y := max(log.Mid().Y-textLine/2, log.Y+nameWithState/2)
	place, buttons := f.withoutButtons(h)
	a.DrawBroker(f.Kit, &place, label, y, func(k ui.Kit, afterLabel draw.Box) {
		for i := range h.rows {
			f.drawRow(k, h, &h.rows[i])
		}
		f.drawOthers(k, h)
		if h.broker == 0 && f.in.Cue.Parts.Names(partCoordinator) {
			f.drawCoordinator(afterLabel)
		}
		if p := f.requester(); p != nil && f.withRequests && len(f.logs) > 0 {
			f.drawMemory(p, f.logs[0], afterLabel)
		}
		if f.live != nil && h.broker != 0 {
			f.drawButtons(h.broker.String(), buttons)
		}
	})
}

// broker returns a host's broker with its label, which has the state of its only replica, or of
// the most telling one of those that are side by side.
func (f *flow) broker(h *host) (actor.Actor, nodeview.Label) {
	a := f.focusing(actor.Broker(f.in, f.World, h.broker))
	state := node.Offline
	tp, isOnlyOne := f.tellingReplica(h)
	if a.Exists() {
		state = node.Condition(f.World, h.broker)
	}
	if (len(f.partitions) == 1 || f.sideBySide) && !state.Halted() {
		state = node.ReplicaOf(f.World, h.broker, tp.Topic, tp.Partition).State()
	}
	text := state.Text(f.in, f.T.Words(theme.Body))
	label := nodeview.Label{Name: a.Say, State: text.Forms, Tint: state.Tint(f.in)}
	if f.live == nil && (state == node.InSync || state == node.OutOfSync) {
		label.State, label.Tint = []string{f.in.Say("flow.follower")}, node.InSync.Tint(f.in)
		label.Note = text
		if f.labelsSlow && node.Condition(f.World, h.broker) == node.Slow {
			label.State, label.Tint = node.Slow.Text(f.in, text.Words).Forms, node.Slow.Tint(f.in)
		}
	}
	if f.live != nil && state.Halted() {
		label.Note = f.takeFencing(h.broker)
	} else if f.live != nil {
		label.Note = f.replicaNote(h.broker, tp)
		if label.Note.Forms == nil && f.sideBySide && isOnlyOne {
			label.Note = nodeview.Text{Words: f.T.Data(theme.Body),
				Forms: []string{f.World.PartName(tp.Topic, tp.Partition)}}
		}
	} else if f.in.InSteps && state.Halted() && len(f.partitions) == 1 && f.draws(partFollowers) {
		label.Note = f.membership(h.broker, tp).Text(f.in, text.Words)
	}
	if f.live != nil && f.in.Steps != nil && node.Condition(f.World, h.broker) == node.Slow {
		label.Note = node.Slow.Text(f.in, text.Words) // otherwise its button says so
	}
	if f.live != nil && state == node.Leader &&
		!cluster.ActsAsLeader(f.World, h.broker, tp.Topic, tp.Partition) {
		label.State, label.Tint = []string{f.in.Say("flow.leader-elect")}, f.T.Wait
		return a.Telling(label.State[0]), label
	}
	a.Leads = state == node.Leader
	if a.Leads && f.withRequests { // its memory needs the room
		label.State = nil
	}
	a.Follows = state == node.InSync || state == node.OutOfSync
	return a.Telling(f.in.Say(state.Key())), label
}

// tellingReplica prefers one of a host's that is out of the ISR, and then a leader. It reports
// whether that is the only one in its state.
func (f *flow) tellingReplica(h *host) (tp api.TP, isOnlyOne bool) {
	stateOf := func(row logRow) node.State {
		tp := row.choices[0]
		return node.ReplicaOf(f.World, h.broker, tp.Topic, tp.Partition).Role
	}
	first, last := h.rows[0], h.rows[len(h.rows)-1]
	hasLast := slices.Contains(f.Partitions, last.choices[0]) // it may be added later
	if !f.sideBySide || !hasLast || stateOf(first) == stateOf(last) {
		return first.choices[0], false
	}
	if stateOf(last) == node.OutOfSync || stateOf(first) == node.InSync {
		return last.choices[0], true
	}
	return first.choices[0], true
}

// membership says whether the controller counts a broker in the ISR, as it may one that is down.
func (f *flow) membership(id api.NodeID, tp api.TP) node.State {
	if p := cluster.PartitionOf(f.World, tp.Topic, tp.Partition); p != nil && p.InSync(id) {
		return node.InSync
	}
	return node.OutOfSync
}

// drawOthers lists the partitions that have no row.
func (f *flow) drawOthers(k ui.Kit, h *host) {
	var names []string
	for _, tp := range f.Partitions {
		hasRow := func(row logRow) bool { return row.partitionAt(f.in.Cue.End) == tp }
		if slices.Contains(f.partitions, tp) && !slices.ContainsFunc(h.rows, hasRow) {
			names = append(names, f.World.PartName(tp.Topic, tp.Partition))
		}
	}
	if len(names) == 0 || h.others.Empty() {
		return
	}
	logview.Note(f.Kit, "others", h.others, func() {
		f.label(h.others.Pad(flowGap, 0), k.T.Words(theme.Body).In(k.T.Mute),
			"+ "+strings.Join(names, ", "), f.in.Say("flow.more-partitions", "n", len(names)))
	})
}

// drawRow draws a log with its name, its records and its markers, or the place of one to come.
func (f *flow) drawRow(k ui.Kit, h *host, row *logRow) {
	tp := row.partitionAt(f.in.Cue.End)
	p := f.World.Clusters[0].Partition(tp.Topic, tp.Partition)
	if p == nil || h.broker != 0 && !slices.Contains(p.Replicas, h.broker) {
		f.drawVacancy(row.box)
		return
	}
	name, id := f.World.PartName(tp.Topic, tp.Partition), cmp.Or(h.broker, p.Leader)
	l := &shownLog{host: h, row: row, gap: f.recordGap}
	l.replica = replica{id: id, tp: tp, leads: id == p.Leader,
		log: cluster.Log(f.in.After, id, tp.Topic, tp.Partition), object: name + "/" + id.String()}
	head, cells := row.box.CutLeft(f.nameWidth, 0)
	ground, ink := logview.Log{ID: name, Partition: name, Say: name}, f.T.Ink
	ground.Topic = cluster.TopicName(f.World, tp.Topic)
	isWiped := l.log == nil && h.broker != 0 &&
		(f.live != nil || node.Condition(f.World, id).Halted())
	if isWiped {
		ground.Say = sentence(name, f.in.Say("flow.empty-disk"))
	}
	if l.log == nil && !isWiped {
		ground.Say = sentence(name, f.in.Say("cluster.no-leader"))
	} else if node.Condition(f.World, id).Halted() {
		ground.Role, ink = logview.Offline, f.T.Off().Edge
	}
	if f.sideBySide && l.leads && ground.Role != logview.Offline {
		ground.Edge = f.T.Ink
	}
	ground.InFiles = !row.segments.Empty()
	if ground.InFiles {
		l.gap = max(l.gap, filedGap)
	}
	ground.Draw(f.Kit, row.box, func() {
		if l.log == nil && !isWiped {
			f.drawLogName(l, head, ink)
			f.label(cells, f.T.Words(theme.Body).In(f.T.Gone.Edge), f.in.Say("cluster.no-leader"))
			return
		}
		l.window = f.windowOf(tp,
			cells.Pad(0, max((cells.H-f.cell.Y)/2, min(gapLeast, cells.H/20))))
		if isWiped {
			f.drawLogName(l, head, ink)
			f.drawWiped(l, cells, ink)
			return
		}
		l.harmed = f.harmedIn(id, tp)
		f.logs = append(f.logs, l)
		f.replicaTarget(row.box, &l.replica)
		f.drawLogName(l, head, ink)
		f.drawRecords(l, ground.Role, ink)
		if f.in.Cue.Parts.Names(partTransactions) {
			f.drawLSO(k, l, ground.Role)
		} else {
			f.drawOffsets(k, l, draw.Box{})
		}
		f.drawSegments(k, l)
		f.drawCleaner(k, l)
		f.drawPointers(k, l)
	})
}

// drawVacancy outlines a place that is empty for now.
func (f *flow) drawVacancy(b draw.Box) {
	outline := draw.Edge(f.T.Line.Mix(f.T.Mute, 0.4), 1).Dashed(3, 3).Round(logview.Radius(b))
	f.At(draw.Back, func() { f.Rect(b, outline) })
}

// drawLogName writes a log's partition and, under it, its broker or its role there.
func (f *flow) drawLogName(l *shownLog, b draw.Box, ink draw.RGBA) {
	name := f.World.PartName(l.tp.Topic, l.tp.Partition)
	_, b = b.CutLeft(flowGap, 0)
	var second string
	switch {
	case l.log == nil || b.H < 2*(theme.Body+3):
	case l.host.broker != 0 && len(f.partitions) > 1:
		second = f.in.Say(node.ReplicaOf(f.World, l.id, l.tp.Topic, l.tp.Partition).Role.Key())
	case l.host.broker == 0 && f.draws(partLeader):
		second = f.in.Say("stage.broker", "n", cluster.Number(l.id))
	}
	if second != "" {
		lines := textRows(b, 2)
		f.label(lines[1], f.T.Words(theme.Body).In(ink), second)
		f.target(lines[1], l.id.String(), second)
		b = lines[0]
	}
	if f.draws(partPartitionNames) ||
		len(f.partitions) > 1 && !slices.Contains(f.in.Cue.Parts.Hidden, partPartitionNames) {
		words := f.T.Data(theme.Body).In(ink)
		f.label(b, words, name, logview.ShortenPartition(words, name, b.W))
	} else {
		f.label(b, f.T.Words(nodeview.NameSize).In(ink), f.in.Say("cluster.log"))
	}
	f.target(b, "partition:"+name, name)
}

// windowOf chooses the offsets in view: those of the subject, and as many of the newest as fit.
func (f *flow) windowOf(tp api.TP, b draw.Box) *window {
	if f.live != nil {
		return f.liveWindow(tp, b)
	}
	pitch := f.cell.X + f.recordGap
	w := &window{box: b, count: max(int(b.W/pitch), 1), end: endOffset(f.in.After, tp)}
	if f.showsTruncation() {
		w.end = max(w.end, f.shownEnd(tp))
	}
	w.box.W = min(b.W, float32(w.count)*pitch)
	var sets [][]int64
	if w.end > int64(w.count) {
		for _, r := range singledOut(f.in, tp) {
			if r.Offset < w.end {
				sets = append(sets, []int64{r.Offset})
			}
		}
		sets = append(sets, []int64{w.end - 1})
	}
	w.choose(sets, nil, latest(w.end, w.count))
	// With the LSO in place of the offsets, only a gap tells that the log begins earlier.
	_, l := longestLog(f.in.After, tp)
	if f.in.Cue.Parts.Names(partTransactions) && l != nil && w.startsAfter(l.LogStart) {
		w.Cols = slices.Insert(w.Cols, 0, stage.Column{From: l.LogStart, To: w.Cols[0].From})
		w.Pitch = min(w.Pitch, b.W/float32(len(w.Cols)))
		w.box.W = w.Pitch * float32(len(w.Cols))
	}
	return w
}

// cellIn is the box of a record in its column.
func (l *shownLog) cellIn(column draw.Box) draw.Box { return column.Pad(l.gap/2, 0) }

// boxOf is the cell of an offset. It is empty if the offset is not in view, or the log is nil.
func (l *shownLog) boxOf(offset int64) draw.Box {
	if l == nil || !slices.Contains(l.window.Cols, stage.Column{From: offset, To: offset + 1}) {
		return draw.Box{}
	}
	w := l.window
	return l.cellIn(draw.B(w.Left(offset), w.box.Y, w.Pitch, w.box.H))
}

// in is the same log in another world or, if that lacks it, the present one.
func (l *shownLog) in(w *world.World) *log.Log {
	return cmp.Or(cluster.Log(w, l.id, l.tp.Topic, l.tp.Partition), l.log)
}

func (f *flow) drawRecords(l *shownLog, role logview.Role, ink draw.RGBA) {
	row, settled := f.rowOf(&l.replica), l.in(f.settled.World)
	row.Axis, row.Box, row.CellBox = &l.window.Axis, l.window.box, l.cellIn
	row.Role, row.Pale = role, f.draws(partDetails)
	row.DrawWindow(1, logrow.Painter{
		Record: func(record *view.Record, b draw.Box) {
			row.Log.Now = l.log
			if record.Offset < settled.EndOffset { // it is undecided until its marker has landed
				row.Log.Now = settled
			}
			f.drawRecord(row, l, record, b)
		},
		Absent: func(c stage.Column, b draw.Box) {
			if f.live != nil {
				f.drawAbsent(l, c, b)
				return
			}
			if n := min(c.To, l.log.EndOffset) - c.From; n > 0 && !c.Single() && b.H > theme.Body {
				logview.Gap(f.Kit, b, n, f.T.Words(theme.Body).In(ink))
			}
		},
	})
	if f.live != nil {
		f.drawLanded(row, l)
	}
	if isStruck := f.drawTruncated(l); !isStruck && f.live != nil {
		f.drawLag(l, ink)
	}
}

// cellOf marks a record as read twice only among the details: a consumer's card has both copies.
func (f *flow) cellOf(row *logrow.Row, record *view.Record) logview.Cell {
	c := row.Cell(record)
	if !f.draws(partDetails) {
		c.Marks &^= logview.ReadTwice
	}
	return c
}

func (f *flow) drawRecord(row *logrow.Row, l *shownLog, record *view.Record, b draw.Box) {
	c := f.cellOf(row, record)
	c.Marks |= f.lostMark(l, record.Offset)
	if f.live != nil && !f.live.KeepsHarm && f.in.Cue.Parts.Names(partAcks) {
		c.Marks &^= logview.Wrong // in such a game its OK matters, and not its order
	}
	if readsAsTable(f.in) { // a key is back only until it is written again
		c.Marks = c.Marks&^logview.Wrong | l.harmed.markOf(record.Offset)
	}
	from, progress := f.arrival(l, record.Offset, b)
	if record.Kind > view.KindTombstone && l.leads { // a marker comes from the coordinator
		from = draw.Box{}
	}
	switch {
	case progress < 0:
	case progress < 1 && l.crossesRecords(from, b) && !f.in.Reduced:
		nodeview.InFlight(f.Kit, func() { c.Draw(f.Kit, overLog(from, b, l.host.Box.Y, progress)) })
	case progress < 1 && !l.leads && !from.Empty() && !f.in.Reduced:
		f.flyCopy(l, c, from, b, progress)
	case progress < 1:
		f.fly(c, from, b, progress)
	case f.showsTruncation() && c.Marks&logview.Lost != 0: // this disk has it until it is truncated
		c.Marks &^= logview.Lost
		row.Record(record, c, b, "")
		f.tag(&c, b, f.solid(f.T.Wait), f.in.Say("flow.to-cut"), f.in.Say("flow.to-cut-short"))
	case f.live != nil && c.Marks&logview.Lost != 0:
		f.drawLost(c, b)
		row.Target(record, ui.Target(b), "")
	default:
		if row.Selects(&f.in.Cue.Focus, record.Offset) {
			c.Marks |= logview.Selected
		}
		row.Record(record, c, b, "")
		f.tagRecord(l, record.Offset, &c, b)
	}
}

// drawOffsets leaves out those that a flag in their row would cover.
func (f *flow) drawOffsets(k ui.Kit, l *shownLog, flag draw.Box) {
	ruler := l.row.above
	if f.withRequests {
		_, ruler = ruler.CutTop(memoryRow, 0)
	}
	// In a low broker, the name reaches up into this row.
	hasRoom := l.host.broker == 0 || l.row.box.H >= nameWithState
	if !ruler.Empty() && l.log.EndOffset > 0 && hasRoom {
		left := l.host.Box.X + flowGap
		if f.sideBySide && l.tp != f.partitions[0] {
			left = l.row.box.X
		}
		title := nodeview.Text{Forms: []string{f.in.Say("replicas.offset")},
			Words: k.T.Words(theme.Body).In(k.T.Mute).At(draw.End)}
		right := l.window.box.X
		if !flag.Empty() {
			right = min(right, flag.X-cellGap)
		}
		title.Write(k, draw.B(left, ruler.Y, right-left, ruler.H))
	}
	end := l.log.EndOffset
	if f.live != nil { // any replica may be the longest
		end = l.window.end
	}
	for _, c := range l.window.Cols {
		b := l.boxOf(c.From)
		_, progress := f.arrival(l, c.From, b)
		b.Y, b.H = ruler.Y, ruler.H
		isFree := !ruler.Empty() && b.Meet(flag).Empty()
		if isFree && c.Single() && c.From < end && progress == 1 {
			logview.Offset(k, b, c.From, c.To, nodeview.NameSize)
		}
	}
}
