package log

import (
	"math"
	"slices"
	"strconv"

	"highwater/core/configs"
)

// unit is a synonym that does not count in milliseconds: how many one of its units is, and Kafka's
// default where that stands under such a name.
type unit struct {
	broker, value string
	ms            int64
}

var units = [...]unit{
	{"log.retention.minutes", "", 60_000},
	{"log.retention.hours", "168", 3_600_000},
	{"log.roll.hours", "168", 3_600_000},
	{"log.roll.jitter.hours", "0", 3_600_000},
}

// TopicKey is the topic's name of a setting that brokers have under another name, or the same one,
// "" if there is none: log.retention.ms is retention.ms.
func TopicKey(broker string) string {
	if c := configs.OfSynonym(configs.Topic, broker); c != nil {
		return c.Key
	}
	return ""
}

// TopicValue is the value of a broker's setting as a topic would have it: 24 of log.retention.hours
// is 86400000.
func TopicValue(broker, value string) (string, error) {
	i := slices.IndexFunc(units[:], func(u unit) bool { return u.broker == broker })
	if i < 0 {
		return value, nil
	}
	n, err := parseNumber(broker, value, "INT", math.MinInt32, math.MaxInt32)
	if n < 0 {
		return "-1", err
	}
	return strconv.FormatInt(n*units[i].ms, 10), err
}

// Synonyms are the names under which brokers have a setting of topics, the one that counts first.
func Synonyms(topic string) []string {
	if c := configs.Of(configs.Topic, topic); c != nil && c.Synonyms != "" {
		return c.Synonyms.Words()
	}
	return nil
}

// Beaten tells that a name of a broker's setting does not count, since another one is given that
// counts before it: log.retention.hours beside log.retention.ms.
func Beaten(broker string, given func(name string) bool) bool {
	for _, name := range Synonyms(TopicKey(broker)) {
		if name == broker || given(name) {
			return name != broker
		}
	}
	return false
}

// Under is what brokers with these defaults have under a name when nobody gives it; "" if nothing:
// that of log.retention.ms stands under log.retention.hours.
func (c *Config) Under(broker string) string {
	topic := TopicKey(broker)
	counts := func(u unit) bool { return u.broker == broker }
	if i := slices.IndexFunc(units[:], counts); i >= 0 {
		return units[i].value
	}
	if slices.ContainsFunc(units[:], func(u unit) bool { return TopicKey(u.broker) == topic }) {
		return ""
	}
	value, _ := c.Get(topic)
	return value
}

// BrokerKeys are the names under which brokers have settings of topics.
func BrokerKeys() (keys []string) {
	for c := range configs.All() {
		if c.Owner == configs.Topic {
			keys = append(keys, c.Synonyms.Words()...)
		}
	}
	return keys
}
