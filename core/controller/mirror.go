package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
)

// raise is BumpLeaderEpochs: a partition goes on under a higher leader epoch, with the same leader
// and the same ISR. An epoch never falls.
func (c *Controller) raise(r *mirror.RaiseRequest, e *effect.Effects) {
	p := c.Image.Partition(r.TP)
	if p == nil || p.Leader == 0 || p.LeaderEpoch >= r.Epoch {
		return
	}
	next := *p
	next.LeaderEpoch = r.Epoch - 1 // the record raises it by one
	c.Image = c.Image.WithPartition(r.TP, next, true)
	e.Tell(event.Event{Kind: event.LeaderChanged, Node: p.Leader, Topic: r.Topic, Part: r.Partition,
		From: int64(p.Leader), To: int64(p.Leader), A: int64(r.Epoch), Why: why.MirrorRaised})
}

// follow gives a copy the partitions and settings that it lacks: all of the settings or, if one
// does not go with those of its own, none.
func (c *Controller) follow(o *metadata.Outline, e *effect.Effects) {
	if o.Mirror != "" {
		c.pick(o, e)
		return
	}
	c.permit(o, e)
	x := event.Event{Node: c.ID, Topic: o.Topic, Why: why.MirrorFollows}
	partitions, settings := c.Image.Lacks(o)
	if partitions > 0 && c.CanPlace() {
		x.Kind, x.From, x.To = event.PartitionsAdded, int64(o.Partitions-partitions),
			int64(o.Partitions)
		c.AddPartitions(o.Topic, partitions)
		e.Tell(x)
	}
	if len(settings) == 0 {
		return
	}
	t := c.Image.Topics[o.Topic]
	x = event.Event{Node: c.ID, Topic: o.Topic, Why: why.MirrorFollows, A: int64(len(t.Settings))}
	cfg, _, err := metadata.Give(*t.Over(&c.Image.ConfigOf(0, c.Config).Log), settings)
	if err != nil {
		x.Kind, x.Code, x.Why, x.A = event.ConfigRefused, errcode.InvalidConfig,
			why.ConfigInvalid, 0
		e.Tell(x)
		e.Words = err.Error()
		return
	}
	t.Settings, t.Config = slices.Concat(t.Settings, settings), cfg.Frozen()
	c.SetTopic(o.Topic, t)
	for range settings {
		x.Kind = event.ConfigSet
		e.Tell(x)
		x.A++
	}
}

// permit gives clients the rights that they have at the source, and takes those that they have only
// here.
func (c *Controller) permit(o *metadata.Outline, e *effect.Effects) {
	t := c.Image.Topics[o.Topic]
	if !t.Copies() {
		return
	}
	tell := func(k event.Kind, of, without []api.NodeID) (changed bool) {
		for _, id := range of {
			if !slices.Contains(without, id) {
				e.Tell(event.Event{Kind: k, Node: id, Peer: c.ID, Topic: o.Topic,
					Why: why.MirrorRights})
				changed = true
			}
		}
		return changed
	}
	denied := tell(event.AccessDenied, o.Denied, t.Denied)
	if tell(event.AccessAllowed, t.Denied, o.Denied) || denied {
		t.Denied = o.Denied
		c.SetTopic(o.Topic, t)
	}
}

// pick begins to copy a topic of a source because of its name, or ends that. If there is none here
// it gets the id that it has there, and its settings with the next refresh.
func (c *Controller) pick(o *metadata.Outline, e *effect.Effects) {
	x := event.Event{Kind: event.MirrorAsked, Node: c.ID, Topic: o.Topic, To: int64(o.Desired),
		Why: why.MirrorPicks}
	t := c.Image.Topics[o.Topic]
	if o.Desired == mirror.Started && t.Mirror != "" || o.Desired == mirror.Ended && !t.Copies() {
		return // an operator was quicker
	}
	if !t.Exists() {
		cfg := c.Image.ConfigOf(0, c.Config).Log
		factor := min(o.Replicas, int32(len(c.Image.Brokers)))
		made := event.Event{Kind: event.TopicMade, Node: c.ID, Topic: o.Topic,
			A: int64(o.Partitions), B: int64(factor)}
		e.Tell(made)
		c.CreateTopic(o.Topic, metadata.Topic{Name: t.Name, Config: cfg.Frozen(),
			Denied: o.Denied, Jitter: jitter(uint64(o.Topic), 0, o.Partitions, factor)}, 0,
			factor, c.Place(o.Partitions, factor))
		t = c.Image.Topics[o.Topic]
	}
	t.Mirror, t.Desired = o.Mirror, o.Desired
	c.SetTopic(o.Topic, t)
	e.Tell(x)
}

// Link makes a mirror, or changes one.
func (c *Controller) Link(now api.Time, m metadata.Mirror, e *effect.Effects) {
	c.Image = c.Image.WithMirror(m)
	c.publish(now, e)
}

// Unlink deletes a mirror; the topics that it copied become ordinary ones.
func (c *Controller) Unlink(now api.Time, name string, e *effect.Effects) {
	c.Image = c.Image.WithoutMirror(name)
	c.publish(now, e)
}

// Want notes what an operator wants of the copy of a topic (MirrorTopicStateChangeRecord).
func (c *Controller) Want(now api.Time, topic int32, name string, state mirror.Desired,
	e *effect.Effects) {
	t := c.Image.Topics[topic]
	t.Mirror, t.Desired = name, state
	c.Image = c.Image.WithTopic(topic, t)
	c.publish(now, e)
}
