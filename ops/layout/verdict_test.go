package layout

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/i18n"
)

// topicText describes a topic. A partition is "1,2,3", or "1,2,3/1,2" with a smaller ISR.
func topicText(name string, minISR int, partitions ...string) string {
	text := fmt.Sprintf("Topic: %s PartitionCount: %d ReplicationFactor: 3 "+
		"Configs: min.insync.replicas=%d\n", name, len(partitions), minISR)
	for n, p := range partitions {
		replicas, isr, shrunk := strings.Cut(p, "/")
		if !shrunk {
			isr = replicas
		}
		leader, _, _ := strings.Cut(isr, ",")
		text += fmt.Sprintf("Topic: %s Partition: %d Leader: %s Replicas: %s Isr: %s\n",
			name, n, leader, replicas, isr)
	}
	return text
}

func quorumStatus(voters string, lagMS int) string {
	return fmt.Sprintf("LeaderId: 1\nMaxFollowerLagTimeMs: %d\nCurrentVoters: [%s]\n",
		lagMS, voters)
}

const kcatOutput = `Metadata for all topics (from broker -1: k:9092/bootstrap):
 3 brokers:
  broker 1 at k:9092 (controller)
  broker 2 at k:9093
  broker 3 at k:9094
 2 topics:
  topic "orders" with 2 partitions:
    partition 1, leader 2, replicas: 2,3,1, isrs: 2,1
    partition 0, leader 1, replicas: 1,2,3, isrs: 1,2
  topic "__consumer_offsets" with 1 partitions:
    partition 0, leader 1, replicas: 1,2,3, isrs: 1,2
`

var (
	safeOrders  = topicText("orders", 2, "1,2,3")
	safeOffsets = topicText("__consumer_offsets", 1, "1,2,3")
	looseTopics = topicText("orders", 1, "1,2,3") + safeOffsets
	safeQuorum  = quorumStatus("1,2,3", 0)
	safeCluster = safeOrders + safeOffsets + safeQuorum
)

func tableOf(t *testing.T, text, acks string) Table {
	l, err := Read(UnknownMinISR, File{Data: []byte(text)})
	require.NoError(t, err, text)
	r := check(t, l, acks)
	return r.Table(speaker(t, i18n.EN), "sandbox")
}

const (
	headless         = "Topic: orders Partition: 4 Leader: 1 Replicas: 1,2,3 Isr: 1,2"
	controllersTable = "ID HOST PORT RACK ENDPOINT_TYPE\n1 k 1 null controller\n" +
		"2 k 2 null controller\n3 k 3 null controller\n"
	oneVoterBehind = "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n" +
		"1 900 0 5 ms ago 5 ms ago Leader\n2 900 0 80 ms ago 80 ms ago Follower\n" +
		"3 10 890 445000 ms ago 445000 ms ago Follower\n4 900 0 9 ms ago 9 ms ago Observer\n"
)

var firstLines = []struct {
	name, text string
	want       Judgement
	says       string
}{
	{"everything given", safeCluster + "1=a 2=b 3=c", Survives,
		"this layout (2 topics) survives the loss of any one broker or zone, and a rolling restart."},
	{"dedicated controllers", looseTopics + quorumStatus("7,8,9", 0) + "1=a 2=a 3=b 7=a 8=b 9=c",
		Survives, "any one broker or zone"},
	{"no offsets", safeOrders + safeQuorum, Conditional,
		"if __consumer_offsets survives too. Check: kafka-topics --describe without --topic."},
	{"only an assumed topic fails", topicText("orders", 1, "1,2") + safeQuorum, Conditional,
		"if __consumer_offsets survives too."},
	{"selected topics", "$ kafka-topics.sh --describe \\\n --topic 'orders|__c.*'\n" + safeCluster,
		Conditional, "if the unlisted topics survive too"},
	{"tool gave up", safeCluster + "[2025-01-01 10:00:00,000] ERROR a.b.TimeoutException",
		Conditional, "if the unlisted topics survive too"},
	{"filter", headless + "\n" + safeOffsets + safeQuorum, Conditional,
		"if the unlisted partitions survive too and min.insync.replicas is 1."},
	{"under min ISR", "# kafka-topics --describe --under-min-isr-partitions\n" + headless,
		Fails, "failing already: writes stop in orders."},
	{"at min ISR", "kafka-topics --describe --at-min-isr-partitions\n" + headless,
		Fails, "the loss of broker 1 or 2: writes stop in orders."},
	{"an ELR shows the minimum", headless + " Elr: 3", Fails, "failing already"},
	{"kcat", kcatOutput + safeQuorum, Conditional,
		"if min.insync.replicas is 1. Check: kafka-topics"},
	{"kcat without a topic", strings.Replace(kcatOutput, "2 topics", "3 topics", 1), Conditional,
		"if the unlisted topics survive too"},
	{"racks of other brokers", safeCluster + "101=a 102=b 103=c", Conditional,
		"restart. Zones were not checked: no rack for brokers 1–3. Check: kafka-broker-api-versions."},
	{"one rack missing", safeCluster + "2=a 3=b 4=c", Conditional,
		"any one broker, and a rolling restart. Zones were checked only in part: no rack for broker 1."},
	{"error after a rack", safeCluster + "k:1 (id: 1 rack: a) -> ERROR: a.b.DisconnectException\n" +
		"2=a 3=b", Fails, "the loss of zone a: "},
	{"unreachable broker", safeCluster + "k:1 (id: 1 rack: null) -> ERROR: a.b.DisconnectException",
		Conditional, "if broker 1 is running"},
	{"no controllers", looseTopics, Conditional,
		"if the controllers keep their quorum. Check: kafka-metadata-quorum describe --status."},
	{"two zones", looseTopics + "1=a 2=a 3=b", Conditional, "if the controllers have a third zone"},
	{"majority in a zone", looseTopics + "1=a 2=a 3=b\n" + controllersTable, Fails,
		"the loss of zone a: the controllers lose their quorum; writes stop in 2 topics"},
	{"table of controllers", looseTopics + controllersTable, Conditional,
		"if the quorum is exactly controllers 1–3."},
	{"one controller", looseTopics + quorumStatus("2", 0), Fails,
		"the loss of broker 2: the controllers lose their quorum"},
	{"one dedicated controller", looseTopics + quorumStatus("9", 0), Conditional,
		"if no controller fails."},
	{"controllers without racks", looseTopics + quorumStatus("7,8,9", 0) + "1=a 2=b 3=c",
		Conditional, "if no zone has half of the controllers."},
	{"a voter lags", looseTopics + quorumStatus("1,2,3", 445000), Conditional,
		"if all controllers are running. Check: kafka-metadata-quorum describe --replication."},
	{"a voter is down", looseTopics + oneVoterBehind, Fails,
		"the loss of broker 1 or 2: the controllers lose their quorum"},
	{"every zone", topicText("orders", 2, "1,2,3", "3,4,1") + "1=a 2=a 3=b 4=b", Fails,
		"does not survive the loss of any zone: writes stop in orders."},
	{"observers", strings.TrimSpace(topicText("orders", 2, "1,2,3/1,2")) + " Observers: 3", Fails,
		"writes stop in orders. Observers are not modelled."},
}

func TestFirstLine(t *testing.T) {
	for _, c := range firstLines {
		table := tableOf(t, c.text, "all")
		assert.Equal(t, c.want, table.Judgement, c.name)
		assert.Contains(t, table.FirstLine(), c.says, c.name)
	}
}

func TestAssumedOffsetsStayInTheirRow(t *testing.T) {
	l, err := Read(3, File{Data: []byte(safeOrders)})
	require.NoError(t, err)
	table := check(t, l, "all").Table(speaker(t, i18n.EN), "sandbox")
	assert.Equal(t, Conditional, table.Judgement)
	assert.Equal(t, "orders | Survives | Survives", rowText(table.Rows[0]))
	assert.Contains(t, rowText(table.Rows[1]), "__consumer_offsets | Writes stop")
	assert.Contains(t, table.Assumptions[0].Text, "With the defaults, it would fail")
}

func TestReadsKcat(t *testing.T) {
	l := read(t, kcatOutput+"  topic \"gone\" with 1 partitions:\n"+
		"    partition 0, leader -1, replicas: 4, isrs: , Broker: Leader not available")
	assert.Equal(t, []Broker{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4, Down: true}}, l.Brokers)
	assert.Equal(t, Partition{Number: 1, Leader: 2, Replicas: []int{2, 3, 1}, ISR: []int{2, 1}},
		l.Topics[0].Partitions[1])
	assert.Equal(t, []Partition{{Leader: noLeader, Replicas: []int{4}}}, l.Topics[2].Partitions)
}

func TestObserversRunUnlessOffline(t *testing.T) {
	const start = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1 Offline: 2 "
	for _, observers := range []string{"LiveObservers: 3", "Observers: 2,3"} {
		assert.Equal(t, []Broker{{ID: 1}, {ID: 2, Down: true}, {ID: 3}},
			read(t, start+observers).Brokers)
	}
}

func TestCausesAndCures(t *testing.T) {
	const sixBrokers = "1=a 2=a 3=b 4=b 5=c 6=c"
	for _, c := range []struct{ text, acks, why, cure string }{
		{topicText("pay", 2, "1,2,3", "2,3,4/2,3"), "all",
			"pay-1 is already missing broker 4 from its ISR. Without broker 2, its ISR has 1",
			"bring broker 4 back into the ISR"},
		{topicText("pay", 2, "1,3,5", "1,2,3", "3,4,5") + sixBrokers, "all",
			"pay-1 has 2 of its 3 in-sync replicas in zone a.",
			"move the replica from broker 2 to broker 5"},
		{topicText("pay", 2, "1,2,3") + "1=a 2=a 3=b", "all", "Without zone a",
			"move the replica from broker 2 to a new broker in a new zone"},
		{topicText("pay", 3, "1,2,3"), "all", "below min.insync.replicas=3",
			"set min.insync.replicas=2"},
		{topicText("pay", 1, "2", "2") + safeOffsets, "all",
			"no in-sync replica is left. 1 more partition", "add a replica on broker 1"},
		{topicText("pay", 2, "1"), "all", "pay-0 has 1 in-sync replica, on broker 1.",
			"add 2 replicas on new brokers on other machines"},
		{safeOrders, "1", "only its leader, broker 1, has it", "produce with acks=all"},
		{safeOrders + topicText("__consumer_offsets", 1, "3"), "all", "__consumer_offsets-0 has 1",
			"add a replica on broker 1"},
		{"Topic: pay Partition: 7 Leader: none Replicas: 3 Isr: 3", "all", "pay-7 has no leader",
			"bring broker 3 back into the ISR"},
		{looseTopics + safeQuorum + "1=a 2=a 3=b", "all",
			"Without zone a, 1 of 3 controllers is left",
			"replace controller 1 with one in a new zone"},
		{looseTopics + quorumStatus("1", 0) + "1=a 2=b 3=c", "all", "0 of 1 controller",
			"add 1 controller in zone b; add 1 controller in zone c"},
		{looseTopics + oneVoterBehind, "all", "1 of 3", "start the controllers that are down"},
	} {
		causes := tableOf(t, c.text, c.acks).Rows[0].Causes
		if assert.NotEmpty(t, causes, c.text) {
			assert.Contains(t, causes[0].Why, c.why)
			assert.Equal(t, "Cure: "+c.cure+".", causes[0].Cure)
		}
	}
}
