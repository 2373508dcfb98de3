package forecast

import (
	"math"
	"strconv"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/record"
)

// The sizes of a simulated record's batch. In a compacted log it is large, so that the probes
// between the records weigh almost nothing.
const (
	deleteBatchBytes  = 256
	compactBatchBytes = 4096
)

// coldKeysPerSpan is how often a compacted log gets a key that is never written again.
const coldKeysPerSpan = 8

// start is when a run begins, in ms.
var start = api.Start.MS()

// run is one broker with one partition, and its writer.
type run struct {
	plan
	observer
	broker     *broker.Broker
	builder    record.Builder
	batchBytes int64
	padding    []byte
	now        int64
	nextCold   int64
}

// newRun starts a broker that checks retention at an interval, once at the time checkAt.
func newRun(p plan, interval, checkAt int64) *run {
	r := &run{plan: p, now: start, batchBytes: deleteBatchBytes}
	if p.compacts() {
		r.batchBytes = compactBatchBytes
	}
	r.padding = make([]byte, r.batchBytes)
	sample := r.build(start, record.Record{Key: dataKey(0), Value: r.padding})
	r.padding = r.padding[int64(sample.Size())-r.batchBytes:]

	config := metadata.DefaultConfig()
	config.RetentionCheckMS = interval
	config.InitialDelayMS = (checkAt - start) % interval
	config.CleanerBackoffMS = p.Value(CleanerBackoff)
	r.broker = broker.Standalone(&config, log.New("topic-0", r.logConfig(), start), api.Start)
	return r
}

// logConfig is the topic's configuration with its sizes scaled.
func (r *run) logConfig() log.Config {
	c := log.DefaultConfig()
	c.Compact = r.compacts()
	c.Delete = r.retains
	c.RetentionMs = r.Value(RetentionMs)
	c.RetentionBytes = r.Value(RetentionBytes)
	if c.RetentionBytes > 0 {
		c.RetentionBytes = max(mulDiv(c.RetentionBytes, r.batchBytes, r.unit), 1)
	}
	c.SegmentMs = r.limit(SegmentMs)
	c.SegmentBytes = min(r.segmentRecords*r.batchBytes+r.batchBytes/2, math.MaxInt32)
	c.DeleteRetentionMs = r.limit(DeleteRetention)
	c.MinCleanableDirtyPPM = r.dirtyRatio()
	c.MinCompactionLagMs = r.limit(MinLag)
	c.MaxCompactionLagMs = r.limit(MaxLag)
	c.FileDeleteDelayMs = 0 // the answers count until a segment leaves the log
	c.TimestampAfterMaxMs = math.MaxInt64
	c.IndexIntervalBytes = math.MaxInt32
	return c
}

func (r *run) log() *log.Log { return r.broker.Replicas[0].Log }

// play writes at the topic's rate until everything that it watches is gone, or time is up.
func (r *run) play() observation {
	if r.compacts() && !r.retains {
		r.writeLiveData()
	}
	watchFrom, watchTo := start+r.span, start+2*r.span
	if r.idle() {
		watchFrom = start
	}
	end := start + runSpans*r.span
	for i := int64(0); r.now < end && (r.now < watchTo || r.waiting()); i++ {
		r.write(i, r.now >= watchFrom && r.now < watchTo)
		r.noteSize(r.now >= watchFrom)
		r.advance(min(start+r.timeFor((i+1)*r.unit), end))
		r.noteSize(r.now > watchFrom)
	}
	return r.finish()
}

// advance runs the broker's timers up to a time.
func (r *run) advance(until int64) {
	for {
		at, timer := r.broker.Wake(api.FromMS(r.now))
		next := min(at.MS(), until)
		r.noteWait(next - r.now)
		r.now = next
		if at.MS() > until {
			return
		}
		var effects effect.Effects
		r.broker.Tick(at, timer, &effects)
		for i := range effects.Events {
			r.noteEvent(&effects.Events[i])
		}
	}
}

// writeLiveData gives the log one record of each key, as an earlier pass would have left it.
func (r *run) writeLiveData() {
	for i := range r.keys {
		r.append(r.now, record.Record{Key: dataKey(i), Value: r.padding})
	}
	r.log().Roll(r.now)
	r.log().CleanerCheckpoint = r.log().EndOffset
}

// write appends the next record. It has the timestamp of the last real record that it stands for.
// In a compacted log, probes follow the first record of a segment.
func (r *run) write(i int64, watched bool) {
	stamp := r.now + r.covers()
	result := r.append(stamp, record.Record{Key: dataKey(i % max(r.keys, 1)), Value: r.padding})
	opened := r.noteWrite(&result, stamp, watched)
	if !opened || !r.compacts() {
		return
	}
	name := strconv.FormatInt(i, 10)
	if watched {
		key := []byte("d" + name)
		value := record.Record{Key: key, Value: key}
		r.noteDelete(r.append(stamp, value, record.Record{Key: key}).First)
	}
	if r.retains && r.now >= r.nextCold {
		key := []byte("c" + name)
		r.append(stamp, record.Record{Key: key, Value: key})
		r.nextCold = r.now + r.span/coldKeysPerSpan
	}
}

func (r *run) append(stamp int64, records ...record.Record) log.AppendResult {
	l := r.log()
	result, code := l.AppendLeader(r.build(stamp, records...), 0, r.now)
	if code != errcode.None {
		panic("forecast: the log refused a batch that was made for it: " + code.String())
	}
	l.SetHW(l.EndOffset)
	r.broker.Stirred(api.FromMS(r.now))
	return result
}

func (r *run) build(stamp int64, records ...record.Record) record.Batch {
	for i := range records {
		records[i].Offset = int64(i)
		records[i].Timestamp = stamp
	}
	return r.builder.Build(record.NewSpec(record.None), records)
}

// dataKey names a key. All have one length.
func dataKey(i int64) []byte { return strconv.AppendInt(nil, 1e9+i, 10) }
