package kafkaconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestValuesInOtherSpellingsAreReadWithANote(t *testing.T) {
	for _, c := range []struct{ text, key, want string }{
		{"retention.bytes=5GB", "retention.bytes", "5000000000"},
		{"retention.ms=86400000 # 1 day", "retention.ms", "86400000"},
		{"retention.ms=forever", "retention.ms", "-1"},
		{"delete.retention.ms=forever", "delete.retention.ms", "9223372036854775807"},
		{"log.retention.hours=30d", "retention.ms", "2592000000"},
		{"log.retention.minutes=1,5 ч", "retention.ms", "5400000"},
		{"min.cleanable.dirty.ratio=10%", "min.cleanable.dirty.ratio", "0.1"},
		{"kafka:\n  logRetentionBytes: _1_500_000\n", "retention.bytes", "1500000"},
		{"cleanup.policy=CLEANUP_POLICY_COMPACT", keyPolicy, "compact"},
		{"cleanup.policy=CLEANUP_POLICY_COMPACT_AND_DELETE", keyPolicy, "compact,delete"},
	} {
		r, err := resolve("orders", c.text)
		require.NoError(t, err, c.text)
		assert.Equal(t, c.want, r.Get(c.key).Value, c.text)
		require.Len(t, r.Notes, 1, c.text)
		assert.Equal(t, NoteConverted, r.Notes[0].Kind)
	}
}

func TestAnAmbiguousValueIsRejectedWithBothReadings(t *testing.T) {
	_, err := resolve("orders", "retention.ms=60.000")
	assert.ErrorContains(t, err, "write 60 or 60000")
	_, err = resolve("orders", "log.retention.minutes=6M")
	assert.ErrorContains(t, err, "write 6 or 6 months")
}

func TestABrokerIgnoresTopicNamesInItsOwnFile(t *testing.T) {
	const settings = "log.retention.hours=2\nretention.ms=1000\n"
	for _, c := range []struct{ name, text, want string }{
		{"pasted", "node.id=1\n" + settings, "7200000"},
		{"config/server.properties", settings, "7200000"},
		{"pasted", settings, "1000"},
		{"pasted", "node.id=1\n" + settings + "Topic: t\tConfigs: retention.ms=5\n", "5"},
	} {
		file, err := Parse(c.name, []byte(c.text))
		require.NoError(t, err)
		r, err := Resolve(Request{Files: []*File{file}})
		require.NoError(t, err)
		assert.Equal(t, c.want, r.Get("retention.ms").Value, c.text)
		if c.want != "1000" {
			assert.Contains(t, r.Notes,
				Note{Kind: NoteTopicOnly, Source: c.name, Items: []string{"retention.ms"}})
		}
	}
}

func TestPartitionsAndReplicasInEveryForm(t *testing.T) {
	for _, text := range []string{
		"Topic: orders\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: retention.ms=1\n" +
			"Topic: visits\tPartitionCount: 5\tReplicationFactor: 1\tConfigs:\n",
		"SUMMARY\n=======\nNAME  orders\nPARTITIONS  12\nREPLICAS  3\n",
		"kafka-topics.sh --create --topic orders --partitions 12 --replication-factor 3",
		`{"name": "orders", "partitions": 12.0, "replicationFactor": "3", "config": {}}`,
		"rpk topic create orders -p 12 -r 3",
		"kind: KafkaTopic\nmetadata:\n  name: orders\nspec:\n  partitions: 12\n  replicas: 3\n",
		"meta:\n  name: orders\nspec:\n  partitions: 12\n  replicationFactor: 3\n" +
			"  retentionMinutes: 5\n",
		"resource \"kafka_topic\" \"t\" {\n partitions = 12\n replication_factor = 3\n" +
			" name = \"orders\"\n}\n",
	} {
		r, err := resolve("orders", text)
		require.NoError(t, err, text)
		assert.Equal(t, Counts{Partitions: 12, Replicas: 3}, r.Counts, text)
	}
}
