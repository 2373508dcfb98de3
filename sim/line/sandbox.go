package line

// sandboxVerbs operate the cluster screen and the sandbox.
func sandboxVerbs() []Verb {
	session := func(name, help string, args ...Spec) Verb {
		return Verb{Name: name, Group: OnSession, Help: help, Args: args}
	}
	return []Verb{
		session("view", "Zooms the cluster screen to a partition's replicas, a replica's "+
			"segments or a batch's bytes. In place of its grid, which is cluster, the sandbox "+
			"shows two clusters as sites and a damaged partition as damage.",
			must2(choice("level", "cluster", "replicas", "segments", "bytes", "sites", "damage")),
			optional(place("thing", IsText))),
		session("add", "Adds a broker, topic, partition, client or mirror cluster to the "+
			"sandbox, with default settings.",
			must2(choice("what", "broker", "topic", "partition", "producer", "consumer",
				"mirror", "mirrormaker"))),
		session("repair", "In the sandbox, gives the commands of a repair that is on offer, such "+
			"as start-brokers.", must2(place("name", IsText))),
		session("rewind", "While the clock runs by itself, goes back to a time since the start, "+
			"or to a share of the time bar from 0 to 1.",
			optional(place("time", IsSpan)), Spec{Name: "share", Kind: IsText}),
		session("skip", "While the clock runs by itself, lets time pass until the next thing that "+
			"is due, or the next of one kind.",
			optional(must2(choice("wait", "fencing", "isr", "session", "poll", "request",
				"mirror-retry", "delivery", "transaction", "tombstone", "preferred",
				"registration", "rebalance", "metadata", "offsets", "unclean", "roll",
				"retention")))),
		session("lines", "Opens the commands that lead to the moment on display as a history."),
		session("fix", "In the sandbox, runs your commands again with the scenario's remedy, or "+
			"closes the comparison. undo takes back the commands that made a task impossible.",
			Spec{Name: "undo", Kind: IsFlag}),
		{Name: "again", Group: OnSession, Help: "Runs your commands in the sandbox, or a " +
			"figure's scene, again with another value of one setting, and compares the outcomes. " +
			"Without an argument it closes that comparison, and stop ends the trying of " +
			"settings. In a figure, do= takes a setting, or the commands of a fault at the " +
			"moment on display or at=, and whatif= one of the scene's branches. offers " +
			"only makes the figure report what it offers.",
			Args: []Spec{{Name: "stop", Kind: IsFlag}, {Name: "do", Kind: IsText},
				{Name: "at", Kind: IsText}, {Name: "whatif", Kind: IsName},
				{Name: "offers", Kind: IsFlag}}, Free: true},
		session("machine", "Operates a machine with cards. solve plays the open dare's solution, "+
			"replay your moves in the other world, tour in both, and next the next part of a "+
			"talk. back and forward go by one stop, and advance plays a talk's next stop. "+
			"dare goes on to the next dare, and restore back to a replaced accident. world= "+
			"shows a world, and share= a place on the time bar, from 0 to 1. In a level, round=, "+
			"dial=NAME:VALUE and design= choose, attack lets the ghost try, by-hand the reader, "+
			"impossible answers that no design holds, and clear, given twice, forgets all tries.",
			optional(must2(choice("action", "solve", "tour", "next", "why", "earlier", "later",
				"replay", "dare", "restore", "attack", "by-hand", "impossible", "hint", "clear",
				"back", "forward", "advance"))),
			number("world", 1, 2), Spec{Name: "share", Kind: IsText},
			Spec{Name: "round", Kind: IsName}, Spec{Name: "dial", Kind: IsText},
			Spec{Name: "design", Kind: IsList}, Spec{Name: "promise", Kind: IsName}),
		session("guess", "In the sandbox, hides what other settings would do. reveal shows the "+
			"result of the comparison on screen.", must2(choice("state", "on", "off", "reveal"))),
	}
}
