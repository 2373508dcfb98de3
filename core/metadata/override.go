package metadata

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/log"
)

// Overrides are the settings that a broker was given while it runs, or with Broker 0 all of them
// were. They lie in __cluster_metadata, not in files of the brokers (KIP-226).
type Overrides struct {
	Broker api.NodeID
	// Settings are the records as they came.
	Settings []Setting
	// Config is what comes of it: the broker's own settings over everybody's over server.properties
	// (DynamicBrokerConfig.updateCurrentConfig).
	Config *Config
}

// RefusedError is a change of settings that Kafka refuses, in its words.
type RefusedError struct {
	Code errcode.Code
	Text string
	// Fixed says that the settings are read only when a broker starts.
	Fixed bool
}

func (e *RefusedError) Error() string { return e.Text }

// fixed are the settings that a broker reads when it starts and never again. All other names of
// Names are in DynamicBrokerConfig.AllDynamicConfigs, or will be as those of other throttles are.
func fixed(key string) bool {
	switch key {
	case "log.cleaner.backoff.ms", "log.cleaner.threads", "log.cleaner.dedupe.buffer.size",
		"producer.id.expiration.ms", "remote.fetch.max.wait.ms",
		"mirror.replication.throttled.rate":
		return false
	}
	topic := log.TopicKey(key)
	return topic == "" || log.Synonyms(topic)[0] != key
}

// Dynamic tells whether brokers take a setting while they run.
func Dynamic(key string) bool { return !fixed(key) }

// Own is what a broker was given itself, or with id 0 what all of them were; nil if nothing.
func (m *Image) Own(id api.NodeID) *Overrides {
	for i := range m.Overrides {
		if m.Overrides[i].Broker == id {
			return &m.Overrides[i]
		}
	}
	return nil
}

// ConfigOf is what a broker works with, or with id 0 one that has no settings of its own; start is
// what it started with.
func (m *Image) ConfigOf(id api.NodeID, start *Config) *Config {
	for _, who := range [...]api.NodeID{id, 0} {
		if o := m.Own(who); o != nil {
			return o.Config
		}
	}
	return start
}

// First is what the metadata says of a cluster without brokers. With eligible leader replicas it
// holds min.insync.replicas from the first record on (ActivationRecordsGenerator).
func First(controller api.NodeID, start *Config) *Image {
	m := &Image{Controller: controller}
	if start.ELR > 0 {
		least := Setting{Key: keyMinISR,
			Value: strconv.FormatInt(start.Log.MinInSyncReplicas, 10)}
		m.Overrides = []Overrides{{Settings: []Setting{least}, Config: start}}
	}
	return m
}

// Override returns the image after settings of a broker, or with id 0 of all brokers, have been
// changed while they run: all of them or, if one is refused, none. start is what brokers start
// with.
func (m *Image) Override(start *Config, id api.NodeID, list []Setting) (*Image, error) {
	if err := refused(start, id, list); err != nil {
		return nil, err
	}
	next := m.following()
	next.Overrides = slices.Clone(m.Overrides)
	at, known := slices.BinarySearchFunc(m.Overrides, id, func(o Overrides, id api.NodeID) int {
		return int(o.Broker) - int(id)
	})
	if !known {
		next.Overrides = slices.Insert(next.Overrides, at, Overrides{Broker: id})
	}
	mine := &next.Overrides[at]
	if err := TakeBack(mine.Settings, list); err != nil {
		return nil, err
	}
	mine.Settings = slices.Concat(mine.Settings, list)
	for i := range next.Overrides {
		o := &next.Overrides[i]
		if id != 0 && o.Broker != id {
			continue
		}
		config, err := next.overridden(start, o)
		if err != nil {
			// Not INVALID_CONFIG (KAFKA-13609).
			return nil, &RefusedError{Code: errcode.InvalidRequest, Text: err.Error()}
		}
		if err := threads(m.ConfigOf(o.Broker, start), config); err != nil {
			return nil, err
		}
		o.Config = config
	}
	if id == 0 {
		next.inherit(&mine.Config.Log)
	}
	if ownMinISR(list) != "" {
		next.Topics = slices.Clone(next.Topics)
		for i := range next.Topics {
			next.Topics[i].clearELR()
		}
	}
	return next.sealed(), nil
}

// refused says which names a running broker does not take.
func refused(start *Config, id api.NodeID, list []Setting) error {
	var names []string
	for _, s := range list {
		_, number := start.Get(s.Key)
		switch {
		case !number && log.TopicKey(s.Key) == "", start.lacks(s.Key):
			return &UnknownError{Key: s.Key}
		case fixed(s.Key):
			names = append(names, s.Key)
		case s.Key != keyMinISR || start.ELR == 0:
		case id != 0:
			return &RefusedError{Code: errcode.InvalidConfig, Text: "Broker-level " +
				"min.insync.replicas cannot be altered while ELR is enabled."}
		case s.Gone:
			return &RefusedError{Code: errcode.InvalidConfig, Text: "Cluster-level " +
				"min.insync.replicas cannot be removed while ELR is enabled."}
		}
	}
	if len(names) > 0 {
		return &RefusedError{Code: errcode.InvalidRequest, Fixed: true,
			Text: "Cannot update these configs dynamically: Set(" + strings.Join(names, ", ") + ")"}
	}
	return nil
}

// overridden puts the settings that hold over those that a broker started with.
func (m *Image) overridden(start *Config, o *Overrides) (*Config, error) {
	c := *start
	lists := [][]Setting{InForce(o.Settings)}
	if all := m.Own(0); all != nil && o.Broker != 0 {
		lists = [][]Setting{InForce(all.Settings), lists[0]}
	}
	for _, s := range slices.Concat(lists...) {
		if err := c.Set(s); err != nil {
			return nil, err
		}
	}
	return c.Frozen(), nil
}

// threads is what the cleaner says of another number of threads (LogCleaner.validateReconfiguration
// and the exception that DynamicBrokerConfig wraps it in).
func threads(old, now *Config) error {
	text := ""
	switch was, is := old.CleanerThreads, now.CleanerThreads; {
	case is < was/2:
		text = fmt.Sprintf("reduced to less than half the current value %d", was)
	case is > was*2:
		text = fmt.Sprintf("increased to more than double the current value %d", was)
	default:
		return nil
	}
	return &RefusedError{Code: errcode.InvalidRequest, Text: "Invalid value org.apache.kafka." +
		"common.config.ConfigException: Log cleaner threads cannot be " + text +
		" for configuration Invalid dynamic configuration"}
}

// inherit gives topics the brokers' new defaults, where they have no setting of their own
// (DynamicLogConfig.updateLogsConfig).
func (m *Image) inherit(defaults *log.Config) {
	m.Topics = slices.Clone(m.Topics)
	for i := range m.Topics {
		t := &m.Topics[i]
		if t.Config == nil {
			continue // another cluster has it
		}
		if c := t.Over(defaults); *c != *t.Config {
			t.Config = c
		}
	}
}

// Over is what the logs of a topic work with where brokers have these defaults.
func (t *Topic) Over(defaults *log.Config) *log.Config {
	c := *defaults
	for _, s := range InForce(t.Settings) {
		c, _ = c.With(s.Key, s.Value) // it was accepted when it was given
	}
	return c.Frozen()
}
