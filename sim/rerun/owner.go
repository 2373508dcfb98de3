package rerun

import (
	"highwater/core/configs"
	"highwater/sim/line"
	"highwater/sim/world"
)

// OwnerOf says whose settings a command gives, if it gives any.
func OwnerOf(w *world.World, l line.Line) (owner configs.Owner, hasSettings bool) {
	name := l.Value("client")
	switch l.Verb {
	case "cluster", "configure":
		return configs.Cluster, true
	case "topic", "alter":
		return configs.Topic, true
	case "producer":
		return configs.Producer, true
	case "consumer", "restart-group", "consume":
		return configs.Consumer, true
	case "mirrormaker":
		return configs.Maker, true
	case "restart": // without any, it keeps its configs
		if w.Producer(name) != nil {
			return configs.Producer, len(l.Extra()) > 0
		}
		return configs.Consumer, len(l.Extra()) > 0 && w.Member(name) != nil
	}
	return 0, false
}
