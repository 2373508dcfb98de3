package actions

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/core/producer"
	"highwater/sim/quantity"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// The configs that have a submenu.
const (
	topicConfigs configs.List = "min.insync.replicas unclean.leader.election.enable " +
		"cleanup.policy retention.ms retention.bytes segment.ms segment.bytes " +
		"delete.retention.ms min.cleanable.dirty.ratio compression.type"
	brokerConfigs configs.List = "log.retention.ms log.segment.bytes log.cleanup.policy " +
		"message.max.bytes"
)

// settings adds a submenu for each config, with the value in effect marked.
func (m *menu) settings(owner configs.Owner, keys configs.List, get func(key string) (string, bool),
	set func(key, value string) string) {
	for _, key := range keys.Words() {
		config, label := cmp.Or(configs.Of(owner, key), configs.OfSynonym(owner, key)), key
		values := config.Values.Words()
		if config.IsRetention {
			values = append(values, "-1")
		}
		current, known := get(key)
		if known {
			label += " = " + m.valueLabel(key, current)
		}
		m.submenuLabelled(key, label, func(m *menu) {
			for _, value := range values {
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
	m.settings(configs.Topic, topicConfigs, t.Config.Get, func(key, value string) string {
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
	m.settings(configs.Topic, brokerConfigs, get, func(key, value string) string {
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
