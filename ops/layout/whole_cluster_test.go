package layout

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// wholeCluster is the truth that Kafka's tools print parts of. It shares no code with the package.
type wholeCluster struct {
	nodes  []*wholeNode
	topics []*wholeTopic
}

type wholeNode struct {
	id                  int
	rack                string
	broker, voter, down bool
}

type wholeTopic struct {
	name       string
	minISR     int
	partitions []wholePartition
}

// wholePartition is led by the first member of its ISR.
type wholePartition struct{ replicas, isr []*wholeNode }

// generateCluster makes a cluster that is safe, but for a few rare flaws.
func generateCluster(random *rand.Rand) *wholeCluster {
	rarely := func() bool { return random.IntN(16) == 0 }
	c, zones, brokers := &wholeCluster{}, 3, 3+random.IntN(4)
	if rarely() {
		zones = 2
	}
	for i := range brokers + 5 {
		n := &wholeNode{id: 11 + i, rack: fmt.Sprint("eu-", i%zones, "x"), broker: i < brokers}
		if random.IntN(20) == 0 {
			n.rack = "eu-0x"
		}
		c.nodes = append(c.nodes, n)
	}
	first, voters := brokers*random.IntN(2), []int{1, 2, 3, 3, 3, 3, 3, 4, 5, 5}[random.IntN(10)]
	for _, n := range c.nodes[first : first+voters] {
		n.voter, n.down = true, voters > 2 && n != c.nodes[first] && random.IntN(15) == 0
	}
	c.nodes = slices.DeleteFunc(c.nodes, func(n *wholeNode) bool { return !n.broker && !n.voter })
	for _, name := range []string{"orders", "__consumer_offsets", "pay", "__transaction_state"} {
		t, factor := &wholeTopic{name: name, minISR: 1 + random.IntN(2)}, 3
		if rarely() {
			t.minISR, factor = 1+random.IntN(3), 1+random.IntN(3)
		}
		for range 1 + random.IntN(3) {
			var p wholePartition
			start := random.IntN(brokers - 2)
			if random.IntN(30) == 0 {
				start = brokers - 1 // wraps around, perhaps into the same zone
			}
			for i := range factor {
				n := c.nodes[(start+i)%brokers]
				p.replicas = append(p.replicas, n)
				if !n.down && (i == 0 || random.IntN(80) > 0) {
					p.isr = append(p.isr, n)
				}
			}
			t.partitions = append(t.partitions, p)
		}
		c.topics = append(c.topics, t)
	}
	return c
}

// survives states Kafka's rules for acks=all. A restart is no worse than the loss of each broker.
func (c *wholeCluster) survives(zones bool) bool {
	for _, failing := range c.nodes {
		if failing.broker && !c.worksWithout(func(n *wholeNode) bool { return n == failing }) ||
			zones && !c.worksWithout(func(n *wholeNode) bool { return n.rack == failing.rack }) {
			return false
		}
	}
	return true
}

func (c *wholeCluster) worksWithout(lost func(*wholeNode) bool) bool {
	margin := 0
	for _, n := range c.nodes {
		if n.voter && (n.down || lost(n)) {
			margin--
		} else if n.voter {
			margin++
		}
	}
	for _, t := range c.topics {
		for _, p := range t.partitions {
			if len(slices.DeleteFunc(slices.Clone(p.isr), lost)) < min(t.minISR, len(p.replicas)) {
				return false
			}
		}
	}
	return margin > 0
}

func idList(nodes []*wholeNode) string {
	var list []string
	for _, n := range nodes {
		list = append(list, fmt.Sprint(n.id))
	}
	return strings.Join(list, ",")
}

func (c *wholeCluster) matching(match func(*wholeNode) bool) []*wholeNode {
	return slices.DeleteFunc(slices.Clone(c.nodes), func(n *wholeNode) bool { return !match(n) })
}

// printer collects the lines of several tools' output.
type printer struct {
	*wholeCluster
	lines []string
}

func (p *printer) add(format string, args ...any) {
	p.lines = append(p.lines, fmt.Sprintf(format, args...))
}

// describe prints kafka-topics --describe, with --under-replicated-partitions if filtered.
func (p *printer) describe(filtered bool) {
	for _, t := range p.topics {
		if !filtered {
			p.add("Topic: %s\tTopicId: x_Y\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: "+
				"segment.bytes=1024,min.insync.replicas=%d", t.name, len(t.partitions),
				len(t.partitions[0].replicas), t.minISR)
		}
		for n, part := range t.partitions {
			if !filtered || len(part.isr) < len(part.replicas) {
				p.add("\tTopic: %s\tPartition: %d\tLeader: %s\tReplicas: %s\tIsr: %s\tElr: \t"+
					"LastKnownElr: ", t.name, n, part.leader("none"), idList(part.replicas),
					idList(part.isr))
			}
		}
	}
}

func (p wholePartition) leader(none string) string {
	return cmp.Or(idList(p.isr[:min(1, len(p.isr))]), none)
}

func (p *printer) liveBrokers() []*wholeNode {
	return p.matching(func(n *wholeNode) bool { return n.broker && !n.down })
}

func (p *printer) kcat() {
	p.add("Metadata for all topics (from broker -1: k:9092/bootstrap):")
	p.add(" %d brokers:", len(p.liveBrokers()))
	for _, n := range p.liveBrokers() {
		p.add("  broker %d at k%[1]d:9092", n.id)
	}
	p.add(" %d topics:", len(p.topics))
	for _, t := range p.topics {
		p.add("  topic %q with %d partitions:", t.name, len(t.partitions))
		for n, part := range t.partitions {
			p.add("    partition %d, leader %s, replicas: %s, isrs: %s", n, part.leader("-1"),
				idList(part.replicas), idList(part.isr))
		}
	}
}

func (p *printer) apiVersions() {
	for _, n := range p.liveBrokers() {
		p.add("k%d:9092 (id: %[1]d rack: %s isFenced: false) -> (", n.id, n.rack)
		p.add("\tProduce(0): 0 to 13 [usable: 11],")
		p.add("\tUNKNOWN(88): 0")
		p.add(")")
	}
}

func (p *printer) brokerEndpoints() {
	p.add("ID         HOST      PORT       RACK STATE      ENDPOINT_TYPE  ")
	for _, n := range p.liveBrokers() {
		p.add("%-10d k%[1]d       9092       %s unfenced   broker         ", n.id, n.rack)
	}
}

func (p *printer) voters() []*wholeNode {
	return p.matching(func(n *wholeNode) bool { return n.voter })
}

func (p *printer) controllerEndpoints() {
	p.add("ID         HOST      PORT       RACK       ENDPOINT_TYPE  ")
	for _, n := range p.voters() {
		p.add("%-10d k%[1]d       9093       null       controller     ", n.id)
	}
}

// quorum prints kafka-metadata-quorum describe, with --status and then with --replication.
func (p *printer) quorum() {
	const now, downFor = 1_800_000_000_000, 600_000
	lag := map[bool]int{true: downFor}
	var objects []string
	for _, n := range p.voters() {
		objects = append(objects, fmt.Sprintf(`{"id": %d, "endpoints": ["C://k%[1]d:9093"]}`, n.id))
	}
	p.add("LeaderId:               %d", p.voters()[0].id)
	p.add("MaxFollowerLagTimeMs:   %d",
		lag[slices.ContainsFunc(p.voters(), func(n *wholeNode) bool { return n.down })])
	p.add("CurrentVoters:          [%s]", strings.Join(objects, ", "))
	p.add("NodeId\tDirectoryId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus")
	status := "Leader"
	for _, n := range p.voters() {
		p.add("%d\tAAAA\t5000\t0\t%d\t%[2]d\t%s", n.id, now-lag[n.down], status)
		status = "Follower"
	}
}

// typedRacks are those that no tool shows.
func (p *printer) typedRacks() (lines []string) {
	for _, n := range p.matching(func(n *wholeNode) bool { return !n.broker || n.down }) {
		lines = append(lines, fmt.Sprint(n.id, "=", n.rack))
	}
	return lines
}
