package layout

import (
	"encoding/binary"
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/metadata"
	"highwater/text/i18n"
)

func speaker(t testing.TB, lang i18n.Lang) Say {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return func(key string, args ...any) string {
		require.True(t, texts.Has(key), key)
		text := texts.Say(lang, key, args...)
		if !strings.Contains(fmt.Sprint(args...), "{") {
			require.NotContains(t, text, "{", "a placeholder of %s is not filled in", key)
		}
		return text
	}
}

func read(t testing.TB, text string) *Layout {
	l, err := Read(1, File{Data: []byte(text)})
	require.NoError(t, err)
	return l
}

// recorded is the output of Kafka 4.2's kafka-topics and kafka-cluster for the cluster of
// tests/kafka.
func recorded(t testing.TB) string {
	data, err := os.ReadFile("testdata/kafka-4.2.txt")
	require.NoError(t, err)
	return string(data)
}

func TestReadsKafkasOutput(t *testing.T) {
	l := read(t, recorded(t))
	assert.Equal(t, []Broker{{1, "z1", false}, {2, "z2", false}, {3, "z3", false}}, l.Brokers)
	assert.Len(t, l.Topics, 7)
	assert.Equal(t, Topic{Name: "pair", MinISR: 2,
		Partitions: []Partition{{Leader: 1, Replicas: []int{1, 2}, ISR: []int{1, 2}}},
		Configs: []metadata.Setting{{Key: "file.delete.delay.ms", Value: "5000"},
			{Key: "segment.index.bytes", Value: "1048576"}}}, l.Topics[6])
}

func TestTextAsPeopleSaveItReadsTheSame(t *testing.T) {
	clean := recorded(t)
	windows := strings.ReplaceAll(clean, "\n", "\r\n")
	var wide []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + windows)) {
		wide = binary.LittleEndian.AppendUint16(wide, unit)
	}
	topics, racks, _ := strings.Cut(clean, "ID   ")
	for name, text := range map[string]string{
		"CRLF and BOM": "\ufeff" + windows,
		"UTF-16":       string(wide),
		"spaces":       strings.ReplaceAll(clean, "\t", "    "),
		"one space":    strings.ReplaceAll(clean, "\t", " "),
		"no-break":     strings.ReplaceAll(clean, "\t", "\u00a0\u00a0"),
		"one line":     strings.ReplaceAll(topics, "\n", " ") + "\nID " + racks,
		"colours":      strings.ReplaceAll(clean, "Leader", "\x1b[01;31m\x1b[KLeader\x1b[m\x1b[K"),
		"compose":      strings.ReplaceAll("\n"+topics, "\nT", "\nkafka-1  | T") + "ID " + racks,
		"fence":        "```\n" + clean + "```",
		"prompt": "me@host:~$ bin/kafka-topics.sh --describe \\\n  --bootstrap-server k:9092\n" +
			clean + "me@host:~$ ",
		"PowerShell": "PS C:\\kafka> .\\kafka-topics.bat --describe\n" + clean + "PS C:\\kafka>",
		"logs": "SLF4J: Class path contains multiple SLF4J bindings.\n[2025-01-01 10:00:00,000] " +
			"WARN Connection to node k:9092 (id: -1 rack: null) failed\n" + clean,
		"plain racks": "1=z1, 2 = z2\n" + topics + "3=z3",
		"API versions": topics + "k:9092 (id: 1 rack: z1) -> (\n\tProduce(0): 0 to 9 [usable: 9],\n" +
			"\tVote(52): UNSUPPORTED,\n\tFetch(1): 4 to 18 [unusable: node too new],\n" +
			"\tUNKNOWN(74): 0 to 1,\n\tUNKNOWN(88): 0\n)\nk:9093 (id: 2 rack: z2 isFenced: false) -> (\n" +
			"k:9094 (id: 3 rack: z3 isFenced: false)",
	} {
		l, err := Read(1, File{Data: []byte(text)})
		if assert.NoError(t, err, name) {
			assert.Equal(t, read(t, clean), l, name)
		}
	}
}

func TestRackIsNotTakenForAPrompt(t *testing.T) {
	assert.Equal(t, "<b>", read(t, troubled+"\n1=<b>").Brokers[0].Rack)
}

func TestFormatsOfOtherVersions(t *testing.T) {
	const partition = "\n\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 1001,0\tIsr: 0,1001"
	const configs = "leader.replication.throttled.replicas=0:0,0:1001,cleanup.policy=compact," +
		"delete,min.insync.replicas=2,unclean.leader.election.enable=true"
	for _, text := range []string{
		"Topic:t\tPartitionCount:1\tReplicationFactor:2\tConfigs:" + configs + partition,
		"Topic: t\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: " + configs +
			"\tMarkedForDeletion: true" + partition + "\tMarkedForDeletion: true",
		"Topic: t\tTopicId: -x_A\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: " + configs +
			partition + "\tElr: N/A\tLastKnownElr: N/A",
		"Topic: t\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: " + configs + partition +
			"\tOffline: ",
	} {
		assert.Equal(t, Topic{Name: "t", MinISR: 2, Unclean: true,
			Partitions: []Partition{{Leader: 0, Replicas: []int{1001, 0}, ISR: []int{0, 1001}}},
			Configs:    []metadata.Setting{{Key: "cleanup.policy", Value: "compact,delete"}},
			Unmodelled: []metadata.Setting{{Key: "leader.replication.throttled.replicas",
				Value: "0:0,0:1001"}}}, read(t, text).Topics[0], text)
	}
}

const troubled = `
Topic:moving Partition:0 Leader:1 Replicas:4,1,2 Isr:1,2 Adding Replicas:4 Removing Replicas:2
Topic: offline Partition: 7 Leader: none Replicas: 3 Isr: 3
Topic: offline Partition: 8 Leader: -1 Replicas: 3 Isr:
Topic: thin PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2
Topic: thin Partition: 0 Leader: 1 Replicas: 3,2,1 Isr: 1 Elr: 2 LastKnownElr:`

func TestClusterInTrouble(t *testing.T) {
	l := read(t, troubled)
	assert.Equal(t, []Broker{{ID: 1}, {ID: 2}, {ID: 3, Down: true}, {ID: 4}}, l.Brokers)
	assert.Equal(t, Topic{Name: "moving", MinISR: 1, AssumedMinISR: true, Partial: true,
		Partitions: []Partition{{Leader: 1, Replicas: []int{4, 1, 2}, ISR: []int{1, 2},
			Joining: []int{4}}}}, l.Topics[0])
	assert.Equal(t, noLeader, l.Topics[1].Partitions[0].Leader)
	assert.Equal(t, []int{2}, l.Topics[2].Partitions[0].ELR)
	assert.True(t, l.Topics[l.topicIndex("__consumer_offsets")].Assumed)
}

func TestTheELRMayListAFormerReplica(t *testing.T) {
	l := read(t, "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1 Elr: 2,3 LastKnownElr: ")
	assert.Equal(t, []int{2}, l.Topics[0].Partitions[0].ELR)
}

func TestErrorsNameTheLineAndTheCause(t *testing.T) {
	const heading = "Topic: t PartitionCount: 2 ReplicationFactor: 2 Configs: "
	const start = "Topic: t Partition: 0 Leader: 1 "
	const good = start + "Replicas: 1,2 Isr: 1,2\n"
	var brokers strings.Builder
	for id := range brokersMax + 1 {
		fmt.Fprintf(&brokers, "%d=a\n", id)
	}
	say := speaker(t, i18n.EN)
	for text, want := range map[string]string{
		"":                                  "No topics found",
		"\norders\n":                        "Line 2: “orders” is neither",
		heading + "min.ins\nync.replicas=2": "Line 2: “ync.replicas=2” is neither",
		heading + "\n" + good:               "Line 1: Topic t has a PartitionCount of 2, but the lines list 1",
		heading + "\n" + heading:            "Line 2: Topic t was already described at line 1",
		heading + "min.insync.replicas=x":   "Line 1: “x” is not a valid value of min.",
		"Topic: t PartitionCount: 1":        "Line 1: The field Configs is missing",
		good + good:                         "Line 2: Partition 0 of topic t is listed twice",
		start + "Replicas: 1,2":             "Line 1: The field Isr is missing",
		start + "Replicas: 1,2 Isr: 1,":     "Line 1: “1,” is not a valid value of Isr",
		start + "Replicas: 1,1 Isr: 1":      "Line 1: “1,1” is not a valid value of Replicas",
		start + "Replicas: 1,2 Isr: 1,3":    "Line 1: Broker 3 is in Isr, but not in Replicas",
		start + "Replicas: 1,2 Isr: 2":      "Line 1: Leader 1 is not in Isr",
		start + "Leader: 2":                 "Line 1: The field Leader appears twice",
		"Topic: <b> Partition: 0":           "Line 1: “<b>” is not a valid value of Topic",
		good + "1=a\n1=b":                   "Line 3: Broker 1 already has the rack a",
		good + "1=eu west":                  "Line 2: “west” is not a broker ID and a rack",
		good + "Error while executing topic command : Timed out": "Line 2: “Error while",
		start + "Replicas: 1,2,3,4,5,6,7,8,9 Isr: 1":             "Line 1: The limit is 8 replicas",
		brokers.String():                "Line 301: The limit is 300 brokers",
		strings.Repeat(" ", BytesMax+1): "exceeds the limit of 32 MiB",
	} {
		_, err := Read(1, File{Data: []byte(text)})
		if assert.Error(t, err, want) {
			assert.Contains(t, Explain(err, say), want)
		}
	}
}

func TestOtherToolsErrorsNameTheCause(t *testing.T) {
	for _, c := range [][2]string{
		{"k:9092 (id: 1 rack: eu-", "Line 1: Expected (id: 1 rack: eu-a)"},
		{`CurrentVoters: [{"id": 1, "endpoints": ["C://k:1"]`, "valid value of CurrentVoters"},
		{"CurrentVoters: [1,2", "“[1,2” is not a valid value of CurrentVoters"},
		{"partition 0, leader 1, replicas: 1, isrs: 1", "This partition has no topic line"},
		{"PARTITION  LEADER  EPOCH  REPLICAS", "rpk topic describe is not read. Give the output"},
		{`{"version":1,"partitions":[]}`, "The format of kafka-reassign-partitions is not read"},
	} {
		_, err := Read(1, File{Data: []byte(c[0])})
		if assert.Error(t, err, c[0]) {
			assert.Contains(t, Explain(err, speaker(t, i18n.EN)), c[1])
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(recorded(f))
	f.Add(troubled)
	f.Add(kcatOutput + quorumStatus("1,2,3", 0))
	f.Fuzz(func(t *testing.T, text string) {
		l, err := Read(1, File{Data: []byte(text)})
		if err != nil {
			require.IsType(t, &Error{}, err)
			return
		}
		r, err := Check(l, "all")
		require.NoError(t, err)
		require.NotEmpty(t, r.Table(speaker(t, i18n.RU), "sandbox").Rows)
	})
}
