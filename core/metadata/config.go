package metadata

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/configvalue"
	"highwater/core/coordinate"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/mirror"
)

// Config is what a node works with; Kafka's names and defaults. It never changes: all nodes of a
// cluster share the one they started with, and who gets another setting gets another Config with it
// (Image.ConfigOf).
type Config struct {
	RetentionCheckMS int64 // log.retention.check.interval.ms
	InitialDelayMS   int64 // log.initial.task.delay.ms
	CleanerBackoffMS int64 // log.cleaner.backoff.ms
	CleanerThreads   int64 // log.cleaner.threads
	DedupeBuffer     int64 // log.cleaner.dedupe.buffer.size, bytes
	ExpiryCheckMS    int64 // producer.id.expiration.check.interval.ms
	ReplicaLagMS     int64 // replica.lag.time.max.ms
	FetchWaitMS      int64 // replica.fetch.wait.max.ms
	FetchMaxBytes    int64 // replica.fetch.max.bytes
	FetchBackoffMS   int64 // replica.fetch.backoff.ms
	SocketTimeoutMS  int64 // replica.socket.timeout.ms
	HeartbeatMS      int64 // broker.heartbeat.interval.ms
	SessionMS        int64 // broker.session.timeout.ms
	UncleanCheckMS   int64 // unclean.leader.election.interval.ms
	ELR              int64 // eligible.leader.replicas.version
	// TransactionVersion is the finalized level of the feature transaction.version.
	TransactionVersion int64
	TxnLogPartitions   int64 // transaction.state.log.num.partitions
	TxnLogFactor       int64 // transaction.state.log.replication.factor
	TxnLogMinISR       int64 // transaction.state.log.min.isr
	OffsetsPartitions  int64 // offsets.topic.num.partitions
	OffsetsFactor      int64 // offsets.topic.replication.factor
	// OffsetsRetentionMinutes is offsets.retention.minutes; with 0, offsets never expire.
	OffsetsRetentionMinutes int64
	// OffsetsCheckMS is offsets.retention.check.interval.ms, or 0 for Kafka's default.
	OffsetsCheckMS int64
	// transaction.abort.timed.out.transaction.cleanup.interval.ms
	TxnAbortCheckMS int64
	TxnIDExpiryMS   int64 // transactional.id.expiration.ms
	// transaction.remove.expired.transaction.cleanup.interval.ms
	TxnExpiryCheckMS int64
	// FirstProducerID is the first id that is handed out; a cluster at work has given out others.
	FirstProducerID int64 // highwater.first.producer.id
	// JoinFromEpochStart is 0 to see what breaks when a follower joins the ISR before it has
	// reached the beginning of the leader's epoch (KAFKA-7128).
	JoinFromEpochStart int64 // highwater.join.from.epoch.start
	RemoteTaskMS       int64 // remote.log.manager.task.interval.ms
	RemoteWaitMS       int64 // remote.fetch.max.wait.ms
	// AutoCreateTopics is auto.create.topics.enable.
	AutoCreateTopics bool
	// AutoLeaderRebalance is auto.leader.rebalance.enable.
	AutoLeaderRebalance   bool
	ImbalanceCheckSeconds int64 // leader.imbalance.check.interval.seconds
	// Compaction says who decides when tombstones and the markers of transactions may go, Dropped
	// which rules of the protocol are left out. Kafka has neither.
	Compaction coordinate.Profile
	Dropped    coordinate.Rules
	// Mirror is what the cluster does with copies of other clusters' topics.
	Mirror mirror.Config
	// OldFetch says that the brokers are older than Kafka 2.7: a fetch does not tell them where a
	// follower's history parts from theirs, so that it has to ask for that first.
	OldFetch bool
	// Latency is how long a message travels between any two nodes.
	Latency api.Span
	// Log is what a topic starts from: the brokers' defaults.
	Log log.Config
	// Settings are those of server.properties, in order.
	Settings []Setting
	// sum is the key of all that, for a configuration that is frozen.
	sum key.Sum
}

// DefaultConfig is Kafka 4.2's.
func DefaultConfig() Config {
	topics := log.DefaultConfig()
	topics.TransactionVerification = true // these brokers have a coordinator to ask
	return Config{RetentionCheckMS: 300_000, InitialDelayMS: 30_000, CleanerBackoffMS: 15_000,
		CleanerThreads: 1, DedupeBuffer: 128 << 20, ExpiryCheckMS: 600_000, ReplicaLagMS: 30_000,
		FetchWaitMS: 500, FetchMaxBytes: 1 << 20, FetchBackoffMS: 1000, SocketTimeoutMS: 30_000,
		HeartbeatMS: 2000, SessionMS: 9000, UncleanCheckMS: 300_000, ELR: 1, FirstProducerID: 1,
		JoinFromEpochStart: 1, TransactionVersion: 2, TxnLogPartitions: 50, TxnLogFactor: 3,
		TxnLogMinISR:      2,
		OffsetsPartitions: 50, OffsetsFactor: 3, OffsetsRetentionMinutes: 7 * 24 * 60,
		Mirror:          mirror.DefaultConfig(),
		TxnAbortCheckMS: 10_000, TxnIDExpiryMS: 604_800_000, TxnExpiryCheckMS: 3_600_000,
		RemoteTaskMS: 30_000, RemoteWaitMS: 500, ImbalanceCheckSeconds: 300,
		AutoLeaderRebalance: true, AutoCreateTopics: true, Log: topics}
}

// Old is a version of which only what others see of it is modelled: that clusters copy from it. It
// keeps its logs as 3.9 does, which comes next.
const Old = "2.6"

// Release gives the brokers the rules, defaults and feature levels of a new cluster of a Kafka
// version; ok is false for an unknown one.
func (c *Config) Release(version string) (ok bool) {
	if c.OldFetch = version == Old; c.OldFetch {
		version = string(log.V39)
	}
	rules, ok := log.RulesOf(log.Version(version))
	rules.PlainInTxn = c.Log.Rules.PlainInTxn
	rules.OldMinISR = c.OldFetch
	c.Log.Rules = rules
	switch rules.Version {
	case log.V39: // before KIP-1030, KIP-890 and KIP-966
		c.Log.TimestampAfterMaxMs, c.TransactionVersion, c.ELR = math.MaxInt64, 0, 0
	case log.V40: // eligible leader replicas are a preview
		c.ELR = 0
	}
	return ok
}

// number is a broker-wide setting that is a number.
type number struct {
	name  string
	to    *int64
	least int64
	most  int64
}

func (f number) unset() bool { return *f.to == 0 && f.least > 0 }

func (c *Config) numbers() []number {
	const any = int64(api.SpanMax)
	return []number{
		{"log.retention.check.interval.ms", &c.RetentionCheckMS, 1, any},
		{"log.initial.task.delay.ms", &c.InitialDelayMS, 0, any},
		{"log.cleaner.backoff.ms", &c.CleanerBackoffMS, 0, any},
		{"log.cleaner.threads", &c.CleanerThreads, 1, math.MaxInt32},
		{"log.cleaner.dedupe.buffer.size", &c.DedupeBuffer, 24, any},
		{"producer.id.expiration.check.interval.ms", &c.ExpiryCheckMS, 1, any},
		{"replica.lag.time.max.ms", &c.ReplicaLagMS, 1, any},
		{"replica.fetch.wait.max.ms", &c.FetchWaitMS, 1, any},
		{"replica.fetch.max.bytes", &c.FetchMaxBytes, 1, math.MaxInt32},
		{"replica.fetch.backoff.ms", &c.FetchBackoffMS, 1, any},
		{"replica.socket.timeout.ms", &c.SocketTimeoutMS, 1, any},
		{"broker.heartbeat.interval.ms", &c.HeartbeatMS, 1, any},
		{"broker.session.timeout.ms", &c.SessionMS, 1, any},
		{"unclean.leader.election.interval.ms", &c.UncleanCheckMS, 1, any},
		{"leader.imbalance.check.interval.seconds", &c.ImbalanceCheckSeconds, 1, math.MaxInt32},
		{"eligible.leader.replicas.version", &c.ELR, 0, 1},
		{"transaction.version", &c.TransactionVersion, 0, 2},
		{"transaction.state.log.num.partitions", &c.TxnLogPartitions, 1, 50},
		{"transaction.state.log.replication.factor", &c.TxnLogFactor, 1, 9},
		{"transaction.state.log.min.isr", &c.TxnLogMinISR, 1, 9},
		{"offsets.topic.num.partitions", &c.OffsetsPartitions, 1, 50},
		{"offsets.topic.replication.factor", &c.OffsetsFactor, 1, 9},
		{"offsets.retention.minutes", &c.OffsetsRetentionMinutes, 1, any / int64(api.Minute)},
		{"offsets.retention.check.interval.ms", &c.OffsetsCheckMS, 1, api.SpanMax.MS()},
		{"transaction.abort.timed.out.transaction.cleanup.interval.ms", &c.TxnAbortCheckMS, 1,
			any},
		{"transactional.id.expiration.ms", &c.TxnIDExpiryMS, 1, any},
		{"transaction.remove.expired.transaction.cleanup.interval.ms", &c.TxnExpiryCheckMS, 1,
			any},
		{"mirror.version", &c.Mirror.Level, 0, 1},
		{"mirror.metadata.refresh.interval.ms", &c.Mirror.RefreshMS, 1, any},
		{"mirror.failed.retry.initial.backoff.ms", &c.Mirror.RetryMS, 1, any},
		{"mirror.failed.retry.max.backoff.ms", &c.Mirror.RetryMaxMS, 1, any},
		{"mirror.failed.retry.max.attempts", &c.Mirror.Attempts, 0, 1000},
		{"mirror.state.topic.num.partitions", &c.Mirror.Partitions, 1, 50},
		{"mirror.state.topic.replication.factor", &c.Mirror.Factor, 1, 9},
		{"mirror.state.topic.min.isr", &c.Mirror.MinISR, 1, 9},
		{"mirror.replication.throttled.rate", &c.Mirror.Rate, 1, math.MaxInt64},
		{"producer.id.expiration.ms", &c.Log.ProducerIDExpirationMs, 1, any},
		{"transaction.max.timeout.ms", &c.Log.TransactionMaxTimeoutMs, 1, any},
		{"remote.log.manager.task.interval.ms", &c.RemoteTaskMS, 1, any},
		{"remote.fetch.max.wait.ms", &c.RemoteWaitMS, 1, any},
		{"highwater.first.producer.id", &c.FirstProducerID, 0, any},
		{"highwater.join.from.epoch.start", &c.JoinFromEpochStart, 0, 1},
	}
}

// RangeError is a number outside of its range.
type RangeError struct {
	Key, Value  string
	Least, Most int64
}

func (e *RangeError) Error() string {
	why := fmt.Sprintf("Value must be at least %d", e.Least)
	if n, err := strconv.ParseInt(e.Value, 10, 64); err == nil && n > e.Most {
		why = fmt.Sprintf("Highwater supports at most %d", e.Most)
	} else if err != nil {
		why = "Not a number of type LONG"
		if e.Most <= math.MaxInt32 {
			why = "Not a number of type INT"
		}
	}
	return fmt.Sprintf("Invalid value %s for configuration %s: %s", e.Value, e.Key, why)
}

// UnknownError is a setting that brokers do not have.
type UnknownError struct{ Key string }

func (e *UnknownError) Error() string { return "Unknown broker config name: " + e.Key }

// Set sets a broker-wide configuration, or a broker's default for topics
// (ServerTopicConfigSynonyms).
func (c *Config) Set(s Setting) error {
	c.sum = key.Sum{} // it is not frozen any more
	for _, f := range c.numbers() {
		if f.name != s.Key {
			continue
		}
		n, err := configvalue.Number(s.Value, 64)
		if err != nil || n < f.least || n > f.most {
			return &RangeError{Key: s.Key, Value: s.Value, Least: f.least, Most: f.most}
		}
		*f.to = n
		return nil
	}
	if to := c.switches(s.Key); to != nil {
		return turn(to, s)
	}
	topic := log.TopicKey(s.Key)
	if topic == "" || c.lacks(s.Key) {
		return &UnknownError{Key: s.Key}
	}
	value, err := log.TopicValue(s.Key, s.Value)
	if err != nil {
		return err
	}
	cfg, err := c.Log.With(topic, value)
	var refused *log.ConfigError
	switch {
	case errors.As(err, &refused):
		text := strings.Replace(refused.Text, topic, s.Key, 1)
		return &log.ConfigError{Key: s.Key, Value: s.Value, Text: text}
	case topic == "retention.ms" && cfg.RetentionMs == 0:
		return &log.ConfigError{Key: s.Key, Value: s.Value, Text: "requirement failed: " +
			"log.retention.ms must be unlimited (-1) or, greater than or equal to 1"}
	case log.Beaten(s.Key, c.IsSet):
		return nil
	}
	c.Log = cfg
	return nil
}

// lacks tells that a broker's default for topics belongs to a later version.
func (c *Config) lacks(key string) bool {
	topic := log.TopicKey(key)
	return topic != "" && !slices.Contains(c.Log.Rules.Keys(), topic)
}

// unset tells that an optional setting, which has no value by default, was not given.
func (c *Config) unset(key string) bool {
	return slices.ContainsFunc(c.numbers(),
		func(f number) bool { return f.name == key && f.unset() })
}

// IsSet tells that server.properties has a setting.
func (c *Config) IsSet(key string) bool {
	return slices.ContainsFunc(c.Settings, func(s Setting) bool { return s.Key == key })
}

// Switches of a broker. It reads them when it starts, so that they are
// part of the cluster's line.
const (
	keyTieredStorage = "remote.log.storage.system.enable"
	keyCleaner       = "log.cleaner.enable"
	keyRebalance     = "auto.leader.rebalance.enable"
	keyAutoCreate    = "auto.create.topics.enable"
)

// switches finds a switch by its name.
func (c *Config) switches(key string) *bool {
	switch key {
	case keyTieredStorage:
		return &c.Log.TieredStorage
	case keyRebalance:
		return &c.AutoLeaderRebalance
	case keyAutoCreate:
		return &c.AutoCreateTopics
	case keyCleaner:
		return &c.Log.CleanerEnabled
	}
	return nil
}

func turn(to *bool, s Setting) error {
	isOn, isValid := configvalue.Bool(s.Value)
	if !isValid {
		return &log.ConfigError{Key: s.Key, Value: s.Value, Text: "Invalid value " + s.Value +
			" for configuration " + s.Key + ": Expected value to be either true or false"}
	}
	*to = isOn
	return nil
}

// Get returns a broker-wide setting that is no default for topics.
func (c *Config) Get(key string) (value string, ok bool) {
	if to := c.switches(key); to != nil {
		return strconv.FormatBool(*to), true
	}
	for _, f := range c.numbers() {
		if f.name == key {
			return strconv.FormatInt(*f.to, 10), true
		}
	}
	return "", false
}

// Names are the settings that Set knows.
func Names() []string {
	var c Config
	var names []string
	for _, f := range c.numbers() {
		names = append(names, f.name)
	}
	names = append(names, keyTieredStorage, keyCleaner, keyRebalance, keyAutoCreate)
	return append(names, log.BrokerKeys()...)
}
