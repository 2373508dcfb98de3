package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
)

// endOffset is the end of the longest replica of a partition in any cluster.
func endOffset(w *world.World, tp api.TP) (end int64) {
	for b := range w.AllBrokers() {
		if r := b.Replica(tp.Topic, tp.Partition); r != nil {
			end = max(end, r.Log.EndOffset)
		}
	}
	return end
}

// replica is a partition's log on one broker.
type replica struct {
	id     api.NodeID
	tp     api.TP
	log    *log.Log
	end    int64 // of the records that are not drawn as ghosts
	leads  bool
	object string // its name in a select command
}

// window is the part of a log that is in view: a number of places in a row or in a column.
type window struct {
	box, pointers draw.Box
	words         draw.Box // the line for the words above damaged records
	count         int64
	column        bool
	ruler         float32 // the height of the offsets or, in a column, their width
	slots         []slot
	// oldest is the first offset that would be in view without pins, and -1 in an empty window.
	oldest int64
	start  float32 // the place of the first offset; negative while it slides out
}

// at returns the boxes of the record and of the offset in a place.
func (w *window) at(place float32) (cell, ruler draw.Box) {
	b := w.box
	if w.column {
		pitch := b.H / float32(w.count)
		ruler, cell = draw.B(b.X, b.Y+place*pitch, b.W, pitch).CutLeft(w.ruler, 0)
		return cell, ruler
	}
	pitch := b.W / float32(w.count)
	if b = draw.B(b.X+place*pitch, b.Y, pitch, b.H); w.pointers.H > 0 {
		ruler, cell = b.CutTop(w.ruler, 0)
	} else {
		ruler, cell = b.CutBottom(w.ruler, 0)
	}
	return cell, ruler
}

// placeOf is the place just before an offset; it is negative before the window.
func (w *window) placeOf(offset int64) float32 {
	for i, s := range w.slots {
		switch {
		case s.ghost() || s.offset+max(s.gap, 1) <= offset:
		case offset < s.offset && s.offset > 0 && (i == 0 || w.slots[i-1].ghost()):
			return -1
		case offset > s.offset: // in a gap
			return w.start + float32(i) + 0.5
		default:
			return w.start + float32(i)
		}
	}
	return min(w.start+float32(len(w.slots)), float32(w.count))
}

// windowIn divides a box into places: a row or, on a tall stage with few partitions, a column.
func (s *scene) windowIn(b draw.Box, tp api.TP) *window {
	digits := s.T.Data(theme.Tiny).Width(number(max(endOffset(s.in.After, tp), 10)))
	pinned := len(s.pinned(tp)) > 0
	if s.tall && (b.H > 1.3*b.W || pinned && b.H >= 64 && b.W < 130) {
		w := &window{box: b, column: true, count: max(int64(b.H/32), 1)}
		if b.W >= digits+26 {
			w.ruler = digits + 4
		}
		return w
	}
	w, least, most := &window{box: b.Pad(0, max(b.H-96, 0)/2)}, digits+11, float32(60)
	if pinned {
		least, most = max(least, 32), 44
		if w.box = b.Pad(0, max(b.H-111, 0)/2); b.H >= 56 {
			w.words, w.box = w.box.CutTop(14, 2)
		} else if b.H >= 15 && b.H < 29 && b.W >= 200 {
			least = 50 // the value stands beside the key
		}
	}
	if w.box.H >= 76 && s.hasConsumers() && b.W >= 160 {
		w.pointers, w.box = w.box.CutBottom(17, 0)
	}
	if w.box.H >= 30 {
		w.ruler = 13
	}
	pitch := min(max(w.box.H-w.ruler, b.W/14, 24), most, max(b.W/5, min(b.W/2, 27), 22))
	w.count = max(int64(b.W/max(pitch, least, s.widened(tp, b.W, pitch))), 1)
	return w
}

// widened is the width of a place in which a partition's keys and values can be read, as far as a
// row has room for it: the records of a short log share the row.
func (s *scene) widened(tp api.TP, row, pitch float32) (width float32) {
	l, end := s.leaderLog(0, tp), endOffset(s.in.After, tp)
	switch {
	case l == nil:
	case l.Config.Compact && row >= 200:
		return 44
	case float32(end)*pitch < row:
		for offset := range end {
			if r := s.recordAt(l, offset); r != nil && r.Size <= 24 {
				c := logview.Cell{Key: r.Key, Value: r.Value}
				width = max(width, c.Width(s.T, theme.Tiny)-4)
			}
		}
	}
	return min(width, row/float32(max(end, 1))-0.1)
}

// survivors lists the newest offsets that some of the logs still have. Without the gaps that
// compaction leaves, an old key stays in view.
func (s *scene) survivors(logs []*log.Log, count int) (offsets []int64) {
	for _, l := range logs {
		limit := len(offsets) + count
		for i := len(l.Segments) - 1; i >= 0 && len(offsets) < limit; i-- {
			batches := l.Segments[i].Batches
			for j := len(batches) - 1; j >= 0 && len(offsets) < limit; j-- {
				records := s.in.Cache.Batch(&batches[j]).Records
				for _, record := range records[max(len(records)-count, 0):] {
					offsets = append(offsets, record.Offset)
				}
			}
		}
	}
	slices.Sort(offsets)
	offsets = slices.Compact(offsets)
	return offsets[max(len(offsets)-count, 0):]
}

// fill puts the pinned records and the newest offsets of some brokers' replicas into a window.
// Without pins, they slide as records arrive.
func (s *scene) fill(w *window, tp api.TP, brokers []api.NodeID) {
	var logs []*log.Log
	var was, end int64
	for _, id := range brokers {
		if l := cluster.Log(s.in.After, id, tp.Topic, tp.Partition); l != nil {
			logs, end = append(logs, l), max(end, s.end(id, tp, l))
		}
		if l := cluster.Log(s.in.Before, id, tp.Topic, tp.Partition); l != nil {
			was = max(was, l.EndOffset)
		}
	}
	pinned := s.pinned(tp)
	var newest []int64
	if w.start = 0; len(logs) > 0 && logs[0].Config.Compact {
		newest = s.survivors(logs, int(w.count))
	} else {
		first := max(end-w.count, 0)
		if s.change < 1 && len(pinned) == 0 {
			moved := min(max(first-max(was-w.count, 0), 0), w.count)
			first, w.start = first-moved, -float32(moved)*theme.Out(s.change)
		}
		for offset := first; offset < end; offset++ {
			newest = append(newest, offset)
		}
	}
	if w.oldest = -1; len(newest) > 0 {
		w.oldest = newest[0]
	}
	if len(pinned) > 0 {
		w.slots = pinInto(int(w.count), pinned, newest, end)
		return
	}
	w.slots = make([]slot, len(newest))
	for i, offset := range newest {
		w.slots[i].offset = offset
	}
}

// end is the end of a log without the lost records that it still has, which are drawn as ghosts.
func (s *scene) end(broker api.NodeID, tp api.TP, l *log.Log) int64 {
	end := l.EndOffset
	for s.stop == nil && s.isLost(broker, tp, l, end-1) {
		end--
	}
	return end
}

// leaderLog is the log of a partition's leader in a cluster, or nil if no running broker leads it.
func (s *scene) leaderLog(index int, tp api.TP) *log.Log {
	if index >= len(s.in.After.Clusters) {
		return nil
	}
	p := s.in.After.Clusters[index].Partition(tp.Topic, tp.Partition)
	if p == nil || !cluster.Up(s.in.After, p.Leader) {
		return nil
	}
	return cluster.Log(s.in.After, p.Leader, tp.Topic, tp.Partition)
}

// aim fills a replica's window, and returns how far the replica is behind its leader if it has none
// of those offsets. All replicas of a partition show the same range, so one that lags is visibly
// shorter. If only a dead replica or another cluster is that far ahead, it shows its own records.
func (s *scene) aim(w *window, r *replica, l *log.Log) (behind int64) {
	var brokers []api.NodeID
	for b := range s.in.After.AllBrokers() {
		brokers = append(brokers, b.ID)
	}
	outside := func(l *log.Log) bool { return l.EndOffset <= w.oldest }
	if s.fill(w, r.tp, brokers); !outside(l) {
		return 0
	}
	leader := s.leaderLog(r.id.Cluster(), r.tp)
	if brokers = append(brokers[:0], r.id); leader != nil {
		brokers = append(brokers, s.in.After.Of(r.id).Partition(r.tp.Topic, r.tp.Partition).Leader)
	}
	if s.fill(w, r.tp, brokers); leader == nil || !outside(l) {
		return 0
	}
	return leader.EndOffset - l.EndOffset
}
