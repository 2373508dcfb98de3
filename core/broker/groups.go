package broker

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/mirror"
)

// KeepsMirror tells whether the broker keeps the states of a mirror; it also takes over what the
// topics of the source are like, and where its groups are.
func (b *Broker) KeepsMirror(name string) bool {
	return b.Up && b.Life.Phase != Starting && b.coordinatorOf(mirror.Topic, name) == b.ID
}

// StirGroups lets the broker ask at its next turn where groups are: that, or what became of it
// here, may have changed. As long as nothing does it need not.
func (b *Broker) StirGroups(now api.Time) {
	b.Tasks.Groups = next(b.Tasks.Started, b.Config.Mirror.RefreshMS, now)
}

// StirTopics lets the broker ask at its next turn what the topics of its sources are like.
func (b *Broker) StirTopics(now api.Time) {
	b.Tasks.Topics = next(b.Tasks.Started, b.Config.Mirror.RefreshMS, now)
}

// askSources asks the sources of the mirrors that the broker keeps what their topics are like, then
// where their groups are. Of topics any broker can tell: each turn asks the next one, since the
// last may have been away.
func (b *Broker) askSources(now api.Time, e *effect.Effects) {
	topics, groups := b.Tasks.Topics <= now, b.Tasks.Groups <= now
	turn := (now - b.Tasks.Started).MS() / max(b.Config.Mirror.RefreshMS, 1)
	for i := range b.Image.Mirrors {
		m := &b.Image.Mirrors[i]
		if !b.KeepsMirror(m.Name) {
			continue
		}
		if topics {
			to := m.Bootstrap[int(turn)%len(m.Bootstrap)]
			b.askSource(now, to, api.DescribeConfigs, nil, e)
		}
		for _, to := range m.Bootstrap {
			if groups {
				b.askSource(now, to, api.OffsetFetch, &mirror.GroupsRequest{Mirror: m.Name}, e)
			}
		}
	}
	if topics {
		b.Tasks.Topics = api.Never
	}
	if groups {
		b.Tasks.Groups = api.Never
	}
}

func (b *Broker) askSource(now api.Time, to api.NodeID, kind api.RequestKind, body api.Body,
	e *effect.Effects) {
	e.Send(to, api.MirrorChannel, api.Request{ID: b.request(), SentAt: now, Kind: kind, Body: body})
}

// onTopics lets the controller make copies what their topics are like at a source.
func (b *Broker) onTopics(now api.Time, from api.NodeID, source *metadata.Image,
	e *effect.Effects) {
	for i := range b.Image.Mirrors {
		m := &b.Image.Mirrors[i]
		if !b.trusts(m.Name, from.Cluster()) || !b.KeepsMirror(m.Name) {
			continue
		}
		for _, o := range b.Image.Behind(m.Name, source) {
			b.askSource(now, b.Image.Controller, api.IncrementalAlterConfigs, o, e)
		}
	}
}

// tellGroups answers with what the groups have committed that the broker coordinates.
func (b *Broker) tellGroups(q *mirror.GroupsRequest) *mirror.GroupsResponse {
	a := &mirror.GroupsResponse{Mirror: q.Mirror}
	ledger := b.Image.TopicIndex(metadata.ConsumerOffsets)
	for _, r := range b.Replicas {
		if r.Topic != ledger || r.Role != Leader {
			continue
		}
		for _, c := range group.All(r.Log) {
			tp := api.TP{Topic: b.Image.TopicIndex(c.Topic), Partition: c.Partition}
			if tp.Topic >= 0 {
				a.Groups = append(a.Groups, mirror.GroupOffset{TP: tp, Group: c.Group,
					Offset: c.Offset.Offset, Epoch: c.Offset.Epoch})
			}
		}
	}
	return a
}

// onGroups takes where groups of a source are over for the partitions that are being copied.
func (b *Broker) onGroups(from api.NodeID, a *mirror.GroupsResponse, e *effect.Effects) {
	if !b.trusts(a.Mirror, from.Cluster()) || !b.KeepsMirror(a.Mirror) {
		return
	}
	states := b.Replica(b.Image.TopicIndex(mirror.Topic), b.partitionOf(mirror.Topic, a.Mirror))
	link := b.Image.Mirror(a.Mirror)
	for _, o := range a.Groups {
		if !link.Groups.Takes(o.Group) || int(o.Topic) >= len(b.Image.Topics) ||
			b.Image.Topics[o.Topic].Mirror != a.Mirror {
			continue
		}
		k := mirror.Key{Mirror: a.Mirror, Topic: b.Image.Topics[o.Topic].Name,
			Partition: o.Partition}
		if mirror.Find(states.Log, k).State == mirror.Mirroring {
			e.Groups = append(e.Groups, o)
		}
	}
}
