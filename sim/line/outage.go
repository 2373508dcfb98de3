package line

import "highwater/sim/world"

// outageVerbs act on whole clusters, or on many links at once.
func outageVerbs() []Verb {
	return []Verb{
		{Name: "add-mirror", Help: "Creates a second cluster, and mirror a-to-b for the first " +
			"one's existing topics and all its groups. With mirrormaker, MirrorMaker 2 copies " +
			"them instead. The settings are those of whichever copies.",
			Args: []Spec{{Name: "mirrormaker", Kind: IsFlag}}, Settings: true},
		{Name: "outage", Help: "Kills all brokers of a cluster (begin), or starts them (end).",
			Args: []Spec{oneOf("change", "begin", "end"), on()}},
		{Name: "network", Help: "Cuts or heals all links between two sides, each a node or a " +
			"cluster's number. Without TO, the other side is every other node.",
			Args: []Spec{oneOf("change", "cut", "heal"), place("from", IsName),
				optional(place("to", IsName))}},
	}
}

func (l Line) outage(c world.Command) world.Command {
	c.Verb, c.How = world.Outage, l.Value("change")
	if l.Verb == "network" {
		c.Verb, c.Who, c.Peer = world.SplitNetwork, l.Value("from"), l.Value("to")
	}
	return c
}

func (l Line) elect(c world.Command) world.Command {
	c.Verb, c.How, c.Count = world.Elect, l.Value("type"), l.Number("count", 1)
	c.Node, _ = brokerID(l.Value("to"))
	return c
}
