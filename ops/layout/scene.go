package layout

import (
	"fmt"
	"slices"
)

// scene plays a failure in the sandbox so that it has the outcome that the table gives.
type scene struct {
	*script
	failure *Failure
	// index is the harmed partition's place in the first topic, and harm what happens to it.
	index int
	harm  Outcome
	// stopsGroups is set if the failure harms the scene's partition of __consumer_offsets.
	stopsGroups bool
}

// failureLink opens the sandbox some seconds after a failure has hit a partition.
func (r *Result) failureLink(lesson string, first partitionRef, failure int) string {
	reduced, acks := r.forFailure(first, failure), r.Acks
	if r.Layout.Topics[first.topic].coordinated() {
		acks = "all"
	}
	harmTo := func(ref partitionRef) Outcome {
		return r.partitionOutcome(ref.topic, r.Layout.partition(ref), failure)
	}
	l := reduced.layout()
	s := scene{script: newScript(l), failure: &r.Failures[failure], harm: harmTo(first),
		stopsGroups: len(reduced.offsets) > 0 && harmTo(reduced.offsets[0])&ConsumersStop != 0}
	s.index = slices.IndexFunc(l.Topics[0].Partitions, func(p Partition) bool {
		return p.Number == r.Layout.partition(first).Number
	})
	s.prepare(acks)
	if s.failure.Type == RollingRestart && !s.failure.NoQuorum &&
		r.Outcomes[first.topic][failure] == 0 && l.fullyReplicated() {
		s.add("rolling-restart async")
		return s.link(lesson, r.Layout, "8s")
	}
	s.fail()
	return s.link(lesson, r.Layout, "16s")
}

func (s *scene) loses() bool { return s.harm&RecordsLost != 0 }

// hingesOnLastWrite reports whether the harm depends on which record is the partition's last. The
// background traffic then starts only with the failure.
func (s *scene) hingesOnLastWrite() bool { return s.harm&(RecordsLost|ConsumersStall) != 0 }

// prepare brings the cluster into the state that the layout has.
func (s *scene) prepare(acks string) {
	if len(s.partition().ELR) > 0 { // it decides, if other partitions suggest otherwise
		s.noELR = false
	}
	s.startSandbox(acks)
	if !s.hingesOnLastWrite() {
		s.startTraffic()
	}
	s.warmUp()
	s.degrade(s.failing(), func(p *Partition) {
		if s.loses() && p == s.partition() { // for the replicas that will miss it
			s.send()
		}
	})
}

func (s *scene) fail() {
	failing, rolling := s.failing(), s.failure.Type == RollingRestart
	release := s.lastWrite(failing)
	if s.failure.NoQuorum && !rolling {
		s.add("quorum down")
	}
	switch {
	case rolling:
		s.each("stop %s", failing)
	case s.loses():
		s.each(powerLoss, failing)
	case s.failure.Type == ZoneLoss && len(failing) > 0 && s.layout.hasRacks():
		s.add("zone %s down", s.layout.broker(failing[0]).Rack)
	default:
		s.each("kill %s", failing)
	}
	release()
	if s.failure.NoQuorum && rolling { // the table judges a restart with the quorum intact
		s.add("quorum down")
	}
	if s.stopsGroups && (!rolling || len(without(failing, s.offsets().ISR)) == 0) {
		// A consumer that has its partitions reads on without a coordinator.
		s.wait("12s")
		s.add("restart reader-1")
	}
	// A loss shows only under a new leader, which may need the controllers or the brokers back.
	leaderless := !s.hasSuccessor(failing)
	if !s.loses() || !leaderless && !s.failure.NoQuorum {
		return
	}
	s.wait("16s")
	if s.failure.NoQuorum {
		s.add("quorum up")
	}
	if leaderless {
		s.each("start %s", failing)
	}
}

// hasSuccessor reports whether a replica that survives may lead the harmed partition.
func (s *scene) hasSuccessor(failing []int) bool {
	p := s.partition()
	return slices.ContainsFunc(without(p.Replicas, failing), func(id int) bool {
		state := s.layout.stateOf(p, id)
		return state != down && (state != lagging || s.layout.Topics[0].Unclean)
	})
}

// offsets is the partition of __consumer_offsets, if the scene has one.
func (s *scene) offsets() *Partition {
	return &s.layout.Topics[len(s.layout.Topics)-1].Partitions[0]
}

func (s *scene) partition() *Partition { return &s.layout.Topics[0].Partitions[s.index] }

// failing lists the brokers that go down. Of a rolling restart, it is the turn that does the harm.
func (s *scene) failing() []int {
	if s.failure.Type != RollingRestart {
		return s.layout.brokerIDs(func(b Broker) bool {
			return !b.Down && slices.Contains(s.failure.Brokers, b.ID)
		})
	}
	p := s.partition()
	if s.harm == 0 {
		p = s.offsets()
	}
	return without([]int{p.Leader}, []int{noLeader})
}

// lastWrite sends the record that the failure will lose, or leave above the high watermark, and
// starts the traffic after it. It returns the way to heal the links that it cuts.
func (s *scene) lastWrite(failing []int) (release func()) {
	release = func() {}
	switch {
	case !s.hingesOnLastWrite():
		return release
	case s.loses():
		release = s.holdBack(s.partition(), failing)
		s.send()
	default:
		// This ends with the acknowledgement, before the followers learn the new high watermark.
		s.add("produce app %s", s.record())
		if s.failure.Type == RollingRestart { // or they would learn it during the shutdown
			release = s.holdBack(s.partition(), failing)
		}
	}
	s.startTraffic()
	return release
}

func (s *scene) send() {
	s.add("send app %s brief", s.record())
	s.wait("3s")
}

// record is the arguments of a command that writes to the harmed partition.
func (s *scene) record() string {
	return fmt.Sprintf("%s partition=%d key=last value=write count=1", s.layout.Topics[0].Name,
		s.index)
}
