package actions

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/world"
	"highwater/viz/cluster"
)

// Each row is a config, followed by the values that its submenu offers.
var (
	topicConfigs = []string{
		"min.insync.replicas 1 2 3",
		"unclean.leader.election.enable false true",
		"cleanup.policy delete compact compact,delete",
		"retention.ms 60000 3600000 86400000 604800000 -1",
		"retention.bytes 1024 1048576 10485760 -1",
		"segment.ms 10000 600000 3600000 604800000",
		"segment.bytes 1048576 2097152 1073741824",
		"delete.retention.ms 60000 3600000 86400000 604800000",
		"min.cleanable.dirty.ratio 0.01 0.1 0.5",
		"compression.type producer uncompressed lz4 zstd",
	}
	brokerConfigs = []string{
		"log.retention.ms 60000 7200000 604800000",
		"log.segment.bytes 1048576 1073741824",
		"log.cleanup.policy delete compact",
		"message.max.bytes 1024 1048588",
	}
	producerConfigs = []string{
		"acks 0 1 all",
		"enable.idempotence true false",
		"retries 0 3 2147483647",
		"max.in.flight.requests.per.connection 1 5",
		"request.timeout.ms 1000 5000 30000",
		"delivery.timeout.ms 35000 120000",
		"linger.ms 0 5 100",
		"batch.size 0 1024 16384",
		"compression.type none gzip snappy lz4 zstd",
	}
	transactionConfigs = []string{"transaction.timeout.ms 10000 60000 900000"}
)

// settings adds a submenu for each config, with the value in effect marked.
func (m *menu) settings(rows []string, get func(key string) (string, bool),
	set func(key, value string) string) {
	for _, row := range rows {
		fields := strings.Fields(row)
		key, label := fields[0], fields[0]
		current, known := get(key)
		if key == "acks" && current == "-1" {
			current = "all"
		}
		if known {
			label += " = " + m.valueLabel(key, current)
		}
		m.submenuLabelled(key, label, func(m *menu) {
			for _, value := range fields[1:] {
				a := m.addLabelled(value, m.valueLabel(key, value), set(key, value))
				a.Current = value == current
			}
		})
	}
}

func (m *menu) valueLabel(key, value string) string {
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case err != nil:
	case n == -1:
		return m.Say("menu.unlimited")
	case strings.HasSuffix(key, ".ms"):
		return m.Say("menu.duration", "n", n)
	case strings.HasSuffix(key, ".bytes"):
		return m.Say("menu.size", "n", n)
	}
	return value
}

func (m *menu) topicSettings(p partition) {
	t := cluster.TopicIn(m.World, p.cluster, p.topic)
	m.settings(topicConfigs, t.Config.Get, func(key, value string) string {
		return "alter " + t.Name + m.on(p.cluster) + " " + key + "=" + value
	})
}

func (m *menu) brokerSettings(id api.NodeID, command string) {
	get := func(key string) (string, bool) {
		if given := cluster.Given(m.World, nil, id, key); len(given) > 0 && given[0].Key == key {
			return given[0].Value, true
		}
		return "", false
	}
	m.settings(brokerConfigs, get, func(key, value string) string {
		return command + " " + key + "=" + value
	})
}

// producerSettings restarts a producer with one config changed. A restart replaces all configs, so
// the command repeats those that differ from the defaults.
func (m *menu) producerSettings(p *world.Producer) {
	config, defaults, rows := p.Client.Config, producer.DefaultConfig(), producerConfigs
	if transactional(p) {
		rows = slices.Concat(rows, transactionConfigs)
	}
	changed := slices.DeleteFunc(producer.SettingNames(), func(key string) bool {
		value, _ := config.Get(key)
		standard, _ := defaults.Get(key)
		return value == standard
	})
	m.settings(rows, config.Get, func(key, value string) string {
		command := "restart " + p.Client.Name + " " + key + "=" + value
		for _, other := range changed {
			kept, _ := config.Get(other)
			if !Displaces(key, value, other, kept) {
				command += " " + other + "=" + kept
			}
		}
		return command
	})
}

// Displaces reports whether choosing a setting means giving up another one: the same config, or one
// that Kafka rejects in an idempotent producer.
func Displaces(key, value, otherKey, otherValue string) bool {
	if key != "enable.idempotence" || value != "true" || key == otherKey {
		return key == otherKey
	}
	config, _ := producer.DefaultConfig().With(otherKey, otherValue) // unchanged on an error
	return config.Acks != -1 || config.Retries == 0 ||
		config.MaxInFlight > producer.MaxInFlightForIdempotence
}
