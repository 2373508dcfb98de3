package audit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

func TestWhichBatchesARangeOverlaps(t *testing.T) {
	for r, want := range map[interval][]int64{ // the batches begin at 0, 1 and 3
		{0, 1}: {0}, {2, 3}: {1}, {2, 4}: {1, 3}, {2, 2}: nil, {6, 7}: nil,
	} {
		var got []int64
		for b := range batchesIn(logWith(t, "123"), r.from, r.to) {
			got = append(got, b.BaseOffset)
		}
		assert.Equal(t, want, got, r)
	}
}

func TestACompactedBatchHasOnlyItsRemainingOffsets(t *testing.T) {
	b := record.Build(record.NewSpec(0), []record.Record{{Offset: 0}, {Offset: 2}})
	var got []int64
	eachOffset(&b, func(offset int64) { got = append(got, offset) })
	assert.Equal(t, []int64{0, 2}, got)
	assert.EqualValues(t, 1, recordsOf(&b, 1, 3))
}

func TestAnAbortTakesItsProducersBatchesWithinItsOffsets(t *testing.T) {
	txns := aborted{txns: []log.AbortedTxn{{ProducerID: 7, FirstOffset: 2, LastOffset: 4}}}
	for _, c := range []struct {
		rule                string
		producer, offset    int64
		transactional, want bool
	}{
		{"its first batch", 7, 2, true, true},
		{"its marker", 7, 4, true, true},
		{"not the transaction before", 7, 1, true, false},
		{"or after", 7, 5, true, false},
		{"or another producer's", 8, 3, true, false},
		{"or a batch outside a transaction", 7, 3, false, false},
	} {
		spec := record.NewSpec(0)
		spec.ProducerID, spec.Transactional = c.producer, c.transactional
		b := record.Build(spec, make([]record.Record, 1))
		b.BaseOffset = c.offset
		assert.Equal(t, c.want, txns.has(&b), c.rule)
	}
}

// readerOf is a consumer's position in a log, of whose records it sees those at some offsets.
func readerOf(l *log.Log, visible ...int64) *Position {
	return &Position{Log: l, Read: func(from int64, visit func(*record.Record) bool) {
		for _, offset := range visible {
			if offset >= from && !visit(&record.Record{Offset: offset}) {
				return
			}
		}
	}}
}

func TestAGroupPassesOnlyMirrorMakersAbortedCopiesUnseen(t *testing.T) {
	l := logWith(t, "1tx1")
	committed, uncommitted := readerOf(l, 0, 3), readerOf(l, 0, 1, 3)
	for _, c := range []struct {
		rule       string
		target     Place
		translates bool
		reader     *Position
		want       bool
	}{
		{"under read_committed", siteB, true, committed, true},
		{"not under read_uncommitted", siteB, true, uncommitted, false},
		{"nor in a mirror's copy", siteB, false, committed, false},
		{"nor in a log that is no copy", siteC, true, committed, false},
	} {
		var a Audit
		a.route(siteA, c.target, c.translates)
		a.progress = []progress{{groupPartition: groupPartition{cluster: 1}}}
		p := &a.progress[0]
		p.settle(epochRange{interval: interval{0, 4}})
		a.noteHidden(p, c.reader, 4)
		assert.Equal(t, c.want, p.hidden.has(1), c.rule)
		assert.Equal(t, !c.want, a.isSettled(p.groupPartition, Origin{Offset: 1}), c.rule)
		assert.False(t, p.hidden.has(0) || p.hidden.has(3), c.rule)
	}
}

func TestAnAbortedRepeatIsNoFurtherCopy(t *testing.T) {
	for batches, want := range map[string]int64{"1t": 1, "1tx": 0} {
		var a Audit
		target := Side{siteB, logWith(t, batches)}
		a.route(siteA, siteC, true)
		a.copyRecords(siteA, target, 0, false, 0, 0)
		assert.Equal(t, want, a.Repeated(siteA, target), batches)
		assert.Zero(t, a.Repeated(siteA, Side{Place: siteB}), "a site without the log")
	}
}

func TestACopyCountsOnlyOnItsOwnRoute(t *testing.T) {
	var a Audit
	a.route(siteA, siteB, true).add(copyRun{source: Range{To: 2}, target: Range{To: 2}})
	a.MakerAssigned(siteA, siteC)
	assert.True(t, a.WasCopied(siteA, siteB, Origin{Offset: 1}))
	assert.False(t, a.WasCopied(siteA, siteB, Origin{Offset: 2}), "the next record")
	assert.False(t, a.WasCopied(siteA, siteB, Origin{Offset: 1, Epoch: 1}), "another epoch")
	assert.False(t, a.WasCopied(siteC, siteB, Origin{Offset: 1}), "another source")
	assert.EqualValues(t, 2, a.CopiedEnd(siteA, siteB))
	assert.Zero(t, a.CopiedEnd(siteA, siteC), "a target that has nothing yet")
	assert.Zero(t, a.CopiedEnd(siteC, siteB), "another source")
}

func TestCopiesAreOneRunOnlyIfBothLogsHaveThemInARow(t *testing.T) {
	for next, want := range map[int64]int{1: 1, 2: 2} {
		var a Audit
		target := Side{siteB, logWith(t, "3")}
		a.copyRecords(siteA, target, 0, false, 0)
		a.copyRecords(siteA, target, next, false, 1)
		runs := 0
		a.pairs(siteB, siteA, func(_, _ Range) { runs++ })
		assert.Equal(t, want, runs)
		assert.Equal(t, []Origin{{Offset: next}}, a.twins(siteA, siteB, Origin{Offset: 1}))
		assert.Empty(t, a.twins(siteC, siteA, Origin{}), "a third site has none")
	}
}

func TestARecordIsPromisedWhereItWasWrittenAndWhereItIsWatched(t *testing.T) {
	var a Audit
	a.watch(writtenRange{Range: Range{To: 1}, origin: 0, cluster: 1})
	for site, want := range map[Place]bool{siteA: true, siteB: true, siteC: false} {
		assert.Equal(t, want, a.promised(Side{site, logWith(t, "1")}).has(0), site)
	}
}

func TestAGapCountsFromWhenTheGroupLeftTheOtherEnd(t *testing.T) {
	for _, c := range []struct {
		rule  string
		other gap
		want  api.Span
	}{
		{"it left the source", gap{groupPartition: groupPartition{cluster: 0}, open: true}, 3},
		{"or the copy's copy", gap{groupPartition: groupPartition{cluster: 2}, open: true}, 3},
		{"an ended gap", gap{groupPartition: groupPartition{cluster: 0}}, 9},
		{"another group's", gap{groupPartition: groupPartition{group: "h"}, open: true}, 9},
	} {
		var a Audit
		a.MakerAssigned(siteA, siteB)
		a.MakerAssigned(siteB, siteC)
		c.other.changedAt = 7
		own := gap{groupPartition: groupPartition{cluster: 1}, changedAt: 1, open: true}
		a.gaps = []gap{c.other, own}
		a.Owned(10, 1, "", api.TP{})
		assert.Equal(t, c.want, a.Unassigned, c.rule)
		assert.Equal(t, c.want == 9, len(a.gaps) == 2, "only an open gap at the other end goes")
	}
}

func TestServedOffsetsAreDividedByEpoch(t *testing.T) {
	var a Audit
	epochs := []log.EpochEntry{{}, {Epoch: 1, StartOffset: 4}, {Epoch: 2, StartOffset: 6}}
	a.Served(0, api.TP{}, logOf(8, epochs...), 0, 2)
	a.Served(0, api.TP{}, logOf(8, epochs...), 2, 6)
	assert.Equal(t, []Range{{To: 4}, {From: 4, To: 6, Epoch: 1}}, a.history(0, api.TP{}).served)
	a.Served(0, api.TP{}, logOf(8, epochs[0], log.EpochEntry{Epoch: 3, StartOffset: 4}), 4, 5)
	assert.Equal(t, []Range{{To: 4}, {From: 4, To: 5, Epoch: 3}}, a.history(0, api.TP{}).served)
	assert.True(t, a.wasServed(&Write{Range: Range{TP: api.TP{Partition: 1}, From: 4}}),
		"another partition is unknown")
}

func TestADeposedLeadersWriteIsKeptOnlyWhileTheLogShowsIt(t *testing.T) {
	var a Audit
	l, write := logWith(t, "1tx"), Write{Range: Range{To: 1}, Deposed: true}
	assert.True(t, a.keptIn(&write, l))
	assert.False(t, a.keptIn(&Write{Range: Range{From: 2, To: 3}}, l), "a marker has its offset")
	l.LogStart = 1
	assert.False(t, a.keptIn(&write, l), "once it is deleted")
}

func TestARecordArrivesInItsEpochAndOnlyMirrorMakerKnowsItsFirstSite(t *testing.T) {
	var a Audit
	a.MirrorFetched(2, siteB, logWith(t, "1"), 0, 1)
	_, run := a.arrival(siteB, Origin{Epoch: 1})
	assert.Nil(t, run)
	assert.Equal(t, 1, a.firstSite(siteB, Origin{}))
}
