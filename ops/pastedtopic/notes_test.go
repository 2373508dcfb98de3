package pastedtopic

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/kafkaconfig"
	"highwater/viz/form"
)

// checkPastes compares the values and notes that a reader finds in each text.
func checkPastes(t *testing.T, read func(*kafkaconfig.Text) (form.Paste, error),
	rows map[string]string) {
	for text, want := range rows {
		scanned, err := kafkaconfig.Scan([]byte(text))
		require.NoError(t, err)
		p, err := read(scanned)
		var words []string
		for _, e := range p.Listed() {
			if e.Name != string(form.Pasted) {
				words = append(words, strings.TrimPrefix(e.Name, "note.")+":"+e.Text)
			}
		}
		if err != nil {
			words = []string{"refused"}
		}
		assert.Equal(t, want, strings.ReplaceAll(strings.Join(words, " "), "\u00a0", ""), text)
	}
}

func TestWhatAPasteSaysOfATopic(t *testing.T) {
	const one, create = "retention.ms=1\n", "kafka-topics.sh --create --topic t "
	const alter = "kafka-configs.sh --alter --topic t --delete-config "
	const read, unlimited = "retention.ms:1ms", "retention.ms:unlimited retention.bytes:unlimited"
	checkPastes(t, func(text *kafkaconfig.Text) (form.Paste,
		error) {
		return TopicsOf(text).Paste("")
	},
		map[string]string{
			"log.retention.ms=1":            read + " inherited:retention.ms",
			"retention.bytes=-2":            "retention.bytes:unlimited",
			"retention.bytes=0":             "retention.bytes:0",
			"retention.ms=1s":               "retention.ms:1s converted:retention.ms",
			"We set retention.ms to 1s now": "retention.ms:1s picked:retention.ms skipped:-",
			"retention.ms=soon":             "unread:retention.ms",
			"retention.mss=1":               "misspelt:retention.ms skipped:-",
			"Is segment.ms high?":           "refused",
			one + "Is segment.ms high?":     read + " skipped:- unread:segment.ms",
			one + "min.insync.replicas=2":   read + " replication:min.insync.replicas",
			one + "local.retention.ms=1":    read + " related:local.retention.ms",
			one + "our.password.hunter2=x":  read + " skipped:-",
			one + "sasl.kafka=x":            read + " skipped:-",
			"node.id=1\n" + one:             "others:node.id topic-only:retention.ms",
			"cleanup.policy=\nlog.retention.ms=1": "cleanup.policy:delete " + unlimited +
				" empty-policy:-",
			create + "--partitions 3":           "partitions:3",
			create + "--config retension.ms=1":  "rejected-name:retention.ms skipped:-",
			create + "--config retention.ms=1s": "retention.ms:1s rejected-value:retention.ms",
			create + "--partitions 3 $MORE":     "partitions:3 hidden:-",
			"KAFKA_CREATE_TOPICS=t:3:1":         "partitions:3 replicas:1",
			alter + "retention.ms":              "retention.ms:7d overridden:retention.ms",
		})
	topics, err := ReadTopics("KAFKA_CREATE_TOPICS=_schemas:1:1,orders:1:1")
	require.NoError(t, err)
	assert.Equal(t, []string{"orders", "_schemas"}, topics.Names())
	assert.False(t, topics.Rejects("orders"))
}

func TestWhatAPasteSaysOfAMirror(t *testing.T) {
	const on, back = "a->b.enabled=true\n", "b->a.enabled=true\n"
	const identity = "replication.policy.class=IdentityReplicationPolicy\n"
	const connector = "connector.class=MirrorSourceConnector\n"
	const kept, policy = "replication.policy.class:IdentityReplicationPolicy ",
		":replication.policy.class"
	checkPastes(t, Mirror, map[string]string{
		"tasks.max=1":      "refused",
		"offset.lag.max=1": "offset.lag.max:1 no-flow:-",
		"kind: KafkaMirrorMaker2\nspec:\n  mirrors: [": "malformed:- no-flow:-",
		on + back:                             "flows:-",
		on + back + identity:                  kept + "loop" + policy,
		on + "b->a.enabled=${X}\n" + identity: kept + "flows:- may-loop" + policy,
		on + "Hunter_2=x":                     "skipped:-",
		on + "task.max=1":                     "misspelt:tasks.max",
		on + "producer.acks=1":                "others:producer.acks",
		on + "offset.lag.max=${X:many}":       "unread:offset.lag.max",
		on + "emit.checkpoints.enabled=TRUE":  "",
		on + "emit.checkpoints.enabled=false": "sync.group.offsets.enabled:false no-checkpoints:-",
		on + "emit.checkpoints.enabled=${X}":  "unread:sync.group.offsets.enabled",
		on + "emit.checkpoints.enabled=":      "unread:sync.group.offsets.enabled",
		connector + "producer.acks=1\nproducer.override.acks=1": "no-flow:- " +
			"no-override:producer.acks others:connector.class/producer.override.acks",
	})
}

func TestWhatAPasteSaysOfAProducerAndItsTopic(t *testing.T) {
	checkPastes(t, Producer, map[string]string{
		"acks=ALL":                    "acks:all wrong-case:acks",
		"acks=1\nkey.converter=x":     "acks:1 producer-of-connect:- skipped:-",
		"producer:\n  acks: *unknown": "refused",
	})
	checkPastes(t, func(text *kafkaconfig.Text) (form.Paste,
		error) {
		return ClusterOfProducer(text), nil
	},
		map[string]string{
			"min.insync.replicas=1": "min.insync.replicas:1",
			"min.insync.replicas=1\nmin.insync.replicas=2": "conflict:min.insync.replicas " +
				"unread:min.insync.replicas",
		})
}

func TestOnlyAnEmptyPolicyIsNone(t *testing.T) {
	const one = "retention.ms=1\n"
	anyTopic := func(text *kafkaconfig.Text) (form.Paste, error) { return TopicsOf(text).Paste("") }
	checkPastes(t, anyTopic, map[string]string{
		one + "cleanup.policy=compact": "cleanup.policy:compact retention.ms:1ms",
		one + "cleanup.policy=delete":  "cleanup.policy:delete retention.ms:1ms",
	})
}
