package layout

import (
	"fmt"
	"slices"

	"highwater/core/metadata"
	"highwater/core/trace"
	"highwater/core/world"
)

const trialTopic = "data"

// trial simulates one kind of partition through its failure. It keeps the first error.
type trial struct {
	kind
	player  *trace.Player
	clients int
	// committed is the high watermark before the failure.
	committed int64
	err       error
}

// simulate returns what happens to a partition of the kind, given that all others work.
func simulate(k kind) (Outcome, error) {
	outcome, err := runTrial(k, trialTopic, metadata.ConsumerOffsets)
	if err != nil || !k.offsets {
		return outcome, err
	}
	// The trial above wrote to it as a producer. This one has a group commit to it.
	group, err := runTrial(k, metadata.ConsumerOffsets, trialTopic)
	if k.noQuorum && outcome&WritesStop != 0 {
		// Kafka's coordinator waits for the whole ISR, a dead follower included. The simulated one
		// does not wait for replication.
		group |= ConsumersStop
	}
	return outcome&^(ConsumersStop|ConsumersStall) | group&ConsumersStop, err
}

func runTrial(k kind, name, other string) (outcome Outcome, err error) {
	t := trial{kind: k, player: trace.NewPlayer(trace.Empty(trace.Journal{}), 0)}
	s := newScript(k.layout(name, other))
	s.create("1ms")
	s.add("producer app acks=%s", k.acks)
	// Each replica that leaves the ISR misses a later write than the one before it.
	s.degrade(func() { s.write("app", trialTopic) })
	s.write("app", trialTopic)
	if k.acks == "all" && k.inSyncCount() >= k.minISR {
		// This ends with the acknowledgement, before the followers learn the new high watermark.
		s.add("produce app %s count=1", trialTopic)
	}
	t.play(s)
	if t.err != nil {
		return 0, t.err
	}
	leader := t.world().LeaderReplica(t.world().TopicIndex(trialTopic), 0)
	if leader != nil {
		t.committed = leader.Log.HW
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
	if t.world().Counters().Lost > 0 {
		outcome |= RecordsLost
	}
	return outcome, t.err
}

// fail takes brokers down at the worst moment, tries new clients, and brings the brokers back.
func (t *trial) fail(s *script, brokers []int, command string) Outcome {
	p := s.layout.Topics[0].Partitions[0]
	if now := t.partition(s.layout.Topics[0].Name); now != nil { // a restart moves the leader
		p.Leader, p.ISR = int(now.Leader), ids(now.ISR)
	}
	release := s.holdBack(&p, brokers)
	s.write("app", trialTopic)
	if t.noQuorum {
		s.add("quorum down")
	}
	s.each(command, brokers)
	release()
	s.wait("15s") // longer than broker.session.timeout.ms
	t.play(s)
	outcome := t.probe(s)
	if t.noQuorum {
		s.add("quorum up")
	}
	s.each("start %s", brokers)
	s.wait("15s")
	t.play(s)
	return outcome
}

// probe starts a producer and a consumer group. The group must join, read all that was written,
// and commit.
func (t *trial) probe(s *script) (outcome Outcome) {
	t.clients++
	producer, group := fmt.Sprint("producer", t.clients), fmt.Sprint("group", t.clients)
	s.add("producer %s acks=%s", producer, t.acks)
	s.write(producer, trialTopic)
	s.add("consumer %s %s group=%[1]s auto.offset.reset=earliest", group, trialTopic)
	s.wait("12s") // a heartbeat and an automatic commit
	if t.play(s); t.err != nil {
		return 0
	}
	w := t.world()
	written := w.Producer(producer).Acked > 0
	if !written {
		outcome |= WritesStop
	}
	leader := w.LeaderReplica(w.TopicIndex(trialTopic), 0)
	caughtUp := func(g world.GroupDescription) bool {
		if g.Name != group || len(g.Partitions) == 0 {
			return false
		}
		committed := g.Partitions[0].Committed
		return committed == leader.Log.EndOffset || !written && committed == leader.Log.HW
	}
	if leader == nil || !slices.ContainsFunc(w.DescribeGroups(), caughtUp) {
		outcome |= ConsumersStop
	} else if leader.Log.HW < min(t.committed, leader.Log.EndOffset) {
		outcome |= ConsumersStall
	}
	s.add("crash %s", producer) // or its retries would go on through the rest of the trial
	s.add("crash %s", group)
	return outcome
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
