package box

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/logscan"
	"highwater/ops/pasted"
	"highwater/text/amount"
	"highwater/viz/form"
)

const (
	oneRow     = "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n"
	brokenRow  = "Topic: t Partition: 0 Leader: x\n"
	oneTrouble = "WARN NOT_ENOUGH_REPLICAS\n"
	creation   = "kafka-topics.sh --create --config retention.ms=1 --topic "
)

// foundIn lists the kinds that some pastes have, without the cost of an answer.
func foundIn(t *testing.T, texts ...string) string {
	b := paste(t, texts...)
	var found []string
	for _, kind := range kinds {
		if problem, ok := b.found[kind]; ok && problem == nil {
			found = append(found, string(kind))
		}
	}
	return strings.Join(found, " ")
}

func TestWhichKindsAPasteHas(t *testing.T) {
	const flow = "a->b.enabled=true\n"
	for _, c := range []struct{ rule, text, want string }{
		{"a broker stores and replicates", "broker.id=1", "topic replication"},
		{"its tools show one", "kafka-delete-records.sh --offset-json-file f", "topic replication"},
		{"so does a reassignment", "kafka-reassign-partitions.sh --execute", "topic replication"},
		{"its own storage settings do not", "broker.id=1\nlog.retention.ms=1", "topic"},
		{"a producer beside it is no broker", "broker.id=1\nacks=1", "producer"},
		{"nor is a log", "broker.id=1\n" + oneTrouble, "log"},
		{"nor MirrorMaker", flow + "broker.id=1\nreplication.factor=3", "mirror"},
		{"whose producer is not the reader's", flow + "producer.acks=1", "mirror"},
		{"a failure table answers for replicas", oneRow + "broker.id=1\nmin.insync.replicas=2",
			"layout"},
		{"a consumer's setting shows one in a log", oneTrouble + "max.poll.records=1",
			"log consumer"},
		{"a group's name shows a consumer", "group.id=a", "consumer"},
		{"in a log, only beside a producer", oneTrouble + "group.id=a\nacks=1",
			"log producer consumer"},
	} {
		assert.ElementsMatch(t, strings.Fields(c.want), strings.Fields(foundIn(t, c.text)), c.rule)
	}
	assert.ElementsMatch(t, []string{"producer", "log"},
		strings.Fields(foundIn(t, "acks=1", oneTrouble)), "an earlier paste is remembered")
}

func TestALaterPasteKeepsTheLogAndTheChosenTopic(t *testing.T) {
	b := paste(t, oneTrouble, "acks=1")
	require.NoError(t, b.TakeAs(Log))
	assert.Contains(t, b.link(), "too-few-in-sync")
	require.NoError(t, b.Paste("WARN MESSAGE_TOO_LARGE"))
	assert.NotContains(t, b.link(), "too-few-in-sync", "a new log replaces it")

	b = paste(t, creation+"b", creation+"a\n"+creation+"b")
	assert.Equal(t, "b", b.topic)
	assert.Equal(t, []string{"b", "a"}, b.topics())
	require.NoError(t, b.Set("segment.ms", "5"))
	assert.Contains(t, b.link(), "segment.ms")
	require.NoError(t, b.Choose("a"))
	assert.NotContains(t, b.link(), "segment.ms", "a typed value is its topic's own")
}

func TestWhatAViewWarnsOf(t *testing.T) {
	const missing, unread = "box.not-found", "box.layout.unread"
	const header = "Topic: t PartitionCount: 9 ReplicationFactor: 1 Configs:\n"
	for _, c := range []struct {
		rule, text string
		as         Kind
		key        string
		want       bool
	}{
		{"a kind that the paste lacks", "acks=1", Consumer, missing, true},
		{"not one that it has", "group.id=a", Consumer, missing, false},
		{"rows that cannot be read", "acks=1\n" + brokenRow, Producer, unread, true},
		{"not a paste without rows", "acks=1", Producer, unread, false},
		{"an excerpt of a topic", header + oneRow, Layout, "box.layout.trimmed", true},
		{"not a whole one", oneRow, Layout, "box.layout.trimmed", false},
		{"a pasted log is no link", oneTrouble, Log, "box.log.linked", false},
	} {
		b := paste(t, c.text)
		require.NoError(t, b.TakeAs(c.as), c.rule)
		warning, _, _ := strings.Cut(sayIn(amount.EN)(c.key), "{")
		warnings := strings.Join(b.View(amount.EN).Answer.Warnings, "\n")
		assert.Equal(t, c.want, strings.Contains(warnings, warning), c.rule)
	}
}

func TestWhatALogsAnswerAdds(t *testing.T) {
	answer := func(text string) *form.Answer { return paste(t, text).View(amount.EN).Answer }
	const cause = "Caused by: java.io.IOException: the pump has jammed"
	caused := answer("org.apache.kafka.common.errors.KafkaStorageException: x\n" + cause)
	assert.Contains(t, fmt.Sprint(caused.Parts), "the pump has jammed", "its root cause")
	assert.Empty(t, answer(oneTrouble).Symptoms, "a trouble has its own causes")
	assert.NotEmpty(t, answer("INFO Revoke previously assigned partitions t-0").Symptoms,
		"a consumer's routine message has none of its own")
	const deletion = "INFO Incremented log start offset to 5 due to segment deletion"
	assert.Empty(t, answer(deletion).Symptoms, "a broker's is no consumer's trouble")
	fenced := paste(t, "ProducerFencedException").View(amount.EN)
	assert.Equal(t, "fenced", fenced.Figure.Name)
	assert.Nil(t, fenced.Answer.Scene, "the scene plays in the answer")
	assert.Nil(t, sceneOf(&pasted.Kind{}, amount.EN))
	assert.Equal(t, "#lesson=l&at=s", sceneOf(&pasted.Kind{Lesson: "l", Stop: "s"}, amount.EN).Link)
	assert.Equal(t, "#lesson=l&variant=v&at=s",
		sceneOf(&pasted.Kind{Lesson: "l", Variant: "v", Stop: "s"}, amount.EN).Link)
	keys := logscan.Words(func(key string, _ ...any) string { return key })
	assert.Equal(t, "operation: operation-send", facts(&logscan.Finding{Operation: "send"}, keys))
}
