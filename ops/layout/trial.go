package layout

import (
	"fmt"
	"slices"

	"highwater/core/metadata"
	"highwater/sim/trace"
	"highwater/sim/world"
)

const trialTopic = "data"

// trial simulates one kind of partition through its failure. It keeps the first error.
type trial struct {
	kind
	player *trace.Player
	// observe says what does not work while the brokers are down.
	observe func(*trial, *script) Outcome
	groups  int
	err     error
}

// simulate returns what happens to a partition of the kind, given that all others work.
func simulate(k kind) (Outcome, error) {
	s := newScript(k.layout(trialTopic, metadata.ConsumerOffsets))
	s.create("1ms")
	s.add("consumer reader %s group=group auto.offset.reset=earliest enable.auto.commit=false",
		trialTopic)
	outcome, err := runTrial(k, s, (*trial).stalls)
	if err != nil || !k.offsets {
		return outcome, err
	}
	// The trial above wrote to it as a producer. This one has a group commit to it.
	s = newScript(k.layout(metadata.ConsumerOffsets, trialTopic))
	s.create("1ms")
	group, err := runTrial(k, s, (*trial).probeCommit)
	if k.noQuorum && outcome&WritesStop != 0 {
		// Kafka's coordinator waits for the whole ISR, a dead follower included. The simulated one
		// does not wait for replication.
		group |= ConsumersStop
	}
	return outcome&^(ConsumersStop|ConsumersStall) | group&ConsumersStop, err
}

func runTrial(k kind, s *script, observe func(*trial, *script) Outcome) (outcome Outcome,
	err error) {
	t := trial{kind: k, player: trace.NewPlayer(trace.Empty(trace.Journal{}), 0), observe: observe}
	s.add("producer app acks=%s", k.acks)
	// Each replica that leaves the ISR misses a later write than the one before it.
	s.degrade(nil, func(*Partition) { s.write("app", trialTopic) })
	s.write("app", trialTopic)
	if k.acks == "all" && k.inSyncCount() >= k.minISR {
		// This ends with the acknowledgement, before the followers learn the new high watermark.
		s.add("produce app %s count=1", trialTopic)
	}
	t.play(s)
	if t.err != nil {
		return 0, t.err
	}
	var lost []int
	for i, r := range k.replicas[:k.count] {
		if r.lost {
			lost = append(lost, i+1)
		}
	}
	if k.rolling {
		for _, id := range lost {
			outcome |= t.fail(s, []int{id}, "stop %s")
		}
	} else {
		outcome = t.fail(s, lost, powerLoss)
	}
	if t.world().Outcome().Lost > 0 {
		outcome |= RecordsLost
	}
	return outcome, t.err
}

// fail takes brokers down at the worst moment, observes the clients, and brings the brokers back.
func (t *trial) fail(s *script, brokers []int, command string) Outcome {
	p := s.layout.Topics[0].Partitions[0]
	if now := t.partition(s.layout.Topics[0].Name); now != nil { // a restart moves the leader
		p.Leader, p.ISR = int(now.Leader), ids(t.world(), now.ISR)
	}
	release := s.holdBack(&p, brokers)
	s.write("app", trialTopic)
	if t.noQuorum {
		s.add("quorum down")
	}
	s.each(command, brokers)
	release()
	s.wait("15s") // longer than broker.session.timeout.ms
	outcome := t.observe(t, s)
	if t.noQuorum {
		s.add("quorum up")
	}
	s.each("start %s", brokers)
	s.wait("15s")
	t.play(s)
	return outcome
}

// stalls sends one more record, and reads from the world's outcome who is still waiting.
func (t *trial) stalls(s *script) (outcome Outcome) {
	s.write("app", trialTopic)
	s.wait("4s") // the shortest wait that counts as a stall
	t.play(s)
	o := t.world().Outcome()
	if o.Writes.Open {
		outcome |= WritesStop
	}
	switch {
	case o.Writes.Open && o.Unreadable.Records > 0: // for a consumer that has not read them yet
		outcome |= ConsumersStall
	case o.Reads.Open:
		outcome |= ConsumersStop
	}
	return outcome
}

// probeCommit starts a consumer group, which must join, read and commit. The world's outcome cannot
// tell that: a group that reads without committing does not stall.
func (t *trial) probeCommit(s *script) Outcome {
	t.groups++
	group := fmt.Sprint("group", t.groups)
	s.add("consumer %s %s group=%[1]s auto.offset.reset=earliest", group, trialTopic)
	s.wait("12s") // a heartbeat and an automatic commit
	t.play(s)
	s.add("crash %s", group)
	committed := func(g world.GroupDescription) bool {
		return g.Name == group && len(g.Partitions) > 0 && g.Partitions[0].Committed > 0
	}
	if slices.ContainsFunc(t.world().DescribeGroups(), committed) {
		return 0
	}
	return ConsumersStop
}

// play runs the lines that were added to the script since the last call.
func (t *trial) play(s *script) {
	for _, e := range s.entries {
		if t.err != nil {
			break
		}
		if err := t.player.Again(e, trace.StepsMax); err != nil {
			t.err = fmt.Errorf("simulating %q: %w", e.Text, err)
		}
	}
	s.entries = nil
}

func (t *trial) world() *world.World { return t.player.World() }

func (t *trial) partition(topic string) *metadata.Partition {
	if t.err != nil {
		return nil
	}
	return t.world().Partition(t.world().TopicIndex(topic), 0)
}
