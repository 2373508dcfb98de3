package logfiles_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/tests/support/filestest"
	"highwater/tests/support/tally"
	"highwater/viz/cluster"
	"highwater/viz/parts/logfiles"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// TestNothingIsHalfWritten: at no moment, between steps or in them, has a file a size that it never
// had on disk, and no two files of a directory have one name.
func TestNothingIsHalfWritten(t *testing.T) {
	growing := tally.AtLeast(t, 1, "growing segments")
	for _, p := range filestest.Lessons(t, "segments", "retention", "compaction") {
		rapid.Check(t, func(rt *rapid.T) {
			beat := float32(rapid.Float64Range(0, float64(p.Plan.Total)).Draw(rt, "beat"))
			s := filestest.First(p.At(beat))
			if s == nil {
				return
			}
			for _, f := range s.Files() {
				if f.Seg == nil || f.Size == 0 || f.Size == int64(f.Seg.Size) {
					continue
				}
				growing.Add(1)
				i := view.BatchAt(f.Seg, s.UpTo)
				if f.IsFresh {
					for i = 0; int64(f.Seg.Positions[i]) < f.Size; i++ {
					}
				}
				require.Equal(rt, int64(f.Seg.Positions[i]), f.Size, "%s %s", p.Name, f.Name())
			}
		})
		for n := 1; n <= p.Run.Len(); n++ {
			s := filestest.First(p.After(n))
			seen := map[string]bool{}
			for i := 0; s != nil && i < len(s.Files()); i++ {
				f := s.Files()[i]
				assert.False(t, seen[f.Name()], "%s step %d: two files %s", p.Name, n, f.Name())
				seen[f.Name()] = true
			}
		}
	}
}

// TestAFileOfAPassThatDied: what lies on disk after it is drawn under the name that it has there,
// and the file that takes another's place comes from where it was.
func TestAFileOfAPassThatDied(t *testing.T) {
	var found []string
	for _, p := range filestest.Lessons(t, "crash-while-cleaning") {
		for n := 1; n <= p.Run.Len(); n++ {
			in := p.After(n)
			s := filestest.First(in)
			if s == nil || cluster.Up(in.After, s.Node) {
				continue
			}
			for _, f := range s.Files() {
				if f.State == stage.Staged || f.State == stage.Renamed {
					found = append(found, f.Name())
				}
			}
			if len(s.After.Staged) > 0 && s.After.Staged[0].Suffix == log.SuffixSwap {
				later := filestest.First(p.At(p.Plan.Beat(n+1) - 0.1))
				if i := slices.IndexFunc(later.Files(), func(f logfiles.File) bool {
					return f.Was.State == stage.Staged && f.Is.State == stage.Rolled
				}); i >= 0 {
					found = append(found, "named")
				}
			}
		}
	}
	const zero = "00000000000000000000.log"
	assert.Equal(t, []string{zero + ".cleaned", zero + ".swap", "named", zero + ".deleted"},
		slices.Compact(found))
}

// TestASearchIsMarkedWhereItRead: from the position of the index entry to the end of the record
// that was found.
func TestASearchIsMarkedWhereItRead(t *testing.T) {
	p := filestest.Lessons(t, "index")[0]
	var read []int64
	for n := 1; n <= p.Run.Len(); n++ {
		in := p.After(n)
		in.Cue.Parts.Shown = []string{"indexes"}
		s := filestest.First(in)
		if s == nil {
			continue
		}
		if x := s.Search; x != nil {
			seg := &s.After.Segments[s.After.SegmentIndex(x.Segment)]
			began := eventview.LookedUp(x.Event).Position
			assert.Equal(t, began, int64(seg.Positions[x.From]))
			if x.Entry >= 0 {
				assert.Equal(t, began, int64(seg.Index[x.Entry].Position))
			}
			read = append(read, int64(x.To-x.From+1))
		}
	}
	assert.Equal(t, []int64{3, 4, 2}, read, "batches that the lesson speaks of")
}

// TestTablesAreWhatConsumersRead: one that reads from the beginning has the table that the broker's
// log gives, and one that was away keeps exactly the key whose tombstone it has missed.
func TestTablesAreWhatConsumersRead(t *testing.T) {
	for _, p := range filestest.Lessons(t, "compaction", "tombstone-calendar") {
		in := p.History(p.After(p.Run.Len()))
		s := filestest.First(in)
		if topic, has := cluster.TopicNamed(in.After, "wallets"); has { // there a reader was away
			s = logfiles.Read(in, s.Node, topic, 0)
		}
		list := s.Readings()
		require.NotEmpty(t, list, p.Name)
		for _, r := range list {
			c := in.After.Consumer(in.After.Name(r.Client))
			var missed []string
			got := map[string]int64{}
			for _, row := range r.Table(r.To) {
				if in.Diary.Missed(&row, in.Step.N) {
					missed = append(missed, row.Key)
				} else if row.Kind == view.KindValue {
					got[row.Key] = row.Offset
				}
			}
			if c.Group != "" {
				assert.Equal(t, []string{"alice"}, missed, "%s %s", p.Name, c.Name)
				continue
			}
			want := map[string]int64{}
			for _, row := range c.Reading.Rows {
				want[row.Key] = row.Offset
			}
			// Rows holds only the first keys of a long table.
			assert.Subset(t, got, want, "%s %s", p.Name, c.Name)
			assert.Len(t, got, int(c.Reading.Keys), "%s %s", p.Name, c.Name)
			assert.Empty(t, missed)
		}
	}
}
