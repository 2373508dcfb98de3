package chain

import (
	"slices"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// setting is what the rule of an event's reason compares with, and who gave it.
func (f *finder) setting(e *event.Event) Setting {
	if c := configs.Behind(e.Why.Key()); c != nil {
		return f.valueOf(c.Owner, c.Key, e)
	}
	return Setting{}
}

func (f *finder) valueOf(o configs.Owner, key string, e *event.Event) Setting {
	w := f.t.World(f.at.Step)
	s := Setting{Key: key}
	switch o {
	case configs.Topic:
		if e.Topic < 0 || int(e.Topic) >= len(w.Topics()) {
			return Setting{}
		}
		t := &w.Topics()[e.Topic]
		switch {
		case key == "segment.bytes" && t.Config.HasInternalSegmentBytes:
			s.Key = "internal.segment.bytes"
		case key == "segment.ms" && t.Config.MaxSegmentMs() < t.Config.SegmentMs:
			s.Key = "max.compaction.lag.ms"
		}
		return f.among(s.Key, t, e.Node)
	case configs.Cluster:
		return f.among(key, nil, e.Node)
	}
	id := e.Node
	if !isClient(id) {
		id = e.Peer
	}
	for i := range w.Producers {
		if p := w.Producers[i]; p.ID == id {
			var known bool
			if s.Value, known = p.Client.Config.Get(key); known {
				s.Step, s.Line = f.given(key, func(c *world.Command) bool {
					return (c.Verb == world.MakeProducer || c.Verb == world.RestartClient) &&
						c.Who == p.Client.Name
				})
				return s
			}
		}
	}
	return Setting{}
}

// among finds the value that counts among all that a setting was given: for a topic, all brokers,
// one of them, or in their files.
func (f *finder) among(key string, t *metadata.Topic, node api.NodeID) Setting {
	home := f.t.World(f.at.Step).Of(node)
	s := Setting{Key: key}
	known := false
	if s.Value, known = home.ConfigOf(node).Get(key); t != nil {
		s.Value, known = t.Over(&home.ConfigOf(node).Log).Get(key)
	}
	if !known {
		return Setting{}
	}
	list := home.Image().Given(home.Config, t, node, key)
	if len(list) == 0 {
		return s
	}
	s.Step, s.Line = f.given(list[0].Key, func(c *world.Command) bool {
		switch list[0].Source {
		case metadata.OfTopic:
			return (c.Verb == world.MakeTopic || c.Verb == world.Alter) && c.Topic == t.Name
		case metadata.OfBroker:
			return c.Verb == world.Configure && c.Node == node
		case metadata.OfAll:
			return c.Verb == world.Configure && c.Node == 0
		default:
			return c.Verb == world.MakeCluster
		}
	})
	return s
}

// given finds the latest line of those that may have given a setting its value.
func (f *finder) given(key string, may func(c *world.Command) bool) (int, string) {
	for n := f.at.Step; n > 0; n-- {
		cause := f.t.Step(n).Cause
		if cause.Kind != event.CauseLine {
			continue
		}
		c, err := line.ParseCommand(cause.Line)
		if err == nil && may(&c) && slices.ContainsFunc(c.Settings, func(s metadata.Setting) bool {
			return s.Key == key && !s.Gone
		}) {
			return n, cause.Line
		}
	}
	return 0, ""
}
