package disk

import (
	"fmt"
	"sort"

	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Files draws the directory of a partition: every file as long as its bytes.
type Files struct{}

// Draw implements view.Screen.
func (Files) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	each(k, in, area, f, "segment.bytes", (*scene).directory)
}

// directory divides the room among the files, a loupe where batches are too short to be read, what
// the cleaner waits for, and the consumers that read.
func (s *scene) directory(b draw.Box) {
	need, cue := s.needed(), &s.in.Cue
	b = s.sizeLimit(s.dirtyRatio(s.readersBeside(b), min(need, 260)))
	var glass draw.Box
	rejected := s.refused() != errcode.None && !cue.Repeated
	if rejected {
		s.in.Need(b.H, s.refusalHeight(b.W)+14+min(need, 130))
	}
	switch h := s.refusalHeight(b.W); {
	case rejected && (b.H >= h && b.H-h-14 < min(need, 130) || s.hasSubject()):
		s.nothing(b)
		return
	case rejected && b.H >= h:
		glass, b = b.CutBottom(h, 14)
		s.refusal(glass)
		glass = draw.Box{}
	case s.byOffset() && s.records(b):
		return
	case !s.tiered() && !s.wide() && b.H >= 105 && (s.draws("zoom") || s.in.View.Zoom > 1):
		if v, ok := s.lensOf(s.in.After, s.after); ok && (v.next != nil || v.coming > 0) {
			s.in.Need(b.H, min(need, filesMost)+lowGlass+10) // only the zoom box shows this batch
		}
		if h := s.zoomHeight(b.H, need); h > 0 {
			glass, b = b.CutBottom(h, 10)
		}
	}
	if s.tiered() {
		s.tiers(b)
		return
	}
	s.tape(b, glass)
}

// zoomHeight is what the file names leave for the zoom box, or 0 if that is too little. The box
// stays if it shows something that the reader or the lesson has picked.
func (s *scene) zoomHeight(height, need float32) float32 {
	const smallest = 62
	usual := min(max(height*0.44, 84), 236)
	switch spare := height - need - 10; {
	case s.in.View.Zoom > 1, need > height && height >= 300:
		return usual
	case s.hasSubject(), spare >= lowGlass, spare >= smallest && need < 3*s.namedRow(),
		s.in.Select.Kind == view.SelectRecord,
		s.in.Cue.Focus.Kind == view.SelectRecord && s.after.Config.Compact:
		return max(min(usual, spare-s.px-12), smallest)
	}
	return 0
}

// aboutAge reports that the stop is about the age of segments, so that the limit that matters is
// segment.ms and not segment.bytes.
func (s *scene) aboutAge() bool {
	return s.in.Cue.Wants(view.SegmentAges) && !s.after.Config.Compact
}

func (s *scene) sizeLimitInk() draw.RGBA {
	if s.aboutAge() {
		return s.T.Mute
	}
	return s.T.Gone.Edge
}

// tiered tells that the partition has a part in an object store.
func (s *scene) tiered() bool { return s.now().Config.Tiered() || len(s.now().Remote) > 0 }

// wide tells that the batches of a run are long enough to be read in the file itself.
func (s *scene) wide() bool {
	return s.in.Overview.MeanBatch(s.topic, s.part) >= s.after.Config.SegmentSize()/40
}

const mebibyte = 1 << 20

// filesMost is the height that a bare figure gives to files before it puts them in columns.
const filesMost = 330

// tape draws the files, and the loupe over one of them.
func (s *scene) tape(b, glass draw.Box) {
	area := b
	s.in.Need(b.H, min(s.needed(), filesMost)+s.px+11)
	if b.H >= s.needed()+s.px+11 && s.draws("size-limit") {
		_, area = b.CutTop(s.px+9, 2)
	}
	before, after := s.shelve(s.before, area, lying), s.shelve(s.after, area, lying)
	mid := after
	if s.sweep != nil {
		mid = s.shelve(s.after, area, tall)
	}
	now := after
	now.scale = draw.Lerp(before.scale, after.scale, s.shift())
	if area.Y > b.Y && !now.many {
		t := s.in.Theme
		x := area.X + float32(now.limit)*now.scale + 3
		text, y := s.in.Say("disk.wall", "n", now.limit), b.Y
		if s.hasSubject() {
			y = draw.Lerp(before.rows[0].Y, after.rows[0].Y, s.shift()) - s.px - 9
			if now.limit%mebibyte == 0 && !s.draws("sizes") {
				text = s.in.Say("disk.wall-mib", "n", now.limit/mebibyte)
			}
		}
		w := fitting(text, x-area.X, t.Words(s.px).Bold().In(s.sizeLimitInk())).At(draw.End)
		s.At(draw.Labels, func() { s.TextIn(draw.B(area.X, y, x-area.X, s.px+9), text, w) })
	}
	tapes := map[int64]draw.Box{}
	var above draw.Box
	for _, f := range s.list() {
		row := s.rowOf(&f, &before, &mid, &after)
		if _, had := before.of(f.was); !had && !f.fresh && !row.Meet(above).Empty() {
			f.here = min(f.here, s.shift()) // it appears as the file before it makes room
		}
		above = row
		do := func() { s.file(&f, row, &now, tapes) }
		if f.here <= 0 {
			continue
		}
		if f.here < 1 {
			s.Faded(f.here*0.99, do)
			continue
		}
		do()
	}
	s.walker(tapes, now.scale)
	s.trail(tapes, now.scale)
	s.checked(tapes, now.scale)
	if !glass.Empty() {
		s.loupe(glass, tapes, now.scale)
	}
}

// file draws one file in its row: its name, its bytes, and the wall.
func (s *scene) file(f *file, row draw.Box, h *shelf, tapes map[int64]draw.Box) {
	t := s.in.Theme
	s.fileTarget(f, row)
	if f.state == deleted {
		s.bin(f, row, h.scale)
		return
	}
	box, ruler := row, draw.Box{}
	if spare := row.H - s.namedRow(); spare >= 0 {
		head, rest := row.CutTop(s.px+min(4+spare/2, 8), 1)
		head.W -= 8 // clear of the size limit
		s.label(f, head, word{s.offsets(f), t.Words(s.px).In(t.Mute)})
		box = rest
	}
	if s.indexed && box.H >= indexMarks+10 {
		box.H, s.marksFit = box.H-indexMarks, true
	} else if s.wide() && !s.indexed && box.H >= 28 && !s.hasSubject() {
		ruler, box = box.CutTop(min(max(box.H/4, 13), s.px+3), 0)
	}
	tapes[f.base] = box
	if !s.aboutAge() && s.draws("size-limit") {
		s.in.Explain(view.SymbolSegmentLimit)
	}
	pair := t.Plain
	s.At(draw.Boxes, func() {
		end := float32(h.limit) * h.scale
		if f.state == active && !s.showsCodecs() {
			pair = t.Live
			s.in.Explain(view.SymbolActive)
			s.Rect(draw.B(box.X, box.Y, max(end, float32(f.size)*h.scale), box.H),
				draw.Fill(t.Paper.Mix(pair.Fill, 0.3)).Edged(pair.Edge, 1).Round(6).Dashed(4, 5))
		}
		if f.fresh || f.state == staged {
			pair = t.State
		}
		switch {
		case s.showsCodecs():
			s.codecBatches(f, box, h.scale)
		case s.wide():
			s.cells(f, box, ruler, h.scale)
		case s.hasSubject():
			s.run(f, box, h, s.segmentTint(f.base))
			s.markNamedBatches(f, box, h.scale)
		default:
			s.run(f, box, h, pair)
		}
		if s.draws("size-limit") {
			s.Rect(draw.B(box.X+end, box.Y-4, 3, box.H+8), draw.Fill(s.sizeLimitInk()))
		}
	})
	if f.old {
		s.broom(f, box, h.scale)
	}
	s.mark(view.SelectSegment, f.base, draw.B(box.X, box.Y, max(float32(f.size)*h.scale, 8), box.H))
}

// mark draws a ring around a thing that is selected.
func (s *scene) mark(k view.SelectKind, id int64, b draw.Box) {
	if s.selects(k, id) {
		nodeview.Ring(s.Kit, b.Inset(-2), true)
	}
}

func (s *scene) selects(k view.SelectKind, id int64) bool {
	q := &s.in.Select
	return q.Kind == k && q.ID == id && q.Node == s.node && q.Topic == s.topic && q.Part == s.part
}

func (s *scene) fileLine(base int64) string {
	return fmt.Sprintf("select %s/%s/%d.log", s.dir(), s.node, base)
}

// name is what ls calls a file.
func name(f *file) string {
	out := fmt.Sprintf("%020d.log", f.base)
	switch {
	case f.state == deleted:
		out += log.SuffixDeleted
	case f.fresh:
		out += log.SuffixCleaned
	case f.state == staged:
		out += f.seg.Suffix
	}
	return out
}

// named is a file's name, or as much of it as tells it apart in a width.
func named(f *file, w draw.Words, room float32) string {
	full := name(f)
	short := fmt.Sprintf("…%04d%s", f.base, full[20:])
	for _, try := range []string{full, short, fmt.Sprintf("…%04d", f.base), fmt.Sprint(f.base)} {
		if w.Width(try) <= room {
			return try
		}
	}
	return ""
}

// fileName is like named, but empty where file names are hidden.
func (s *scene) fileName(f *file, w draw.Words, room float32) string {
	if !s.draws("file-names") {
		return ""
	}
	return named(f, w, room)
}

// label writes a file's name, its size and what else there is to say of it, and returns where it
// ends.
func (s *scene) label(f *file, b draw.Box, more ...word) float32 {
	t, gap := s.in.Theme, min(s.px+3, max(b.W/40, 8))
	if s.hasSubject() {
		return s.row(b, gap, s.plainLabel(f, b.W, true)...)
	}
	data, words := t.Data(s.px).Bold(), t.Words(s.px)
	list := []word{{s.fileName(f, data, min(b.W, max(b.W*0.45, 130))), data}}
	if b.W >= 130 && s.draws("sizes") {
		list = append(list, word{i18n.Bytes(s.in.Lang, f.size), words})
	}
	if note, w := s.note(f), words.In(t.Flight.Edge); w.Width(note) <= b.W-150 {
		list = append(list, word{note, w})
	}
	if f.state == active {
		list = append(list, word{s.in.Say("stage.active"), words.Bold().In(t.Live.Edge)})
	}
	return s.row(b, gap, append(list, more...)...)
}

// offsets tells the first and the last offset of a file.
func (s *scene) offsets(f *file) string {
	i := sort.Search(len(f.seg.Positions), func(i int) bool {
		return int64(f.seg.Positions[i]) >= f.size
	})
	if i == 0 {
		return s.in.Say("disk.empty")
	}
	from, to := f.seg.Batches[0].BaseOffset, f.seg.Batches[i-1].LastOffset()
	if from == to {
		return s.in.Say("disk.offset", "n", from)
	}
	return s.in.Say("disk.offsets", "from", from, "to", to)
}

// run draws batches that are too short for words: a bar with a stroke between two of them.
func (s *scene) run(f *file, b draw.Box, h *shelf, pair theme.Pair) {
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
func (s *scene) bin(f *file, b draw.Box, k float32) {
	t := s.in.Theme
	s.in.Explain(view.SymbolDeleted)
	box := draw.B(b.X, b.Y, min(max(float32(f.size)*k, 6), b.W), b.H)
	s.At(draw.Boxes, func() {
		s.Rect(box, draw.Fill(t.Paper.Mix(t.Gone.Fill, 0.5)).Edged(t.Gone.Edge, 1.3).
			Round(min(6, box.W/2)).Dashed(5, 4))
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
				s.At(draw.Labels, func() { s.TextIn(room, text, w) })
				return
			}
		}
	}
}
