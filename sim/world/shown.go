package world

import "highwater/core/api"

// shownNumbers are the numbers that brokers and partitions have in a user's own cluster. No node
// reads them, and commands keep the simulator's numbers. Clones share the lists.
type shownNumbers struct {
	brokers    []int
	partitions [][]int // by topic
}

// ShowAs takes the numbers from a command that has just made a topic or the first cluster.
func (w *World) ShowAs(c *Command) {
	if c.Verb == MakeCluster {
		w.shown.brokers = c.Shown
	} else if len(c.Shown) > 0 {
		partitions := make([][]int, len(w.Topics()))
		copy(partitions, w.shown.partitions)
		partitions[w.Clusters[max(c.On-1, 0)].Image().TopicIndex(c.Topic)] = c.Shown
		w.shown.partitions = partitions
	}
}

// BrokerNumber is the number that a broker is shown with.
func (w *World) BrokerNumber(id api.NodeID) int {
	if len(w.shown.brokers) == 0 || id.Local() < 1 {
		return int(id.Local())
	}
	return continued(w.shown.brokers, int(id.Local())-1)
}

// PartNumber is the number that a partition is shown with.
func (w *World) PartNumber(topic, part int32) int {
	if topic < 0 || int(topic) >= len(w.shown.partitions) || part < 0 {
		return int(part)
	}
	numbers := w.shown.partitions[topic]
	if len(numbers) == 0 || int(part) >= max(len(numbers), len(w.Topics()[topic].Parts)) {
		return int(part)
	}
	return continued(numbers, int(part))
}

// continued indexes an ascending list that counts on after its end.
func continued(numbers []int, index int) int {
	listed := min(index, len(numbers)-1)
	return numbers[listed] + index - listed
}
