package line

func screenSpec() Spec {
	return choice("screen", "stage", "calendar", "checklist", "index", "producer", "replicas",
		"mirror", "settings", "start", "cluster")
}

func sceneVerb() Verb {
	return Verb{Name: "scene", Group: OnStory,
		Help: "Begins a scene, whose stops share one layout. cast= is who is on stage, large= " +
			"the parts that get the spare room, play= the events that get playback time, and " +
			"control= the parameter that the reader changes. if= limits the mark to certain " +
			"conditions. steps=off offers no steps, and steps-show= lists parts that only they " +
			"draw. try= lists the settings that \"Try it yourself\" offers, as NAME=VALUE.",
		Args: []Spec{
			place("name", IsName),
			screenSpec(),
			{Name: "cast", Kind: IsList},
			{Name: "large", Kind: IsList},
			{Name: "play", Kind: IsList},
			{Name: "control", Kind: IsName},
			choice("as", "handle", "switch", "buttons", "arrows"),
			{Name: "if", Kind: IsList},
			choice("steps", "off"),
			{Name: "steps-show", Kind: IsList},
			{Name: "try", Kind: IsList},
		}}
}

// editVerb is tell or fold, which pick turns in the same way.
func editVerb(name, help string, more ...Spec) Verb {
	return Verb{Name: name, Group: OnStory,
		Help: help + " They are picked by kind=, record=, node= and the stop= that they lead to, " +
			"as run -steps names them. nth= takes one of those, and for= lists further " +
			"parameters and variants for which its texts hold. whatif= edits that branch.",
		Args: append([]Spec{{Name: "kind", Kind: IsList}, {Name: "record", Kind: IsText},
			{Name: "node", Kind: IsText}, {Name: "stop", Kind: IsList}, number("nth", -999, 999),
			{Name: "if", Kind: IsList}, {Name: "for", Kind: IsList},
			{Name: "saves", Kind: IsList}, {Name: "whatif", Kind: IsName}}, more...)}
}

func whatIfVerb() Verb {
	return Verb{Name: "whatif", Group: OnStory,
		Help: "Offers a branch among a scene's tries, with its question as the text. It " +
			"leaves the story after= a stop, plays the commands in do=, and ends on the " +
			"scene's outcome. if= and for= say with which values it is offered.",
		Args: []Spec{place("name", IsName), {Name: "after", Kind: IsName},
			{Name: "do", Kind: IsList}, {Name: "if", Kind: IsList}, {Name: "for", Kind: IsList}}}
}

func moveVerb() Verb {
	list := func(name string) Spec { return Spec{Name: name, Kind: IsList} }
	return Verb{Name: "move", Group: OnStory,
		Help: "Declares what the reader can do, with its commands in do=: after a task, one of " +
			"its buttons; after say, a press at which a figure waits; with clock=running, an " +
			"action of a machine. on= is the object that invites it, and from= one that is " +
			"dragged there. In the player, makes the move.",
		Args: []Spec{
			place("name", IsName),
			list("do"),
			list("task"),
			list("if"),
			list("on"),
			{Name: "from", Kind: IsText},
			{Name: "key", Kind: IsText},
			choice("icon", "power"),
			list("given"),
			{Name: "setting", Kind: IsText},
			list("chosen"),
			{Name: "optional", Kind: IsFlag},
		}}
}

func counterVerb() Verb {
	return Verb{Name: "counter", Group: OnStory,
		Help: "Shows a fact under a machine, before its text. tone= colours it while it is " +
			"neither 0 nor none.",
		Args: []Spec{must("fact", IsText), choice("tone", "good", "warn", "bad")}}
}
