package kafkaconfig

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/scenario"
)

func TestWhatAFragmentSaysOfRetention(t *testing.T) {
	const (
		week     = "604800000"
		create   = createOrders + "--config "
		topic    = "kind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  "
		broker   = "num.partitions=1\nlog.segment.bytes=2000000\n"
		oneTopic = "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: "
	)
	for _, c := range []struct{ rule, text, want string }{
		{"a broker's file ignores a topic's name", "node.id=1\n\nretention.ms=5", week},
		{"so does a list that is mostly a broker's", broker + "retention.ms=5", week},
		{"but not after a blank line", broker + "\nretention.ms=5", "5"},
		{"nor with as many of a topic's", "num.partitions=1\nretention.ms=5", "5"},
		{"nor without one of its own",
			"log.segment.bytes=2000000\nlog.roll.ms=1\nretention.ms=5", "5"},
		{"prose is picked", "We set retention.ms to 5 here", "5 Picked:[retention.ms]"},
		{"so is a framework's", "topic.creation.default.retention.ms=${R:5}",
			"5 Picked:[retention.ms] Fallbacks:[retention.ms]"},
		{"but not MirrorMaker's own", "sync.topic.configs.retention.ms=5", week},
		{"a variable of an image is a broker's", "Run it with -e KAFKA_RETENTION_MS=5 now", week},
		{"an unknown prefix only names it", "cache.retention.ms=5", week + " Named:[retention.ms]"},
		{"prose is about the only topic", createOrders + "\nWe set retention.ms to 5 here",
			"5 Picked:[retention.ms]"},
		{"prose can contradict", "retention.ms=5\nWe had retention.ms=6 then",
			"5 Conflicting:[retention.ms]"},
		{"another unit does not", "retention.ms=5000\nIt has retention.ms=5s now", "5000"},
		{"a name alone", "Is retention.ms high?", week + " Named:[retention.ms]"},
		{"unless it is set", "retention.ms=5\nIs retention.ms high?", "5"},
		{"a bad value", "retention.ms=soon", week + " Unread:[retention.ms]"},
		{"a misspelling", "retention.mss=5", week + " Misspelt:[retention.ms]"},
		{"an empty policy of an image", "node.id=1\nlog.cleanup.policy=",
			week + " Unread:[cleanup.policy]"},
		{"but not a broker's other values", "node.id=1\nlog.cleanup.policy=delete", week},
		{"a variable may hide more", createOrders + "$MORE", week + " Hides:true"},
		{"a file that is not shown", alterOrders + "--add-config-file x", week + " Hides:true"},
		{"a command with a unit", create + "retention.ms=5s", "5000 Values:[retention.ms]"},
		{"or with a broker's name", create + "log.retention.ms=5", week + " Names:[retention.ms]"},
		{"or with a vendor's", create + "confluent.placement=5", week},
		{"or with a variable", create + "retention.ms=$R", week + " Unread:[retention.ms]"},
		{"a resource", topic + "config: {retention.ms: 5s}", "5000 Values:[retention.ms]"},
		{"a tool's output is never rejected", oneTopic + "retention.ms=5s",
			"5000 Partitions:2 Replicas:3"},
		{"counts of a resource", topic + "{partitions: 2, replicas: 0}", week + " Partitions:2"},
		{"of a command", createOrders + "--partitions -1 --replication-factor 3",
			week + " Replicas:3"},
		{"of rpk", "SUMMARY\nNAME orders\nPARTITIONS 2\nREPLICAS 3",
			week + " Partitions:2 Replicas:3"},
		{"of Terraform", "resource \"kafka_topic\" \"t\" {\n name = \"orders\"\n partitions = 2\n" +
			" other = {\n replicas = 3\n }\n}", week + " Partitions:2"},
		{"of an image without a policy", "KAFKA_CREATE_TOPICS=orders:2:3\nX=other:1:1",
			week + " Partitions:2 Replicas:3"},
		{"of an image", "KAFKA_CREATE_TOPICS=orders:2:3:delete --config=retention.ms=5",
			"5 Partitions:2 Replicas:3"},
	} {
		f := scan(t, c.text).Fragment(nil)
		r, err := Resolve(Request{Topic: strings.Join(f.Topics(), ""), Files: []*File{f.File}})
		require.NoError(t, err, c.rule)
		names, values := f.Rejected("orders")
		f.File, f.rejected = nil, nil
		f.Unread = f.Unread[:min(len(f.Unread), 1)]
		assert.Equal(t, c.want, strings.TrimSpace(r.Get("retention.ms").Value+" "+
			scenario.Fields(*f, r.Counts, struct{ Names, Values []string }{names, values})), c.rule)
	}
}

func TestAFragmentKeepsItsTopicsApart(t *testing.T) {
	f := scan(t,
		alterOrders+"--delete-config segment.ms --add-config retension.ms=1,segment.bytes=1G\n"+
			"kafka-topics.sh --create --topic other\nWe set retention.ms to 5 here").Fragment(nil)
	names, values := f.Rejected("other")
	assert.Empty(t, append(names, values...))
	assert.Equal(t, []string{"retention.ms"}, f.Unread, "prose may be about either")
	assert.Equal(t, []bool{true, false, false}, []bool{f.Deletes("orders", "segment.ms"),
		f.Deletes("other", "segment.ms"), f.Deletes("orders", "segment.bytes")})
}
