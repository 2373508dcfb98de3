package mirrormaker

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/key"
)

// Factor is a replication factor of topics that MirrorMaker creates. It keeps the key that has set
// it, because a value that is set is never lowered, and the user is told which one is too high.
type Factor struct {
	Replicas int32
	// Setting is the key as it stands in mm2.properties. It is empty for a default.
	Setting string
}

// brokersDefault stands for the default.replication.factor of the topic's cluster.
const brokersDefault = -1

// In is the number of replicas that a cluster is asked for. Where nothing is set, a small cluster
// takes what it can hold, as with Kafka's sample connect-mirror-maker.properties.
func (f Factor) In(brokers, defaultOfBrokers int32) int32 {
	switch {
	case f.Setting == "":
		return min(f.Replicas, brokers)
	case f.Replicas == brokersDefault:
		return defaultOfBrokers
	}
	return f.Replicas
}

// factors are all that a flow has.
type factors struct {
	copies, syncs, checkpoints Factor
	storage                    [2]storage // by Side
}

// storage has the factors of the topics in which a Connect worker keeps its state. Only the one of
// the target's offsets is modelled as a topic.
type storage struct{ offsets, statuses, configs Factor }

// FactorOf is the replication factor of a topic that the flow creates at one of its ends.
func (c *Config) FactorOf(at Side, topic string) Factor {
	switch {
	case at == Source:
		return c.factors.syncs
	case topic == c.OffsetsTopic():
		return c.factors.storage[Target].offsets
	case topic == c.CheckpointsTopic():
		return c.factors.checkpoints
	}
	return c.factors.copies
}

// SetsFactors reports whether any topic of a connector has a factor that a cluster can refuse.
func (c *Config) SetsFactors() bool {
	return cmp.Or(c.factors.copies.Setting, c.factors.syncs.Setting,
		c.factors.checkpoints.Setting) != ""
}

// StorageFactors are those of the topics without which the worker at one end cannot start, in the
// order of their creation (AbstractHerder.startServices).
func (c *Config) StorageFactors(at Side) []Factor {
	s := c.factors.storage[at]
	return []Factor{s.offsets, s.statuses, s.configs}
}

// factors reads the replication factors. Those of a worker count by themselves before they count
// behind an alias (MirrorMakerConfig.workerConfig).
func (p *properties) factors(source, target string) factors {
	connector := func(key string, otherwise int32) Factor {
		return p.factor(otherwise, source+"->"+target+"."+key, key)
	}
	worker := func(alias string) storage {
		of := func(topic string) Factor {
			key := topic + ".storage.replication.factor"
			return p.factor(3, key, alias+"."+key)
		}
		return storage{offsets: of("offset"), statuses: of("status"), configs: of("config")}
	}
	return factors{copies: connector("replication.factor", 2),
		syncs:       connector("offset-syncs.topic.replication.factor", 3),
		checkpoints: connector("checkpoints.topic.replication.factor", 3),
		storage:     [2]storage{Source: worker(source), Target: worker(target)}}
}

// factor reads the first of some keys that is set.
func (p *properties) factor(otherwise int32, keys ...string) Factor {
	p.read = append(p.read, keys...)
	for _, key := range keys {
		if !slices.ContainsFunc(p.lines, func(l Property) bool { return l.Key == key }) {
			continue
		}
		value := p.get(key, "")
		n := p.number(key, value)
		if n < brokersDefault || n == 0 || n > math.MaxInt16 {
			p.wrong = cmp.Or[error](p.wrong, &ConfigError{Key: key, Value: value})
		}
		return Factor{Replicas: int32(n), Setting: key}
	}
	return Factor{Replicas: otherwise}
}

func (f *factors) mix(k *key.Key) {
	source, target := &f.storage[Source], &f.storage[Target]
	for _, x := range [...]Factor{f.copies, f.syncs, f.checkpoints, source.offsets,
		source.statuses, source.configs, target.offsets, target.statuses, target.configs} {
		k.Int(int64(x.Replicas))
		k.Text(x.Setting)
	}
}
