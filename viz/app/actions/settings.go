package actions

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/quantity"
	"highwater/sim/world"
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
)

// settings adds a submenu for each config, with the value in effect marked.
func (m *menu) settings(rows []string, get func(key string) (string, bool),
	set func(key, value string) string) {
	for _, row := range rows {
		fields := strings.Fields(row)
		key, label := fields[0], fields[0]
		current, known := get(key)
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
		return quantity.Bytes.Words(m.Lang, n)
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

// Change is a new value of a config. An empty one stands for the default.
type Change struct{ Key, Value string }

// Restart is the command that changes some configs of a producer. A restart replaces all configs,
// so it repeats those that differ from the defaults.
func Restart(p *world.Producer, changes ...Change) string {
	defaults, command := producer.DefaultConfig(), "restart "+p.Client.Name
	for _, c := range changes {
		standard, _ := defaults.Get(c.Key)
		command += " " + c.Key + "=" + cmp.Or(c.Value, standard)
	}
	for _, key := range producer.SettingNames() {
		kept, _ := p.Client.Config.Get(key)
		standard, _ := defaults.Get(key)
		displaces := func(c Change) bool { return Displaces(c.Key, c.Value, key, kept) }
		if kept != standard && !slices.ContainsFunc(changes, displaces) {
			command += " " + key + "=" + kept
		}
	}
	return command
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
