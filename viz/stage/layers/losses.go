package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
)

// The layer of lost records, in logs that scroll.

// showsTruncation reports whether a lost record is struck out only in the logs that have cut it
// off. A level and a scene's steps tell each of those cuts, so the picture must not run ahead.
func (f *flow) showsTruncation() bool {
	return f.isLevel() || f.live == nil && f.in.InSteps && f.names(partAcks)
}

// lostMark marks a record that a deposed leader still has, and that its successor lacks.
func (b *draft) lostMark(offset int64) logview.Mark {
	if b.flow.live == nil && (!b.flow.names(partAcks) || b.in.Cue.Question) {
		return 0
	}
	for _, run := range logrow.Lost(b.in, b.topic, b.part) {
		if run.Covers(b.lane.Node, b.lane.After, offset) {
			return logview.Lost
		}
	}
	return 0
}

// lostCell keeps the value of a lost record, by which a machine's line names it.
func (f *flow) lostCell(c logview.Cell) logview.Cell {
	c.Marks |= logview.Lost
	c.Say = c.Words() + " (" + f.in.Say("cell.lost") + ")"
	return c
}

// lostCells strikes out those of some lost records that a column has.
func (s *partition) lostCells(c stage.Column, records []world.DamagedRecord) (cell stage.Cell) {
	for _, r := range records {
		if c.From <= r.Offset && r.Offset < c.To {
			cell.Forms = []stage.Form{{Cell: s.flow.lostCell(s.writtenCell(r))}}
			s.flow.wordHarmed(&cell.Forms[0].Cell)
			cell.Tag, cell.Count = tag(stage.Bad, s.in.Say("flow.lost")), cell.Count+1
		}
	}
	if !c.Single() {
		return stage.Cell{Shape: stage.GamePile, Count: cell.Count, IsLost: true}
	}
	cell.Count = 0
	return cell
}

// truncatedLosses lists the lost records that a replica has cut off in its latest truncation, if
// that was to match a leader. A whole cluster strikes them out in every log that ends before them.
func (s *partition) truncatedLosses(id api.NodeID) (records []world.DamagedRecord) {
	f := s.flow
	isTold := f.showsTruncation() || f.isWhole || f.live == nil && f.names(partAcks) &&
		!s.in.Cue.Question
	if !isTold || f.Counters.Lost == 0 {
		return nil
	}
	var cut event.Event
	for _, n := range f.World.Notables().List {
		if e := n.Event; e.Kind == event.Truncated && e.Node == id && partitionOf(&e) == s.tp() {
			cut = e
		}
	}
	for _, run := range logrow.Lost(s.in, s.topic, s.part) {
		for _, r := range run.Records {
			isCut := cut.Why != why.DirectoryDeleted && cut.Why != why.PowerLost &&
				cut.To <= r.Offset && r.Offset < cut.From
			if run.Cluster == s.at && (isCut || f.isWhole) {
				records = append(records, r)
			}
		}
	}
	return records
}

// shownEnd is that of the longest replica, or of the lost records that one has truncated.
func (s *partition) shownEnd() int64 {
	end := endOffset(s.in.After, s.at, s.tp())
	for i := range s.lanes {
		for _, r := range s.truncatedLosses(s.lanes[i].Node) {
			end = max(end, r.Offset+1)
		}
	}
	return end
}

// addWiped has the lost records that a running cluster's broker had acknowledged before it lost its
// disk. No log may have them any more.
func (b *draft) addWiped(id api.NodeID) {
	if b.flow.live == nil || b.columns == nil {
		return
	}
	var records []world.DamagedRecord
	for _, d := range slices.Concat(b.flow.Damage, b.flow.World.Wiped()) {
		if d.Kind == "lost" && d.TP == b.tp() && d.Cause.Broker == id {
			records = append(records, d.Records...)
		}
	}
	for _, c := range b.columns.Cols {
		if cell := b.lostCells(c, records); cell.Forms != nil {
			cell.Column, b.log.End = c, c.To
			b.log.Cells = append(b.log.Cells, cell)
		}
	}
}

// emptyLogWords name the first and the last record that a leader with an empty log has lost, if all
// of them are known.
func (b *draft) emptyLogWords() string {
	var lost []world.DamagedRecord
	for _, d := range b.flow.Damage {
		if d.Kind == "lost" && d.TP == b.tp() {
			lost = append(lost, d.Records...)
		}
	}
	if !b.log.Leads || len(lost) < 2 || int64(len(lost)) != b.flow.Counters.Lost {
		return b.in.Say("flow.empty-log")
	}
	byOffset := func(x, y world.DamagedRecord) int { return cmp.Compare(x.Offset, y.Offset) }
	return b.in.Say("flow.empty-log-lost", "first", slices.MinFunc(lost, byOffset).Value,
		"last", slices.MaxFunc(lost, byOffset).Value)
}

// lostIn counts the lost records of a partition in a cluster.
func (f *flow) lostIn(at int, tp api.TP) (count int64) {
	for i := range f.Damage {
		if d := &f.Damage[i]; d.Kind == "lost" && d.TP == tp && d.Cluster == at {
			count += d.Count
		}
	}
	return count
}

// coveredLosses lists a whole cluster's lost records whose offsets others have taken in every log.
func (f *flow) coveredLosses(at int, tp api.TP) (covered []world.DamagedRecord) {
	if !f.isWhole || f.lostIn(at, tp) == 0 {
		return nil
	}
	for _, run := range logrow.Lost(f.in, tp.Topic, tp.Partition) {
		for _, r := range run.Records {
			isCovered := run.Cluster == at
			for replica := range cluster.Replicas(f.World) {
				isOwn := replica.Node.Cluster() == at && replica.Topic == tp.Topic &&
					replica.Part == tp.Partition
				isStruckOut := isOwn && (replica.Log.EndOffset <= r.Offset ||
					run.Covers(replica.Node, replica.Log, r.Offset))
				isCovered = isCovered && !isStruckOut
			}
			if isCovered {
				covered = append(covered, r)
			}
		}
	}
	return covered
}

// addLosses names those above their columns.
func (s *partition) addLosses(m *stage.Model) {
	covered := s.flow.coveredLosses(s.at, s.tp())
	if len(covered) == 0 {
		return
	}
	row := stage.Row{Name: partAcks, Shape: stage.Pills, Rank: -1, Keep: stage.KeepChips}
	for _, r := range covered {
		if s.columns != nil && s.inView(r.Offset) {
			key, _ := r.Whole()
			chip := s.promiseChip(promise{offset: r.Offset, key: key, fate: broken})
			chip.ID += " in epoch " + number(r.Epoch)
			chip.Labels = []string{"✗ " + key + " " + r.Value, "✗ " + r.Value, r.Value, "✗"}
			chip.Overhangs = true
			isTaken := func(mark stage.Mark) bool { return mark.(stage.Chip).Offset == r.Offset }
			row.Marks = append(slices.DeleteFunc(row.Marks, isTaken), chip)
		}
	}
	m.Partitions[s.index].Rows = append(m.Partitions[s.index].Rows, row)
}
