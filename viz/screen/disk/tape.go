package disk

import (
	"fmt"
	"sort"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Files draws the directory of a partition: every file as long as its bytes.
type Files struct{}

// Draw implements view.Screen.
func (Files) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	screen{}.draw(k, in, area)
}

// aboutAge reports that the stop is about the age of segments, so that the limit that matters is
// segment.ms and not segment.bytes.
func (s *shot) aboutAge() bool {
	return s.in.Cue.Parts.Wants("ages") && !s.after.Config.Compact
}

func (s *shot) sizeLimitInk() draw.RGBA {
	if s.aboutAge() {
		return s.T.Mute
	}
	return s.T.Ink
}

// wide tells that the batches of a run are long enough to be read in the file itself.
func (s *shot) wide() bool {
	return s.in.Overview.MeanBatch(s.topic, s.part) >= s.after.Config.SegmentSize()/40
}

const megabyte, mebibyte = 1_000_000, 1 << 20

// filesMost is the height that a bare figure gives to files before it puts them in columns.
const filesMost = 330

// tapeHeights are the usual height of the files in bytes, and the least with all their names.
func (s *shot) tapeHeights() (usual, least float32) {
	growth := float32(rowGrowth)
	if s.showsCodecs() && s.draws("batches") { // a batch has three lines
		growth += 2 * labelHeight
	}
	for _, l := range s.logs() {
		least = max(least, s.heightOf(l))
		usual = max(usual, s.heightOf(l)+float32(len(l.Segments))*growth)
	}
	if s.draws("size-limit") {
		usual += labelHeight
		least += labelHeight
	}
	if s.comparesUncompressed() {
		usual += uncompressedHeight
		least += uncompressedLeast
	}
	return min(usual, filesMost), min(least, filesMost)
}

// tapeArea is what the title of the size limit leaves of a log's box.
func (s *shot) tapeArea(b draw.Box) draw.Box {
	area := b.Pad(tapePadding, 0)
	hasTitle := s.layout.anyStop(func(stop *shot) bool { return stop.draws("size-limit") })
	files := s.layout.most(func(stop *shot) float32 { return stop.heightOf(stop.after) })
	if hasTitle && b.H >= files+labelHeight-1 {
		_, area = area.CutTop(labelHeight, 0)
	}
	return area
}

// tape draws the files in bytes.
func (s *shot) tape(b draw.Box) {
	area := s.tapeArea(b)
	before, after := s.shelve(s.before, area, lying), s.shelve(s.after, area, lying)
	mid := after
	if s.sweep != nil {
		mid = s.shelve(s.after, area, tall)
	}
	now := after
	now.scale = draw.Lerp(before.scale, after.scale, s.shift())
	now.scale *= s.limitShare()
	s.scale = now.scale
	if area.Y > b.Y && !now.many && s.draws("size-limit") {
		s.limitTitle(draw.B(area.X, b.Y, float32(now.limit)*now.scale+3, labelHeight), now.limit)
	}
	var above draw.Box
	for _, f := range s.list() {
		row := s.rowOf(&f, &before, &mid, &after)
		if _, had := before.of(f.was); !had && !f.fresh && !row.Meet(above).Empty() {
			f.here = min(f.here, s.shift()) // it appears as the file before it makes room
		}
		above = row
		s.shown(f.here, func() { s.file(&f, row, &now) })
	}
	if s.wide() && !s.showsCodecs() {
		s.rollingBatch(&after, area)
		s.refusedBatch(area)
	}
	s.drawUncompressed(area, &now)
	s.walker()
	s.trail()
	s.checked()
}

// refusedBatch draws the batch that a step tests against segment.bytes, to scale, under the room
// that the active segment has left.
func (s *shot) refusedBatch(area draw.Box) {
	const below = 22
	turn := s.in.Steps
	if !s.overflows() || len(turn.Tested) != 1 {
		return
	}
	e := turn.Overflow
	tape, isDrawn := s.tapes[e.To]
	end, limit := tape.X+float32(float32(e.A)*s.scale), tape.X+float32(float32(e.C)*s.scale)
	b := draw.B(end, tape.Bottom()+below, float32(e.B)*s.scale, tape.H)
	opened, hasRolled := s.tapes[e.From]
	if b.X = min(end, area.Right()-b.W); hasRolled && opened.Bottom()+below+b.H <= area.Bottom() {
		b.Y = opened.Bottom() + below // it makes way for the new file
	} else if hasRolled { // it waits beside the new file's title
		b.Y, b.H = opened.Y-below-2*tapePadding, below
	}
	if !isDrawn || !area.Holds(b, 1) {
		return
	}
	batch, x := turn.Tested[0], (end+limit)/2
	batch.ID, batch.Names = "refused", subject.PartPrefix+"size-limit"
	batch.Draw(s.Kit, b)
	if turn.HasDrawnTested(s.Kit); hasRolled {
		return
	}
	logview.Refusal(s.Kit, draw.P(x, b.Y), draw.P(x, tape.Bottom()+2*tapePadding), s.T.Wait.Edge)
}

// overflows reports whether a step is about a batch that does not fit this log's segment.
func (s *shot) overflows() bool {
	return s.in.Steps != nil && s.in.Steps.Overflow != nil && s.about(s.in.Steps.Overflow)
}

// limitTitle names the size limit at the right end of a row.
func (s *shot) limitTitle(row draw.Box, limit int64) {
	text := s.in.Say("disk.wall", "n", limit)
	if limit%mebibyte == 0 && !s.draws("sizes") {
		text = s.in.Say("disk.wall-mib", "n", limit/mebibyte)
	}
	words := s.T.Words(s.px).Bold().In(s.sizeLimitInk()).At(draw.End)
	label, _ := row.CutRight(words.Width(text), 0)
	logview.Part(s.Kit, "size-limit", label, func() {
		s.write(row, text, fitting(text, row.W, words))
	})
}

// tapePadding is the space between a segment's edge and its bytes.
const tapePadding = 3

// divideRow returns the places of a file's label, which may be empty, and of its bytes.
func (s *shot) divideRow(row draw.Box) (label, bytes draw.Box) {
	if spare := row.H - s.namedRow(); spare >= 0 {
		label, row = row.CutTop(s.px+min(4+spare/2, 8), 1)
		label.W -= 8 // clear of the size limit
	}
	if s.indexed && row.H >= indexMarks+10 {
		row.H, s.marksFit = row.H-indexMarks, true
	}
	return label, row.Pad(0, tapeMargin(row))
}

func tapeMargin(b draw.Box) float32 { return tapePadding * theme.Clamp(b.H/labelHeight-1) }

// length is how far the batches of a segment reach in its row.
func (s *shot) length(seg *log.Segment, row draw.Box) float32 {
	if !s.wide() || s.indexed || s.showsCodecs() || len(seg.Batches) == 0 {
		return float32(seg.Size) * s.scale
	}
	last := s.widened(seg, row, s.scale)[len(seg.Batches)-1]
	return last.x + last.w - row.X
}

// file draws one file in its row: its name, its bytes, and the size limit.
func (s *shot) file(f *file, row draw.Box, h *shelf) {
	s.fileTarget(f, row)
	if f.state == deleted {
		s.bin(f, row, h.scale)
		return
	}
	label, box := s.divideRow(row)
	s.tapes[f.base] = box
	if !s.aboutAge() && s.draws("size-limit") {
		s.in.Explain(view.SymbolSegmentLimit)
	}
	end := float32(h.limit) * h.scale
	ground := draw.B(box.X, box.Y, s.length(f.seg, box), box.H)
	if s.isOpen(f) && !s.showsCodecs() {
		ground.W = max(ground.W, end)
	}
	s.ground(f).Draw(s.Kit, ground.Pad(-tapePadding, -tapeMargin(box)), func() {
		if !label.Empty() {
			label = s.fileLabel(f, label, min(s.px+3, max(label.W/40, 8)), true)
		}
		s.At(draw.Boxes, func() {
			switch {
			case s.showsCodecs():
				s.codecBatches(f, label, box, h.scale)
			case s.wide():
				s.cells(f, box, h.scale)
			default:
				s.run(f, box, h, s.segmentTint(f.base))
				s.markNamedBatches(f, box, h.scale)
			}
			if s.draws("size-limit") {
				s.Rect(draw.B(box.X+end, box.Y-4, 3, box.H+8), draw.Fill(s.sizeLimitInk()))
			}
		})
	})
	if f.old {
		s.broom(f, box, h.scale)
	}
	s.mark(view.SelectSegment, f.base, draw.B(box.X, box.Y, max(float32(f.size)*h.scale, 8), box.H))
}

// freeSpace is the look of the room that the active segment may still fill.
func (s *shot) freeSpace() draw.Style {
	return draw.Fill(s.T.Card).Edged(s.T.Wood, 1).Round(6).Dashed(4, 5)
}

// mark draws a ring around a thing that is selected.
func (s *shot) mark(k view.SelectKind, id int64, b draw.Box) {
	if s.selects(k, id) {
		nodeview.Ring(s.Kit, b.Inset(-2), true)
	}
}

func (s *shot) selects(k view.SelectKind, id int64) bool {
	q := &s.in.Select
	return q.Kind == k && q.ID == id && q.Node == s.node && q.Topic == s.topic && q.Part == s.part
}

func (s *shot) fileLine(base int64) string {
	return fmt.Sprintf("select %s/%s/%d.log", s.dir(), s.node, base)
}

// run draws batches that are too short for words: a bar with a stroke between two of them.
func (s *shot) run(f *file, b draw.Box, h *shelf, pair theme.Pair) {
	k := h.scale
	if f.size > 0 {
		w := max(float32(f.size)*k, 2)
		s.Rect(draw.B(b.X, b.Y, w, b.H), pair.Style(1.3, min(4, w/2)))
	}
	step := float32(3)
	if h.many {
		step = 7
	}
	ink := draw.Fill(pair.Fill.Mix(pair.Edge, 0.5))
	pos := f.seg.Positions
	for x := step; ; {
		i := sort.Search(len(pos), func(i int) bool { return float32(pos[i])*k >= x })
		if i == len(pos) || int64(pos[i]) >= f.size {
			break
		}
		at := float32(pos[i]) * k
		s.Rect(draw.B(b.X+at-0.5, b.Y+1.5, 1, b.H-3), ink)
		x = at + step
	}
	for i, win := range s.wins { // what is just falling in
		e := &s.in.Step.Events[i]
		t := win.Ease(s.falling())
		if !arrives(e) || !s.about(e) || t <= 0 || t >= 1 || s.in.Reduced {
			continue
		}
		if j := view.BatchAt(f.seg, e.From); j < len(pos) && f.seg.Batches[j].BaseOffset == e.From {
			w := max(float32(f.seg.Batches[j].Size())*k, 3)
			fall := draw.B(b.X+float32(pos[j])*k, b.Y-(1-theme.Out(t))*34, w, b.H)
			s.Faded(theme.Clamp(2*t)*0.99, func() { s.Rect(fall, s.in.Theme.Flight.Style(1, 1.5)) })
		}
	}
	q := &s.in.Select
	j := view.BatchAt(f.seg, q.ID)
	if q.Kind == view.SelectRecord && j < len(pos) && f.seg.Batches[j].BaseOffset <= q.ID {
		w := float32(f.seg.Batches[j].Size()) * k
		s.mark(q.Kind, q.ID, draw.B(b.X+float32(pos[j])*k, b.Y, max(w, 4), b.H))
	}
}

// bin is a file that waits for its deletion: it takes its room on the disk until then.
func (s *shot) bin(f *file, b draw.Box, k float32) {
	t := s.in.Theme
	s.in.Explain(view.SymbolDeleted)
	box := draw.B(b.X, b.Y, min(max(float32(f.size)*k, 6), b.W), b.H)
	group := draw.Group{ID: "file " + name(f), Role: draw.RoleNote, Box: box,
		Names: subject.SegmentNames(f.base)}
	s.Group(group, func() {
		s.At(draw.Boxes, func() {
			s.Rect(box, draw.Fill(t.Paper.Mix(t.Gone.Fill, 0.5)).Edged(t.Gone.Edge, 1.3).
				Round(min(6, box.W/2)).Dashed(5, 4))
		})
	})
	s.mark(view.SelectSegment, f.base, box)
	w := t.Data(s.px).In(t.Gone.Edge)
	full := name(f)
	short := fmt.Sprintf("…%04d%s", f.base, full[20:])
	soon := " · " + s.in.Say("disk.gone-in", "ms", calm(max(f.due-s.clockMS(), 0)))
	if !cluster.Up(s.in.After, s.node) { // nobody is there to delete it
		soon = ""
	}
	rest := draw.B(box.Right()+9, b.Y, b.Right()-box.Right()-9, b.H)
	if w.Width(short) <= box.W-18 {
		rest.W = 0
	}
	texts := []string{full + soon, short + soon, short, log.SuffixDeleted}
	if !s.draws("file-names") {
		texts = texts[3:]
	}
	for _, text := range texts {
		for _, room := range []draw.Box{box.Pad(9, 0), rest} {
			if w.Width(text) <= room.W {
				logview.Note(s.Kit, full, box, func() { s.write(room, text, w) })
				return
			}
		}
	}
}

// walker shows where in the files a consumer reads just now.
func (s *shot) walker() {
	for _, r := range s.readers(s.in.Step.N) {
		upTo, partial := readUpTo(r.From, r.To, s.t)
		i := s.after.SegmentIndex(upTo)
		if !s.reading(r) || i < 0 {
			continue
		}
		seg := &s.after.Segments[i]
		tape, ok := s.tapes[seg.BaseOffset]
		if !ok {
			continue
		}
		at := float32(seg.Size)
		if j := view.BatchAt(seg, upTo); j < len(seg.Positions) {
			batch := &seg.Batches[j]
			within := (float32(upTo-batch.BaseOffset) + partial) /
				float32(batch.LastOffset()+1-batch.BaseOffset)
			at = float32(seg.Positions[j]) + theme.Clamp(within)*float32(batch.Size())
		}
		s.cursor(tape, tape.X+at*s.scale, s.T.Flight.Edge)
	}
}
