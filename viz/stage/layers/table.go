package layers

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/log"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of the table: what a consumer gets by reading one replica from its start.

var tableRow = stage.Row{Name: partTable, Shape: stage.Tables, Rank: 90, Keep: stage.KeepTable}

// keyComparison sets the tables of a partition's replicas beside each other.
type keyComparison struct {
	keys     []string // that some reader gets, the story's keys first
	disputed map[string]bool
	isolated bool // read_committed and read_uncommitted consumers get different values
}

func (b *draft) addTable() {
	const entriesMost = 12
	if !b.hasTable() || b.isAlone {
		return
	}
	l := b.lane
	t := stage.Table{Name: partTable, Key: b.in.Say("replicas.key"),
		Prefix: b.in.Overview.Prefix[b.topic][0], Headings: []string{b.in.Say("replicas.reads")}}
	tables := []table{l.reads}
	if b.hasLevels {
		tables = append(tables, l.dirty)
		t.Headings = []string{b.in.Say("replicas.reads-at", "level", "read_committed"),
			b.in.Say("replicas.reads-at", "level", "read_uncommitted")}
	}
	if l.state == down {
		t.Instead = b.unreadable()
	}
	keys := b.keys[:min(len(b.keys), entriesMost)]
	for n := 0; n <= len(keys) && l.state != down && b.columns != nil; n++ {
		more := make([][]string, len(tables))
		for i, own := range tables {
			if left := own.omitted(keys[:n]); left > 0 {
				more[i] = []string{b.in.Say("replicas.more", "n", left), fmt.Sprint("+", left)}
			}
		}
		t.More = append(t.More, more)
		if n < len(keys) {
			t.Entries = append(t.Entries, b.entry(keys[n], tables))
		}
	}
	b.add(tableRow, t)
}

// entry is marked if the replicas disagree on its key.
func (b *draft) entry(key string, tables []table) stage.Entry {
	e := stage.Entry{Key: key, Tint: b.in.Theme.Key(b.in.Overview.Tint(key)),
		IsMarked: b.disputed[key] && !b.in.Cue.Question}
	for _, t := range tables {
		e.Values = append(e.Values, t.value(key))
	}
	if e.IsMarked && len(b.lane.stale) > 0 {
		e.Tone = stage.Bad
	} else if b.lane.state == paused {
		e.Tone = stage.Muted
	}
	return e
}

// hasTable reports whether the picture has the consumer's table. Unasked, it does only where
// compaction or transactions make it differ from what the log shows.
func (s *partition) hasTable() bool {
	needs, _ := s.copies.Outline.Of(0, s.topic, s.part)
	differs := s.isolated || needs&view.NeedsIsolation != 0 || s.lanes[0].After.Config.Compact
	return s.in.Cue.Parts.ShowsIf(partTable, differs)
}

// table is the latest value of every key that a consumer reads from one replica.
type table struct{ Rows map[string]world.TableRow }

func (s *partition) tableOf(l *log.Log, committed bool) table {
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
func (s *partition) compare() {
	s.disputed = map[string]bool{}
	deleted := map[string]bool{}
	for i := range s.lanes {
		l := &s.lanes[i]
		l.reads, l.dirty = s.tableOf(l.Now, true), s.tableOf(l.Now, false)
	}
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
func (s *partition) keyed(l *lane) []*view.Record {
	type keysOf struct{ log *log.Log }
	return view.Memo(s.in.Cache, keysOf{l.After}, func() (list []*view.Record) {
		seen := map[view.Record]bool{}
		for _, r := range l.Has {
			id := view.Record{Key: r.Key, Kind: r.Kind}
			if !r.NoKey && r.Kind <= view.KindTombstone && !seen[id] &&
				r.Offset >= l.After.LogStart {
				list, seen[id] = append(list, r), true
			}
		}
		return list
	})
}

// disagree reports whether up-to-date replicas serve different values of a key, or a wrong one.
func (s *partition) disagree(key string) bool {
	var first *lane
	for i := range s.lanes {
		l := &s.lanes[i]
		if s.servesStale(l, key) {
			return true
		}
		if s.abreast(l) {
			first = cmp.Or(first, l)
			if !first.reads.agrees(l.reads, key) {
				return true
			}
		}
	}
	return false
}

func (s *partition) servesStale(l *lane, key string) bool {
	row, ok := l.reads.Rows[key]
	r := l.Has.At(row.Offset)
	return ok && r != nil && l.state != down && l.isStale(r)
}

// abreast tells that a replica says it knows all that can be read: one that is only behind differs,
// and will not for long.
func (s *partition) abreast(l *lane) bool {
	for i := range s.lanes {
		if x := &s.lanes[i]; x.state != down && x.Now.HW > l.Now.HW {
			return false
		}
	}
	return l.state != down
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
