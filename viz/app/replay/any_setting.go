package replay

import (
	"cmp"
	"slices"
	"strconv"

	"highwater/book/lesson"
	"highwater/core/configs"
	"highwater/core/metadata"
	"highwater/explain/subject"
	"highwater/sim/line"
	kafka "highwater/sim/settings"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
)

// owners say whose a setting is that is not offered. If several have its name, such as
// compression.type, the first counts that the world has.
var owners = []struct {
	configs.Owner
	names func() []string
	isIn  func(*world.World) bool
}{
	{configs.Producer, kafka.Producer.Names,
		func(w *world.World) bool { return len(w.Producers) > 0 }},
	{configs.Topic, kafka.Topic.Names, cluster.Made},
	{configs.Consumer, kafka.Consumer.Names, cluster.Made},
	{configs.Cluster, metadata.Names, cluster.Made},
	{configs.Maker, kafka.MirrorMaker.Names,
		func(w *world.World) bool { return len(w.Makers) > 0 }},
	{configs.Cluster, kafka.Broker.Names, cluster.Made},
}

// Read returns the change that a reader has typed. It takes any of Kafka's settings, and a value as
// people write it, such as retention.ms=2h.
func Read(w *world.World, key, text string) (Change, error) {
	setting, err := named(w, key)
	if err != nil {
		return Change{}, err
	}
	value, err := readValue(setting, text)
	isPlain := func(p *world.Producer) bool { return p.Client.Config.TransactionalID == "" }
	return Change{Setting: setting, Value: value, isForAll: !slices.ContainsFunc(w.Producers,
		isPlain) && endsIdempotence(lesson.Setting{Name: key, Value: value})}, err
}

// topicDefaults are a broker's defaults for new topics. Every topic of a scene states its own, so a
// reader who names one of these means that.
var topicDefaults = map[string]string{"default.replication.factor": factorKey,
	"num.partitions": partitionsKey}

func named(w *world.World, key string) (*configs.Config, error) {
	key = cmp.Or(topicDefaults[key], key)
	if offered := Find(key); offered != nil && (offered.Cures != "" || key == partitionsKey) {
		return offered, nil
	}
	all := Keys()
	for _, owner := range owners {
		names := owner.names()
		if owner.isIn(w) && slices.Contains(names, key) {
			return cmp.Or(configs.Of(owner.Owner, key),
				&configs.Config{Key: key, Owner: owner.Owner}), nil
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

// inEffect returns the setting's value in each member of a cast that it applies to. A value is
// empty if the world does not tell it.
func inEffect(w *world.World, s *configs.Config, cast subject.Cast) (values []string) {
	switch s.Owner {
	case configs.Cluster:
		if s.Key != "compaction" || slices.ContainsFunc(cluster.TopicList(w, 0), isCompacted) {
			values = append(values, clusterValue(&w.Clusters[0], s.Key))
		}
	case configs.Topic:
		for _, t := range cluster.TopicList(w, 0) {
			applies := s.Key != "delete.retention.ms" || isCompacted(t)
			if t.Exists() && !t.Internal() && applies && cast.Topics.Allows(t.Name) {
				values = append(values, topicValue(&t, s))
			}
		}
	case configs.Producer:
		for _, p := range w.Producers {
			applies := s.Key != "transaction.timeout.ms" || p.Client.Config.TransactionalID != ""
			if applies && cast.Clients.Allows(p.Client.Name) {
				values = append(values, s.ValueIn(p.Client.Config.Get))
			}
		}
	case configs.Maker:
		for _, m := range w.Makers {
			values = append(values, makerValue(m, s.Key))
		}
	case configs.Consumer:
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

func topicValue(t *metadata.Topic, s *configs.Config) string {
	switch s.Key {
	case factorKey:
		return strconv.Itoa(len(t.Parts[0].Replicas))
	case partitionsKey:
		return strconv.Itoa(len(t.Parts))
	}
	return s.ValueIn(t.Config.Get)
}

func memberValue(m *world.Member, key string) string {
	if key == ProtocolKey {
		return m.Config.Protocol()
	}
	return actions.ConsumerValue(m, key)
}

func makerValue(m *world.MirrorMaker, key string) string {
	return map[string]string{groupSyncKey: strconv.FormatBool(m.Worker.Config.SyncGroups),
		"offset.lag.max": strconv.FormatInt(m.Worker.Config.OffsetLagMax, 10)}[key]
}
