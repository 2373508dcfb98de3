package forecast

import (
	"math"
	"math/bits"
)

// endless stands for a time or size that has no limit. A few of them can be added safely.
const endless = math.MaxInt64 / 16

// mulDiv is a*b/c for numbers that are not negative, at most endless. Dividing by 0 is endless.
func mulDiv(a, b, c int64) int64 {
	high, low := bits.Mul64(uint64(a), uint64(b))
	if high >= uint64(c) {
		return endless
	}
	quotient, _ := bits.Div64(high, low, uint64(c))
	return int64(min(quotient, endless))
}

func divUp(a, b int64) int64 { return (a + b - 1) / b }

// resolution bounds the records and segments that a run writes in one span.
type resolution struct{ records, segments, keys int64 }

var (
	deleteResolution  = resolution{records: 2000, segments: 256}
	compactResolution = resolution{records: 500, segments: 64, keys: 128}
)

func (t Topic) resolution() resolution {
	if t.compacts() {
		return compactResolution
	}
	return deleteResolution
}

// plan is the length and the scale of one run. The estimates behind it are never an answer.
type plan struct {
	Topic
	// span is an upper estimate of the time to be measured. The run warms up for one span, watches
	// what is written in the second, and waits for that to go until runSpans have passed.
	span int64
	// retains says that retention is switched on.
	retains bool
	// unit is the real bytes that one simulated record stands for.
	unit int64
	// segmentRecords is segment.bytes in simulated records.
	segmentRecords int64
	// live is the real size of the compacted data, and keys its size in simulated records.
	live, keys int64
}

const (
	runSpans = 5
	// spanMin keeps the rounding of timestamps small against a span.
	spanMin = 100
)

func newPlan(t Topic, span int64, retains bool, r resolution) plan {
	p := plan{Topic: t, span: max(span, spanMin), retains: retains, live: t.keptLive()}
	segment, perSegment := t.segmentFill(), int64(1)
	written := t.bytesIn(p.span)
	p.unit = written / r.segments
	if p.unit <= segment { // a whole number of records per segment
		perSegment = min(segment/t.Value(RecordSize), mulDiv(r.records, segment, max(written, 1)))
		perSegment = max(perSegment, 1)
		p.unit = divUp(segment, perSegment)
	}
	p.segmentRecords = perSegment
	if segment+t.Value(RecordSize) <= t.Value(SegmentBytes) { // time closes the segment first
		p.segmentRecords = max(t.Value(SegmentBytes)/p.unit, perSegment+1)
	}
	if retains {
		p.live = t.Value(LiveData)
	}
	p.keys = max((p.live+p.unit/2)/p.unit, 1)
	if !retains {
		p.keys = min(p.keys, r.keys)
	}
	return p
}

// covers is the time from the first to the last real record that a simulated record stands for.
// If it stands for several segments, it has the times of the first of them.
func (p plan) covers() int64 {
	if p.idle() {
		return 0
	}
	return p.timeFor(min(p.unit, p.segmentFill()) - p.Value(RecordSize))
}

// dirtyRatio makes the cleaner wait for as many real bytes as it would with all live data.
func (p plan) dirtyRatio() int64 {
	ratio, clean := p.Value(DirtyRatio), p.keys*p.unit
	if clean == p.live || ratio == million {
		return ratio
	}
	dirty := mulDiv(p.live, ratio, million-ratio)
	return mulDiv(dirty, million, dirty+clean)
}

func (t Topic) idle() bool     { return t.Value(Rate) == 0 }
func (t Topic) compacts() bool { return t.Policy()&Compact != 0 }

// limit is a field's value, or endless if it is Unlimited or does not matter for the policy.
func (t Topic) limit(name string) int64 {
	if t.Value(name) == Unlimited || !fields[fieldIndex(name)].Matters(t.Policy()) {
		return endless
	}
	return t.Value(name)
}

// delay is how long a run waits for a timer. A short run shows that an unlimited one never ends.
func (t Topic) delay(name string) int64 { return max(t.Value(name), 0) }

func (t Topic) bytesIn(ms int64) int64    { return mulDiv(ms, t.Value(Rate), day) }
func (t Topic) timeFor(bytes int64) int64 { return mulDiv(bytes, day, t.Value(Rate)) }

// checkSetting names the time between two looks at the log. The cleaner's thread runs retention
// for compacted topics.
func (t Topic) checkSetting() string {
	if t.compacts() {
		return CleanerBackoff
	}
	return RetentionCheck
}

func (t Topic) checkInterval() int64 { return t.Value(t.checkSetting()) }

// mayExpireActive reports whether a check can find that the active segment is due, too.
func (t Topic) mayExpireActive() bool {
	pause := t.timeFor(t.Value(RecordSize))
	return !t.idle() && (pause > t.limit(RetentionMs) || t.limit(RetentionBytes) == 0)
}

// segmentFill estimates the bytes in a closed segment.
func (t Topic) segmentFill() int64 {
	size := t.Value(RecordSize)
	if t.timeFor(size) > t.limit(RetentionMs)+t.checkInterval() { // it expires between two writes
		return size
	}
	inTime := t.bytesIn(min(t.limit(SegmentMs), t.limit(MaxLag)))/size + 1
	return min(inTime, t.Value(SegmentBytes)/size) * size
}

// segmentSpan estimates the time from one segment to the next, with the check that follows.
func (t Topic) segmentSpan() int64 {
	if t.idle() {
		return t.checkInterval()
	}
	return t.timeFor(t.segmentFill()) + t.checkInterval()
}

// retentionSpan estimates how long retention keeps a record. It is at least endless if for ever.
func (t Topic) retentionSpan() int64 {
	kept := t.limit(RetentionMs)
	if bytes := t.limit(RetentionBytes); bytes != endless {
		kept = min(kept, t.timeFor(bytes))
	}
	return kept + t.segmentSpan()
}

// keptLive is the live data, as far as retention leaves it.
func (t Topic) keptLive() int64 {
	if span := t.retentionSpan(); span < endless {
		return min(t.Value(LiveData), t.bytesIn(span))
	}
	return t.Value(LiveData)
}

// cleaningSpan estimates how long a record waits for the cleaner.
func (t Topic) cleaningSpan() int64 {
	ratio := t.Value(DirtyRatio)
	wait := t.limit(MaxLag)
	if ratio < million {
		wait = min(wait, t.timeFor(mulDiv(t.keptLive(), ratio, million-ratio)))
	}
	if t.idle() || ratio == million && wait == endless { // a short run shows that it never comes
		wait = 0
	}
	return wait + t.delay(MinLag) + t.segmentSpan()
}
