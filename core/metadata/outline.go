package metadata

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/mirror"
)

// Outline is what a mirror takes over of a topic beside its records.
type Outline struct {
	api.IsBody
	Topic, Partitions int32
	// Replicas is how many there are of each partition.
	Replicas int32
	Settings []Setting
	// Denied are clients that may not write to it, or not read it.
	Denied []api.NodeID
	// Mirror begins to copy the topic, or ends that, because of its name: Desired says which.
	Mirror  string
	Desired mirror.Desired
}

// Mix hands what is said to a key.
func (o *Outline) Mix(k *key.Key) {
	k.Two(int64(o.Topic), int64(o.Partitions))
	mixSettings(k, o.Settings)
	k.Two(int64(o.Replicas), int64(o.Desired))
	k.Text(o.Mirror)
	k.Ints(o.Denied)
}

// apart tells of settings that each cluster has for itself. The proposal does not name those of
// tiered storage: a copy that took them over would fail for good.
func apart(key string) bool {
	switch key {
	case "min.insync.replicas", "unclean.leader.election.enable",
		"mirror.unclean.leader.election.enable", "remote.storage.enable",
		"remote.log.copy.disable", "remote.log.delete.on.disable",
		"leader.replication.throttled.replicas", "follower.replication.throttled.replicas":
		return true
	}
	return strings.HasPrefix(key, "message.timestamp.")
}

// Outline says what a mirror takes over of a topic of the source.
func (m *Image) Outline(topic int32) *Outline {
	t := &m.Topics[topic]
	return &Outline{Topic: topic, Partitions: int32(len(t.Parts)),
		Replicas: int32(len(t.Parts[0].Replicas)), Denied: t.Denied,
		Settings: slices.DeleteFunc(InForce(t.Settings), func(s Setting) bool {
			return apart(s.Key)
		})}
}

// Copies tells that a topic is a copy of another cluster's that has not been stopped. Its leaders
// take over leader epochs and begin none of their own.
func (t *Topic) Copies() bool { return t.Mirror != "" && t.Desired != mirror.Ended }

// Lacks says how many partitions and which settings a copy does not have that its source has. It
// keeps what the source has taken back.
func (m *Image) Lacks(o *Outline) (partitions int32, settings []Setting) {
	t := &m.Topics[o.Topic]
	if !t.Copies() {
		return 0, nil
	}
	has := InForce(t.Settings)
	for _, s := range o.Settings {
		if !slices.Contains(has, s) {
			settings = append(settings, s)
		}
	}
	return max(o.Partitions-int32(len(t.Parts)), 0), settings
}

// Behind lists what a mirror has to take over of the topics that it copies, or should copy by their
// names; nothing if all is as it is at the source.
func (m *Image) Behind(name string, source *Image) (out []*Outline) {
	link := m.Mirror(name)
	if link == nil {
		return nil // it has not been heard of yet
	}
	for i := range source.Topics {
		t, of := &Topic{}, &source.Topics[i]
		if i < len(m.Topics) {
			t = &m.Topics[i]
		}
		switch {
		case t.Mirror == name && t.Copies() && link.Topics.Leaves(t.Name):
			out = append(out, &Outline{Topic: int32(i), Mirror: name, Desired: mirror.Ended})
		case !of.Exists():
		case t.Mirror == name && !t.like(of):
			if o := source.Outline(int32(i)); m.lacks(o) {
				out = append(out, o)
			}
		case m.lets(int32(i), t, of) && link.Topics.Takes(of.Name):
			o := source.Outline(int32(i))
			o.Mirror, o.Desired = name, mirror.Started
			out = append(out, o)
		}
	}
	return out
}

// like tells at a glance that nothing has to be taken over.
func (t *Topic) like(of *Topic) bool {
	return len(t.Parts) == len(of.Parts) && slices.Equal(t.Settings, of.Settings) &&
		sameSet(t.Denied, of.Denied)
}

func (m *Image) lacks(o *Outline) bool {
	t := &m.Topics[o.Topic]
	partitions, settings := m.Lacks(o)
	return partitions > 0 || len(settings) > 0 || t.Copies() && !sameSet(t.Denied, o.Denied)
}

func sameSet(a, b []api.NodeID) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(id api.NodeID) bool {
		return !slices.Contains(b, id)
	})
}

// lets tells whether a topic of a source may be copied here because of its name. One that was
// copied before is left to operators, who may have stopped that. One that this cluster has by
// itself has another id, unless the source has copied it from here.
func (m *Image) lets(topic int32, t, of *Topic) bool {
	if t.Mirror != "" || t.Exists() && of.Mirror == "" {
		return false
	}
	named := m.TopicIndex(of.Name)
	return named < 0 || named == topic
}

// Give puts settings over those of a log, in order; at is the one that was refused.
func Give(to log.Config, settings []Setting) (cfg log.Config, at int, err error) {
	return Change(&to, to, settings)
}

// Change puts settings over what is left of those that a log had, once some were taken back.
func Change(was *log.Config, left log.Config, settings []Setting) (cfg log.Config, at int,
	err error) {
	cfg = left
	for i, x := range settings {
		if cfg, err = cfg.With(x.Key, x.Value); err != nil {
			return cfg, i, err
		}
	}
	if err = cfg.Validate(); err == nil {
		err = cfg.ValidateTopic(was)
	}
	return cfg, len(settings) - 1, err
}
