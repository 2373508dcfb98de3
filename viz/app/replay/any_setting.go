package replay

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/metadata"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/quantity"
	kafka "highwater/sim/settings"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
)

// owners say whose a setting is that is not offered. If several have its name, such as
// compression.type, the first counts that the world has.
var owners = []struct {
	scope scope
	names func() []string
	isIn  func(*world.World) bool
}{
	{ofProducer, kafka.Producer.Names, func(w *world.World) bool { return len(w.Producers) > 0 }},
	{ofTopic, kafka.Topic.Names, cluster.Made},
	{ofConsumer, kafka.Consumer.Names, cluster.Made},
	{ofCluster, metadata.Names, cluster.Made},
	{ofMaker, kafka.MirrorMaker.Names, func(w *world.World) bool { return len(w.Makers) > 0 }},
	{ofCluster, kafka.Broker.Names, cluster.Made},
}

// unoffered are Kafka's other values of settings that offer a choice.
var unoffered = map[string][]string{resetKey: {"none"}, "min.insync.replicas": {"4", "5"}}

// synonyms has the offered value that a setting's means in Kafka.
var synonyms = map[string]string{protocolKey + "=classic": "eager"}

// Read returns the change that a reader has typed. It takes any of Kafka's settings, and a value as
// people write it, such as retention.ms=2h.
func Read(w *world.World, key, text string) (Change, error) {
	setting, err := named(w, key)
	if err != nil {
		return Change{}, err
	}
	if slices.Contains(unoffered[key], text) {
		return Change{Setting: setting, Value: text}, nil
	}
	value, err := setting.Read(w, cmp.Or(synonyms[key+"="+text], text))
	return Change{Setting: setting, Value: value}, err
}

// topicDefaults are a broker's defaults for new topics. Every topic of a scene states its own, so a
// reader who names one of these means that.
var topicDefaults = map[string]string{"default.replication.factor": factorKey,
	"num.partitions": partitionsKey}

func named(w *world.World, key string) (*Setting, error) {
	key = cmp.Or(topicDefaults[key], key)
	if key == partitionsKey {
		return &Setting{Key: key, scope: ofTopic, values: "1 2 3 4 5 6 7 8"}, nil
	}
	if offered := Find(key); offered != nil {
		return offered, nil
	}
	all := Keys()
	for _, owner := range owners {
		names := owner.names()
		if owner.isIn(w) && slices.Contains(names, key) {
			return &Setting{Key: key, scope: owner.scope}, nil
		}
		all = append(all, names...)
	}
	if slices.Contains(all, key) {
		return nil, ErrNoOwner
	}
	return nil, &UnknownError{Key: key, Nearest: line.Nearest(key, all)}
}

// UnknownError says that Kafka has no setting of a name. Nearest may be empty.
type UnknownError struct{ Key, Nearest string }

func (e *UnknownError) Error() string { return "there is no setting " + strconv.Quote(e.Key) }

// inUnits spells a time or a size as Kafka does. Any other text is left for Kafka's own checks.
func inUnits(key, text string) string {
	if unit := quantity.OfConfig(key); unit != "" {
		if n, ok := unit.Parse(text); ok {
			return unit.Text(n)
		}
	}
	return text
}

// inEffect returns the setting's value in each member of a cast that it applies to. A value is
// empty if the world does not tell it.
func (s *Setting) inEffect(w *world.World, cast subject.Cast) (values []string) {
	switch s.scope {
	case ofCluster:
		if s.Key != "compaction" || slices.ContainsFunc(cluster.TopicList(w, 0), isCompacted) {
			values = append(values, clusterValue(&w.Clusters[0], s.Key))
		}
	case ofTopic:
		for _, t := range cluster.TopicList(w, 0) {
			applies := s.Key != "delete.retention.ms" || isCompacted(t)
			if t.Exists() && !t.Internal() && applies && cast.Topics.Allows(t.Name) {
				values = append(values, topicValue(&t, s.Key))
			}
		}
	case ofProducer:
		for _, p := range w.Producers {
			applies := s.Key != "transaction.timeout.ms" || p.Client.Config.TransactionalID != ""
			if applies && cast.Clients.Allows(p.Client.Name) {
				values = append(values, producerValue(p, s.Key))
			}
		}
	case ofMaker:
		for _, m := range w.Makers {
			values = append(values, makerValue(m, s.Key))
		}
	case ofConsumer:
		for i := range w.Members {
			if m := &w.Members[i]; cast.Clients.Allows(m.Name) || cast.Clients.Allows(m.Group) {
				values = append(values, memberValue(m, s.Key))
			}
		}
	}
	return values
}

func isCompacted(t metadata.Topic) bool { return t.Exists() && !t.Internal() && t.Config.Compact }

func clusterValue(c *world.Cluster, key string) string {
	if key == "compaction" {
		return c.Config.Compaction.String()
	}
	value, _ := c.Config.Get(key)
	return value
}

func topicValue(t *metadata.Topic, key string) string {
	if key == factorKey {
		return strconv.Itoa(len(t.Parts[0].Replicas))
	}
	if key == partitionsKey {
		return strconv.Itoa(len(t.Parts))
	}
	if small, _ := t.Config.Get(smallSegmentKey); key == segmentKey && number(small) > 0 {
		return small
	}
	value, _ := t.Config.Get(key)
	return value
}

func producerValue(p *world.Producer, key string) string {
	value, _ := p.Client.Config.Get(key)
	if key == "acks" {
		return strings.Replace(value, "-1", "all", 1)
	}
	return value
}

func memberValue(m *world.Member, key string) string {
	if key == protocolKey {
		return m.Config.Protocol()
	}
	return actions.ConsumerValue(m, key)
}

func makerValue(m *world.MirrorMaker, key string) string {
	return map[string]string{groupSyncKey: strconv.FormatBool(m.Worker.Config.SyncGroups),
		"offset.lag.max": strconv.FormatInt(m.Worker.Config.OffsetLagMax, 10)}[key]
}
