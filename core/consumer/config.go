package consumer

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/configvalue"
	"highwater/core/group"
)

// Broker defaults of Kafka 4.2.
const (
	minSessionTimeout = 6 * api.Second  // group.min.session.timeout.ms
	maxSessionTimeout = 30 * api.Minute // group.max.session.timeout.ms
)

// classicOnly are the configs that KIP-848 moved to the broker.
var classicOnly = []string{"session.timeout.ms", "heartbeat.interval.ms",
	"partition.assignment.strategy"}

const instanceIDLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

// Values of auto.offset.reset.
const (
	Earliest = "earliest"
	Latest   = "latest"
	NoReset  = "none"
)

// Settings of the simulated application, which Kafka does not have.
const (
	CommitSyncKey = "highwater.commit.sync"
	ListenerKey   = "highwater.rebalance.listener"
)

// Config holds the consumer configs that are modelled.
type Config struct {
	Reset            string   // auto.offset.reset
	AutoCommit       bool     // enable.auto.commit
	ReadCommitted    bool     // isolation.level
	CommitInterval   api.Span // auto.commit.interval.ms
	MaxPollInterval  api.Span // max.poll.interval.ms
	Classic          bool     // group.protocol=classic
	AllowsAutoCreate bool     // allow.auto.create.topics

	// The other fields are zero by default, and the methods below give the values in effect.
	Strategy       assignor.Strategy // partition.assignment.strategy
	Session        api.Span          // session.timeout.ms
	Heartbeat      api.Span          // heartbeat.interval.ms
	MetadataAge    api.Span          // metadata.max.age.ms
	MaxPollRecords int64             // max.poll.records
	InstanceID     string            // group.instance.id
	// CommitSync is set if the application commits each batch once it is processed.
	CommitSync bool
	// HasListener is set if it has a ConsumerRebalanceListener, which runs only inside poll.
	HasListener bool
}

// Protocol names the way in which the member rebalances: eager, cooperative or consumer (KIP-848).
func (c *Config) Protocol() string {
	switch {
	case !c.Classic:
		return "consumer"
	case c.Strategy.Eager():
		return "eager"
	}
	return "cooperative"
}

// SessionTimeout returns how long the coordinator waits for a heartbeat.
func (c *Config) SessionTimeout() api.Span { return cmp.Or(c.Session, group.SessionTimeout) }

// HeartbeatInterval returns the time between heartbeats.
func (c *Config) HeartbeatInterval() api.Span {
	if c.Classic {
		return cmp.Or(c.Heartbeat, 3*api.Second)
	}
	return group.HeartbeatInterval
}

// MetadataMaxAge returns the time between metadata refreshes.
func (c *Config) MetadataMaxAge() api.Span { return cmp.Or(c.MetadataAge, 5*api.Minute) }

// BatchLimit returns how many records one poll returns at most.
func (c *Config) BatchLimit() int64 { return cmp.Or(c.MaxPollRecords, 500) }

// Check rejects configs that contradict each other.
func (c *Config) Check() error {
	if c.HeartbeatInterval() >= c.SessionTimeout() {
		return errors.New("heartbeat.interval.ms must be lower than session.timeout.ms")
	}
	return nil
}

// DefaultConfig returns the defaults of Kafka 4.2.
func DefaultConfig() Config {
	return Config{Reset: Latest, AutoCommit: true, CommitInterval: 5 * api.Second,
		MaxPollInterval: 5 * api.Minute, Classic: true, AllowsAutoCreate: true}
}

func (c *Config) setInstanceID(id string) (valid bool) {
	c.InstanceID = id
	if id == "null" {
		c.InstanceID = ""
	}
	return id != "" && len(id) <= 249 && strings.Trim(id, instanceIDLetters) == ""
}

// Set changes one config. group.protocol must come before those that depend on it. After an error
// the Config must be discarded.
func (c *Config) Set(name, value string) (err error) {
	invalid := func(want string) error { return invalidValue(name, value, want) }
	oneOf := func(got string, values ...string) error {
		if !slices.Contains(values, got) {
			return invalid(strings.Join(values, " or "))
		}
		return nil
	}
	number := func(least, most int64) (int64, error) {
		n, err := configvalue.Number(value, 32)
		if err != nil || n < least || n > most {
			return 0, invalid(fmt.Sprintf("%d to %d", least, most))
		}
		return n, nil
	}
	millis := func(to *api.Span, least, most int64) error {
		n, err := number(least, most)
		*to = api.Span(n) * api.Millisecond
		return err
	}
	if !c.Classic && NeedsClassic(name) {
		return fmt.Errorf("%s cannot be set when group.protocol=CONSUMER", name)
	}
	switch name {
	case "auto.offset.reset":
		c.Reset = value
		return oneOf(value, Earliest, Latest, NoReset)
	case "enable.auto.commit":
		return setBool(&c.AutoCommit, name, value)
	case "allow.auto.create.topics":
		return setBool(&c.AllowsAutoCreate, name, value)
	case CommitSyncKey:
		return setBool(&c.CommitSync, name, value)
	case ListenerKey:
		return setBool(&c.HasListener, name, value)
	case "isolation.level":
		c.ReadCommitted = value == "read_committed"
		return oneOf(value, "read_uncommitted", "read_committed")
	case "auto.commit.interval.ms":
		return millis(&c.CommitInterval, 0, math.MaxInt32)
	case "max.poll.interval.ms":
		return millis(&c.MaxPollInterval, 1, math.MaxInt32)
	case "group.protocol":
		lower := strings.ToLower(value)
		c.Classic = lower == "classic"
		if !c.Classic {
			c.Strategy, c.Session, c.Heartbeat = 0, 0, 0
		}
		return oneOf(lower, "consumer", "classic")
	case "session.timeout.ms":
		return millis(&c.Session, minSessionTimeout.MS(), maxSessionTimeout.MS())
	case "heartbeat.interval.ms":
		return millis(&c.Heartbeat, 1, math.MaxInt32)
	case "metadata.max.age.ms":
		err = millis(&c.MetadataAge, 0, math.MaxInt32)
		c.MetadataAge = max(c.MetadataAge, api.Millisecond)
		return err
	case "max.poll.records":
		c.MaxPollRecords, err = number(1, math.MaxInt32)
		return err
	case "partition.assignment.strategy":
		return c.setStrategy(value)
	case "group.instance.id":
		if !c.setInstanceID(value) {
			return invalid("null, or up to 249 ASCII letters, digits, '.', '_' and '-'")
		}
		return nil
	}
	return fmt.Errorf("consumer config %s is %w", shorten(name), errNotModelled)
}

func setBool(to *bool, name, value string) error {
	isOn, isValid := configvalue.Bool(value)
	if !isValid {
		return invalidValue(name, value, "true or false")
	}
	*to = isOn
	return nil
}

func invalidValue(name, value, want string) error {
	return fmt.Errorf("invalid value %s for configuration %s: expected %s",
		shorten(value), name, want)
}

func (c *Config) setStrategy(list string) error {
	strategy, unknown, ok := assignor.Parse(list)
	if !ok {
		return fmt.Errorf("assignor %q in partition.assignment.strategy is not modelled: expected "+
			"a list of RangeAssignor, RoundRobinAssignor and CooperativeStickyAssignor, or of "+
			"range, roundrobin and cooperative-sticky", shorten(unknown))
	}
	c.Strategy = strategy
	return nil
}

// shorten limits a text that an error quotes, and marks the cut.
func shorten(text string) string {
	const most = 80 // bytes
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "") + "…"
}

var errNotModelled = errors.New("not modelled")

// Models reports whether Set knows a name.
func Models(name string) bool {
	c := DefaultConfig()
	return !errors.Is(c.Set(name, ""), errNotModelled)
}

// NeedsClassic reports whether only group.protocol=classic has a config.
func NeedsClassic(name string) bool { return slices.Contains(classicOnly, name) }
