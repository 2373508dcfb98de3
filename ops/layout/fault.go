package layout

import (
	"cmp"
	"slices"
)

// cellFaults is why a cell of the table fails. Each fault would do harm without the others.
type cellFaults struct {
	quorum *quorumFault
	// partitions has at most one of the row's first topic, and then one of __consumer_offsets.
	partitions []*partitionFault
}

// partitionFault is the partition of a topic that the failures of a column harm most.
type partitionFault struct {
	partitionRef
	failure int
	outcome Outcome
	// others counts the topic's further partitions that they harm.
	others int
	// cure is nil if none was found.
	cure *change
}

// diagnosis simulates partitions with the quorum intact. It keeps the first error.
type diagnosis struct {
	*Result
	err error
}

func (r *Result) findFaults() error {
	d := &diagnosis{Result: r}
	r.faults = make([][]cellFaults, len(r.rows))
	for _, c := range r.columns {
		var quorum *quorumFault
		lost := slices.IndexFunc(c.failures, func(f int) bool { return r.Failures[f].NoQuorum })
		if lost >= 0 {
			quorum = r.cureQuorum(c.failures[lost])
		}
		offsets := d.fault(r.offsets, c)
		for i, topics := range r.rows {
			r.faults[i] = append(r.faults[i], d.cell(topics[0], c, quorum, offsets))
		}
	}
	return d.err
}

func (d *diagnosis) cell(topic int, c column, quorum *quorumFault,
	offsets *partitionFault) (faults cellFaults) {
	t := &d.Layout.Topics[topic]
	if t.Assumed || d.union([]int{topic}, c.failures) == 0 {
		return faults
	}
	faults.quorum = quorum
	if topic != d.offsets {
		faults.partitions = append(faults.partitions, d.fault(topic, c))
	}
	stopsGroups := offsets != nil && offsets.outcome&ConsumersStop != 0
	if topic == d.offsets || stopsGroups && !t.coordinated() {
		faults.partitions = append(faults.partitions, offsets)
	}
	faults.partitions = without(faults.partitions, []*partitionFault{nil})
	return faults
}

// fault returns nil if the column's failures harm no partition of the topic, or it is assumed.
func (d *diagnosis) fault(topic int, c column) (worst *partitionFault) {
	if d.Layout.Topics[topic].Assumed {
		return nil
	}
	harmed := 0
	var touching []int
	for _, ref := range d.Layout.partitionsOf(topic) {
		p := d.Layout.partition(ref)
		var all Outcome
		touching = d.touching(touching[:0], p.Replicas)
		for _, f := range touching {
			if !c.covers(f) {
				continue
			}
			outcome := d.outcome(d.Result, topic, p, &d.Failures[f])
			all |= outcome
			// Among equals, the column's own failures explain it better than what fails already.
			explainsBetter := worst != nil && outcome == worst.outcome && worst.failure == 0 &&
				f != 0
			if outcome != 0 && (worst == nil || outcome > worst.outcome || explainsBetter) {
				worst = &partitionFault{partitionRef: ref, failure: f, outcome: outcome}
			}
		}
		if all != 0 {
			harmed++
		}
	}
	if worst != nil {
		worst.others, worst.cure = harmed-1, d.smallestCure(worst.partitionRef, c)
	}
	return worst
}

// covers reports whether a column's cells show a failure. They all show what fails already.
func (c column) covers(failure int) bool {
	_, found := slices.BinarySearch(c.failures, failure)
	return found || failure == 0
}

// outcome is what a failure does to a partition of the result or of a changed copy of it.
func (d *diagnosis) outcome(in *Result, topic int, p *Partition, f *Failure) Outcome {
	k := in.kindOf(topic, p, f)
	k.noQuorum = false
	outcome, err := d.outcomeOf(k)
	d.err = cmp.Or(d.err, err)
	return outcome
}
