package layout

import (
	"slices"
	"strconv"

	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/trace"
)

// consumersMax leaves the sandbox room for consumers that the user adds.
const consumersMax = 4

// startSandbox builds the layout with a producer, and with consumers for its first topics.
func (s *script) startSandbox(acks string) {
	l := s.layout
	s.create("300ms")
	if l.topicIndex(metadata.ConsumerOffsets) == 0 { // a group needs something to read
		s.add("topic orders replicas=%d", min(3, len(l.Brokers)))
	}
	s.add("producer app acks=%s", acks)
	for i, topic := range s.written() {
		if i < consumersMax {
			s.add("consumer reader-%d %s group=group-%[1]d auto.offset.reset=earliest", i+1, topic)
		}
	}
}

// written lists the topics that the sandbox's producer writes to.
func (s *script) written() (topics []string) {
	for _, t := range s.layout.Topics {
		if t.Name != metadata.ConsumerOffsets {
			topics = append(topics, t.Name)
		}
	}
	if len(topics) == 0 {
		return []string{"orders"}
	}
	return topics
}

func (s *script) startTraffic() {
	topics := s.written()
	for _, topic := range topics {
		s.add("traffic app %s every=%ds", topic, len(topics))
	}
}

// warmUp ends the setup, and lets the clients start.
func (s *script) warmUp() {
	s.setup = len(s.entries) - 1 // with no action, the caption would describe the lesson's cluster
	s.wait("6s")
}

// sandboxLink opens a reduced layout as it is.
func (r *Result) sandboxLink(lesson string, reduced *Layout) string {
	s := newScript(reduced)
	s.startSandbox(r.Acks)
	s.startTraffic()
	s.warmUp()
	s.degrade(nil, func(*Partition) {})
	return s.link(lesson, r.Layout, "1s")
}

// link is the fragment of an address that replays the script in a lesson whose clock runs. The
// lesson then runs on for a time.
func (s *script) link(lesson string, from *Layout, runFor string) string {
	l := link.To(lesson).With("j", trace.Journal{Lesson: lesson, Lines: s.entries}.Link()).
		With("own", strconv.Itoa(s.setup)).With("v", strconv.Itoa(migrate.Version)).
		With("at", "~"+runFor)
	if total := from.applicationPartitions(); s.layout.applicationPartitions() < total {
		l = l.With("partitions", strconv.Itoa(total))
	}
	return l.String()
}

func (l *Layout) applicationPartitions() (n int) {
	for _, t := range l.Topics {
		if !t.coordinated() {
			n += len(t.Partitions)
		}
	}
	return n
}

// worstPartitions are those of a topic that a failure harms most.
func (r *Result) worstPartitions(topic, failure int) (worst []partitionRef, outcome Outcome) {
	for _, ref := range r.Layout.partitionsOf(topic) {
		o := r.partitionOutcome(topic, r.Layout.partition(ref), failure)
		if o > outcome {
			worst, outcome = nil, o
		}
		if o == outcome {
			worst = append(worst, ref)
		}
	}
	return worst, outcome
}

// worstPartition is one that a failure harms most, if possible by taking its leader.
func (r *Result) worstPartition(topic, failure int) partitionRef {
	worst, _ := r.worstPartitions(topic, failure)
	return worst[max(0, slices.IndexFunc(worst, func(ref partitionRef) bool {
		return slices.Contains(r.Failures[failure].Brokers, r.Layout.partition(ref).Leader)
	}))]
}

// forFailure keeps a partition, the one of __consumer_offsets that a failure harms most, and a few
// more of the topic, first those that suffer something else.
func (r *Result) forFailure(first partitionRef, failure int) *reduction {
	l, f, topic := r.Layout, &r.Failures[failure], first.topic
	reduced := newReduction(l)
	reduced.take(&reduced.chosen, first, line.BrokersMax)
	if !slices.ContainsFunc(f.Brokers, func(id int) bool { return reduced.brokers[id] }) &&
		len(f.Brokers) > 0 {
		reduced.brokers[f.Brokers[0]] = true
	}
	if topic == r.offsets {
		reduced.offsets = reduced.chosen
		return reduced
	}
	offsets, _ := r.worstPartitions(r.offsets, failure)
	reduced.take(&reduced.offsets, reduced.cheapest(offsets), line.BrokersMax)
	missing := r.Outcomes[topic][failure] & (WritesStop | ConsumersStop) &^
		r.partitionOutcome(topic, l.partition(first), failure)
	for _, ref := range l.partitionsOf(topic) {
		if missing == 0 {
			break
		}
		if outcome := r.partitionOutcome(topic, l.partition(ref), failure); outcome&missing != 0 {
			missing &^= outcome
			reduced.take(&reduced.chosen, ref, line.BrokersMax)
		}
	}
	for _, ref := range l.partitionsOf(topic) {
		if len(reduced.chosen) < 3 {
			reduced.take(&reduced.chosen, ref, 0)
		}
	}
	return reduced
}

func (l *Layout) fullyReplicated() bool {
	return !slices.ContainsFunc(l.Brokers, func(b Broker) bool { return b.Down }) &&
		!l.anyPartition(func(p Partition) bool { return len(p.ISR) < len(p.Replicas) })
}
