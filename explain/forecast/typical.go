package forecast

import "cmp"

// simulation holds the typical ranges at one steady rate.
type simulation struct {
	Topic
	workload  string
	answers   map[Kind]Answer
	scale     int64
	coarsened bool
}

// The messages a day to one partition that stand in for a rate that was not given.
const (
	quietMessages = day / second
	busyMessages  = 1000 * quietMessages
)

// with returns the topic with another value in one field.
func (t Topic) with(name string, n int64) Topic {
	t.put(name, n)
	return t
}

// steady converts the topic's messages to the Rate of one partition, which is what a run reads.
func (t Topic) steady() Topic {
	if !t.Has(Messages) {
		return t
	}
	bytes := mulDiv(t.Value(Messages), t.Value(RecordSize), 1)
	return t.with(Rate, divUp(bytes, t.Value(Partitions)))
}

// simulations play the reader's rate, or else a quiet and a busy topic.
func (t Topic) simulations() ([]simulation, error) {
	r := t.resolution()
	if t.rateField != "" {
		if err := t.steady().checkRate(); err != nil {
			return nil, err
		}
		return []simulation{t.steady().simulate("given", r)}, nil
	}
	var list []simulation
	add := func(workload string, messages int64) {
		// A rate that the reader never gave is no reason to refuse the guarantees.
		if assumed := t.with(Rate, messages*t.Value(RecordSize)); assumed.checkRate() == nil {
			list = append(list, assumed.simulate(workload, r))
		}
	}
	add("quiet", quietMessages)
	add("busy", busyMessages)
	return list, nil
}

func (t Topic) simulate(workload string, r resolution) simulation {
	s := simulation{Topic: t, workload: workload, scale: 1}
	if t.cleanerOff() != "" { // nothing happens to the log
		return s
	}
	m := measure(t, r)
	s.answers = map[Kind]Answer{RecordAge: t.recordAge(m.age),
		PartitionSize: t.partitionSize(m.size)}
	if t.compacts() {
		s.answers[ValueGone] = t.deleted(ValueGone, m.value, m.value.value)
		s.answers[TombstoneGone] = t.deleted(TombstoneGone, m.tombstone, m.tombstone.tombstone)
	}
	for _, o := range []observation{m.age, m.value, m.tombstone} {
		s.scale = max(s.scale, divUp(o.plan.unit, t.Value(RecordSize)))
		s.coarsened = s.coarsened || o.plan.unit > t.segmentFill()
	}
	return s
}

// toleranceSteps is the error of scaling, in simulated records.
const toleranceSteps = 3

// newAnswer begins an answer with a measured time.
func (t Topic) newAnswer(kind Kind, o observation, m measured) Answer {
	a := t.blank(kind)
	a.Min, a.Max, a.Never = m.min, m.max, m.never
	if o.plan.unit > t.Value(RecordSize) {
		a.Tolerance = t.timeFor(toleranceSteps * o.plan.unit)
	}
	if t.compacts() {
		a.Tolerance += t.Value(CleanerBackoff)
	}
	if m.never {
		a.Min, a.Max, a.Tolerance = 0, 0, 0
	}
	return a
}

// overhangs reports whether a value exceeds a limit by more than a tenth.
func overhangs(value, limit int64) bool { return value-limit > limit/10 }

func (t Topic) recordAge(o observation) Answer {
	if t.retentionSpan() >= endless {
		a := t.newAnswer(RecordAge, o, measured{never: true})
		a.Setting = RetentionMs
		if t.Policy() == Compact {
			a.Setting = CleanupPolicy
		}
		return a
	}
	a := t.newAnswer(RecordAge, o, o.age)
	if !t.compacts() && t.limit(RetentionBytes) == endless { // each segment keeps its real times
		a.Tolerance = min(a.Tolerance, toleranceSteps*t.segmentSpan())
	}
	a.Setting = o.age.removedBy
	if a.Never || o.age.waitedFor == CleanupPolicy ||
		a.Setting == RetentionMs && overhangs(a.Max, a.Limit) {
		a.Setting = o.age.waitedFor
	}
	return a
}

func (t Topic) partitionSize(o observation) Answer {
	size := o.size
	cleaned := t.compacts() && o.value.removedBy == ""
	size.never = o.age.never && (!t.compacts() || o.value.never)
	a := t.newAnswer(PartitionSize, o, size)
	a.Tolerance = t.bytesIn(a.Tolerance)
	switch {
	case cleaned:
		a.Setting = o.value.waitedFor
	case a.Never:
		a.Setting = RetentionBytes
	case o.age.removedBy == RetentionMs && overhangs(o.age.max, t.Value(RetentionMs)),
		o.age.removedBy == RetentionBytes && overhangs(a.Max, a.Limit):
		a.Setting = o.age.waitedFor
	default:
		a.Setting = cmp.Or(o.age.removedBy, o.value.removedBy)
	}
	return a
}

func (t Topic) deleted(kind Kind, o observation, m measured) Answer {
	a := t.newAnswer(kind, o, m)
	a.Setting = cmp.Or(m.removedBy, m.waitedFor)
	if kind == TombstoneGone && a.Min > a.Limit && a.Min-a.Tolerance <= a.Limit {
		a.Min = a.Limit // a margin that may come from scaling must not count as safe
	}
	return a
}

// keepWithin moves the ends of a measured time into its guarantee, as far as the tolerance allows.
func (a *Answer) keepWithin(g guarantee) {
	if a.Never || a.Unit != Milliseconds {
		return
	}
	if a.Max-a.Tolerance <= g.most {
		a.Min, a.Max = min(a.Min, g.most), min(a.Max, g.most)
	}
	if a.Min+a.Tolerance >= g.least {
		a.Min, a.Max = max(a.Min, g.least), max(a.Max, g.least)
	}
}
