package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// A machine's log that is cleaned up has three kinds of columns: a record, a pile of records that
// have no room, and the outline of a removed one. Only removed offsets are ever left out.

// keptColumns chooses up to count columns for the offsets before an end.
func (f *flow) keptColumns(tp api.TP, end int64, count int) []stage.Column {
	const searched = 64
	if i := slices.IndexFunc(f.logs, func(l *shownLog) bool { return l.tp == tp }); i >= 0 {
		return slices.DeleteFunc(slices.Clone(f.logs[i].window.Cols),
			func(c stage.Column) bool { return c.From >= end })
	}
	kept := f.survivors(tp, searched)
	telling, removed := f.tellingOffsets(tp, kept)
	wanted := slices.Concat(telling, kept[:min(len(kept), count)], removed, latest(end, count))
	if len(kept) == searched {
		_, l := longestLog(f.World, tp)
		kept = append(kept, l.LogStart) // the first pile has all earlier ones
	}
	slices.Reverse(kept)
	var singles []int64
	for _, offset := range wanted {
		if i, has := slices.BinarySearch(singles, offset); !has && offset < end {
			singles = slices.Insert(singles, i, offset)
			if len(columnsOf(singles, kept)) > count {
				singles = slices.Delete(singles, i, i+1)
			}
		}
	}
	return columnsOf(singles, kept)
}

// columnsOf gives each single offset a column, and one to the kept ones between two of them. Both
// lists ascend.
func columnsOf(singles, kept []int64) []stage.Column {
	columns := make([]stage.Column, 0, 2*len(singles)+1)
	pile := func(count int) {
		if count > 0 {
			columns = append(columns, stage.Column{From: kept[0], To: kept[count-1] + 1})
		}
	}
	for _, offset := range singles {
		before, isKept := slices.BinarySearch(kept, offset)
		pile(before)
		kept = kept[before:]
		if isKept {
			kept = kept[1:]
		}
		columns = append(columns, stage.Column{From: offset, To: offset + 1})
	}
	pile(len(kept))
	return columns
}

// tellingOffsets lists those that a line may speak of, the most important first, and those that the
// latest passes have removed. kept descends.
func (f *flow) tellingOffsets(tp api.TP, kept []int64) (telling, removed []int64) {
	var named, limits []int64
	telling = slices.Concat(kept[:min(len(kept), 1)], f.activeOffsets(tp, kept))
	for b := range f.World.AllBrokers() {
		replica := b.Replica(tp.Topic, tp.Partition)
		if replica == nil {
			continue
		}
		harmed, pass := f.harmedIn(b.ID, tp), f.World.Cleanup(b.ID, tp).Pass
		for _, r := range harmed.revived {
			telling = append(telling, r.Offset, r.Related)
		}
		for _, r := range harmed.forgotten {
			telling = append(telling, r.Offset)
		}
		named = append(named, f.newestNamed(tp, replica.Log, kept)...)
		removed = append(removed, pass.Offsets()...)
		named = append(named, f.removedTombstones(b.ID, tp)...)
		agreed := cluster.ReplicaOf(f.World, b.ID, tp.Topic, tp.Partition).Agreed
		if agreed != nil && agreed.MTRO > 0 { // its line needs a column's edge
			limits = append(limits, int64(agreed.MTRO)-1)
		}
	}
	slices.Reverse(removed)
	return slices.Concat(f.saved[tp], telling, named, limits), removed
}

// removedTombstones lists those of a replica's latest pass. A level's move or a step may bring
// several passes, so there all recent offsets count.
func (f *flow) removedTombstones(id api.NodeID, tp api.TP) (offsets []int64) {
	const recent = 32
	cleanup := f.World.Cleanup(id, tp)
	searched := cleanup.Pass.Offsets()
	if (f.isLevel() || f.in.InSteps) && cleanup.LongestTombstone > 0 {
		searched = latest(endOffset(f.World, tp), recent)
	}
	for _, offset := range searched {
		if was, _ := cleanup.Written(offset); was.Tombstone {
			offsets = append(offsets, offset)
		}
	}
	return offsets
}

// activeOffsets lists the newest of the active segment, if the picture shows how that fills.
func (f *flow) activeOffsets(tp api.TP, kept []int64) []int64 {
	_, l := longestLog(f.World, tp)
	newest := slices.Clone(kept[:min(len(kept), filePlaces)])
	return slices.DeleteFunc(newest, func(offset int64) bool {
		return !f.in.Cue.Parts.Names(partSegments) || offset < l.ActiveSegment().BaseOffset
	})
}

// newestNamed finds, in a log, the newest record of each key that the stop singles out.
func (f *flow) newestNamed(tp api.TP, l *log.Log, kept []int64) (offsets []int64) {
	if f.in.Cue.Spotlight == nil {
		return nil
	}
	named := *f.in.Cue.Spotlight
	named.All = false
	cue := view.Cue{Subject: &named}
	var keys []string
	for _, offset := range kept {
		r := logrow.RecordAt(f.in, l, offset)
		if r != nil && !slices.Contains(keys, r.Key) && cue.About(tp.Topic, tp.Partition, r) {
			keys = append(keys, r.Key)
			offsets = append(offsets, offset)
		}
	}
	return offsets
}

// harmedKeys are those that a replica has lost, or has wrongly kept.
type harmedKeys struct{ forgotten, revived []world.DamagedRecord }

// harmedIn finds none unless the log is read as a table, or its cleaner is watched.
func (f *flow) harmedIn(id api.NodeID, tp api.TP) harmedKeys {
	if watchesCleaner := f.live != nil && f.in.Cue.Parts.Names(partCleaner); !watchesCleaner &&
		!readsAsTable(f.in) {
		return harmedKeys{}
	}
	cleanup := f.World.Cleanup(id, tp)
	return harmedKeys{forgotten: cleanup.Forgotten(), revived: cleanup.Revived()}
}

// markOf is the mark of an offset that has to do with such a key, or 0.
func (h harmedKeys) markOf(offset int64) logview.Mark {
	for _, r := range h.revived {
		if r.Offset == offset {
			return logview.Wrong
		} else if r.Related == offset {
			return logview.Missed
		}
	}
	for _, r := range h.forgotten {
		if r.Offset == offset {
			return logview.Lost
		}
	}
	return 0
}

func (f *flow) writtenCell(tp api.TP, r world.DamagedRecord) logview.Cell {
	return f.in.Cell(tp.Topic, writtenRecord(r))
}

func writtenRecord(r world.DamagedRecord) *view.Record {
	key, _ := r.Whole()
	record := &view.Record{Offset: r.Offset, Key: key, Value: r.Value, NoKey: r.Key == ""}
	if r.Tombstone {
		record.Kind = view.KindTombstone
	}
	return record
}

// drawAbsent draws a column of a machine's log that has no record of its own.
func (f *flow) drawAbsent(l *shownLog, c stage.Column, b draw.Box) {
	if c.From >= l.log.EndOffset {
		return
	}
	if count := f.recordsIn(l.log, c); count > 0 && !c.Single() {
		group := draw.Group{ID: "pile-" + number(c.From), Role: draw.RoleNote, Box: b,
			Say: f.in.Say("replicas.folded", "n", count, "from", c.From, "to", c.To-1)}
		f.Group(group, func() {
			logview.MorePile(f.Kit, b, count, f.T.Plain.Style(1, logview.Radius(b)), theme.Body)
		})
		return
	}
	cell := logview.Cell{ID: number(c.From)}
	cleanup, mark := f.World.Cleanup(l.id, l.tp), l.harmed.markOf(c.From)
	was, isKnown := cleanup.Written(c.From)
	showsRecord := isKnown && c.Single() && (mark != 0 || cleanup.HasRemoved(c.From))
	if showsRecord {
		cell = f.writtenCell(l.tp, was)
		cell.Marks = mark
	}
	if cell.Marks == 0 {
		cell.Marks = logview.Removed
	} else if cell.Marks == logview.Missed { // it was never there, so nothing is struck out
		cell.Caption = [2]string{f.in.Say("flow.without"), "∅"}
	}
	if f.in.InSteps && c.Single() { // they light what has been removed
		cell.Names = subject.OffsetName(c.From)
	}
	f.in.DrawCell(f.Kit, cell, b)
	if !showsRecord {
		words := f.T.Words(theme.Body).In(f.T.Mute).At(draw.Middle)
		f.Group(draw.Group{ID: "removed-" + cell.ID, Role: draw.RoleNote, Box: b},
			func() { f.label(b, words, f.in.Say("flow.removed")) })
	}
	if cell.Marks == logview.Missed {
		word := f.in.Say("damage.mark.missed")
		room := b.Pad(-f.overhang(word, b)/2, 0)
		for _, stale := range l.harmed.revived { // which has a tag of its own
			if stale.Related == c.From {
				room.X = max(room.X, l.boxOf(stale.Offset).Right()+cellGap)
			}
		}
		f.tag(&cell, room, f.solid(f.T.Gone), word, f.in.Say("damage.mark.missed-short"))
	}
}

// recordsIn counts a log's records in a column.
func (f *flow) recordsIn(l *log.Log, c stage.Column) (count int) {
	for i := range l.Segments {
		f.in.Cache.Each(&l.Segments[i], c.From, c.To, func(*view.Record) { count++ })
	}
	return count
}
