package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// endOffset is the end of the longest replica of a partition in any cluster.
func endOffset(w *world.World, tp api.TP) int64 {
	if _, l := longestLog(w, tp); l != nil {
		return l.EndOffset
	}
	return 0
}

// replica is a partition's log on one broker.
type replica struct {
	id     api.NodeID
	tp     api.TP
	log    *log.Log
	leads  bool
	object string // its name in a select command
	// watermark is where the line of its high watermark has been drawn, or 0.
	watermark float32
}

// window is the room for a log's axis: a number of equal places in a row or, upright, in a column.
type window struct {
	stage.Axis
	box, pointers draw.Box
	words         draw.Box // the line for the words above damaged records
	count         int
	upright       bool
	ruler         float32 // the height of the offsets or, upright, their width
	// The offsets end at end. The places after it hold the loose records, which are in no log.
	end   int64
	loose []*pin
}

// split returns the boxes of the record and of the offset in a column of the axis.
func (w *window) split(column draw.Box) (cell, ruler draw.Box) {
	switch {
	case w.upright:
		ruler, cell = draw.B(w.box.X, column.X, w.box.W, column.W).CutLeft(w.ruler, 0)
	case w.pointers.H > 0:
		ruler, cell = column.CutTop(w.ruler, 0)
	default:
		ruler, cell = column.CutBottom(w.ruler, 0)
	}
	return cell.Pad(min(cell.W/26, 3), min(cell.H/20, 2)), ruler
}

// at is split for the column of an offset.
func (w *window) at(offset int64) (cell, ruler draw.Box) {
	return w.split(draw.B(w.Left(offset), w.box.Y, w.Pitch, w.box.H))
}

// along is where the window begins along its axis, and its length.
func (w *window) along() (start, length float32) {
	if w.upright {
		return w.box.Y, w.box.H
	}
	return w.box.X, w.box.W
}

// way is the place on the axis of a mark that moves between two offsets.
func (w *window) way(from, to int64, progress float32) float32 {
	start, length := w.along()
	return min(max(w.X+w.Way(from, to, progress).Pos*w.Pitch, start), start+length)
}

// choose lays out the axis. The first set of pinned offsets is always in view. Further sets and
// the bounds of runs leave a quarter of the places to the newest offsets, which come latest first.
func (w *window) choose(sets [][]int64, bounds, newest []int64) {
	const placesLeast, roomy = 3, 6
	fold := logview.Fold{To: w.end + int64(len(w.loose)), Most: max(w.count, placesLeast)}
	fold.Cut(w.end)
	if len(sets) == 0 {
		fold.Keep(newest[:min(len(newest), 1)]...)
	} else {
		if !fold.Keep(sets[0]...) {
			fold.Keep(sets[0][0])
		}
		fold.Cut(slices.MinFunc(sets, slices.Compare)[0]) // a gap tells of earlier ones
	}
	fold.Most = max(w.count, len(newest))
	if w.count >= roomy {
		fold.Keep(newest[:min(len(newest), w.count/4)]...)
		fold.Cut(bounds...)
	}
	for _, set := range sets {
		fold.Keep(set...)
	}
	for _, offset := range newest {
		if !fold.Keep(offset) {
			break
		}
	}
	start, length := w.along()
	w.Cols = logview.Columns[stage.Column](&fold)
	sliding := max(len(newest)-w.count, 0)
	w.X, w.Pitch = start, length/float32(max(w.count, len(w.Cols)-sliding))
}

// latest lists up to count offsets before an end, backwards.
func latest(end int64, count int) (offsets []int64) {
	for offset := end - 1; offset >= max(end-int64(count), 0); offset-- {
		offsets = append(offsets, offset)
	}
	return offsets
}

// The sizes of a replica's row, in points.
const (
	tilePitch = 18 // of a place in a row without any affected record
	// A row has a line for words above its records from captionedHeight, and a larger one from
	// largeHeight.
	captionedHeight, largeHeight    = 56, 84
	rowHeightMost, pinnedHeightMost = 72, 111
	singleCaptionedHeight           = 44 // the only partition gives up its offsets for that line
	valueHeight                     = 34 // of a place whose record has two lines
	pointersHeight                  = 17
)

// windowIn divides a box into places: a row or, on a tall stage with few partitions, a column.
func (s *scene) windowIn(b draw.Box, tp api.TP) *window {
	digits := s.T.Data(theme.Tiny).Width(number(max(endOffset(s.in.After, tp), 10)))
	pinned := len(s.pinned(tp)) > 0
	suitsColumn := b.H > 1.3*b.W || pinned && b.H >= 96 && b.W < 130
	if s.tall && suitsColumn {
		w := &window{box: b, upright: true, count: max(int(b.H/32), 1)}
		if b.W >= digits+26 {
			w.ruler = digits + 4
		}
		return w
	}
	w := s.rowIn(b, pinned)
	least, most := digits+11, float32(logview.RecordWidth+logview.RecordGap)
	switch {
	case s.focused && !pinned:
		w.count = max(int(b.W/tilePitch), 1)
		return w
	case pinned && b.H >= 15 && b.H < 29 && b.W >= 200:
		least = 50 // the value stands beside the key
	case pinned && !s.single():
		least, most = max(least, 32), 44
	case s.stacked && pinned:
		least, most = max(least, valueHeight), logview.RecordHeight
	case s.single():
		least = max(least, valueHeight, min(b.W/8, most))
	case !s.full:
		least = max(least, min(b.W/3.1, w.box.H-w.ruler, logview.RecordHeight))
	}
	pitch := min(max(w.box.H-w.ruler, b.W/14, 24), most, max(b.W/5, min(b.W/2, 27), 22))
	w.count = max(int(b.W/max(pitch, least, s.widened(tp, b.W, pitch))), 1)
	return w
}

// rowIn divides the height of a row between words, records, offsets and consumers.
func (s *scene) rowIn(b draw.Box, pinned bool) *window {
	height := float32(rowHeightMost)
	if pinned || s.full {
		height = pinnedHeightMost
	}
	w, line := &window{box: b.Pad(0, max(b.H-height, 0)/2)}, float32(13)
	if b.H >= largeHeight {
		line = 17
	}
	large := pinned && s.single() && !s.full
	if pinned && b.H >= captionedHeight || large && b.H >= singleCaptionedHeight {
		w.words, w.box = w.box.CutTop(line+1, 2)
	}
	if s.full && w.box.H >= 76 && s.hasConsumers() && b.W >= 160 {
		w.pointers, w.box = w.box.CutBottom(pointersHeight, 0)
	}
	if w.box.H >= 30 && (!large || w.box.H-line >= valueHeight) {
		w.ruler = line
	}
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
			if r := logrow.RecordAt(s.in, l, offset); r != nil && r.Size <= 24 {
				c := logview.Cell{Key: r.Key, Value: r.Value}
				width = max(width, c.Width(s.T, theme.Tiny)-4)
			}
		}
	default: // background traffic numbers its values
		sent := int64(0)
		for _, p := range s.World.Producers {
			sent = max(sent, p.Sent)
		}
		return s.T.Data(theme.Tiny).Width(number(sent)) + 15
	}
	return min(width, row/float32(max(end, 1))-0.1)
}

// survivors lists, backwards, the newest offsets that some replica of a compacted partition still
// has, so that an old key stays in view.
func (s *scene) survivors(tp api.TP, count int) (offsets []int64) {
	for b := range s.in.After.AllBrokers() {
		l, limit := cluster.Log(s.in.After, b.ID, tp.Topic, tp.Partition), len(offsets)+count
		for i := 0; l != nil && i < len(l.Segments) && len(offsets) < limit; i++ {
			batches := l.Segments[len(l.Segments)-1-i].Batches
			for j := len(batches) - 1; j >= 0 && len(offsets) < limit; j-- {
				records := s.in.Cache.Batch(&batches[j]).Records
				for _, record := range records[max(len(records)-count, 0):] {
					offsets = append(offsets, record.Offset)
				}
			}
		}
	}
	slices.Sort(offsets)
	slices.Reverse(offsets)
	offsets = slices.Compact(offsets)
	return offsets[:min(len(offsets), count)]
}

// leaderLog is the log of a partition's leader in a cluster, or nil if no running broker leads it.
func (s *scene) leaderLog(index int, tp api.TP) *log.Log {
	p := cluster.PartitionIn(s.in.After, index, tp.Topic, tp.Partition)
	if p == nil || !cluster.Up(s.in.After, p.Leader) {
		return nil
	}
	return cluster.Log(s.in.After, p.Leader, tp.Topic, tp.Partition)
}

// fill puts the pinned records and the newest offsets into a replica's window. All replicas show
// the same offsets, so one that lags is visibly shorter, unless only a dead replica or another
// cluster is far ahead. It returns how far the replica is behind, if it has none of the newest.
func (s *scene) fill(w *window, r *replica) (behind int64) {
	end := endOffset(s.in.After, r.tp)
	leader, own := s.leaderLog(r.id.Cluster(), r.tp), r.log.EndOffset
	if leader != nil {
		own = leader.EndOffset
	}
	if end-own >= int64(w.count) {
		end = own
	}
	w.end = end
	for other := range cluster.AssignedIn(s.in.After, r.id.Cluster(), r.tp.Topic, r.tp.Partition) {
		w.end = max(w.end, other.Log.EndOffset)
	}
	sets, bounds := s.place(w, r.tp)
	var moved int64 // without pins, the records slide as new ones arrive
	if s.change < 1 && len(sets) == 0 && !r.log.Config.Compact {
		count := int64(w.count)
		moved = min(max(end-max(endOffset(s.in.Before, r.tp), count), 0), count)
	}
	newest := latest(end, w.count+int(moved))
	if r.log.Config.Compact {
		newest = slices.DeleteFunc(s.survivors(r.tp, w.count),
			func(offset int64) bool { return offset >= w.end })
	}
	w.choose(sets, bounds, newest)
	w.X -= float32(moved) * theme.Out(s.change) * w.Pitch
	if len(newest) == 0 || r.log.EndOffset > newest[len(newest)-1] {
		return 0
	}
	return max(own-r.log.EndOffset, 0)
}

// place makes room in a window for a partition's pins, and returns their offsets and the ends of
// the runs of damage.
func (s *scene) place(w *window, tp api.TP) (sets [][]int64, bounds []int64) {
	for _, run := range s.damageIn(tp).runs {
		bounds = append(bounds, run.to)
	}
	for _, run := range s.lost(tp) {
		w.end = max(w.end, run.To)
	}
	for _, set := range s.pinned(tp) {
		w.end = max(w.end, set[0].Offset+1, set[len(set)-1].Offset+1)
	}
	var words []string
	var firsts [][]int64 // one record of each kind
	for _, set := range s.pinned(tp) {
		var offsets []int64
		for _, p := range set {
			offset := p.Offset
			if offset < 0 {
				offset = w.end + int64(len(w.loose))
				w.loose = append(w.loose, p)
			}
			offsets = append(offsets, offset)
		}
		sets = append(sets, offsets)
		if !slices.Contains(words, set[0].word) {
			words = append(words, set[0].word)
			firsts = append(firsts, offsets[:1])
		}
	}
	sorting.Stable(w.loose, func(a, b *pin) int { return cmp.Compare(a.At, b.At) })
	if len(firsts) > 1 {
		sets = append(firsts, sets...)
	}
	return sets, bounds
}
