package disk

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/cleaner"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/tests/support/tally"
	"highwater/tests/support/viewtest"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/ui"
	"highwater/viz/view"
)

var area = draw.B(0, 0, 1000, 600)

// lessons are the storage lessons under all their variants.
func lessons(t testing.TB, names ...string) []*viewtest.Tape {
	var out []*viewtest.Tape
	for _, name := range names {
		list, err := viewtest.Lesson(name)
		require.NoError(t, err)
		out = append(out, list...)
	}
	return out
}

// TestNothingIsHalfWritten: at no moment, between steps or in them, has a file a size that it never
// had on disk, and no two files of a directory have one name.
func TestNothingIsHalfWritten(t *testing.T) {
	growing := tally.AtLeast(t, 1, "growing segments")
	for _, p := range lessons(t, "segments", "retention", "compaction") {
		rapid.Check(t, func(rt *rapid.T) {
			beat := float32(rapid.Float64Range(0, float64(p.Plan.Total)).Draw(rt, "beat"))
			s := screen{}.open(ui.Kit{}, p.At(beat), area)
			if s.after == nil {
				return
			}
			for _, f := range s.list() {
				if f.seg == nil || f.size == 0 || f.size == int64(f.seg.Size) {
					continue
				}
				growing.Add(1)
				i := view.BatchAt(f.seg, s.upTo)
				if f.fresh {
					for i = 0; int64(f.seg.Positions[i]) < f.size; i++ {
					}
				}
				require.Equal(rt, int64(f.seg.Positions[i]), f.size, "%s %s", p.Name, name(&f))
			}
		})
		for n := 1; n <= p.Run.Len(); n++ {
			s := screen{}.open(ui.Kit{}, p.After(n), area)
			seen := map[string]bool{}
			for i := 0; s.after != nil && i < len(s.list()); i++ {
				f := s.list()[i]
				assert.False(t, seen[name(&f)], "%s step %d: two files %s", p.Name, n, name(&f))
				seen[name(&f)] = true
			}
		}
	}
}

// TestOneScale: a byte is as long in one variant as in the other, and no file passes the wall.
func TestOneScale(t *testing.T) {
	scale := float32(0)
	for _, p := range lessons(t, "segments") {
		s := screen{}.open(ui.Kit{}, p.After(8), area)
		h := s.shelve(s.after, area, lying)
		if scale == 0 {
			scale = h.scale
		}
		assert.Equal(t, scale, h.scale, p.Name)
		for i := range s.after.Segments {
			assert.LessOrEqual(t, int64(s.after.Segments[i].Size), h.limit)
		}
	}
}

// TestTheLoupeShowsWhatDidNotFit: after a roll by size it shows the end of the closed file and the
// batch that began the next one, which is as much too long as the broker counted.
func TestTheLoupeShowsWhatDidNotFit(t *testing.T) {
	rolls := 0
	for _, p := range lessons(t, "segments") {
		for n := 1; n <= p.Run.Len(); n++ {
			for _, e := range p.Run.Step(n).Events {
				in := p.After(n)
				s := screen{}.open(ui.Kit{}, in, area)
				if e.Kind != event.Rolled || e.Why != why.SegmentFull ||
					s.after.EndOffset != e.From+1 {
					continue
				}
				v, ok := s.lensOf(in.After, s.after)
				require.True(t, ok)
				require.Equal(t, e.To, v.seg.BaseOffset)
				assert.Equal(t, e.A+e.B-e.C, int64(v.seg.Size)+int64(v.next.Size())-v.limit)
				rolls++
			}
		}
	}
	assert.Positive(t, rolls)
}

// TestTheCleanerComesWhenTheListIsGreen: a pass begins by itself after a moment at which nothing is
// red, or nothing but what time turns, and at no other. Whatever is red names what to do.
func TestTheCleanerComesWhenTheListIsGreen(t *testing.T) {
	passes := 0
	for _, p := range lessons(t, "why-not-compacted") {
		for n := 3; n <= p.Run.Len(); n++ {
			s := screen{}.open(ui.Kit{T: p.After(n).Theme}, p.After(n), area)
			reds, others := 0, 0
			for _, c := range s.checks() {
				if c.Answer != cleaner.Red {
					continue
				}
				reds++
				if c.Question == cleaner.AskRatio && len(c.Changes) == 0 {
					continue // nothing to compare yet
				}
				assert.NotEmpty(t, s.remedies(&c), "%s %s", p.Name, c.Question)
				if c.Changes[0].Kind != cleaner.WaitMs {
					others++
				}
			}
			comes := n < p.Run.Len() && slices.ContainsFunc(p.Run.Step(n+1).Events,
				func(e event.Event) bool { return e.Kind == event.CleanStarted && s.about(&e) })
			if comes {
				passes++
			}
			if comes {
				assert.Zero(t, others, "%s step %d", p.Name, n)
			} else {
				assert.NotZero(t, reds, "%s step %d", p.Name, n)
			}
		}
	}
	assert.Equal(t, 3, passes)
}

// TestASettingThatWasAlteredStandsOnce: with its new value.
func TestASettingThatWasAlteredStandsOnce(t *testing.T) {
	p := lessons(t, "segments")[0]
	s := screen{}.open(ui.Kit{T: p.After(1).Theme}, p.After(p.Run.Len()), area)
	var out []string
	s.timeAxis, s.layout = true, &layout{}
	for _, w := range s.settings() {
		if strings.HasPrefix(w.text, "segment.bytes=") {
			out = append(out, strings.ReplaceAll(w.text, "\u202f", " "))
		}
	}
	require.Len(t, out, 1)
	assert.Contains(t, out[0], "2")
	assert.Contains(t, out[0], "152")
}

// TestTablesAreWhatConsumersRead: one that reads from the beginning has the table that the broker's
// log gives, and one that was away keeps exactly the key whose tombstone it has missed.
func TestTablesAreWhatConsumersRead(t *testing.T) {
	for _, p := range lessons(t, "compaction", "tombstone-calendar") {
		in := p.History(p.After(p.Run.Len()))
		in.Cue.Scene.Cast.Topics = []string{"wallets"} // where a lesson has it, a reader was away
		s := screen{}.open(ui.Kit{}, in, area)
		list := s.readers(in.Step.N)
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

// TestAFileOfAPassThatDied: what lies on disk after it is drawn under the name that it has there,
// and the file that takes another's place comes from where it was.
func TestAFileOfAPassThatDied(t *testing.T) {
	var found []string
	for _, p := range lessons(t, "crash-while-cleaning") {
		for n := 1; n <= p.Run.Len(); n++ {
			in := p.After(n)
			s := screen{}.open(ui.Kit{T: in.Theme}, in, area)
			if s.after == nil || cluster.Up(in.After, s.node) {
				continue
			}
			for _, f := range s.list() {
				if f.state == staged || f.state == deleted {
					found = append(found, name(&f))
				}
			}
			if len(s.after.Staged) > 0 && s.after.Staged[0].Suffix == log.SuffixSwap {
				later := screen{}.open(ui.Kit{T: in.Theme}, p.At(p.Plan.Beat(n+1)-0.1), area)
				if i := slices.IndexFunc(later.list(), func(f file) bool {
					return f.was.is == staged && f.is.is == closed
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
	p := lessons(t, "index")[0]
	var read []int64
	for n := 1; n <= p.Run.Len(); n++ {
		s := screen{}.open(ui.Kit{}, p.After(n), area)
		if s.after == nil {
			continue
		}
		if x := s.searched(); x != nil {
			seg := &s.after.Segments[s.after.SegmentIndex(x.Segment)]
			assert.Equal(t, x.e.B, int64(seg.Positions[x.From]))
			if x.Entry >= 0 {
				assert.Equal(t, x.e.B, int64(seg.Index[x.Entry].Position))
			}
			read = append(read, int64(x.To-x.From+1))
		}
	}
	assert.Equal(t, []int64{3, 4, 2}, read, "batches that the lesson speaks of")
}
