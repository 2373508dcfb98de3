package cleaner

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/tests/support/tally"
)

// asked is a log whose first segment has three records and is closed, with a second one behind it.
func asked(t *testing.T, settings ...string) *log.Log {
	c, err := log.DefaultConfig().WithAll(append([]string{"cleanup.policy", "compact"},
		settings...)...)
	require.NoError(t, err)
	l := log.New("t-0", c, start)
	for range 3 {
		put(t, l, -1, start)
	}
	l.SetHW(l.EndOffset)
	l.Roll(start)
	put(t, l, -1, start)
	l.SetHW(l.EndOffset)
	return l
}

func put(t *testing.T, l *log.Log, pid, at int64) {
	spec := record.NewSpec(record.None)
	if pid >= 0 {
		spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = pid, 0, 0
		spec.Transactional = true
	}
	_, code := l.AppendLeader(record.Build(spec, []record.Record{
		{Timestamp: at, Key: []byte("k"), Value: []byte("v")}}), 0, at)
	require.Equal(t, errcode.None, code)
}

// reds are the questions that keep a log from being compacted.
func reds(l *log.Log, k Known, now int64) (found []string) {
	for _, c := range Checklist(l, Settings{}, k, now) {
		if c.Answer == Red {
			found = append(found, c.Question.String())
		}
	}
	return found
}

func line(l *log.Log, k Known, q Question, now int64) Check {
	return Checklist(l, Settings{}, k, now)[q]
}

// TestChecklist: each reason shows in its line, and the change that the line names turns it.
func TestChecklist(t *testing.T) {
	l := asked(t)
	require.Empty(t, reds(l, KnownOf(l, false), start))
	require.Equal(t, []string{"uncleanable"}, reds(l, KnownOf(l, true), start))

	l = asked(t, "cleanup.policy", "delete")
	require.Equal(t, []string{"policy"}, reds(l, KnownOf(l, false), start))

	l = asked(t)
	l.CleanerCheckpoint = 3
	require.Equal(t, []string{"active-segment", "dirty", "ratio"},
		reds(l, KnownOf(l, false), start))
	c := line(l, KnownOf(l, false), AskActive, start)
	require.Equal(t, WriteRecord, c.Changes[0].Kind)
	later := start + c.Changes[0].Value
	put(t, l, -1, later)
	require.Len(t, l.Segments, 3, "the record closes the segment")
	l.SetHW(l.EndOffset)
	require.NotContains(t, reds(l, KnownOf(l, false), later), "active-segment")

	l = asked(t, "min.compaction.lag.ms", "1000")
	require.Equal(t, []string{"lag", "dirty", "ratio"}, reds(l, KnownOf(l, false), start+400))
	c = line(l, KnownOf(l, false), AskLag, start+400)
	require.Equal(t, []Change{{WaitMs, "", 600}, {SetConfig, "min.compaction.lag.ms", 400}},
		c.Changes)
	require.Empty(t, reds(l, KnownOf(l, false), start+1000))
	require.NotEmpty(t, reds(l, KnownOf(l, false), start+999))
}

func TestWhatStillBlocksTheCleanerAfterARoll(t *testing.T) {
	const at, lowRatio = start + 1000, "min.cleanable.dirty.ratio"
	for name, c := range map[string]struct {
		settings []string
		isOpen   bool
		want     string
	}{
		"one batch in four is too little": {want: "ratio"},
		"a lower ratio":                   {settings: []string{lowRatio, "0.2"}},
		"the longest lag has passed":      {settings: []string{"max.compaction.lag.ms", "999"}},
		"the longest lag ends now": {
			settings: []string{"max.compaction.lag.ms", "1000"}, want: "ratio"},
		"the records are too young": {
			settings: []string{lowRatio, "0.2", "min.compaction.lag.ms", "1001"}, want: "lag"},
		"a transaction is open": {
			settings: []string{lowRatio, "0.2"}, isOpen: true, want: "open-transaction"},
	} {
		l := asked(t, c.settings...)
		l.CleanerCheckpoint = 3
		if c.isOpen {
			put(t, l, 7, start)
		}
		check, isBlocked := BlockerAfterRoll(l, Settings{}, KnownOf(l, false), at)
		require.Len(t, l.Segments, 2, "the log itself has not rolled")
		require.Equal(t, c.want != "", isBlocked, name)
		if isBlocked {
			require.Equal(t, c.want, check.Question.String(), name)
			require.NotEmpty(t, check.Changes, name)
		}
	}
}

// TestChecklistOfATransaction: it holds back the segment in which it began, as do followers.
func TestChecklistOfATransaction(t *testing.T) {
	c, err := log.DefaultConfig().WithAll("cleanup.policy", "compact")
	require.NoError(t, err)
	l := log.New("t-0", c, start)
	put(t, l, 7, start)
	l.SetHW(l.EndOffset)
	l.Roll(start)
	put(t, l, -1, start)
	require.Equal(t, []Change{{Kind: EndTransaction, Value: 7}},
		line(l, KnownOf(l, false), AskTransaction, start).Changes)
	_, code := l.AppendMarker(log.Marker{ProducerID: 7}, 0, start)
	require.Equal(t, errcode.None, code)
	l.SetHW(l.EndOffset)
	require.Empty(t, reds(l, KnownOf(l, false), start))

	l = log.New("t-0", c, start)
	put(t, l, -1, start)
	l.Roll(start)
	put(t, l, -1, start)
	require.Contains(t, reds(l, KnownOf(l, false), start), "high-watermark")
	l.SetHW(l.EndOffset)
	require.Empty(t, reds(l, KnownOf(l, false), start))
}

// TestTheRatioMustBeGreater: at the setting itself nothing happens; the settings and the bytes that
// the line names are enough, and little less is not.
func TestTheRatioMustBeGreater(t *testing.T) {
	for _, limit := range []string{"0.5", "0.75", "0.9", "0.999999"} {
		l := asked(t, "min.cleanable.dirty.ratio", limit)
		l.Roll(start)
		put(t, l, -1, start) // 3 records of one size are clean, 1 is dirty
		l.SetHW(l.EndOffset)
		l.CleanerCheckpoint = 3
		c := line(l, KnownOf(l, false), AskRatio, start)
		require.Equal(t, Red, c.Answer)
		require.EqualValues(t, 250_000, c.Have)
		require.Equal(t, Change{SetConfig, "min.cleanable.dirty.ratio", 240_000}, c.Changes[0])
		for _, x := range []struct {
			ppm  int64
			want Answer
		}{{250_000, Red}, {240_000, Green}} {
			config := *l.Config
			config.MinCleanableDirtyPPM = x.ppm
			l.Config = config.Frozen()
			require.Equal(t, x.want, line(l, KnownOf(l, false), AskRatio, start).Answer)
		}
		clean, dirty := l.Segments[0].Size, l.Segments[1].Size
		more := int32(c.Changes[1].Value)
		limit := c.Want
		require.True(t, greater(int64(dirty+more), int64(clean+dirty+more), limit))
		require.False(t, greater(int64(dirty+more-1), int64(clean+dirty+more-1), limit))
	}
}

// TestChecklistOfHorizonAndMap: deletions wait for their time, and a map may be too small.
func TestChecklistOfHorizonAndMap(t *testing.T) {
	l := asked(t)
	k := KnownOf(l, false)
	k.Horizons, k.LastHorizon = 2, start+50
	require.Equal(t, []Change{{Kind: WaitMs, Value: 50}}, line(l, k, AskHorizon, start).Changes)
	require.Equal(t, Green, line(l, k, AskHorizon, start+50).Answer)
	require.EqualValues(t, 3, k.Records)
	small := Checklist(l, Settings{Slots: 3}, k, start)[AskMap]
	require.Equal(t, Unknown, small.Answer, "three records may have one key")
	require.Equal(t, Green, Checklist(l, Settings{Slots: small.Changes[0].Value / SlotSize}, k,
		start)[AskMap].Answer)
}

// TestChecklistAgreesWithTheCleaner: a log is picked exactly when neither its policy nor its ratio
// is red, and when it has something to clean its dirty part is not red either.
func TestChecklistAgreesWithTheCleaner(t *testing.T) {
	picked := tally.AtLeast(t, 55, "logs picked for cleaning")
	left := tally.AtLeast(t, 55, "logs left alone")
	rapid.Check(t, func(t *rapid.T) {
		s := newStory(t)
		s.l.Config = ratioOf(s.l.Config, rapid.Int64Range(0, 1_000_000).Draw(t, "ratio"))
		for range rapid.IntRange(1, 4).Draw(t, "rounds") {
			s.write(t)
			s.settle(t)
			s.now += rapid.Int64Range(0, 3000).Draw(t, "later")
			choice := Select(s.l, Settings{}, s.now)
			list := Checklist(s.l, Settings{}, KnownOf(s.l, false), s.now)
			green := list[AskPolicy].Answer != Red && list[AskRatio].Answer != Red
			require.Equal(t, choice.Eligible, green, "%+v\n%+v", choice, list)
			if choice.Eligible && !choice.Nothing() {
				picked.Add(1)
				require.Equal(t, Green, list[AskDirty].Answer)
				plan := Decide(s.l, Settings{}, s.now)
				Apply(s.l, &plan)
			} else {
				left.Add(1)
			}
		}
	})
}

func ratioOf(c *log.Config, ppm int64) *log.Config {
	changed := *c
	changed.MinCleanableDirtyPPM = ppm
	return changed.Frozen()
}
