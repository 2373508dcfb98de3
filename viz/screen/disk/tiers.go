package disk

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// column is a segment of a tiered partition. It has one place along the log, on the broker's disk
// above and in the object store below: here, there, or in both.
type column struct {
	base, size  int64
	end         int64 // the offset after its last one
	active      bool
	disk, store float32 // how much of it is there, from 0 to 1
	doomed      float32 // its file waits for deletion
	comes       bool    // it is on its way into the store
	expired     bool    // all of it lies below the log start offset
}

// places are where columns stand at one moment.
type places map[int64]span

type span struct{ x, w float32 }

// Sizes of the two rows, in points.
const (
	columnGap             = 10
	tierHeight, tierLeast = 92, 34
	tierGap, tierGapLeast = 44, 24 // between the broker and remote storage
	tierCellNarrow        = 54     // the width of a record in a consumer, on a phone
	columnsMin            = 3      // so many full segments have room before anything moves
)

// remotePart is remote storage under the broker, with the space between them.
func (s *shot) remotePart() part {
	if s.form() != asTiers {
		return part{}
	}
	const frame = nodeview.NameHeight + lineGap
	return part{Name: remoteRow, Size: tierGap + tierHeight + frame,
		Least: tierGapLeast + tierLeast + frame, Priority: outcomePriority + 1, Named: true,
		Draw: (*shot).remoteTier}
}

// localTier draws the segments on the broker's disk.
func (s *shot) localTier(b draw.Box) {
	list, at := s.placedColumns()
	ground := logview.Log{ID: "local",
		Say: s.withSize(s.in.Say("tiers.disk", "n", int(s.node)), s.now().SizeInBytes())}
	s.tierGround(ground, b, func() {
		for i := range list {
			s.localSegment(&list[i], at[list[i].base].in(tierRow(b)))
		}
	})
}

// tierRow is the place of the segments on their ground.
func tierRow(ground draw.Box) draw.Box {
	return ground.Pad(logview.LogPadding, min(logview.LogPadding, ground.H/10))
}

func (p span) in(row draw.Box) draw.Box { return draw.B(p.x, row.Y, p.w, row.H) }

// remoteTier draws remote storage, with each segment under its place on the disk. Its name is at
// the bottom, so that no upload crosses it.
func (s *shot) remoteTier(b draw.Box) {
	if s.form() != asTiers || s.idle {
		return
	}
	sizes := s.remotePart()
	gap := draw.Lerp(tierGapLeast, tierGap, theme.Phase(b.H, sizes.Least, sizes.Size))
	between, box := b.CutTop(gap, 0)
	title, ground := box.Pad(s.layout.padding, 0).CutBottom(nodeview.NameHeight, 0)
	_, ground = ground.CutTop(lineGap, 0)
	rows := [2]draw.Box{tierRow(s.logBox()), tierRow(ground)}
	list, at := s.placedColumns()
	store := actor.Store(s.in, s.world(), s.dir())
	if !store.Down() {
		store.Say = s.withSize(store.Say, stored(s.now()))
	}
	store.Draw(s.Kit, box, draw.Box{}, func(onStore ui.Kit) {
		logview.Whole(onStore, title, onStore.T.Words(nodeview.NameSize).Bold(), store.Say,
			s.in.Say("tiers.store"))
		s.tierGround(logview.Log{ID: s.dir()}, ground, func() {
			for _, c := range list {
				s.remoteSegment(c, at[c.base].in(rows[0]), at[c.base].in(rows[1]))
			}
		})
	})
	if s.draws("log-start") && !s.showsRefusal() {
		s.logStart(list, at, rows, between)
	}
	s.fetched(between, at, rows[1])
}

// placedColumns are the segments, and where each stands at this moment.
func (s *shot) placedColumns() ([]column, places) {
	list, row := s.columns(), tierRow(s.logBox())
	before, after := along(s.before, row), along(s.after, row)
	moved := theme.Clamp(2 * s.t)
	if slices.ContainsFunc(list, func(c column) bool { return after[c.base] == span{} }) {
		moved = theme.Clamp(2*s.t - 1) // once there is room
	}
	for i := range list {
		c := &list[i]
		c.end = s.now().EndOffset
		if i+1 < len(list) {
			c.end = list[i+1].base
		}
		c.expired = i+1 < len(list) && list[i+1].base <= s.now().LogStart
		at, had := before[c.base]
		to, has := after[c.base]
		switch {
		case !had: // the others make room first
			at, c.disk = to, theme.Clamp(2*c.disk-1)
		case !has:
			c.store = theme.Clamp(2*c.store - 1)
		default:
			k := theme.InOut(moved)
			at = span{draw.Lerp(at.x, to.x, k), draw.Lerp(at.w, to.w, k)}
		}
		before[c.base] = at
	}
	return list, before
}

// withSize adds a size to a title, where sizes are drawn.
func (s *shot) withSize(title string, size int64) string {
	if !s.draws("sizes") {
		return title
	}
	return title + " · " + i18n.Bytes(s.in.Lang, size)
}

// stored is the size of what the object store has of a log.
func stored(l *log.Log) int64 {
	var size int64
	for i := range l.Remote {
		size += int64(l.Remote[i].Size)
	}
	return size
}

// columns pairs the segments of both worlds and both places.
func (s *shot) columns() []column {
	known := map[int64]*column{}
	at := func(base, size int64) *column {
		if known[base] == nil {
			known[base] = &column{base: base}
		}
		known[base].size = max(known[base].size, size)
		return known[base]
	}
	for k, l := range [2]*log.Log{s.before, s.after} {
		share := [2]float32{1 - s.t, s.t}[k]
		for i := range l.Segments {
			c := at(l.Segments[i].BaseOffset, int64(l.Segments[i].Size))
			c.disk += share
			c.active = i == len(l.Segments)-1
		}
		for i := range l.Remote {
			at(l.Remote[i].BaseOffset, int64(l.Remote[i].Size)).store += share
		}
		for i := range l.Doomed {
			if d := &l.Doomed[i]; isLog(d) && d.Size > 0 {
				at(d.Base, d.Size).doomed += share
			}
		}
	}
	out := make([]column, 0, len(known))
	for _, c := range known {
		if c.comes = c.store > 0 && c.store < 1 && inStore(s.after, c.base); c.comes {
			c.store = s.when(event.RemoteCopied, func(e *event.Event) bool {
				return e.From == c.base
			})
		}
		out = append(out, *c)
	}
	sorting.Stable(out, func(a, b column) int { return cmp.Compare(a.base, b.base) })
	return out
}

func inStore(l *log.Log, base int64) bool {
	return slices.ContainsFunc(l.Remote, func(r log.RemoteSegment) bool {
		return r.BaseOffset == base
	})
}

// fullSize is that of a segment to which the others are scaled. Where they all roll early, as by
// age, segment.bytes would make slivers of them.
func fullSize(limit int64, rolled []int64) int64 {
	const shareLeast = 4
	if len(rolled) > 0 && slices.Max(rolled) < limit/shareLeast {
		return max(slices.Max(rolled), 1)
	}
	return limit
}

// along gives every segment of a log its place: as wide as its bytes, the active one as wide as it
// may become.
func along(l *log.Log, b draw.Box) places {
	size := map[int64]int64{}
	for i := range l.Remote {
		size[l.Remote[i].BaseOffset] = int64(l.Remote[i].Size)
	}
	for i := range l.Doomed {
		if d := &l.Doomed[i]; isLog(d) && d.Size > 0 {
			size[d.Base] = d.Size
		}
	}
	active := &l.Segments[len(l.Segments)-1]
	for i := range l.Segments[:len(l.Segments)-1] {
		size[l.Segments[i].BaseOffset] = int64(l.Segments[i].Size)
	}
	limit := fullSize(l.Config.SegmentSize(), slices.Collect(maps.Values(size)))
	size[active.BaseOffset] = max(limit, int64(active.Size))
	bases := make([]int64, 0, len(size))
	var total int64
	for base, n := range size {
		bases = append(bases, base)
		total += n
	}
	slices.Sort(bases)
	gap := min(columnGap, b.W/float32(4*len(bases)))
	k := (b.W - gap*float32(max(len(bases), columnsMin)-1)) / float32(max(total, columnsMin*limit))
	out, x := places{}, b.X
	for _, base := range bases {
		w := float32(size[base]) * k
		out[base] = span{x, w}
		x += w + gap
	}
	return out
}

// localSegment draws a segment on the disk, or the place that it has left.
func (s *shot) localSegment(c *column, here draw.Box) {
	t := s.T
	words := here
	if c.active && s.tierRecords(c, here) == nil {
		s.in.Explain(view.SymbolActive)
		s.shown(c.disk, func() { s.At(draw.Boxes, func() { s.Rect(here, s.freeSpace()) }) })
		written, free := here.CutLeft(max(here.W*float32(c.size)/
			float32(max(s.now().Config.SegmentSize(), c.size)), 3), 0)
		here, words = written, written
		if free.W > written.W {
			words = free
		}
	}
	if c.doomed > 0 || c.disk < 1 && c.store > 0 {
		ghost := draw.Edge(t.Line, 1.2).Round(6).Dashed(3, 5)
		if c.doomed > 0.5 {
			s.in.Explain(view.SymbolDeleted)
			ghost = draw.Edge(t.Wait.Edge, 1.3).Round(6).Dashed(5, 4)
		}
		place := draw.Group{ID: fmt.Sprint("left ", c.base), Role: draw.RoleNote, Box: here,
			Names: fmt.Sprint(subject.NameSegment, ":", c.base)}
		s.Group(place, func() { s.At(draw.Boxes, func() { s.Rect(here, ghost) }) })
		if c.disk == 0 && !c.expired {
			words := t.Words(s.px).In(t.Wait.Edge)
			what, where, _ := strings.Cut(s.in.Say("tiers.left-disk"), " ")
			s.stack(here, word{what, words}, word{where, words})
		}
	}
	s.shown(c.disk, func() { s.segment(c, here, words) })
}

// remoteSegment draws a segment in remote storage. One that is uploaded comes from the disk.
func (s *shot) remoteSegment(c column, from, there draw.Box) {
	if c.comes {
		there = from.Lerp(there, theme.InOut(c.store))
		if c.store < 1 { // it passes over the original
			c.store = min(4*c.store, 0.99)
		}
	}
	s.shown(c.store, func() { s.segment(&c, there, there) })
}

// segment is a segment in one of the two places, with its name where there is room for it.
func (s *shot) segment(c *column, b, room draw.Box) {
	t := s.in.Theme
	pair := s.segmentTint(c.base)
	if c.expired && s.followsSegment(c.base) {
		pair = t.Gone
	} else if c.expired {
		pair = t.Grey()
		s.in.Explain(view.SymbolBelowStart)
	}
	f := &file{base: c.base, size: c.size}
	s.fileTarget(f, b)
	s.mark(view.SelectSegment, c.base, b)
	if records := s.tierRecords(c, b); records != nil {
		s.tierCells(c, records, b)
		return
	}
	data := t.Data(s.px).Bold()
	words := t.Words(s.px)
	var list []word
	if s.draws("file-names") {
		list = append(list, word{named(f, data, room.W-8), data})
	}
	if s.segmentTint(c.base) != s.quietTint() && c.end > c.base {
		offsets := fittingWord(room.W-8, words.Bold(),
			s.in.Say("disk.offsets", "from", c.base, "to", c.end-1),
			fmt.Sprintf("%d–%d", c.base, c.end-1))
		if offsets.w.Width(offsets.text) > room.W-8 { // it takes two lines
			list = append(list, word{fmt.Sprint(c.base, "–"), words})
			offsets = word{fmt.Sprint(c.end - 1), words}
		}
		list = append(list, offsets)
		if c.expired {
			list = append(list, word{s.in.Say("tiers.unreadable"), words})
		}
	}
	if c.active {
		list = append(list, word{s.in.Say("stage.active"), words.Bold()})
	}
	if s.draws("sizes") {
		list = append(list, word{i18n.Bytes(s.in.Lang, c.size), words})
	}
	say := strings.Replace(sentence(list), "–, ", "–", 1)
	s.Group(draw.Group{ID: name(f), Role: draw.RoleLog, Say: say, Box: b,
		Names: subject.SegmentNames(f.base)}, func() {
		s.At(draw.Boxes, func() { s.Rect(b, pair.Style(1.5, min(7, b.W/3))) })
		s.stack(room, list...)
	})
}
