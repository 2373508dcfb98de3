package box

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/text/amount"
	"highwater/viz/form"
)

func TestWhichKindClaimsAText(t *testing.T) {
	const (
		routine = "INFO Incremented log start offset to 5 due to segment deletion\n"
		unknown = "ERROR the pump has jammed\n"
		reset   = "auto.offset.reset=latest\n"
	)
	for text, want := range map[string]Kind{
		"Is acks=1 safe?":                       Question,
		"Is acks=1 safe?\nOr not?":              Producer,
		"What is a NotEnoughReplicasException?": Log,
		strings.Repeat("why ", 50):              Question,
		strings.Repeat("why ", 51):              "",
		strings.Repeat("why ", 50) + "acks=1?":  Producer,
		"why\nnot":                              Question,
		"why {\nnot }":                          "",
		"a.b=1":                                 Question,
		" \n":                                   "",
		"acks=1\x00":                            "",
		"producer:\n  acks: *unknown":           "",
		routine:                                 Log,
		routine + "acks=1":                      Producer,
		routine + "broker.id=1":                 Log,
		routine + "replica.lag.time.max.ms=1":   Log,
		routine + "group.id=a":                  Log,
		routine + "spring.kafka.consumer.group-id=a": Consumer,
		unknown:                                                     "",
		"broker.id=1":                                               Topic,
		"replica.lag.time.max.ms=1":                                 Replication,
		"acks=1\nretention.ms=1":                                    Producer,
		"acks=1\nretention.ms=1\nsegment.ms=1":                      Topic,
		"acks=1\n" + reset + "max.poll.records=1":                   Consumer,
		"acks=1\nmin.insync.replicas=2\nreplication.factor=3":       Producer,
		reset + "min.insync.replicas=2":                             Consumer,
		reset + "min.insync.replicas=2\nreplication.factor=3":       Replication,
		"kafka-topics.sh --create --topic t --replication-factor 3": Replication,
		"kafka-topics.sh --create --topic t --replication-factor 3 --config retension.ms=1": Topic,
		"a->b.enabled=true\nproducer.acks=1\nreplication.factor=3":                          Mirror,
	} {
		var b Box
		assert.Equal(t, want == "", b.Paste(text) != nil, text)
		assert.Equal(t, want, b.kind, text)
	}
}

func TestOnlyTheNewSideOfADiffIsRead(t *testing.T) {
	for text, want := range map[string]string{
		"@@ -1 +1 @@\n-a\n+b\n c\n\n-d\nend\n-e\n+f": "\n\n b\n c\n\n\nend\n-e\n+f",
		"-a=1\n+a=2": "-a=1\n a=2",
	} {
		assert.Equal(t, want, afterDiff(text))
	}
}

func TestALongHeadlineEndsAtItsColon(t *testing.T) {
	for _, c := range []struct {
		clause  string
		letters int
		cut     bool
	}{
		{strings.Repeat("a", 26), 101, true}, {strings.Repeat("a", 26), 100, false},
		{strings.Repeat("a", 25), 101, false}, {"`" + strings.Repeat("a", 26), 101, false},
	} {
		first, _ := headline(c.clause + ": " + strings.Repeat("b", c.letters-len(c.clause)-2))
		assert.Equal(t, c.cut, first == c.clause+":", c)
	}
	first, rest := firstSentence("Set `a. B` first. Then go.")
	assert.Equal(t, []string{"Set `a. B` first.", "Then go."}, []string{first, rest})
}

func TestAnExcerptHasOnlyTheLatestRowOfEachPartition(t *testing.T) {
	assert.Equal(t, "\n\nTopic: t PartitionCount: 1\n\nTopic: t Partition: 7 Leader: 2\n",
		listedRows("Topic: u PartitionCount: 9\nTopic: t PartitionCount: 8\n"+
			"Topic: t PartitionCount: 9\nTopic: t Partition: 7 Leader: 1\n"+
			">  Topic: t Partition: 7 Leader: 2\nWhy?"))
}

func TestABrokersDefaultsHoldForEveryTopicAndATopicsOwnDoNot(t *testing.T) {
	const create = "kafka-topics.sh --create --config segment.ms=1 --topic "
	b := paste(t, create+"a", "retention.ms=2", "log.retention.bytes=3", create+"b")
	assert.Equal(t, "retention.bytes:3,segment.ms:1ms",
		b.setup.Values.(form.TopicValues).Topic().String())
	assert.NoError(t, b.Choose("a"))
	assert.Contains(t, b.setup.String(), "retention.ms:2ms")
	assert.Error(t, b.Choose("c"))
	assert.Error(t, b.TakeAs("other"))
}

func TestAnAnswerSaysWhatItLeavesOutOfALog(t *testing.T) {
	const six = "WARN NOT_ENOUGH_REPLICAS\nWARN FENCED_LEADER_EPOCH\nWARN MESSAGE_TOO_LARGE\n" +
		"WARN OFFSET_OUT_OF_RANGE\nWARN PRODUCER_FENCED\nWARN UNKNOWN_TOPIC_OR_PARTITION\n"
	for text, warnings := range map[string]int{six: 0, six + "WARN CORRUPT_MESSAGE": 1,
		six + "ERROR the pump has jammed": 1} {
		assert.Len(t, paste(t, text).View(amount.EN).Answer.Warnings, warnings, text)
	}
	assert.Equal(t, []bool{true, false, false},
		[]bool{IsLink(" /#setup=log "), IsLink("see /#setup=log"), IsLink("/#lesson=x")})
}
