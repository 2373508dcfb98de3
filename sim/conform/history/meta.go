package history

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/metadata"
)

// metaHead is the first line of a dump of __cluster_metadata.
const metaHead = "# records of __cluster_metadata about {}; le = leader epoch and pe = partition " +
	"epoch as they follow from them"

// metadataDump prints the records of __cluster_metadata about a partition, and about brokers since
// it was made.
func (p *player) metadataDump(topic string) []string {
	out := []string{fillIn(metaHead, topic+"-0")}
	tp := api.TP{Topic: p.world().TopicIndex(topic)}
	for _, m := range images(p.world().Home().Image()) {
		was := m.Before()
		now := m.Partition(tp)
		switch old := was.Partition(tp); {
		case now == nil:
			continue
		case old == nil:
			out = append(out, fmt.Sprintf("meta create replicas=%s leader=%d isr=%s le=%d pe=%d",
				bracketed(now.Replicas), now.Leader, bracketed(now.ISR), now.LeaderEpoch,
				now.Epoch))
		case old.Epoch != now.Epoch:
			out = append(out, changeLine(old, now))
		}
		for i := range m.Brokers {
			if line := brokerLine(was.Broker(m.Brokers[i].ID), &m.Brokers[i]); line != "" {
				out = append(out, line)
			}
		}
	}
	return out
}

// images are those that records have made, in the order of the records.
func images(last *metadata.Image) []*metadata.Image {
	var out []*metadata.Image
	for m := last; m.Before() != nil; m = m.Before() {
		out = append(out, m)
	}
	slices.Reverse(out)
	return out
}

// changeLine prints a PartitionChangeRecord: what it names is what is different after it.
func changeLine(old, now *metadata.Partition) string {
	s := "meta change"
	if now.LeaderEpoch != old.LeaderEpoch {
		leader := now.Leader
		if leader == 0 {
			leader = -1
		}
		s += fmt.Sprintf(" leader=%d", leader)
	}
	list := func(name string, was, is []api.NodeID) {
		if !slices.Equal(was, is) {
			s += " " + name + "=" + bracketed(is)
		}
	}
	list("isr", old.ISR, now.ISR)
	list("replicas", old.Replicas, now.Replicas)
	if now.Recovering != old.Recovering {
		recovery := 0
		if now.Recovering {
			recovery = 1
		}
		s += fmt.Sprintf(" recovery=%d", recovery)
	}
	list("elr", old.ELR, now.ELR)
	list("lastelr", old.LastELR, now.LastELR)
	return s + fmt.Sprintf(" => le=%d pe=%d", now.LeaderEpoch, now.Epoch)
}

// brokerLine prints a RegisterBrokerRecord or a BrokerRegistrationChangeRecord, "" if a broker is
// as it was.
func brokerLine(old, now *metadata.Registration) string {
	switch {
	case old != nil && *old == *now:
		return ""
	case old == nil || old.Epoch != now.Epoch:
		return fmt.Sprintf("meta broker %d registered", now.ID)
	case now.ShuttingDown && !old.ShuttingDown:
		return fmt.Sprintf("meta broker %d in-controlled-shutdown", now.ID)
	case now.Fenced:
		return fmt.Sprintf("meta broker %d fenced", now.ID)
	}
	return fmt.Sprintf("meta broker %d unfenced", now.ID)
}
