package layout

import (
	"slices"

	"highwater/core/metadata"
)

// Outcome is the set of things that a failure does to a topic; 0 means that the topic survives.
// A larger value is worse.
type Outcome uint8

// What can go wrong.
const (
	// ConsumersStall means that a new leader cannot raise its high watermark to the acknowledged
	// records. It comes only with WritesStop.
	ConsumersStall Outcome = 1 << iota
	// SomeGroupsStop means that some partitions of __consumer_offsets take no commits.
	SomeGroupsStop
	ConsumersStop
	WritesStop
	RecordsLost
)

// FailureType is a family of failures.
type FailureType int

// NoFailure stands for the layout as it is.
const (
	NoFailure FailureType = iota
	BrokerLoss
	ZoneLoss
	RollingRestart
)

// Failure is one thing that happens to the cluster.
type Failure struct {
	Type FailureType
	// Brokers are those that are lost, sorted. Zone is their rack in a ZoneLoss.
	Brokers []int
	Zone    string
	// NoQuorum is set if no majority of the controllers is left.
	NoQuorum bool
}

// Result is the outcome of every failure for every topic.
type Result struct {
	Layout *Layout
	Acks   string
	// Failures are sorted by type, and start with NoFailure.
	Failures []Failure
	// Outcomes are indexed by topic, then by failure.
	Outcomes [][]Outcome

	offsets   int           // the index of __consumer_offsets among the topics
	byBroker  map[int][]int // the failures that lose a broker
	simulated map[kind]Outcome
	cases     int // how many kinds the layout has; cures add more to simulated

	// columns and rows are the folded table, and faults what is wrong in each of its cells.
	columns []column
	rows    [][]int
	faults  [][]cellFaults
}

// Check simulates the failures, and cures for those that do harm. acks is that of the producers:
// all, 1 or 0.
func Check(l *Layout, acks string) (*Result, error) {
	r, err := simulateFailures(l, acks, map[kind]Outcome{})
	if err != nil {
		return nil, err
	}
	r.columns = r.foldColumns()
	r.rows = r.foldRows()
	return r, r.findFaults()
}

// simulateFailures fills in the outcomes. It takes those that are known from simulated, and adds
// the others.
func simulateFailures(l *Layout, acks string, simulated map[kind]Outcome) (*Result, error) {
	if acks == "-1" {
		acks = "all"
	}
	if acks != "all" && acks != "1" && acks != "0" {
		return nil, refuse("layout.acks-invalid", "text", excerpt(acks))
	}
	r := &Result{Layout: l, Acks: acks, offsets: l.topicIndex(metadata.ConsumerOffsets),
		simulated: simulated}
	r.listFailures()
	var kinds []kind
	seen := map[kind]bool{}
	for topic := range l.Topics {
		r.eachKind(topic, func(_ int, k kind) {
			if !seen[k] {
				seen[k], kinds = true, append(kinds, k)
			}
		})
		if len(kinds) > kindsMax {
			return nil, refuse("layout.limit-kinds", "most", kindsMax)
		}
	}
	r.cases = len(kinds)
	for _, k := range kinds {
		if _, err := r.outcomeOf(k); err != nil {
			return nil, err
		}
	}
	groups := r.groupOutcomes()
	for topic := range l.Topics {
		r.Outcomes = append(r.Outcomes, r.topicOutcomes(topic, groups))
	}
	return r, nil
}

// outcomeOf simulates a kind, unless that has been done.
func (r *Result) outcomeOf(k kind) (Outcome, error) {
	outcome, known := r.simulated[k]
	if known {
		return outcome, nil
	}
	outcome, err := simulate(k)
	r.simulated[k] = outcome
	return outcome, err
}

// harmful lists the failures that harm a topic of the input, or the quorum.
func (r *Result) harmful() []int {
	given := r.Layout.givenTopics()
	return slices.DeleteFunc(indexes(len(r.Failures)), func(f int) bool {
		return !r.Failures[f].NoQuorum && r.union(given, []int{f}) == 0
	})
}

func (r *Result) listFailures() {
	l := r.Layout
	r.Failures, r.byBroker = []Failure{{Type: NoFailure}}, map[int][]int{}
	for _, b := range l.Brokers {
		r.Failures = append(r.Failures, Failure{Type: BrokerLoss, Brokers: []int{b.ID}})
	}
	_, members := l.racks()
	for _, name := range l.zones() {
		r.Failures = append(r.Failures, Failure{Type: ZoneLoss, Brokers: members[name], Zone: name})
	}
	// A node hands over its partitions before its controller stops, so a restart needs no quorum
	// that the cluster does not have now.
	r.Failures = append(r.Failures, Failure{Type: RollingRestart})
	for i, f := range r.Failures {
		r.Failures[i].NoQuorum = losesQuorum(l.Controllers, &f)
		for _, id := range f.Brokers {
			r.byBroker[id] = append(r.byBroker[id], i)
		}
	}
}

// touching appends NoFailure and the failures that touch one of some brokers to an empty list, in
// order. The others leave a partition on those brokers as it is.
func (r *Result) touching(list, brokers []int) []int {
	list = append(list, 0, len(r.Failures)-1)
	for _, id := range brokers {
		list = append(list, r.byBroker[id]...)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// eachKind visits each partition of a topic under the failures that touch it.
func (r *Result) eachKind(topic int, visit func(failure int, k kind)) {
	var touching []int
	for i := range r.Layout.Topics[topic].Partitions {
		p := &r.Layout.Topics[topic].Partitions[i]
		touching = r.touching(touching[:0], p.Replicas)
		for _, f := range touching {
			visit(f, r.kindOf(topic, p, &r.Failures[f]))
		}
	}
}

// groupOutcomes says for each failure whether no consumer group stops, some do or all do. A group
// depends on one partition of __consumer_offsets, which its name decides.
func (r *Result) groupOutcomes() []Outcome {
	stopped, stoppedAlready := make([]int, len(r.Failures)), false
	r.eachKind(r.offsets, func(failure int, k kind) {
		stops := r.simulated[k]&ConsumersStop != 0
		if failure == 0 {
			stoppedAlready = stops
		}
		if stops && (failure == 0 || !stoppedAlready) {
			stopped[failure]++
		}
	})
	outcomes := make([]Outcome, len(r.Failures))
	for f, count := range stopped {
		if f > 0 {
			count += stopped[0]
		}
		if count == len(r.Layout.Topics[r.offsets].Partitions) {
			outcomes[f] = ConsumersStop
		} else if count > 0 {
			outcomes[f] = SomeGroupsStop
		}
	}
	return outcomes
}

func (r *Result) topicOutcomes(topic int, groups []Outcome) []Outcome {
	outcomes := make([]Outcome, len(r.Failures))
	r.eachKind(topic, func(failure int, k kind) { outcomes[failure] |= r.simulated[k] })
	asItIs := outcomes[0]
	coordinated := r.Layout.Topics[topic].coordinated()
	// What an assumed __consumer_offsets suffers stays in its own row.
	needsGroups := topic == r.offsets || !coordinated && !r.Layout.Topics[r.offsets].Assumed
	for f, outcome := range outcomes {
		outcome |= asItIs
		if coordinated { // no consumer reads it
			outcome &^= ConsumersStop | ConsumersStall
		}
		if outcome&ConsumersStop == 0 && needsGroups {
			outcome |= groups[f]
		}
		if outcome&ConsumersStop != 0 {
			outcome &^= ConsumersStall
		}
		outcomes[f] = outcome
	}
	return outcomes
}

// partitionOutcome is what a failure does to one partition, given that all others work.
func (r *Result) partitionOutcome(topic int, p *Partition, failure int) Outcome {
	return r.simulated[r.kindOf(topic, p, &r.Failures[0])] |
		r.simulated[r.kindOf(topic, p, &r.Failures[failure])]
}
