package actions

import (
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/view"
)

const (
	// smallSegment is the least segment.bytes that Kafka 4 allows.
	smallSegment     = 1 << 20
	defaultSegmentMS = 7 * 24 * 60 * 60 * 1000
	// overflowingRecords are one more than a small segment holds.
	overflowingRecords = "count=5 key=big-%d size=250000"
)

// fillSegment offers to make a partition's segments small, and then to fill one. The sandbox's own
// traffic would take hours to do that.
func (m *menu) fillSegment(replica view.Selection) {
	p := partition{cluster: replica.Node.Cluster(), topic: replica.Topic, number: replica.Part}
	if cluster.TopicIn(m.World, p.cluster, p.topic).Config.SegmentBytes > smallSegment {
		m.add("shrink-segments", fmt.Sprintf("alter %s%s segment.bytes=%d segment.ms=%d",
			m.topicName(p), m.on(p.cluster), smallSegment, defaultSegmentMS))
		m.disable(m.add("fill-segment", ""), "verb-off.large-segments")
		return
	}
	m.write("fill-segment", m.Say("menu.fill-segment"), sender(m.World, p.cluster), p,
		overflowingRecords)
}
