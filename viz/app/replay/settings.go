package replay

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/quantity"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

type scope uint8

const (
	ofCluster scope = iota
	ofTopic
	ofProducer
	ofConsumer
	ofMaker
)

// The keys of settings that are not written into a command as they are.
const (
	autoCommitKey = "enable.auto.commit"
	groupSyncKey  = "sync.group.offsets.enabled"
	factorKey     = "replication.factor"
	inFlightKey   = "max.in.flight.requests.per.connection"
	isolationKey  = "isolation.level"
	partitionsKey = "partitions"
	resetKey      = "auto.offset.reset"
	protocolKey   = "group.protocol"
	sessionKey    = "session.timeout.ms"
)

// smallSegmentKey lets a scene have segments below Kafka's minimum, and wins over segmentKey.
const segmentKey, smallSegmentKey = "segment.bytes", "internal.segment.bytes"

// Setting is something that a history can run again with.
type Setting struct {
	Key   string
	scope scope
	// values are in ascending order if the setting is Numeric. One that is not offered has none.
	values  string
	Numeric bool
	// within is the range of the other values that it takes, if there are any.
	within string
	// safer lists the values from the weakest guarantee to the strongest, if they differ in that.
	safer string
}

// settings are in the order in which they are offered.
var settings = []Setting{
	{Key: "acks", scope: ofProducer, values: "all 1 0", safer: "0 1 all"},
	{Key: "enable.idempotence", scope: ofProducer, values: "true false", safer: "false true"},
	{Key: "min.insync.replicas", scope: ofTopic, values: "1 2 3", Numeric: true, safer: "1 2 3"},
	{Key: factorKey, scope: ofTopic, values: "1 2 3 4 5", Numeric: true, safer: "1 2 3 4 5"},
	{Key: "unclean.leader.election.enable", scope: ofTopic, values: "false true",
		safer: "true false"},
	{Key: protocolKey, scope: ofConsumer, values: "eager cooperative consumer"},
	{Key: "compaction", scope: ofCluster, values: "kafka coordinated"},
	{Key: "broker.session.timeout.ms", scope: ofCluster, values: "6000 9000 18000 30000",
		Numeric: true, within: "3s..10m"},
	{Key: "replica.lag.time.max.ms", scope: ofCluster, values: "5000 10000 30000 60000",
		Numeric: true, within: "1s..10m"},
	{Key: "request.timeout.ms", scope: ofProducer, values: "5000 10000 20000 30000",
		Numeric: true, within: "100ms..10m"},
	{Key: "delivery.timeout.ms", scope: ofProducer, values: "35000 60000 120000 600000",
		Numeric: true, within: "1s..1d"},
	{Key: inFlightKey, scope: ofProducer, values: "1 5", within: "1..100"},
	{Key: "retries", scope: ofProducer, values: "0 2147483647", within: "0..2147483647"},
	{Key: "transaction.timeout.ms", scope: ofProducer, values: "10000 30000 60000 900000",
		Numeric: true, within: "1s..15m"},
	{Key: sessionKey, scope: ofConsumer, values: "6000 10000 20000 45000",
		Numeric: true, within: "6s..30m"},
	{Key: "max.poll.interval.ms", scope: ofConsumer, values: "10000 30000 60000 300000",
		Numeric: true, within: "1s..1d"},
	{Key: "max.poll.records", scope: ofConsumer, values: "1 5 50 500",
		Numeric: true, within: "1..100000"},
	{Key: autoCommitKey, scope: ofConsumer, values: "true false"},
	{Key: resetKey, scope: ofConsumer, values: "earliest latest"},
	{Key: "offsets.retention.minutes", scope: ofCluster, values: "1 60 1440 10080",
		Numeric: true, within: "1..525600"},
	{Key: "retention.ms", scope: ofTopic, values: "60000 3600000 86400000 604800000",
		Numeric: true, within: "1s..3650d"},
	{Key: "delete.retention.ms", scope: ofTopic, values: "60000 3600000 86400000 604800000",
		Numeric: true, within: "0..3650d"},
	{Key: groupSyncKey, scope: ofMaker, values: "false true"},
}

// Find returns the setting with a key, or nil.
func Find(key string) *Setting {
	if i := slices.IndexFunc(settings, func(s Setting) bool { return s.Key == key }); i >= 0 {
		return &settings[i]
	}
	return nil
}

// Keys lists the settings that are offered.
func Keys() (keys []string) {
	for i := range settings {
		keys = append(keys, settings[i].Key)
	}
	return keys
}

// Values are those that a world has room for.
func (s *Setting) Values(w *world.World) []string {
	values := strings.Fields(s.values)
	if s.Key == factorKey {
		return values[:min(len(values), len(cluster.BrokerList(w, 0)))]
	}
	return values
}

// Range has the values that can be typed. It has no unit if only Values can.
func (s *Setting) Range() quantity.Range {
	within, _ := quantity.OfConfig(s.Key).ParseRange(s.within) // a test checks those given
	return within
}

// Read returns a value, written as people do, as the config spells it.
func (s *Setting) Read(w *world.World, text string) (string, error) {
	values, within := s.Values(w), s.Range()
	switch {
	case s.values == "":
		return inUnits(s.Key, text), nil
	case slices.Contains(values, text), text == "-1" && s.Key == "retention.ms":
		return text, nil
	case text == "-1" && s.Key == "acks":
		return "all", nil
	case within.Unit == "":
		return "", &line.Error{Key: line.ErrChoice, Got: text, Want: strings.Join(values, ", ")}
	}
	n, err := within.Read(s.Key, text)
	return within.Unit.Text(n), err
}

// Slider lists the changes that the slider of a numeric one has: its own, and the usual values.
func (c Change) Slider(w *world.World) (changes []Change) {
	if c.Setting == nil || !c.Setting.Numeric {
		return nil
	}
	values := append(c.Setting.Values(w), c.Value)
	sorting.Stable(values, func(a, b string) int { return cmp.Compare(number(a), number(b)) })
	for _, value := range slices.Compact(values) {
		changes = append(changes, Change{Setting: c.Setting, Value: value})
	}
	return changes
}

// Menu lists the changes that make a difference to a world's settings. Of the many values of a
// timeout or a size, it has only the lowest and the highest.
func Menu(w *world.World) (changes []Change) {
	for i := range settings {
		s := &settings[i]
		current, values := s.inEffect(w, subject.Cast{}), s.Values(w)
		if s.Numeric && s.safer == "" {
			values = []string{values[0], values[len(values)-1]}
		}
		for _, value := range values {
			if slices.ContainsFunc(current, func(v string) bool { return v != value }) {
				changes = append(changes, Change{Setting: s, Value: value})
			}
		}
	}
	return changes
}
