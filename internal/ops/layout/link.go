package layout

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/line"
	"highwater/core/metadata"
	"highwater/core/trace"
)

// consumersMax leaves the sandbox room for consumers that the user adds.
const consumersMax = 4

// startSandbox builds a layout with a producer for all its topics, and consumers for the first.
func startSandbox(l *Layout, acks string) *script {
	s := newScript(l)
	s.create("300ms")
	if l.topicIndex(metadata.ConsumerOffsets) == 0 { // a group needs something to read
		s.add("topic orders replicas=%d", min(3, len(l.Brokers)))
	}
	s.add("producer app acks=%s", acks)
	var topics []string
	for _, t := range l.Topics {
		if t.Name != metadata.ConsumerOffsets {
			topics = append(topics, t.Name)
		}
	}
	if len(topics) == 0 {
		topics = []string{"orders"}
	}
	for i, topic := range topics {
		if i < consumersMax {
			s.add("consumer reader-%d %s group=group-%[1]d auto.offset.reset=earliest", i+1, topic)
		}
		s.add("traffic app %s every=%ds", topic, len(topics))
	}
	s.setup = len(s.entries) - 1 // with no action, the caption would describe the lesson's cluster
	s.wait("6s")
	s.degrade(func() {})
	return s
}

// link is the fragment of an address that replays the script in a lesson whose clock runs. The
// lesson then runs on for a time.
func (s *script) link(lesson string, from *Layout, runFor string) string {
	link := "#lesson=" + lesson + "&j=" + trace.Journal{Lesson: lesson, Lines: s.entries}.Link() +
		"&own=" + strconv.Itoa(s.setup) + "&at=~" + runFor
	var ids []string
	renumbered := false
	for i, b := range s.layout.Brokers {
		ids, renumbered = append(ids, strconv.Itoa(b.ID)), renumbered || b.ID != i+1
	}
	if renumbered {
		link += "&brokers=" + strings.Join(ids, ",")
	}
	if total := from.applicationPartitions(); s.layout.applicationPartitions() < total {
		link += fmt.Sprint("&partitions=", total)
	}
	return link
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

// forFailure keeps a partition, the one of __consumer_offsets that a failure harms most, and up to
// two more of the topic.
func (r *Result) forFailure(first partitionRef, failure int) *reduction {
	l, f, topic := r.Layout, &r.Failures[failure], first.topic
	reduced := newReduction(l)
	if topic == r.offsets {
		reduced.take(&reduced.offsets, first, line.BrokersMax)
	} else {
		reduced.take(&reduced.chosen, first, line.BrokersMax)
	}
	if !slices.ContainsFunc(f.Brokers, func(id int) bool { return reduced.brokers[id] }) &&
		len(f.Brokers) > 0 {
		reduced.brokers[f.Brokers[0]] = true
	}
	if topic == r.offsets {
		return reduced
	}
	offsets, _ := r.worstPartitions(r.offsets, failure)
	reduced.take(&reduced.offsets, reduced.cheapest(offsets), line.BrokersMax)
	for _, ref := range l.partitionsOf(topic) {
		if len(reduced.chosen) < 3 {
			reduced.take(&reduced.chosen, ref, 0)
		}
	}
	return reduced
}

// failureLink opens the sandbox some seconds after a failure has hit a partition.
func (r *Result) failureLink(lesson string, first partitionRef, failure int) string {
	topic := first.topic
	f, l, acks := &r.Failures[failure], r.forFailure(first, failure).layout(), r.Acks
	if r.Layout.Topics[topic].coordinated() {
		acks = "all"
	}
	s, p := startSandbox(l, acks), &l.Topics[0].Partitions[0]
	loses := r.Outcomes[topic][failure]&RecordsLost != 0
	failing := l.brokerIDs(func(b Broker) bool {
		return !b.Down && slices.Contains(f.Brokers, b.ID)
	})
	if f.NoQuorum {
		s.add("quorum down")
	}
	switch {
	case f.Type == RollingRestart && !f.NoQuorum && r.Outcomes[topic][failure] == 0 &&
		l.fullyReplicated():
		s.add("rolling-restart async")
		return s.link(lesson, r.Layout, "8s")
	case f.Type == RollingRestart: // only the turn that does the harm
		if _, own := r.worstPartitions(topic, failure); own == 0 {
			p = &l.Topics[len(l.Topics)-1].Partitions[0] // of __consumer_offsets
		}
		if p.Leader != noLeader {
			release := s.lastWrite([]int{p.Leader}, loses)
			s.add("stop %s", s.node(p.Leader))
			release()
		}
	case loses:
		s.lastWrite(failing, true)()
		s.each(powerLoss, failing)
		if !f.NoQuorum && len(without(p.ISR, failing)) == 0 {
			// The loss shows only when a broker returns without the record.
			s.wait("16s")
			s.each("start %s", failing)
		}
	case f.Type == ZoneLoss && len(failing) > 0 && l.hasRacks():
		s.add("zone %s down", l.broker(failing[0]).Rack)
	default:
		s.each("kill %s", failing)
	}
	return s.link(lesson, r.Layout, "16s")
}

// lastWrite sends the record that a failure of the first partition's leader will lose.
func (s *script) lastWrite(failing []int, loses bool) (release func()) {
	t := &s.layout.Topics[0]
	if !loses || t.Name == metadata.ConsumerOffsets {
		return func() {}
	}
	release = s.holdBack(&t.Partitions[0], failing)
	s.add("send app %s brief partition=0 key=last count=1", t.Name)
	s.wait("3s")
	return release
}

func (l *Layout) fullyReplicated() bool {
	return !slices.ContainsFunc(l.Brokers, func(b Broker) bool { return b.Down }) &&
		!l.anyPartition(func(p Partition) bool { return len(p.ISR) < len(p.Replicas) })
}
