package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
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

// subjectOffsets lists where a partition has records that the subject names, at the stop. Only the
// two ends of a long log are searched.
func (f *flow) subjectOffsets(tp api.TP) (offsets []int64) {
	const searched = 64
	_, l := longestLog(f.end, tp)
	if l == nil || f.in.Cue.Subject == nil {
		return nil
	}
	named := *f.in.Cue.Subject
	named.All = false
	cue := view.Cue{Subject: &named}
	for offset := l.LogStart; offset < l.EndOffset; offset++ {
		if offset == l.LogStart+searched {
			offset = max(offset, l.EndOffset-searched)
		}
		r := logrow.RecordAt(f.in, l, offset)
		if r != nil && cue.About(tp.Topic, tp.Partition, r) {
			offsets = append(offsets, offset)
		}
	}
	return offsets
}

// headWidth is the room for the names at the start of every row.
func (f *flow) headWidth() float32 {
	const logName, names, wideStage = 42, 84, 1100
	width := float32(logName)
	if f.draws("followers") || f.namesPartitions() || f.draws("broker-names") {
		width = names
	}
	if f.draws("followers") && !f.tall {
		width += nodeview.Server.Width(theme.Title)
	}
	if f.in.W >= wideStage {
		width *= 1.45
	} else if !f.tall {
		width += 6
	}
	return width
}

// drawRow draws a log with its name, its records and its consumers' pointers.
func (f *flow) drawRow(row *logRow) {
	tp := row.tp
	p := f.World.Clusters[0].Partition(tp.Topic, tp.Partition)
	if p == nil {
		return
	}
	name, id := f.World.PartName(tp.Topic, tp.Partition), cmp.Or(row.broker, p.Leader)
	if row.folded > 0 {
		logview.Track(f.Kit, row.track, logview.Follower)
		f.label(row.track.Pad(7, 1), f.muted(theme.Body),
			name+" … "+f.end.PartName(tp.Topic, tp.Partition+row.folded))
		return
	}
	head, cells := row.track.CutLeft(f.headWidth(), 0)
	l := cluster.Log(f.in.After, id, tp.Topic, tp.Partition)
	if l == nil {
		nodeview.Card{Down: true}.Frame(f.Kit, row.track)
		f.label(head.Pad(7, 1), f.T.Words(theme.Body).Bold(), name, abbreviated(name))
		f.label(cells, f.T.Words(theme.Body).In(f.T.Gone.Edge), f.in.Say("cluster.no-leader"))
		f.target(row.track, "partition:"+name, name)
		return
	}
	state := node.ReplicaOf(f.World, id, tp.Topic, tp.Partition)
	ground := state.Track()
	if ground == logview.Leader && row.broker == 0 {
		ground = logview.Follower // there is nothing to tell it from
	}
	if ground == logview.Offline { // only the log goes dark, so that its name can be read
		nodeview.Card{Down: true}.Frame(f.Kit, row.track)
		logview.Track(f.Kit, cells, ground)
	} else {
		logview.Track(f.Kit, row.track, ground)
	}
	r := &replica{id: id, tp: tp, log: l, leads: id == p.Leader, object: name + "/" + id.String()}
	f.replicaTarget(row.track, r)
	f.drawHead(row, head, state)
	cells.W -= trackMargin
	margin := float32(trackMargin)
	if row.quiet && f.in.Cue.Subject.HasAll() { // its cells need the height for a line of text
		margin = 1
	}
	row.window = f.windowOf(row, cells.Pad(0, margin))
	f.drawRecords(row, r)
	if row.pointers.H > 0 {
		f.drawPointers(row)
	}
}

// drawHead names a row after its partition or, among replicas, after its broker.
func (f *flow) drawHead(row *logRow, b draw.Box, state node.Replica) {
	name := f.World.PartName(row.tp.Topic, row.tp.Partition)
	broker := f.in.Say("stage.broker", "n", cluster.Number(state.ID))
	inner, words := b.Pad(0, 1), f.T.Words(f.textPx())
	_, inner = inner.CutLeft(7, 0)
	first, second := inner.Pad(0, max(inner.H-2.6*words.Px, 0)/2).CutTop(
		min(inner.H/2, 1.3*words.Px), 0)
	title := []string{f.in.Say("cluster.log")}
	if f.namesPartitions() {
		title = []string{name, abbreviated(name)}
	}
	switch {
	case row.broker != 0:
		title = []string{broker}
		if f.namesPartitions() && row.ruled {
			above := draw.B(b.X, b.Y-f.ruler(), b.W, f.ruler())
			_, text := above.CutLeft(7, 0)
			f.label(text, f.muted(theme.Body).Bold(), name, abbreviated(name))
			f.target(above, "partition:"+name, name)
		} else if f.namesPartitions() && !f.rows[0].ruled && len(Partitions(f.end)) > 1 {
			short := f.in.Say("stage.node", "name", state.ID.String())
			title[0] = abbreviated(name) + " · " + short
		}
		named := nodeview.Text{Forms: title, Words: words.Bold(), Shape: state.State().Shape()}
		if named.Write(f.Kit, first) == 0 { // one line, in the colour of the state
			f.label(inner, words.Bold().In(state.State().Ink(f.in)), title...)
		}
		state.State().Text(f.in, words.Size(max(words.Px-3, theme.Body))).Write(f.Kit, second)
		f.target(b, state.ID.String(), broker)
		f.highlightNode(b, state.ID)
	case row.quiet:
		f.label(inner, f.muted(theme.Body), title...)
		f.target(b, "partition:"+name, name)
	case f.draws("broker-names") && first.H >= theme.Lead:
		f.label(first, words.Bold(), title...)
		f.label(second, f.muted(theme.Body), broker)
		f.target(first, "partition:"+name, name)
		f.target(second, state.ID.String(), broker)
	default:
		f.label(inner, words.Bold(), title...)
		f.target(b, "partition:"+name, name)
	}
}

// windowOf chooses the offsets in view: those of the subject, and as many of the newest as fit.
func (f *flow) windowOf(row *logRow, b draw.Box) *window {
	w := &window{box: b, count: max(int(b.W/f.cell.X+0.01), 1), end: endOffset(f.in.After, row.tp)}
	w.box.W = min(b.W, float32(w.count)*f.cell.X)
	var sets [][]int64
	pinned := row.pinned
	if len(pinned) == 0 && f.in.Cue.Subject.HasAll() {
		pinned = []int64{max(endOffset(f.end, row.tp)-1, 0)}
	}
	for _, offset := range pinned {
		if offset < w.end && w.end > int64(w.count) {
			sets = append(sets, []int64{offset})
		}
	}
	w.choose(sets, nil, latest(w.end, w.count))
	return w
}

// flowCell is the box of a record in its column.
func flowCell(column draw.Box) draw.Box { return column.Pad(min(column.W/26, 4), 0) }

// boxOf is the cell of an offset in a row. It is empty if the offset is not in view.
func (row *logRow) boxOf(offset int64) draw.Box {
	if row == nil || row.window == nil ||
		!slices.Contains(row.window.Cols, strip.Column{From: offset, To: offset + 1}) {
		return draw.Box{}
	}
	w := row.window
	return flowCell(draw.B(w.Left(offset), w.box.Y, w.Pitch, w.box.H))
}

func (f *flow) drawRecords(row *logRow, r *replica) {
	shared := f.rowOf(r)
	shared.Axis, shared.Box, shared.CellBox = &row.window.Axis, row.window.box, flowCell
	shared.Pale = f.draws("client-details")
	shared.DrawWindow(1, logrow.Painter{
		Record: func(record *view.Record, b draw.Box) { f.drawRecord(shared, r, record, b) },
		Absent: func(c strip.Column, b draw.Box) {
			if n := min(c.To, r.log.EndOffset) - c.From; n > 0 && !c.Single() {
				logview.Gap(f.Kit, b, n, f.muted(theme.Body))
			}
		},
	})
	for _, c := range row.window.Cols {
		if b := row.boxOf(c.From); c.Single() && row.ruled && !row.quiet &&
			f.hasArrived(row.tp, c.From) {
			ruler := draw.B(b.X, row.track.Y-f.ruler(), b.W, f.ruler())
			logview.Offset(f.Kit, ruler, c.From, c.To, f.textPx())
		}
	}
}

func (f *flow) drawRecord(row *logrow.Row, r *replica, record *view.Record, b draw.Box) {
	c := row.Cell(record)
	switch from, progress := f.arrival(r, record.Offset, b); {
	case progress < 0:
	case progress < 1:
		f.fly(c, from, b, progress)
	default:
		if row.Selects(&f.in.Cue.Focus, record.Offset) {
			c.Marks |= logview.Selected
		}
		f.in.DrawCell(f.Kit, c, b)
		row.Target(record, ui.Target(b), "")
	}
}

// eventAt finds the event of the playing step that writes an offset, on one broker or, with 0, on
// the leader. It returns -1 if there is none.
func (f *flow) eventAt(broker api.NodeID, tp api.TP, offset int64) int {
	if f.windows == nil {
		return -1
	}
	return slices.IndexFunc(f.in.Step.Events, func(e event.Event) bool {
		writes := e.Kind == event.Appended && (broker == 0 || e.Node == broker) ||
			e.Kind == event.Fetched && e.Node == broker
		return writes && partitionOf(&e) == tp && e.From <= offset && offset <= e.To
	})
}

// hasArrived reports whether a record has reached the leader, and so has its offset.
func (f *flow) hasArrived(tp api.TP, offset int64) bool {
	i := f.eventAt(0, tp, offset)
	return i < 0 || f.progress(i) == 1
}

// arrival tells where the record in a cell comes from, and how far it has come: less than 0 before
// its turn, and 1 once it is there.
func (f *flow) arrival(r *replica, offset int64, cell draw.Box) (from draw.Box, progress float32) {
	i := f.eventAt(r.id, r.tp, offset)
	if i < 0 {
		return from, 1
	}
	if f.progress(i) == 0 {
		return from, -1
	}
	e := &f.in.Step.Events[i]
	if e.Kind == event.Appended {
		from = f.outboxes[e.Peer.Process()]
	} else if source := f.rowOn(r.tp, e.Peer); source != nil {
		from = cell.Shift(0, source.track.Y+trackMargin-cell.Y)
	}
	return from, inTurn(f.progress(i), offset-e.From, e.To-e.From+1)
}

// shownReaders returns the pointers of a partition, without those of a hidden part.
func (s *scene) shownReaders(index int, tp api.TP) []logrow.Reader {
	return slices.DeleteFunc(logrow.Readers(s.in, index, tp.Topic, tp.Partition),
		func(r logrow.Reader) bool {
			if r.Committed() {
				return !s.in.Cue.Parts.Shows("commits")
			}
			return !s.in.Cue.Parts.Shows("positions")
		})
}

// drawPointers gives each group a line under a log, in the group's colour.
func (f *flow) drawPointers(row *logRow) {
	readers := f.shownReaders(0, row.tp)
	logrow.Explain(f.in, readers)
	for i, panel := range f.panels {
		line := draw.B(row.pointers.X, row.pointers.Y, row.pointers.W, f.line())
		line.Y += f.line() * float32(min(i, row.groups-1))
		var own []logrow.Reader
		var position, commit *logrow.Reader
		for j := range readers {
			switch r := &readers[j]; {
			case r.Committed() && r.Group == panel.group:
				commit, own = r, append(own, *r)
			case slices.Contains(panel.reading, r.Client) || slices.Contains(panel.idle, r.Client):
				position, own = r, append(own, *r)
			}
		}
		usual := len(own) < 2 || len(own) == 2 && commit != nil && commit.Offset <= position.Offset
		if usual || row.groups < len(f.panels) {
			f.drawGroupPointers(row, line, f.groupInk(panel.group), position, commit)
			continue
		}
		logrow.DrawReaders(f.Kit, f.in, own, line, f.namePx, func(from, to int64) float32 {
			return row.window.way(from, to, theme.InOut(f.change))
		})
	}
}

// drawGroupPointers draws a position and a committed offset, either of which may be nil. They have
// labels unless groups share the line.
func (f *flow) drawGroupPointers(row *logRow, line draw.Box, ink draw.RGBA,
	position, commit *logrow.Reader) {
	size := f.namePx + 1
	place := func(r *logrow.Reader) float32 {
		return min(row.window.way(r.From, r.Offset, theme.InOut(f.change)), line.Right()-size/2)
	}
	describe := func(x float32, text string) {
		f.Hit(draw.Hit{Box: ui.Target(draw.B(x, line.Y, 0, line.H)), Say: text, Tip: text})
	}
	labelled := row.groups == len(f.panels)
	free := line // left of what is drawn so far
	if position != nil {
		x := place(position)
		name, words := f.in.After.Name(position.Client), f.T.Words(f.namePx).Bold().In(ink)
		f.Triangle(draw.P(x, line.Y+2), draw.Up, size, draw.Fill(ink))
		describe(x, f.in.Say("reader.at", "name", name, "n", position.Offset))
		_, after := line.CutLeft(x-line.X, size/2+3)
		free.W = x - size/2 - 3 - line.X
		full := name + " · " + f.in.Say("cluster.position") + " " + Offset(position.Offset)
		if labelled && f.label(after, words, full, name) == 0 && commit == nil {
			f.label(free, words.At(draw.End), full, name)
		}
	}
	if commit == nil {
		return
	}
	x := min(place(commit), free.Right()-size/2+2)
	f.Triangle(draw.P(x, line.Y+2), draw.Up, size, draw.Fill(f.T.Card).Edged(ink, 1.5))
	describe(x, f.in.Say("mirror.group", "name", commit.Group, "n", commit.Offset))
	free.W = x - size/2 - 3 - line.X
	if labelled {
		text := f.in.Say("cluster.commit")
		f.label(free, f.T.Words(f.namePx).In(ink).At(draw.End),
			text+" "+Offset(commit.Offset), text)
	}
}
