package settings

import (
	"slices"
	"strings"

	"highwater/core/configs"
)

// Owner is a kind of object that has settings.
type Owner byte

// The owners, by their letters in names.
const (
	Broker Owner = 'b'
	// RunningBroker has the settings that a broker of Kafka 4.2 takes without a restart.
	RunningBroker Owner = 'd'
	Topic         Owner = 't'
	Producer      Owner = 'p'
	Consumer      Owner = 'c'
	Admin         Owner = 'a'
	// MirrorMaker has the settings of MirrorMaker 2's connectors and of its Connect worker.
	MirrorMaker Owner = 'm'
	// LibrdkafkaProducer and LibrdkafkaConsumer have only the names that the Java clients lack.
	LibrdkafkaProducer Owner = 'P'
	LibrdkafkaConsumer Owner = 'C'
)

// Names returns the owner's settings.
func (o Owner) Names() (list []string) {
	for row := range strings.Lines(names) {
		if owners, rest, _ := strings.Cut(row, " "); strings.IndexByte(owners, byte(o)) >= 0 {
			list = append(list, strings.Fields(rest)...)
		}
	}
	return list
}

// pluginPrefixes start the settings that a broker hands to a listener or a plugin.
var pluginPrefixes = []string{"listener.name.", "rsm.config.", "rlmm.config.",
	"config.providers."}

// Has reports whether the owner has a setting.
func (o Owner) Has(name string) bool {
	starts := func(prefix string) bool { return strings.HasPrefix(name, prefix) }
	return slices.Contains(o.Names(), name) ||
		o == Broker && slices.ContainsFunc(pluginPrefixes, starts)
}

// InMirrorMaker splits a key of mm2.properties into its prefixes, the owner that they select and
// the setting's name. source and target are the aliases of the clusters.
func InMirrorMaker(key, source, target string) (prefix string, owner Owner, name string) {
	name, owner = key, MirrorMaker
	cut := func(words ...string) bool {
		for _, word := range words {
			if rest, ok := strings.CutPrefix(name, word+"."); ok && !owner.Has(name) {
				name = rest
				return true
			}
		}
		return false
	}
	cut(source+"->"+target, target+"->"+source, source, target)
	cut("source.cluster", "target.cluster", "source", "target")
	cut("offset-syncs-source", "offset-syncs-target")
	switch {
	case cut("producer.override", "producer"):
		owner = Producer
	case cut("consumer.override", "consumer"):
		owner = Consumer
	case cut("admin.override", "admin"):
		owner = Admin
	}
	return strings.TrimSuffix(key, name), owner, name
}

// JavaName returns the owner's name for a setting of librdkafka, or "" if it has none.
func (o Owner) JavaName(librdkafka string) string {
	for _, client := range []configs.Owner{configs.Producer, configs.Consumer} {
		if c := configs.OfSynonym(client, librdkafka); c != nil && o.Has(c.Key) {
			return c.Key
		}
	}
	return ""
}
