package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

const (
	topic             = "orders"
	group             = "billing"
	offsetsTopic      = "__consumer_offsets"
	transactionsTopic = "__transaction_state"
	// recordSize gives a segment of the smallest size about a thousand records.
	recordSize   = 1000
	smallSegment = "segment.bytes=1048576"
	// requestTimeout is how long one look at the cluster may take before it is repeated.
	requestTimeout = 10 * time.Second
)

// connect gives a client of the super user, which lasts as long as the run.
func (r *run) connect(options ...kgo.Opt) *kgo.Client {
	client := r.newClient(superUser, options...)
	r.clients = append(r.clients, client)
	return client
}

func (r *run) newClient(user string, options ...kgo.Opt) *kgo.Client {
	options = append(options, kgo.SASL(plain.Auth{User: user, Pass: user}.AsMechanism()))
	var seeds []string
	for _, n := range r.nodes {
		seeds = append(seeds, n.address)
	}
	client, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(seeds...),
		kgo.MetadataMinAge(200 * time.Millisecond), kgo.UnknownTopicRetries(1000),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchMaxBytes(16384), kgo.ProducerBatchCompression(kgo.NoCompression()),
	}, options...)...)
	must(err)
	return client
}

// retry repeats a request until it has the wanted answer.
func (r *run) retry(what string, try func(ctx context.Context) bool) {
	r.waitFor(what, func() bool {
		ctx, cancel := context.WithTimeout(r.ctx, requestTimeout)
		defer cancel()
		return try(ctx)
	})
}

// waitForBroker waits until clients are told of a broker.
func (r *run) waitForBroker(id int32) {
	r.retry(fmt.Sprint("broker ", id), func(ctx context.Context) bool {
		request := kmsg.NewPtrMetadataRequest()
		request.Topics = []kmsg.MetadataRequestTopic{}
		client := r.newClient(superUser, kgo.SeedBrokers(r.nodes[id].address))
		defer client.Close()
		response, err := request.RequestWith(ctx, client)
		return err == nil && slices.ContainsFunc(response.Brokers,
			func(b kmsg.MetadataResponseBroker) bool { return b.NodeID == id })
	})
}

// createTopic makes one partition, and takes NAME=VALUE configs.
func (r *run) createTopic(name string, replicas []int32, configs ...string) {
	r.note("Topic %s has the replicas %v. %s", name, replicas, strings.Join(configs, " "))
	wanted := kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: -1, ReplicationFactor: -1,
		ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: replicas}}}
	for _, config := range configs {
		key, value, _ := strings.Cut(config, "=")
		wanted.Configs = append(wanted.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: key, Value: &value})
	}
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = append(request.Topics, wanted)
	response, err := request.RequestWith(r.ctx, r.connect())
	must(err)
	must(kerr.ErrorForCode(response.Topics[0].ErrorCode))
}

// waitForPartitions waits for the partition of each of the run's topics.
func (r *run) waitForPartitions(what string, is func(kadm.PartitionDetail) bool) {
	for _, name := range r.topics() {
		r.retry(what, func(ctx context.Context) bool {
			topics, err := r.admin.ListTopics(ctx, name)
			p, found := topics[name].Partitions[0]
			return err == nil && found && is(p)
		})
	}
}

func (r *run) waitForFullISR() {
	r.waitForPartitions("a full ISR", func(p kadm.PartitionDetail) bool {
		return len(p.ISR) == len(nodeIDs)
	})
}

// send writes the keys from first up to end to each topic with acks=all. A nil value deletes them.
func (r *run) send(first, end int, value []byte) {
	var records []*kgo.Record
	for _, name := range r.topics() {
		for n := first; n < end; n++ {
			records = append(records, &kgo.Record{Topic: name, Key: keyOf(n), Value: value})
		}
	}
	ctx, cancel := context.WithTimeout(r.ctx, patience)
	defer cancel()
	must(r.connect().ProduceSync(ctx, records...).FirstErr())
}

func keyOf(number int) []byte { return fmt.Append(nil, "key-", number) }

func numberOf(key []byte) int {
	number, err := strconv.Atoi(strings.TrimPrefix(string(key), "key-"))
	must(err)
	return number
}

// produce writes records with new keys.
func (r *run) produce(count int) {
	r.send(r.written, r.written+count, make([]byte, recordSize))
	r.note("Records %d to %d are acknowledged.", r.written, r.written+count-1)
	r.written += count
}

func (r *run) commitStart() {
	var offsets kadm.Offsets
	for _, name := range r.topics() {
		offsets.AddOffset(name, 0, 0, -1)
	}
	r.retry("a commit", func(ctx context.Context) bool {
		return r.admin.CommitAllOffsets(ctx, group, offsets) == nil
	})
	r.note("Group %s has committed offset 0, and is stopped.", group)
}
