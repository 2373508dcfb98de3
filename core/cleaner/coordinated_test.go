package cleaner

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/coordinate"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/tests/support/tally"
)

// limited are the settings of a cleaner whose replicas are clean below two offsets.
func limited(mtro, mxro coordinate.Bound) Settings {
	return Settings{Coordinated: &Coordinated{
		Limits: coordinate.Limits{MTRO: mtro, MXRO: mxro}}}
}

// TestEvidenceWaits for its segment to be clean, for the other replicas, and for its time, each
// with the numbers of the moment. Nothing else is written for it: there are no delete horizons.
func TestEvidenceWaits(t *testing.T) {
	w := tell(t, log.V42)
	w.put("7:0:0", "A=1")
	w.end(7, 0, true)
	w.put("B")
	w.roll()
	p := w.clean(limited(3, 3))
	cleaned := w.now
	require.Equal(t, RecordVerdict{Offset: 2, Keep: true, Why: why.EvidenceNotClean, A: 3},
		verdictOf(&p, 2))
	require.Equal(t, why.EvidenceNotClean, verdictOf(&p, 1).Why)
	require.Equal(t, "0: [0.A=1] [1.COMMIT] [2.B]", w.holds())

	dirty := func(s Settings) Plan {
		w.put("C=1")
		w.roll()
		return w.clean(s)
	}
	p = dirty(limited(2, 1))
	require.Equal(t, RecordVerdict{Offset: 2, Keep: true, Why: why.TombstoneAboveLimit, A: 3, B: 2},
		verdictOf(&p, 2))
	require.Equal(t, RecordVerdict{Offset: 1, Keep: true, Why: why.MarkerAboveLimit, A: 3, B: 1},
		verdictOf(&p, 1))
	p = dirty(limited(3, 3))
	require.Equal(t, RecordVerdict{Offset: 2, Keep: true, Why: why.EvidenceTooYoung,
		A: w.now - cleaned, B: 1000}, verdictOf(&p, 2))

	w.now = cleaned + 1000
	c := Select(w.l, limited(3, 3), w.now)
	require.False(t, c.Eligible)
	require.Equal(t, cleaned+1001, c.EvidenceFrom)
	w.now++
	c = Select(w.l, limited(3, 3), w.now)
	require.True(t, c.Eligible)
	require.Equal(t, why.EvidenceDue, c.Why)
	p = w.clean(limited(3, 3))
	require.Equal(t, RecordVerdict{Offset: 2, Why: why.TombstoneAgreed, A: 3, B: 3},
		verdictOf(&p, 2))
	require.Equal(t, RecordVerdict{Offset: 1, Why: why.MarkerAgreed, A: 3, B: 3}, verdictOf(&p, 1))
	require.Equal(t, "0: [0.A=1] | 4: [4.C=1]", w.holds())
	require.False(t, Select(w.l, limited(3, 3), w.now).Eligible, "there is nothing left to remove")
}

// TestAMarkerWaitsForASnapshot: a restart reads the log from the last one on, and would take a
// transaction for open whose marker is gone.
func TestAMarkerWaitsForASnapshot(t *testing.T) {
	w := tell(t, log.V42)
	w.put("7:0:0", "A=1")
	w.end(7, 0, true)
	w.roll()
	w.clean(limited(2, 2))
	w.now += 2000
	w.l.Snapshots = nil
	w.put("B=1")
	w.l.SetHW(w.l.EndOffset)
	w.l.CleanerCheckpoint, w.l.Segments[0].Compaction.CleanAt = -1, 0
	p := w.clean(limited(2, 2))
	require.Equal(t, RecordVerdict{Offset: 1, Keep: true, Why: why.MarkerAboveSnapshot, A: 2,
		B: -1}, verdictOf(&p, 1))
	w.roll() // takes one
	p = w.clean(limited(2, 2))
	require.Equal(t, why.MarkerAgreed, verdictOf(&p, 1).Why)
}

// TestDecidedDataIsPlain: it loses the mark of its transaction and nothing else, so that no reader
// needs the marker.
func TestDecidedDataIsPlain(t *testing.T) {
	w := tell(t, log.V42)
	w.put("7:0:0", "A=1", "B=1")
	w.end(7, 0, true)
	w.roll()
	before := w.l.Segments[0].Batches[0]
	p := w.clean(limited(coordinate.Unset, coordinate.Unset))
	action, reason := batchWhy(t, w.l, &p, 0)
	require.Equal(t, Rebuild, action)
	require.Equal(t, why.BatchMadePlain, reason)
	after := w.l.Segments[0].Batches[0]
	require.NoError(t, after.CheckCRC())
	require.False(t, after.Transactional())
	require.Equal(t, before.Size(), after.Size())
	want := before.Header.Plain()
	want.CRC = after.CRC
	require.Equal(t, want, after.Header)
}

// TestSegmentsKeepTheirBounds, since replicas agree by them; only empty ones join the one before.
func TestSegmentsKeepTheirBounds(t *testing.T) {
	w := tell(t, log.V42)
	for _, word := range []string{"A=1", "B=1", "B=2", "C=1"} {
		w.put(word)
		w.roll()
	}
	p := w.clean(limited(0, 0))
	require.Equal(t, why.GroupApart, p.Groups[0].Why)
	require.Equal(t, "0: [0.A=1] | 2: [2.B=2] | 3: [3.C=1]", w.holds())
	require.Len(t, w.l.Segments, 5, "the file of offset 1 is empty")
	w.put("D=1")
	w.roll()
	w.clean(limited(0, 0))
	require.Equal(t, []int64{0, 2, 3, 4, 5}, bases(w.l))
	require.Equal(t, coordinate.Report{MCCO: 5, MXFO: 5}, Measure(w.l, 0))
}

func bases(l *log.Log) (list []int64) {
	for i := range l.Segments {
		list = append(list, l.Segments[i].BaseOffset)
	}
	return list
}

// TestWhatWasWrittenAnewIsNotClean: a log is cut off below the checkpoint and grows past it. Kafka
// goes on from the checkpoint, and never reads what lies below it.
func TestWhatWasWrittenAnewIsNotClean(t *testing.T) {
	w := tell(t, log.V42)
	w.put("A=1")
	w.roll()
	w.put("B=1")
	w.roll()
	w.clean(limited(0, 0))
	require.Equal(t, int64(2), w.l.CleanerCheckpoint)
	w.l.TruncateTo(1, w.now)
	w.l.CleanerCheckpoint = 2 // as a recovery leaves it
	w.put("A=2")
	w.put("C=1")
	w.roll()
	require.Equal(t, int64(2), Select(w.l, Settings{}, w.now).FirstDirty)
	require.Equal(t, int64(1), Select(w.l, limited(0, 0), w.now).FirstDirty)
	w.clean(limited(0, 0))
	require.Equal(t, "1: [1.A=2] [2.C=1]", w.holds())
}

// TestAnyLimitsWillDo: a cleaner goes on whatever it is told, and a log stays readable.
func TestAnyLimitsWillDo(t *testing.T) {
	passes := tally.AtLeast(t, 60, "cleaner passes")
	numbers := rapid.OneOf(rapid.Int64(), rapid.Int64Range(0, 60),
		rapid.SampledFrom([]int64{math.MinInt64, -1, math.MaxInt64}))
	rapid.Check(t, func(t *rapid.T) {
		s := newStory(t)
		for range 3 {
			s.write(t)
			s.l.SetHW(s.l.EndOffset)
			settings := limited(coordinate.Bound(numbers.Draw(t, "mtro")),
				coordinate.Bound(numbers.Draw(t, "mxro")))
			settings.Slots = rapid.Int64Range(0, 12).Draw(t, "slots")
			settings.Coordinated.Dropped =
				coordinate.Rules(rapid.IntRange(0, 1023).Draw(t, "rules"))
			p := Decide(s.l, settings, s.now)
			require.Nil(t, p.Death)
			passes.If(Apply(s.l, &p).Cleaned)
			m := Measure(s.l, 0)
			require.LessOrEqual(t, int64(m.MCCO), s.l.ActiveSegment().BaseOffset)
			require.GreaterOrEqual(t, int64(min(m.MCCO, m.MXFO)), s.l.LogStart)
			_, err := s.l.Clone().Restart(false, 0, s.now)
			require.NoError(t, err)
		}
	})
}
