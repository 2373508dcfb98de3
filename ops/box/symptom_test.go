package box

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/layout"
	"highwater/text/amount"
)

func TestTheFirstCauseOfASymptomFollowsFromTheValues(t *testing.T) {
	for _, c := range []struct{ text, symptom, cause string }{
		{"retention.ms=60000", "old-records", "newest record is 1 min old"},
		{"retention.ms=$AGE", "old-records", "newest record is retention.ms old"},
		{"cleanup.policy=compact\ndelete.retention.ms=$AGE", "tombstones",
			"its delete.retention.ms, and"},
		{"retention.ms=-1", "old-records", "no age limit"},
		{"cleanup.policy=compact\nretention.bytes=9", "full-disk", "do nothing"},
		{"log.retention.bytes=1073741824", "full-disk", "1 GiB is for each replica"},
		{"log.cleanup.policy=compact\nlog.cleaner.enable=false", "tombstones", "is off"},
		{"isolation.level=read_committed", "nothing-read", "oldest open transaction"},
		{"cleanup.policy=compact", "counts", "a newer one"},
		{"acks=all\nretries=3", "duplicates", "Without idempotence"},
		{"enable.idempotence=true", "duplicates", "only the client's own retries"},
		{"max.block.ms=5000", "hangs", "blocks for 5 s"},
		{"request.required.acks=0", "lost", "With acks=0"},
		{"message.timeout.ms=1", "lost", "Unless you set them, librdkafka"},
		{"c.Net.MaxOpenRequests = 1", "order", "within a partition"},
		{"acks=1\nretries=9\nmax.in.flight.requests.per.connection=5", "order", "overtake"},
		{"a->b.enabled=true", "no-group", "does not turn group sync on"},
		{"sync.group.offsets.enabled=true", "no-group", "no members"},
		{"EnableAutoCommit = false,", "reread", "auto commit is off"},
		{"'auto.offset.reset': 'smallest'", "nothing-read", "(earliest) applies only"},
		{"@KafkaListener(topics = T)", "reread", "container commits for you"},
		{"KafkaConsumer(bootstrap_servers=S)", "reread", "without a group_id"},
		{`.option("startingOffsets", "earliest")`, "wrong-start", "checkpoint"},
		{"processing.guarantee=exactly_once", "nothing-read", "A new application.id"},
		{"Processed a total of 0 messages", "nothing-read", "read from its end"},
		{"delete.topic.enable=false", "not-deleted", "Deletion needs"},
		{`p[ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG] = false`, "reread", "is off"},
		{`ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG to false,`, "reread", "is off"},
		{described, "outage", "__consumer_offsets."},
		{"cleanup.policy=compact\nmax.compaction.lag.ms=9000", "not-compacted", "after 9 s"},
	} {
		b := paste(t, c.text)
		require.Contains(t, idsOf(b.View(amount.EN).Answer.Symptoms), c.symptom)
		require.NoError(t, b.See(c.symptom))
		require.NoError(t, b.See(listed(b)[0]))
		assert.Contains(t, said(b), c.cause, c.text)
	}
}

func TestTheHeadlineOnReplicasAgreesWithTheSimulatedFailures(t *testing.T) {
	for i, replicas := range []string{"1", "1,2", "1,2,3"} {
		for _, needed := range []string{"1", "2", "3"} {
			stated := paste(t, fmt.Sprint("default.replication.factor=", i+1),
				"min.insync.replicas="+needed)
			table := paste(t, "Topic: t Partition: 0 Leader: 1 Replicas: "+replicas+
				" Isr: "+replicas)
			require.NoError(t, table.Set("min.insync.replicas", needed))
			assert.Equal(t, table.View(amount.EN).Table.Judgement != layout.Fails,
				strings.Contains(said(stated), "go on with"), "%s, minimum %s", replicas, needed)
		}
	}
}
