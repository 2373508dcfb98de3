package audit

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/record"
)

// The same partition in three clusters.
var siteA, siteB, siteC = Place{Cluster: 0}, Place{Cluster: 1}, Place{Cluster: 2}

// logWith has a committed batch in epoch 0 for each word: a digit is that many records, t a record
// of a transaction, and x the marker that aborts it. Batch n has the timestamp n+1.
func logWith(t *testing.T, batches string) *log.Log {
	l := log.New("t-0", log.DefaultConfig(), 1)
	sequence := int32(0)
	for n, kind := range batches {
		spec, count, code := record.NewSpec(0), int(kind-'0'), errcode.None
		if kind == 't' {
			spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = 7, 0, sequence
			spec.Transactional, count = true, 1
			sequence++
		}
		if kind == 'x' {
			_, code = l.AppendMarker(log.Marker{ProducerID: 7}, 0, 1)
		} else {
			records := make([]record.Record, count)
			for i := range records {
				records[i] = record.Record{Offset: int64(i), Timestamp: int64(n + 1)}
			}
			_, code = l.AppendLeader(record.Build(spec, records), 0, 1)
		}
		require.Zero(t, code)
	}
	l.RaiseHW(l.EndOffset)
	return l
}

// copyRecords lets MirrorMaker 2 append records of the source, one by one, from an offset on.
func (a *Audit) copyRecords(source Place, target Side, at int64, retry bool, offsets ...int64) {
	for i, offset := range offsets {
		message, to := int64(len(a.makerBatches)), at+int64(i)
		a.MakerSent(MakerBatch{Message: message, Source: source, Target: target.Place, Retry: retry,
			Origins: []Origin{{Offset: offset}},
			Data:    record.Build(record.NewSpec(0), make([]record.Record, 1)).Bytes})
		a.MakerAppended(0, message, Range{From: to, To: to + 1}, target.Log)
	}
}

func TestWhatOnlyTheSourceHas(t *testing.T) {
	first, second := api.FromMS(1), api.FromMS(2)
	for _, c := range []struct {
		name, source, target string
		copied               []int64
		want                 Surplus
	}{
		{"all is copied", "2", "2", []int64{0, 1}, Surplus{}},
		{"a later batch", "12", "1", []int64{0},
			Surplus{Records: 2, Since: second, First: Origin{Offset: 1}}},
		{"the rest of a batch", "3", "1", []int64{0},
			Surplus{Records: 2, Since: first, First: Origin{Offset: 1}}},
		{"MirrorMaker has passed the first record of a batch", "2", "1", []int64{1},
			Surplus{Records: 1, Since: first}},
		{"markers and aborted records are nothing to copy", "tx1", "", nil,
			Surplus{Records: 1, Since: api.FromMS(3), First: Origin{Offset: 2}}},
		{"the producer's next transaction is", "txt", "", nil,
			Surplus{Records: 1, Since: api.FromMS(3), First: Origin{Offset: 2}}},
		{"a marker alone is not", "1x", "1", []int64{0}, Surplus{}},
		{"an aborted copy is none", "1", "tx", []int64{0},
			Surplus{Records: 1, Displaced: 1, Since: first}},
		{"other records have the first offset", "11", "1", nil,
			Surplus{Records: 2, Displaced: 1, Since: first}},
		{"or the second of a later run", "111", "1", []int64{1, 2},
			Surplus{Records: 2, Displaced: 1, Since: first}},
		{"an uncopied record between two copies", "3", "2", []int64{0, 2},
			Surplus{Records: 1, Since: first, First: Origin{Offset: 1}}},
		{"the target has lost its copy", "11", "1", []int64{0, 1},
			Surplus{Records: 1, Since: second, First: Origin{Offset: 1}}},
	} {
		var a Audit
		source, target := Side{siteA, logWith(t, c.source)}, Side{siteB, logWith(t, c.target)}
		a.copyRecords(siteA, target, 0, false, c.copied...)
		assert.Equal(t, c.want, a.Surplus(source, target), c.name)
	}
}

func TestASurplusTellsWhatWasCommittedAndPromised(t *testing.T) {
	var a Audit
	source := Side{siteA, logWith(t, "111")}
	source.Log.HW = 2
	a.watch(writtenRange{Range: Range{To: 1}})
	a.watch(writtenRange{Range: Range{From: 1, To: 2}, cluster: 1, origin: 1})
	a.watch(writtenRange{Range: Range{TP: api.TP{Partition: 1}, To: 3}})
	assert.Equal(t, Surplus{Records: 3, Uncommitted: 1, Promised: 1, Since: api.FromMS(1)},
		a.Surplus(source, Side{Place: siteB}))
	assert.Zero(t, a.Surplus(Side{Place: siteB}, source), "a site without the log")
}

func TestAMirrorsCopyStaysOneWhenAFailoverAbortsIt(t *testing.T) {
	var a Audit
	source, target := Side{siteA, logWith(t, "t")}, Side{siteB, logWith(t, "tx")}
	a.MirrorStarted(Mirror{Target: 1})
	a.MirrorFetched(0, siteB, target.Log, 0, 1)
	assert.Zero(t, a.Surplus(source, target))
	assert.EqualValues(t, 1, a.Surplus(source, Side{siteC, target.Log}).Records, "a third site")
}

func TestWhyMirrorMakerCopiedARecordTwice(t *testing.T) {
	for _, c := range []struct {
		name, target string
		from         Place // of the first copy, which is at offset 0
		retry        bool
		want         Reason
	}{
		{"it had not stored its offset", "111", siteA, false, makerRestarted},
		{"its producer retried", "111", siteA, true, makerRetried},
		{"the record came from the target", "111", siteB, true, makerLoop},
		{"the first copy was aborted", "tx1", siteA, false, ""},
		{"the first copy is gone", "", siteA, false, ""},
	} {
		var a Audit
		target := Side{siteB, logWith(t, c.target)}
		a.copyRecords(c.from, Side{Place{Cluster: 1 - c.from.Cluster}, target.Log}, 0, false, 0)
		a.copyRecords(siteA, target, 2, c.retry, 0)
		var got Reason
		for _, d := range a.damage {
			got = d.Cause.Reason
		}
		assert.Equal(t, c.want, got, c.name)
		assert.Equal(t, c.want != "", a.Duplicated == 1, c.name)
		assert.Equal(t, a.Duplicated, a.Repeated(siteA, target), c.name)
		assert.Equal(t, a.Duplicated, a.Damaged(Duplicated, siteB), c.name)
		assert.Zero(t, a.Damaged(Duplicated, siteA)+a.Damaged(Lost, siteB)+a.Repeated(siteC,
			target))
	}
}

func TestARunEndsWhereTheHistoryOfItsRecordsChanges(t *testing.T) {
	var a Audit
	source, target := Side{siteA, logWith(t, "6")}, Side{siteB, logWith(t, "43")}
	a.copyRecords(siteA, target, 0, false, 0, 1, 1, 2, 3, 5)
	a.WroteIn(1, api.TP{}, 0)
	assert.Equal(t, []RecordRun{
		{To: 2},
		{From: 2, To: 3, SourceOffset: 1, Duplicate: true},
		{From: 3, To: 5, SourceOffset: 2},
		{From: 5, To: 6, SourceOffset: 5},
		{From: 6, To: 7, SourceOffset: -1, Site: 1, Only: true},
	}, a.RecordRuns(target, []Side{source}, 0))
	assert.Equal(t, []RecordRun{{From: 1, To: 2, SourceOffset: 1}}, a.RecordRuns(target,
		[]Side{source}, 1)[:1], "from within a batch")

	third := Side{siteC, logWith(t, "2tx")}
	a.copyRecords(siteB, third, 0, false, 5, 6)
	assert.Equal(t, []RecordRun{{To: 1, SourceOffset: 5},
		{From: 1, To: 2, SourceOffset: 6, Site: 1},
		{From: 2, To: 3, SourceOffset: -1, Site: 2, Only: true}},
		a.RecordRuns(third, []Side{target}, 0), "a copy of a copy keeps its first site")
}

func TestAMirrorReplacesThoseBetweenItsClusters(t *testing.T) {
	next := Mirror{Name: "next", Source: 0, Target: 1}
	for old, replaced := range map[Mirror]bool{
		{Source: 0, Target: 1}: true, {Source: 1, Target: 0}: true, {Topic: 1, Target: 1}: false,
		{Source: 0, Target: 2}: false, {Source: 2, Target: 1}: false,
		{Source: 1, Target: 2}: false, {Source: 2, Target: 0}: false,
	} {
		assert.Equal(t, replaced, len(next.Replacing([]Mirror{old})) == 1, old)
	}
}

func TestAnEpochBelongsToTheSourceOnceItIsCopiedOver(t *testing.T) {
	for writers, want := range map[[2]bool]epochID{ // whether A and B have written in it
		{true, true}: 0, {false, true}: clusterEpochs,
	} {
		var a Audit
		for cluster, wrote := range writers {
			if wrote {
				a.WroteIn(cluster, api.TP{}, 0)
			}
		}
		a.MirrorFetched(0, siteB, logWith(t, "1"), 0, 1)
		assert.Equal(t, want, a.epochID(1, api.TP{}, 0), writers)
	}
}

func TestWhichWriteADeletedOffsetHeld(t *testing.T) {
	var a Audit
	first, second := log.EpochEntry{}, log.EpochEntry{Epoch: 1, StartOffset: 4}
	a.Served(0, api.TP{}, logOf(8, first), 0, 3)
	a.Served(0, api.TP{}, logOf(8, first), 3, 8)
	a.Served(0, api.TP{}, logOf(8, first, second, log.EpochEntry{Epoch: 2, StartOffset: 6}), 4, 6)
	for _, c := range []struct {
		name  string
		write Write
		want  bool
	}{
		{"committed, though by a deposed leader", Write{Deposed: true}, true},
		{"the last offset of an epoch", Write{Range: Range{From: 3}, Deposed: true}, true},
		{"a later leader has replaced it", Write{Range: Range{From: 4}}, false},
		{"that leader's own", Write{Range: Range{From: 5, Epoch: 1}, Deposed: true}, true},
		{"beyond what is known, a leader is believed", Write{Range: Range{From: 6}}, true},
		{"and a deposed one is not", Write{Range: Range{From: 6, Epoch: 2}, Deposed: true}, false},
		{"another cluster is unknown", Write{Cluster: 1, Range: Range{From: 4}}, true},
	} {
		assert.Equal(t, c.want, a.wasServed(&c.write), c.name)
	}
}

func TestAMarkerOrAnotherEpochDisplacesARecord(t *testing.T) {
	for r, want := range map[Range]bool{{From: 0}: false, {From: 1}: true, {Epoch: 1}: true,
		{From: 2}: false} {
		assert.Equal(t, want, r.displacedIn(logWith(t, "tx")), r)
	}
}

func TestARecordsTwinIsAtItsPlaceInARunOfItsEpoch(t *testing.T) {
	var a Audit
	for n := range int64(2) {
		a.route(siteA, siteB, true).add(copyRun{source: Origin{Offset: 1 + n}.in(api.TP{}),
			target: Origin{Offset: 7 + n, Epoch: 3}.in(api.TP{})})
	}
	a.route(siteA, siteC, true).add(copyRun{source: Range{To: 9}, target: Range{To: 9}})
	a.route(siteC, siteB, true).add(copyRun{source: Range{To: 9}, target: Range{To: 9, Epoch: 3}})
	for x, want := range map[Origin][]Origin{
		{0, 0}: nil, {1, 0}: {{7, 3}}, {2, 0}: {{8, 3}}, {3, 0}: nil,
		{1, 1}: nil, {1, log.UndefinedEpoch}: {{7, 3}},
	} {
		assert.Equal(t, want, a.twins(siteA, siteB, x), x)
	}
	assert.Equal(t, []Origin{{2, 0}}, a.twins(siteB, siteA, Origin{8, 3}), "the way back")
	assert.False(t, a.copies(siteB, siteC) || a.copies(siteC, siteA))
	assert.False(t, (&Range{To: 1}).precedes(Range{From: 1, Epoch: 1}), "an epoch ends a run")
}

func TestAFailedBatchThatALeaderHasCountsOnce(t *testing.T) {
	var a Audit
	a.Restarted(101, 0)
	for offset := range int64(2) {
		a.Appended(0, 101, Write{Range: Range{From: offset, To: offset + 1}, Batch: 1,
			Sends: []int64{1}}, always(logWith(t, "")))
	}
	a.BatchFailed(101, api.TP{}, 1)
	for l, want := range map[*log.Log]int64{logWith(t, "11"): 1, logWith(t, ""): 0, nil: 0} {
		assert.Equal(t, want, a.FailedYetWritten(func(int, api.TP) *log.Log { return l }))
	}
	assert.Equal(t, []bool{true, false, false},
		[]bool{a.HasWritten(101, 0), a.HasWritten(102, 0), a.HasWritten(101, 1)})
}
