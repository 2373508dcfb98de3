package disk

import (
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// reader is a consumer at this moment: the table that it has built, and how far it has come.
type reader struct {
	*view.Reading
	upTo int64
	live bool // it reads just now
}

// readers are the consumers of the partition that have begun to read.
func (s *scene) readers() []reader {
	var out []reader
	for i := range s.in.Readings {
		r := &s.in.Readings[i]
		if r.Topic != s.topic || r.Part != s.part || r.Step > s.in.Step.N {
			continue
		}
		x := reader{Reading: r, upTo: r.To}
		if r.Step == s.in.Step.N && s.t < 1 {
			x.live = true
			x.upTo, _ = readUpTo(r.From, r.To, s.t)
		}
		at := len(out)
		for j := range out {
			if out[j].Client == r.Client {
				at = j
			}
		}
		if at == len(out) {
			out = append(out, x)
		}
		out[at] = x
	}
	var named []reader // a small stage has room for one whole table
	for _, r := range out {
		if s.px < theme.Lead && s.in.Cue.Names(view.SubjectClient, s.in.After.Name(r.Client)) {
			named = append(named, r)
		}
	}
	// A named key is compared in all tables.
	if named != nil && !s.in.Cue.NamesAny(view.SubjectKey) && !s.hasSubject() {
		return named
	}
	return out
}

// read tells that somebody builds a table from this partition, sooner or later.
func (s *scene) read() bool {
	for i := range s.in.Readings {
		if r := &s.in.Readings[i]; r.Topic == s.topic && r.Part == s.part &&
			(r.Keyed() || r.Records == 0 && !s.tiered()) {
			return true
		}
	}
	return false
}

// readersBeside draws consumers at the right of the files, or under them, and returns what is left.
func (s *scene) readersBeside(b draw.Box) draw.Box {
	list := s.readers()
	n := float32(max(len(list), 1))
	switch {
	case s.hasSubject():
		return s.reserveCards(b)
	case !s.read() || s.in.Cue.Off&view.ConsumerTable != 0:
		return b
	case b.W >= 680:
		side, rest := b.CutRight(min(212, b.W*0.24), 26)
		y := side.Y
		s.in.Need(side.H, float32(len(list))*(min(s.tableHeight(), 10/n*(s.px+9)+14)+14))
		for i := range list {
			y += s.reader(&list[i], draw.B(side.X, y, side.W, side.H/n-14)) + 14
		}
		return rest
	case b.H < 300 && len(list) > 0:
		s.in.Need(b.H, 300)
	case b.H >= 300:
		return s.readersUnder(b, min(s.tableHeight(), b.H/3))
	}
	return b
}

// tableHeight is what the longest table of all consumers takes in one column.
func (s *scene) tableHeight() float32 {
	rows := 0
	for _, r := range s.readers() {
		rows = max(rows, len(r.Table(r.upTo)))
	}
	return float32(max(rows, 3)+1)*(s.px+9) + 14
}

// readersUnder draws consumers in a row at the bottom and returns what is left.
func (s *scene) readersUnder(b draw.Box, height float32) draw.Box {
	list := s.readers()
	row, rest := b.CutBottom(height, 14)
	w := min(row.W/float32(max(len(list), 1)), 340)
	for i := range list {
		s.reader(&list[i], draw.B(row.X+float32(i)*w, row.Y, w-12, row.H))
	}
	return rest
}

// reader draws a consumer with its table, the last value of each key that it has read, and returns
// its height.
func (s *scene) reader(r *reader, b draw.Box) float32 {
	t, line := s.in.Theme, s.px+9
	if b.H < 2*line+12 {
		return 0
	}
	rows := r.Table(r.upTo)
	s.in.Overview.Sort(rows)
	cols, room := 1, int((b.H-line-14)/line)
	if len(rows) > room && b.W >= 260 {
		cols = 2
	}
	if len(rows) > room*cols {
		s.promote(rows)
	}
	room = min(room, (len(rows)+cols-1)/cols)
	height := line + 14 + float32(room)*line
	s.cards = true
	in, client := b.Pad(12, 6), s.in.After.Name(r.Client)
	progress := s.in.Say("disk.read", "n", r.upTo)
	if c := cluster.Consumer(s.in.After, r.Client); !r.live &&
		(len(rows) == 0 || c != nil && c.Group == "") {
		progress = s.in.Say("disk.records", "n", r.Records)
	}
	card := nodeview.Card{
		Title:  nodeview.Text{Forms: []string{client}, Words: t.Words(s.px).Bold()},
		Status: nodeview.Text{Forms: []string{progress}, Words: t.Words(s.px).In(t.Mute)},
		Target: nodeview.Target{Object: client, Say: s.in.Say("clients.consumer", "name", client),
			Selected: s.in.Select.Kind == view.SelectClient && s.in.Select.Node == r.Client}}
	if r.live {
		card.Tint = theme.Pair{Fill: t.Card, Edge: t.Flight.Edge}
	}
	head, _ := in.CutTop(line, 0)
	s.At(draw.Boxes, func() { card.Draw(s.Kit, draw.B(b.X, b.Y, b.W, height), head, head) })
	w := in.W / float32(cols)
	for i := range rows {
		if i == room*cols-1 && len(rows) > room*cols {
			more := s.in.Say("replicas.more", "n", len(rows)-i)
			s.row(draw.B(in.X+float32(i/room)*w, in.Y+float32(i%room+1)*line, w, line), 0,
				word{more, t.Words(s.px).In(t.Mute)})
			break
		}
		at := draw.B(in.X+float32(i/room)*w, in.Y+float32(i%room+1)*line, w, line)
		if cols > 1 && i/room == 0 {
			at.W -= 14
		}
		s.known(&rows[i], at)
	}
	return height
}

// promote moves deleted keys, and those that the stop names, to the top of a table.
func (s *scene) promote(rows []view.Record) {
	front := 0
	for i, r := range rows {
		if r.Kind == view.KindTombstone || s.in.Cue.Names(view.SubjectKey, r.Key) {
			copy(rows[front+1:], rows[front:i])
			rows[front] = r
			front++
		}
	}
}

// known is what a consumer knows of a key.
func (s *scene) known(r *view.Record, b draw.Box) {
	t := s.in.Theme
	kw := t.Words(s.px).Bold().In(s.tint(r).Edge)
	vw := t.Words(s.px).At(draw.End)
	value := s.valueOf(r)
	if r.Kind == view.KindTombstone {
		value, vw, kw = "–", vw.In(t.Mute), kw.In(t.Mute).Struck()
	}
	if s.in.Diary.Missed(r, s.in.Step.N) {
		s.At(draw.Boxes, func() { s.Rect(b.Pad(-5, 1), t.Gone.Style(1.5, 5)) })
		kw, vw = kw.In(t.Gone.Edge), vw.In(t.Gone.Edge).Bold()
	}
	vw = fitting(value, b.W*0.6, vw)
	value, _ = logview.Shorten(vw, value, s.in.Overview.Prefix[s.topic][1], b.W*0.6)
	width := vw.Width(value)
	key, _ := view.FitText(kw, r.Key, s.in.Overview.Prefix[s.topic][0], b.W-width-8)
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(b.X, b.Y, b.W-width-8, b.H), key, kw)
		s.TextIn(draw.B(b.Right()-width-1, b.Y, width+1, b.H), value, vw)
	})
}

// walker shows where in the files a consumer reads just now.
func (s *scene) walker(tapes map[int64]draw.Box, k float32) {
	for _, r := range s.readers() {
		i := s.after.SegmentIndex(r.upTo)
		if !r.live || i < 0 {
			continue
		}
		seg := &s.after.Segments[i]
		tape, ok := tapes[seg.BaseOffset]
		if !ok {
			continue
		}
		at := float32(seg.Size)
		if j := view.BatchAt(seg, r.upTo); j < len(seg.Positions) {
			batch := &seg.Batches[j]
			_, partial := readUpTo(r.From, r.To, s.t)
			within := (float32(r.upTo-batch.BaseOffset) + partial) /
				float32(batch.LastOffset()+1-batch.BaseOffset)
			at = float32(seg.Positions[j]) + theme.Clamp(within)*float32(batch.Size())
		}
		s.cursor(tape, tape.X+at*k, s.T.Flight.Edge)
	}
}
