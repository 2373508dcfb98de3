//go:build full

package kafka

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"highwater/tests/support/evidence"
)

// collectAnswers makes a broker the leader by a clean election, and reads every story from it.
func (c *cluster) collectAnswers(id int32, stories []*story) {
	for _, s := range stories {
		c.reassign(s.topic, slices.Concat(nodes[id-1:], nodes[:id-1])...)
	}
	for _, s := range stories {
		c.waitForPartition(s.topic, func(p kmsg.MetadataResponseTopicPartition) bool {
			_, err := c.admin.ElectLeaders(c.t.Context(), kadm.ElectPreferredReplica, nil)
			return err == nil && p.Leader == id && len(p.ISR) == len(nodes)
		})
		s.writeFiller() // once it is acknowledged, the new leader's high watermark is up to date
		s.trial.Answers = append(s.trial.Answers, c.answerOf(id, s.topic))
	}
}

// answerOf reads a log with the client's own handling of aborted records. It sends the requests
// itself, because a consumer cannot tell a frozen partition from a slow one.
func (c *cluster) answerOf(id int32, topic string) evidence.Answer {
	answer := evidence.Answer{Broker: id}
	options := kgo.ProcessFetchPartitionOpts{Topic: topic, IsolationLevel: kgo.ReadCommitted()}
	for {
		response := c.fetchCommitted(id, topic, options.Offset)
		read, next := kgo.ProcessFetchPartition(options, response, kgo.DefaultDecompressor(), nil)
		require.NoError(c.t, read.Err)
		for _, r := range read.Records {
			if r.Value == nil {
				answer.Records = append(answer.Records, string(r.Key))
			} else if string(r.Key) != evidence.FillerKey {
				answer.Records = append(answer.Records, fmt.Sprintf("%s=%s", r.Key, r.Value))
			}
		}
		answer.HighWatermark, answer.LastStableOffset = read.HighWatermark, read.LastStableOffset
		if next >= read.LastStableOffset {
			return answer
		}
		require.Greater(c.t, next, options.Offset, "reading %s from broker %d", topic, id)
		options.Offset = next
	}
}

func (c *cluster) fetchCommitted(id int32, topic string,
	offset int64) (response *kmsg.FetchResponseTopicPartition) {
	const readCommitted = 1
	partition := kmsg.NewFetchRequestTopicPartition()
	partition.FetchOffset, partition.PartitionMaxBytes = offset, 1<<20
	c.waitFor("a fetch of "+topic, func(ctx context.Context) bool {
		topics, err := c.admin.ListTopics(ctx, topic)
		require.NoError(c.t, err)
		req := kmsg.NewPtrFetchRequest()
		req.IsolationLevel = readCommitted
		req.Topics = []kmsg.FetchRequestTopic{{Topic: topic, TopicID: topics[topic].ID,
			Partitions: []kmsg.FetchRequestTopicPartition{partition}}}
		resp, err := req.RequestWith(ctx, c.client.Broker(int(id)))
		if err != nil || len(resp.Topics) == 0 {
			return false
		}
		response = &resp.Topics[0].Partitions[0]
		return response.ErrorCode == 0
	})
	return response
}

func printRecording(r evidence.Recording) {
	fmt.Printf("\nKafka %s. Broker 3 was away for %d s.\n", r.Version, r.OutageSeconds)
	fmt.Println("Brokers:", strings.Join(r.BrokerSettings, " "))
	fmt.Println("Topics:", longSettings)
	fmt.Println("Controls keep the default delete.retention.ms, a day.")
	fmt.Println("An answer is the last value of each key, read with read_committed.")
	for _, f := range r.Failures {
		steps := slices.Concat(f.Steps.Before, []string{"broker 3 stops"}, f.Steps.During,
			[]string{"broker 3 returns"}, f.Steps.After)
		fmt.Printf("\n%s: %s\n", f.Name, strings.Join(steps, ", "))
		printTrial("Outage longer than the timer", f.Long)
		printTrial("Control, outage shorter than the timer", f.Control)
	}
	fmt.Println()
}

func printTrial(title string, trial evidence.Trial) {
	verdict := "the replicas agree"
	if trial.Diverged() {
		verdict = "THE REPLICAS DIFFER"
	}
	fmt.Printf("  %s: %s\n", title, verdict)
	for _, a := range trial.Answers {
		fmt.Printf("    broker %d: %s", a.Broker, strings.Join(a.Balances(), " "))
		if a.IsFrozen() {
			fmt.Printf(" (reading stops at offset %d of %d)", a.LastStableOffset, a.HighWatermark)
		}
		fmt.Println()
	}
}
