//go:build full

package kafka

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"highwater/core/record"
)

// eagerCleaning makes tombstones and markers disappear within seconds.
const eagerCleaning = "segment.ms=500 delete.retention.ms=500 min.cleanable.dirty.ratio=0"

// onEveryBroker waits until each running broker gives an acceptable response.
func (c *cluster) onEveryBroker(what string, req kmsg.Request, accept func(kmsg.Response) bool) {
	c.t.Helper()
	for id := range c.processes {
		c.waitFor(what, func(ctx context.Context) bool {
			resp, err := c.client.Broker(int(id)).Request(ctx, req)
			return err == nil && accept(resp)
		})
	}
}

// waitForISR waits for the given topics to exist, and for every ISR to have a size.
func (c *cluster) waitForISR(size int, topics ...string) {
	c.t.Helper()
	c.onEveryBroker("the ISR", kmsg.NewPtrMetadataRequest(), func(resp kmsg.Response) bool {
		m, found := resp.(*kmsg.MetadataResponse), 0
		for _, topic := range m.Topics {
			if slices.Contains(topics, *topic.Topic) {
				found++
			}
			for _, p := range topic.Partitions {
				if len(p.ISR) != size || p.Leader < 0 {
					return false
				}
			}
		}
		return len(m.Brokers) == len(c.processes) && found == len(topics)
	})
}

func (c *cluster) create(partitions int32, settings string, topics ...string) {
	configs := map[string]*string{}
	for setting := range strings.FieldsSeq("cleanup.policy=compact " + settings) {
		key, value, _ := strings.Cut(setting, "=")
		configs[key] = &value
	}
	c.admin.SetTimeoutMillis(int32(patience.Milliseconds()))
	created, err := c.admin.CreateTopics(c.t.Context(), partitions, 3, configs, topics...)
	require.NoError(c.t, err)
	require.NoError(c.t, created.Error())
	c.waitForISR(3, topics...)
}

func (c *cluster) set(key, value string, topics ...string) {
	for _, topic := range topics {
		altered, err := c.admin.AlterTopicConfigs(c.t.Context(),
			[]kadm.AlterConfig{{Name: key, Value: &value}}, topic)
		require.NoError(c.t, err)
		require.NoError(c.t, altered[0].Err)
		req := &kmsg.DescribeConfigsRequest{Resources: []kmsg.DescribeConfigsRequestResource{{
			ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: topic,
			ConfigNames: []string{key}}}}
		c.onEveryBroker(key, req, func(resp kmsg.Response) bool {
			return *resp.(*kmsg.DescribeConfigsResponse).Resources[0].Configs[0].Value == value
		})
	}
}

// produce writes KEY=VALUE, or a tombstone for a bare KEY.
func (c *cluster) produce(client *kgo.Client, topic, text string) {
	key, value, hasValue := strings.Cut(text, "=")
	r := &kgo.Record{Topic: topic, Key: []byte(key)}
	if hasValue {
		r.Value = []byte(value)
	}
	require.NoError(c.t, client.ProduceSync(c.t.Context(), r).FirstErr())
}

// transactor returns functions that begin a transaction with one record, and end it.
func (c *cluster) transactor(topic string) (begin func(string), end func(kgo.TransactionEndTry)) {
	client := c.connect(kgo.TransactionalID(topic), kgo.TransactionTimeout(15*time.Minute))
	begin = func(text string) {
		require.NoError(c.t, client.BeginTransaction())
		c.produce(client, topic, text)
	}
	return begin, func(how kgo.TransactionEndTry) {
		require.NoError(c.t, client.EndTransaction(c.t.Context(), how))
	}
}

// fullyCleaned reports whether a replica's files have no tombstones, markers or transactional
// records left.
func (c *cluster) fullyCleaned(id int32, topic string) bool {
	files, _ := filepath.Glob(fmt.Sprintf("%s/data-%d/%s-0/*.log*", c.dir, id, topic))
	for _, file := range files {
		if strings.HasSuffix(file, ".deleted") {
			continue
		}
		data, err := os.ReadFile(file)
		if err != nil {
			return false
		}
		for len(data) > 0 {
			batch, err := record.Parse(data)
			if err != nil {
				return false
			}
			records, err := batch.Records()
			if err != nil || slices.ContainsFunc(records, func(r record.Record) bool {
				return r.Value == nil || batch.Transactional()
			}) {
				return false
			}
			data = data[batch.Size():]
		}
	}
	return len(files) > 0
}

// holds reports whether a replica's segments contain a text.
func (c *cluster) holds(id int32, topic, text string) bool {
	files, _ := filepath.Glob(fmt.Sprintf("%s/data-%d/%s-0/*.log", c.dir, id, topic))
	require.NotEmpty(c.t, files)
	return slices.ContainsFunc(files, func(file string) bool {
		data, err := os.ReadFile(file)
		require.NoError(c.t, err)
		return strings.Contains(string(data), text)
	})
}

func (c *cluster) reassign(topic string, replicas ...int32) {
	var req kadm.AlterPartitionAssignmentsReq
	req.Assign(topic, 0, replicas)
	resp, err := c.admin.AlterPartitionAssignments(c.t.Context(), req)
	require.NoError(c.t, err)
	require.NoError(c.t, resp.Error())
	c.waitFor("the reassignment", func(context.Context) bool {
		dirs, _ := filepath.Glob(c.dir + "/data-*/" + topic + "-0")
		return len(dirs) == len(replicas)
	})
}
