package view

import (
	"highwater/core/api"
	"highwater/core/cleaner"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// Cleaning is what the cleaner says of a compacted log: how far it may go, what it would compare,
// and why it would begin a pass or not.
type Cleaning struct {
	Node        api.NodeID
	Topic, Part int32
	cleaner.Choice
}

// Cleanings asks the cleaner about every compacted log of a world.
func Cleanings(w *world.World) []Cleaning {
	var out []Cleaning
	now := w.Now.MS()
	for r := range cluster.Replicas(w) {
		if !r.Log.Config.Compact {
			continue
		}
		c := Cleaning{
			Node:   r.Node,
			Topic:  r.Topic,
			Part:   r.Part,
			Choice: cleaner.Select(r.Log, cleaner.Settings{}, now),
		}
		if r.Uncleanable {
			c.Why = why.MarkedUncleanable
		}
		out = append(out, c)
	}
	return out
}

// CleaningOf finds what the cleaner says of a log, before the step that plays or after it.
func (in *Input) CleaningOf(after bool, node api.NodeID, topic, part int32) *Cleaning {
	list := in.Cleanings[0]
	if after {
		list = in.Cleanings[1]
	}
	for i := range list {
		if c := &list[i]; c.Node == node && c.Topic == topic && c.Part == part {
			return c
		}
	}
	return nil
}
