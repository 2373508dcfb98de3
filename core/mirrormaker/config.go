package mirrormaker

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/configvalue"
	"highwater/core/filter"
	"highwater/core/record"
)

// Property is a line of mm2.properties.
type Property struct{ Key, Value string }

// Config is what one flow, from one cluster to another, takes from mm2.properties.
type Config struct {
	// Source and Target are the aliases of the clusters.
	Source, Target string
	// Topics and Groups are patterns of what is mirrored.
	Topics, Groups filter.Filter
	// ReadCommitted says that the consumer leaves aborted records out and stops before open ones.
	ReadCommitted bool
	// ExactlyOnce writes records and source offsets in one transaction.
	ExactlyOnce bool
	// OffsetLagMax is how far a translated offset may lie behind before the next sync.
	OffsetLagMax int64
	// FlushEvery is how often the source task's offsets are stored, CheckpointEvery how often the
	// groups' are translated.
	FlushEvery, CheckpointEvery api.Span
	// RefreshEvery is how often new groups are looked for, RefreshTopicsEvery new topics and
	// partitions.
	RefreshEvery, RefreshTopicsEvery api.Span
	// SyncGroups writes translated offsets into the groups at the target, every SyncGroupsEvery.
	SyncGroups      bool
	SyncGroupsEvery api.Span
	// Compression is the codec of the producer that writes the copies.
	Compression record.Codec
	// MaxRequestSize is its max.request.size, and so the limit of a record.
	MaxRequestSize int64
	// syncsConfigs gives the copies their sources' configs, every syncConfigsEvery.
	syncsConfigs     bool
	syncConfigsEvery api.Span
	// identity keeps the names of topics (IdentityReplicationPolicy).
	identity bool
	// emitsHeartbeats gives the opposite flow a worker too, although it copies nothing.
	emitsHeartbeats bool
	factors         factors
}

// StartTimeout is how long a starting worker waits for its cluster, and then for the brokers that
// its topics need: the default.api.timeout.ms of an admin client.
const StartTimeout = api.Minute

// Workers are the ends at which the process has a Connect worker, in the order of their creation
// (MirrorMakerConfig.clusterPairs).
func (c *Config) Workers() []Side {
	forth, back := c.Source+"->"+c.Target, c.Target+"->"+c.Source
	switch {
	case !c.emitsHeartbeats:
		return []Side{Target}
	case inHashOrder([]string{forth, back})[0] == back:
		return []Side{Source, Target}
	}
	return []Side{Target, Source}
}

// NewConfig reads mm2.properties for the flow from one alias to another. A setting of a connector
// may stand by itself or behind "A->B.", one of the Connect worker only behind "B.", one of the
// source's consumer behind "A.consumer."; elsewhere it is ignored, as MirrorMaker ignores it
// (MirrorMakerConfig.workerConfig, connectorBaseConfig).
func NewConfig(source, target string, lines []Property) (Config, error) {
	p := properties{lines: lines}
	c := p.config(source, target)
	return c, p.wrong
}

// Ignored are the settings of mm2.properties that say nothing of the flow, as they stand there, and
// the names of those that would.
func Ignored(source, target string, lines []Property) (ignored, names []string) {
	p := properties{lines: lines}
	p.config(source, target)
	for _, l := range lines {
		if !slices.Contains(p.read, l.Key) {
			ignored = append(ignored, l.Key)
		}
	}
	return ignored, p.read
}

// config reads the settings of a flow.
func (p *properties) config(source, target string) Config {
	flow := source + "->" + target + "."
	connector := func(key, otherwise string) string {
		return p.get(flow+key, p.get(key, otherwise))
	}
	seconds := func(key string, otherwise int64) api.Span {
		return p.span(key, connector(key, itoa(otherwise)), api.Second)
	}
	enabled := func(key, otherwise string) bool { return p.boolean(key, connector(key, otherwise)) }
	isolation := source + ".consumer.isolation.level"
	exactlyOnce := target + ".exactly.once.source.support"
	const heartbeats = "emit.heartbeats.enabled"
	// A negative interval turns the round off (Scheduler.scheduleRepeating).
	const syncInterval = "sync.topic.configs.interval.seconds"
	var syncConfigsEvery api.Span
	if p.number(syncInterval, connector(syncInterval, "600")) >= 0 {
		syncConfigsEvery = seconds(syncInterval, 600)
	}
	return Config{Source: source, Target: target,
		Topics: p.filter(connector("topics", ".*"),
			connector("topics.exclude", `mm2.*\.internal,.*\.replica,__.*`)),
		Groups: p.filter(connector("groups", ".*"),
			connector("groups.exclude", "console-consumer-.*,connect-.*,__.*")),
		ReadCommitted: p.isChosen(isolation, p.get(isolation, "read_uncommitted"),
			"read_committed", "read_uncommitted"),
		ExactlyOnce: p.isChosen(exactlyOnce, strings.ToLower(p.get(exactlyOnce, "disabled")),
			"enabled", "preparing", "disabled"),
		OffsetLagMax: p.number("offset.lag.max", connector("offset.lag.max", "100")),
		FlushEvery: p.span("offset.flush.interval.ms",
			p.get(target+".offset.flush.interval.ms", "60000"), api.Millisecond),
		CheckpointEvery:    seconds("emit.checkpoints.interval.seconds", 60),
		RefreshEvery:       seconds("refresh.groups.interval.seconds", 600),
		RefreshTopicsEvery: seconds("refresh.topics.interval.seconds", 600),
		Compression:        p.codec(target + ".producer.compression.type"),
		MaxRequestSize: p.size("max.request.size", p.get(flow+"producer.override.max.request.size",
			p.get(target+".producer.max.request.size", "1048576"))),
		emitsHeartbeats: p.boolean(heartbeats,
			p.get(target+"->"+source+"."+heartbeats, p.get(heartbeats, "true"))),
		factors:          p.factors(source, target),
		syncsConfigs:     enabled("sync.topic.configs.enabled", "true") && syncConfigsEvery > 0,
		syncConfigsEvery: syncConfigsEvery,
		identity:         p.isIdentity(connector(keyPolicy, defaultPolicy)),
		SyncGroups:       enabled("sync.group.offsets.enabled", "false"),
		SyncGroupsEvery:  seconds("sync.group.offsets.interval.seconds", 60)}
}

const (
	keyPolicy      = "replication.policy.class"
	defaultPolicy  = "org.apache.kafka.connect.mirror.DefaultReplicationPolicy"
	identityPolicy = "org.apache.kafka.connect.mirror.IdentityReplicationPolicy"
)

func (p *properties) isIdentity(class string) bool {
	if class != defaultPolicy && class != identityPolicy && p.wrong == nil {
		p.wrong = fmt.Errorf("%w: expected %s or %s", &ConfigError{Key: keyPolicy, Value: class},
			identityPolicy, defaultPolicy)
	}
	return class == identityPolicy
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// properties reads lines and keeps the first error, and which keys were looked for.
type properties struct {
	lines []Property
	read  []string
	wrong error
}

func (p *properties) get(key, otherwise string) string {
	p.read = append(p.read, key)
	for _, l := range p.lines {
		if l.Key == key {
			otherwise = l.Value // the last one counts
		}
	}
	return otherwise
}

func (p *properties) number(key, value string) int64 {
	n, err := configvalue.Number(value, 64)
	if err != nil && p.wrong == nil {
		p.wrong = &ConfigError{Key: key, Value: value}
	}
	return n
}

func (p *properties) boolean(key, value string) bool {
	isOn, isValid := configvalue.Bool(value)
	if !isValid && p.wrong == nil {
		p.wrong = &ConfigError{Key: key, Value: value}
	}
	return isOn
}

// isChosen reports whether a value is the first of those that its setting can have.
func (p *properties) isChosen(key, value string, choices ...string) bool {
	if !slices.Contains(choices, value) && p.wrong == nil {
		p.wrong = &ConfigError{Key: key, Value: value}
	}
	return value == choices[0]
}

// size reads a number of bytes that fits Java's int.
func (p *properties) size(key, value string) int64 {
	n := p.number(key, value)
	if (n < 0 || n > math.MaxInt32) && p.wrong == nil {
		p.wrong = &ConfigError{Key: key, Value: value}
	}
	return n
}

// codec reads a producer's compression.type, for which "uncompressed" is no value.
func (p *properties) codec(key string) record.Codec {
	value := p.get(key, record.None.String())
	codec, err := record.ParseCodec(value)
	if (err != nil || codec.String() != value) && p.wrong == nil {
		p.wrong = &ConfigError{Key: key, Value: value}
	}
	return codec
}

// span reads a length of time, of which there is at least one unit.
func (p *properties) span(key, value string, unit api.Span) api.Span {
	n := p.number(key, value)
	if (n < 1 || n > int64(api.SpanMax/unit)) && p.wrong == nil {
		p.wrong = &ConfigError{Key: key, Value: value}
	}
	return api.Span(n) * unit
}

// ConfigError is a value that is not one of its setting.
type ConfigError struct{ Key, Value string }

func (e *ConfigError) Error() string {
	return "Invalid value " + e.Value + " for configuration " + e.Key
}

func (p *properties) filter(take, leave string) filter.Filter {
	f, err := filter.New(take, leave)
	if p.wrong == nil {
		p.wrong = err
	}
	return f
}
