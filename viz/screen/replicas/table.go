package replicas

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// table is the latest value of every key that a consumer reads from one replica.
type table struct{ Rows map[string]world.TableRow }

func (s *scene) tableOf(l *log.Log, committed bool) table {
	type key struct {
		log       *log.Log
		committed bool
	}
	return view.Memo(s.in.Cache, key{l, committed},
		func() table { return table{Rows: world.Table(l, committed)} })
}

// value is the text of a key's cell.
func (t table) value(key string) string {
	if row, ok := t.Rows[key]; ok {
		return row.Value
	}
	return "—"
}

// agrees reports whether two tables have the same value for a key, or both none.
func (t table) agrees(other table, key string) bool {
	row, has := t.Rows[key]
	otherRow, otherHas := other.Rows[key]
	return has == otherHas && row.SameValue(otherRow)
}

// compare lists the keys of the tables, the story's keys first, and finds those on which the
// replicas disagree.
func (s *scene) compare() {
	s.disputed = map[string]bool{}
	deleted := map[string]bool{}
	for i := range s.lanes {
		for _, r := range s.keyed(&s.lanes[i]) {
			if _, seen := deleted[r.Key]; !seen {
				s.keys = append(s.keys, r.Key)
				s.disputed[r.Key] = s.disagree(r.Key)
			}
			deleted[r.Key] = deleted[r.Key] || r.Kind == view.KindTombstone
			s.isolated = s.isolated || s.lanes[i].state != down &&
				!s.lanes[i].reads.agrees(s.lanes[i].dirty, r.Key)
		}
	}
	for _, subject := range s.in.Cue.Subjects {
		if _, seen := deleted[subject.Name]; !seen && subject.Kind == view.SubjectKey {
			s.keys = append(s.keys, subject.Name)
		}
	}
	if subject := s.in.Cue.Subject; !subject.HasAll() && len(subject.Keys) > 0 {
		s.keys = slices.DeleteFunc(s.keys,
			func(key string) bool { return !s.in.Cue.Names(view.SubjectKey, key) })
	}
	type rankedKey struct {
		name        string
		rank, first int
	}
	ranked := make([]rankedKey, len(s.keys))
	for i, key := range s.keys {
		traits := []bool{s.in.Cue.Names(view.SubjectKey, key), s.disputed[key], deleted[key], true}
		ranked[i] = rankedKey{name: key, rank: slices.Index(traits, true),
			first: s.in.Overview.Keys[key]}
	}
	sorting.Stable(ranked,
		func(a, b rankedKey) int { return cmp.Or(a.rank-b.rank, a.first-b.first) })
	for i, key := range ranked {
		s.keys[i] = key.name
	}
}

// keyed returns the first value and the first tombstone of each key in a lane.
func (s *scene) keyed(l *lane) []*view.Record {
	type keysOf struct{ log *log.Log }
	return view.Memo(s.in.Cache, keysOf{l.After}, func() (list []*view.Record) {
		seen := map[view.Record]bool{}
		for _, r := range l.Has {
			id := view.Record{Key: r.Key, Kind: r.Kind}
			if !r.NoKey && r.Kind <= view.KindTombstone && !seen[id] {
				list, seen[id] = append(list, r), true
			}
		}
		return list
	})
}

// disagree reports whether up-to-date replicas serve different values of a key, or a wrong one.
func (s *scene) disagree(key string) bool {
	var first *lane
	for i := range s.lanes {
		l := &s.lanes[i]
		if s.servesStale(l, key) {
			return true
		}
		if s.abreast(l) {
			if first = cmp.Or(first, l); !first.reads.agrees(l.reads, key) {
				return true
			}
		}
	}
	return false
}

func (s *scene) servesStale(l *lane, key string) bool {
	row, ok := l.reads.Rows[key]
	r := l.Has.At(row.Offset)
	return ok && r != nil && l.state != down && l.isStale(r)
}

// abreast tells that a replica says it knows all that can be read: one that is only behind differs,
// and will not for long.
func (s *scene) abreast(l *lane) bool {
	for i := range s.lanes {
		if x := &s.lanes[i]; x.state != down && x.Now.HW > l.Now.HW {
			return false
		}
	}
	return l.state != down
}

// rowHeight is the least height of a row of a table.
const rowHeight = 15

// headings name the value columns: one for each isolation level if the levels differ.
func (s *scene) headings() []string {
	if s.isolated {
		return []string{s.in.Say("replicas.reads-at", "level", "read_committed"),
			s.in.Say("replicas.reads-at", "level", "read_uncommitted")}
	}
	return []string{s.in.Say("replicas.reads")}
}

// columns cuts a row of the table into the key's cell and one cell for each heading.
func (s *scene) columns(row draw.Box) (key draw.Box, values []draw.Box) {
	key = row.Pad(4, 0)
	for _, heading := range slices.Backward(s.headings()) {
		var cell draw.Box
		cell, key = key.CutRight(s.T.Words(theme.Tiny).Width(heading)+1, 7)
		values = slices.Insert(values, 0, cell)
	}
	return key, values
}

func (s *scene) heading(row draw.Box) {
	w := s.T.Words(theme.Tiny).In(s.T.Mute)
	key, values := s.columns(row)
	logview.Whole(s.Kit, key, w, s.in.Say("replicas.key"))
	for i, text := range s.headings() {
		logview.Whole(s.Kit, values[i], w.At(draw.Middle), text)
	}
}

// omitted counts the live keys of a table that are not among those shown.
func (t table) omitted(shown []string) int {
	n := len(t.Rows)
	for _, key := range shown {
		if _, ok := t.Rows[key]; ok {
			n--
		}
	}
	return n
}

func (b *broker) drawTable(box draw.Box) {
	switch {
	case !b.hasTable() || box.H < rowHeight:
	case b.lane.state == down:
		b.drawUnreadable(box)
	case b.reads > 0:
		logview.Part(b.Kit, partTable, box, func() { b.table(b.lane, box) })
	default:
		logview.Part(b.Kit, partTable, box, func() { b.tableRows(b.lane, box) })
	}
}

// table draws, beside a log, what a consumer gets by reading that log from its start.
func (s *scene) table(l *lane, b draw.Box) {
	keys, rows := s.keys, min(max(int(b.H/rowHeight), 1), 6)
	if len(keys) > rows {
		keys = keys[:max(rows-1, 1)]
	}
	// The caption decides which keys fit, but must not reorder the rows from stop to stop.
	keys = slices.Sorted(slices.Values(keys))
	row := draw.B(b.X, b.Y, b.W, min(b.H/float32(max(min(rows, len(s.keys)), 1)), theme.Body+9))
	ground := draw.B(b.X, b.Y, b.W, min(b.H, row.H*float32(max(min(rows, len(s.keys)), 1))))
	s.At(draw.Back, func() { s.Rect(ground, draw.Fill(s.T.Card).Round(5)) })
	for _, key := range keys {
		name, values := s.columns(row)
		kw, vw := s.entry(l, key, row)
		logview.Whole(s.Kit, name, kw, key, s.keyLabel(key, kw, name.W))
		for i, cell := range values {
			text := [2]table{l.reads, l.dirty}[i].value(key)
			if len(values) == 1 && vw.Width(text) > cell.W { // borrow what the key leaves
				_, cell = row.Pad(3, 0).CutLeft(min(kw.Width(key), name.W), 4)
			}
			w := logview.Fitting(text, cell.W, vw).At(draw.Middle)
			s.At(draw.Labels, func() { s.TextIn(cell, text, w) })
		}
		row.Y += row.H
	}
	if n := l.dirty.omitted(keys); n > 0 && rows > len(keys) && row.Bottom() <= b.Bottom()+1 {
		logview.Whole(s.Kit, row.Pad(4, 0), s.T.Words(theme.Tiny).In(s.T.Mute),
			s.in.Say("replicas.more", "n", n))
	}
}

// tableRows draws the same under a narrow log, as one row for each heading.
func (s *scene) tableRows(l *lane, b draw.Box) {
	if b.H < rowHeight || len(s.keys) == 0 {
		return
	}
	mute, headings := s.T.Words(theme.Tiny).In(s.T.Mute), s.headings()
	label := func(key string) string { return s.keyLabel(key, mute.Bold(), b.W/3) + ":" }
	width := func(key string) float32 {
		return mute.Bold().Width(label(key)) + 12 +
			max(mute.Width(l.reads.value(key)), mute.Width(l.dirty.value(key)))
	}
	for i, heading := range headings {
		values := [2]table{l.reads, l.dirty}[i]
		head, rest := draw.B(b.X, b.Y+2+float32(i)*rowHeight, b.W, rowHeight).
			CutLeft(mute.Width(headings[len(headings)-1])+1, 4)
		logview.Whole(s.Kit, head, mute, heading)
		shown := 0
		for room := rest.W - 26; shown < len(s.keys) && width(s.keys[shown]) <= room; shown++ {
			room -= width(s.keys[shown]) + 2
		}
		keys := slices.Clone(s.keys[:shown])
		slices.Sort(keys)
		for _, key := range keys {
			name := mute.Bold().Width(label(key)) + 1
			var cell draw.Box
			cell, rest = rest.CutLeft(width(key), 2)
			kw, vw := s.entry(l, key, cell)
			left, right := cell.Pad(3, 0).CutLeft(name, 3)
			logview.Whole(s.Kit, left, kw, label(key))
			logview.Whole(s.Kit, right, vw, values.value(key))
		}
		if n := values.omitted(keys); n > 0 {
			logview.Whole(s.Kit, rest, mute, s.in.Say("replicas.more", "n", n), fmt.Sprint("+", n))
		}
	}
}

// keyLabel shortens a key as its cell does, so that keys which begin alike stay apart.
func (s *scene) keyLabel(key string, w draw.Words, room float32) string {
	label, _ := logview.Shorten(w, key, s.in.Overview.Prefix[s.topic][0], room)
	return label
}

// entry highlights a key on which the replicas disagree, and returns the styles of key and value.
func (s *scene) entry(l *lane, key string, b draw.Box) (kw, vw draw.Words) {
	t := s.T
	vw = t.Words(max(min(theme.Body, b.H-4), theme.Tiny))
	kw = vw.Bold().In(t.Key(s.in.Overview.Tint(key)).Edge)
	pair := theme.Pair{Fill: t.Card, Edge: t.Wood}
	disputed := s.disputed[key] && !s.in.Cue.Question
	switch {
	case disputed && len(l.stale) > 0:
		pair, kw, vw = t.Gone, kw.In(t.Gone.Edge), vw.In(t.Gone.Edge)
	case l.state == down || l.state == paused:
		kw, vw = kw.In(t.Mute), vw.In(t.Mute)
	}
	if disputed {
		s.At(draw.Boxes, func() { s.Rect(b, pair.Style(1, 4)) })
	}
	return kw, vw
}
