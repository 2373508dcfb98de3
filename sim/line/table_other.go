package line

import "slices"

func otherVerbs() []Verb {
	return slices.Concat(storyVerbs(), taskVerbs(), levelVerbs(), lookVerbs(), playbackVerbs(),
		sessionVerbs(), sandboxVerbs())
}

func storyVerbs() []Verb {
	aliases := Spec{Name: "was", Kind: IsList}
	stop := func(more ...Spec) []Spec {
		return append([]Spec{must("at", IsName), {Name: "focus", Kind: IsText},
			{Name: "show", Kind: IsList}, {Name: "hide", Kind: IsList},
			{Name: "keep", Kind: IsText}, {Name: "note", Kind: IsText},
			{Name: "subject", Kind: IsList}, {Name: "outcome", Kind: IsName},
			{Name: "owner", Kind: IsText}, {Name: "time", Kind: IsList}}, more...)
	}
	return []Verb{
		{Name: "lesson", Group: OnStory,
			Help: "Starts a lesson file, or opens a lesson by name. differs= selects the list " +
				"of differences from the real system to show. clock=running makes it a live " +
				"scenario. whatif=written offers no general faults in its steps.",
			Args: []Spec{optional(at(must("lesson", IsName))), {Name: "id", Kind: IsName},
				{Name: "part", Kind: IsName},
				screenSpec(),
				{Name: "find", Kind: IsName}, {Name: "study", Kind: IsName},
				choice("differs", "apache-kafka", "redpanda", "kip-1279"),
				choice("clock", "running"), choice("whatif", "written")}},
		{Name: "claim", Group: OnStory,
			Help: "States the lesson's takeaway in one or two sentences."},
		paramVerb(), sceneVerb(),
		{Name: "variant", Group: OnStory,
			Help: "Declares a named set of parameter values, or switches to it. challenge " +
				"lists it among the challenges of a live scenario; unlisted keeps it for figures " +
				"and links. Without a name, it is the first variant.",
			Args: []Spec{optional(place("name", IsName)), {Name: "challenge", Kind: IsFlag},
				{Name: "unlisted", Kind: IsFlag}}, Free: true},
		{Name: "section", Group: OnStory,
			Help: "Lists variants under a heading in the Scenarios menu of a live scenario.",
			Args: []Spec{must("variants", IsList)}},
		{Name: "say", Group: OnStory,
			Help: "Adds a stop with a caption. subject= is what the picture is about; outcome= " +
				"names its outcome, and slider= the parameter to move against it; " +
				"time= lists the intervals of its time strip; " +
				"why=(A, B) lists the reasons to explain; was= " +
				"lists former stop names, for old links; if= limits the stop to certain " +
				"conditions; back= places it that many steps earlier; advice heads it " +
				"\"In production\"; cure= offers a variant or parameter values to compare with.",
			Args: stop(Spec{Name: "why", Kind: IsList}, number("pace", 10, 1000), aliases,
				Spec{Name: "if", Kind: IsList}, number("back", 0, 20_000),
				Spec{Name: "advice", Kind: IsFlag}, Spec{Name: "cure", Kind: IsList},
				Spec{Name: "slider", Kind: IsName})},
		outcomeVerb(), whatIfVerb(), goalVerb(),
		editVerb("tell", "Gives turns a step each.", Spec{Name: "test", Kind: IsName}),
		editVerb("fold", "Folds turns, or with a text makes one step of them."),
		{Name: "clock", Group: OnStory,
			Help: "Lets time pass as the running clock does: in a few steps, however much happens.",
			Args: []Spec{place("time", IsSpan)}},
		{Name: "interrupt", Group: OnStory,
			Help: "Plays only the first steps of the next command, one by default.",
			Args: []Spec{number("steps", 1, 20_000)}},
		{Name: "ask", Group: OnStory,
			Help: "Adds a question; the answers follow, with * marking the correct one. was= " +
				"lists former stop names; outcome= names the stop at which holds: is checked.",
			Args: stop(aliases)},
		{Name: "sandbox", Group: OnStory,
			Help: "Ends the lesson and lets the reader run commands. was= lists former stop " +
				"names; until= makes the caption a task; forecast= takes the reader's topic, " +
				"starting with that cleanup.policy. In a machine, card= and account= name the " +
				"outcomes of its card and its line, and worlds= the parameter that it compares.",
			Args: stop(aliases, Spec{Name: "until", Kind: IsList},
				choice("forecast", "delete", "compact"), Spec{Name: "card", Kind: IsList},
				Spec{Name: "account", Kind: IsName}, Spec{Name: "worlds", Kind: IsName})},
	}
}

func outcomeVerb() Verb {
	return Verb{Name: "outcome", Group: OnStory,
		Help: "Adds a case to the outcome NAME, which a stop draws with outcome=NAME. The " +
			"last case whose given= conditions hold is shown. In a machine's account, " +
			"harm= is the harm whose record \"Why?\" follows, cause= the kind of event that " +
			"has led to the case, and saves= the row of " +
			"the card whose harm a replay has avoided. In a level, breaks= is the promise " +
			"whose accident it explains, and see= the LESSON/SCENE that teaches that.",
		Args: []Spec{place("name", IsName), {Name: "given", Kind: IsList},
			choice("tone", "good", "warn", "bad"), {Name: "if", Kind: IsList},
			{Name: "owner", Kind: IsText}, {Name: "cause", Kind: IsName},
			choice("harm", "lost", "resurrected", "skipped", "duplicated", "reordered", "blocked",
				"reread", "stranded", "waiting"),
			{Name: "saves", Kind: IsName}, {Name: "breaks", Kind: IsName},
			{Name: "see", Kind: IsText}}}
}

func paramVerb() Verb {
	return Verb{Name: "param", Group: OnStory,
		Help: "Declares a parameter; later commands use its value as $name. With unit=, it " +
			"takes any value of range=LOW..HIGH. unlisted keeps it for figures and links. " +
			"config= says what a level's dial is in Kafka.",
		Args: []Spec{place("name", IsName), must("is", IsText),
			{Name: "values", Kind: IsList}, choice("unit", "time", "ms", "bytes", "count"),
			{Name: "range", Kind: IsText}, {Name: "unlisted", Kind: IsFlag},
			{Name: "config", Kind: IsText}}}
}

// taskVerbs follow a sandbox stop.
func taskVerbs() []Verb {
	list := func(name string) Spec { return Spec{Name: name, Kind: IsList} }
	return []Verb{
		{Name: "task", Group: OnStory,
			Help: "Adds a goal to the sandbox stop, ticked off when all until= conditions hold. " +
				"remedy= names the remedy to try first, and solution= a machine's moves.",
			Args: []Spec{place("name", IsName), must("until", IsList), list("if"),
				{Name: "remedy", Kind: IsName}, list("solution")}},
		moveVerb(),
		counterVerb(),
		{Name: "feedback", Group: OnStory,
			Help: "Says why a task is still open, while all given= conditions hold. fatal means " +
				"that it can no longer be completed.",
			Args: []Spec{must("task", IsList), must("given", IsList),
				{Name: "fatal", Kind: IsFlag}}},
		{Name: "remedy", Group: OnStory,
			Help: "Declares settings that a live scenario offers to run again with, when all " +
				"damage= conditions hold.",
			Args: []Spec{place("name", IsName), must("damage", IsList), list("cluster"),
				list("topic"), list("producer"), list("if")}},
		{Name: "drill", Group: OnStory, Free: true,
			Help: "In a lesson, sets up two sites for a workload, such as rate=5000; " +
				"customers makes its keys alice, bob and carol. In a live " +
				"scenario's console, shows the workload's form, or starts again with other " +
				"values; off hides the form.",
			Args: []Spec{{Name: "workload", Kind: IsText}, {Name: "off", Kind: IsFlag},
				{Name: "customers", Kind: IsFlag}}},
		{Name: "incident", Group: OnStory,
			Help: "Declares an incident that a live scenario offers until the first action, " +
				"with its commands in do=. In the player, performs it.",
			Args: []Spec{place("name", IsName), list("do"), list("if")}},
	}
}

func lookVerbs() []Verb {
	return []Verb{
		{Name: "show", Group: OnLook,
			Help: "Prints files, batches, records, a consumer's table, client or producer " +
				"state, network traffic or the whole cluster. configs describes a topic, a " +
				"broker or all brokers (all includes defaults). why explains the latest event " +
				"of a given kind or reason.",
			Args: []Spec{{Name: "what", Kind: IsChoice, Place: true, Must: true,
				Choices: []string{"world", "files", "batches", "records", "table", "cleaner",
					"checklist", "retention", "configs", "client", "state", "wire", "traffic",
					"why"}},
				optional(at(must("subject", IsName))), {Name: "all", Kind: IsFlag},
				optional(at(must("broker", IsBroker))), partition(), number("from", 0, offsetMax),
				number("to", 0, offsetMax)}},
		{Name: "expect", Group: OnLook, Help: "Fails the lesson unless the given facts have the " +
			"expected values.",
			Free: true},
		{Name: "check", Group: OnLook, Help: "Checks all invariants; broken= lists the expected " +
			"violations.",
			Args: []Spec{{Name: "broken", Kind: IsList}}},
		{Name: "help", Group: OnLook, Help: "Prints the usage of a command.",
			Args: []Spec{optional(at(must("verb", IsName)))}},
	}
}

func session(name, help string, args ...Spec) Verb {
	return Verb{Name: name, Group: OnSession, Help: help, Args: args}
}

func playbackVerbs() []Verb {
	steps := optional(at(Spec{Name: "steps", Kind: IsNumber, Min: 1, Max: 20_000}))
	return []Verb{
		session("play", "Starts playback. With until=move, a bare figure waits where the reader "+
			"can make one. With to=, it plays into that stop within three seconds.",
			choice("until", "move"), Spec{Name: "to", Kind: IsName}),
		session("pause", "Pauses playback."),
		session("toggle", "Starts or pauses playback."),
		session("step", "Moves forward one or more steps.",
			steps),
		session("back", "Moves back one or more steps.",
			steps),
		session("steps", "Shows one message or decision at a time. It can also go to a step by "+
			"its number, try one of its faults or a branch that the lesson has written, or "+
			"follow a record; harm follows the one with the gravest harm.",
			optional(must2(choice("action", "on", "off", "next", "back", "why", "unfold", "fields",
				"list", "faults", "fold", "records", "more", "terms", "harm"))),
			Spec{Name: "to", Kind: IsText}, number("if", 1, 9), number("cause", 1, 2),
			Spec{Name: "follow", Kind: IsText}, number("record", 0, 10_000_000),
			Spec{Name: "whatif", Kind: IsName}),
		session("next", "Goes to the next stop."),
		session("prev", "Goes to the previous stop."),
		session("begin", "Goes to the beginning."),
		session("end", "Goes to the end."),
		session("seek", "Goes to a step, a playback time (beat=) or a stop.",
			optional(at(number("step", 0, 20_000))), Spec{Name: "beat", Kind: IsText},
			Spec{Name: "stop", Kind: IsName}),
		session("speed", "Sets the playback speed.",
			place("factor", IsText)),
	}
}

func sessionVerbs() []Verb {
	return []Verb{
		session("lang", "Sets the language.", must2(choice("lang", "ru", "en"))),
		session("theme", "Sets the theme.",
			must2(choice("theme", "light", "dark", "contrast", "auto"))),
		session("motion", "Turns animation on or off.",
			must2(choice("motion", "full", "none", "auto"))),
		session("ui", "Sets the page layout.",
			must2(choice("ui", "figure", "player", "lab", "bare"))),
		session("colours", "Gives a bare figure the colours of its page, each as `#rrggbb`. "+
			"Without arguments, resets them.", Spec{Name: "accent", Kind: IsText},
			Spec{Name: "text", Kind: IsText}, Spec{Name: "ground", Kind: IsText}),
		session("experiment", "Shows or hides the controls for experiments. Hiding them returns "+
			"to the lesson.",
			optional(must2(choice("state", "on", "off")))),
		session("picture", "Shows the full picture, or only the stop's subject. With no argument, "+
			"switches between them.", optional(must2(choice("extent", "full", "subject")))),
		{Name: "set", Group: OnSession,
			Help: "Changes a lesson parameter and replays the lesson.",
			Free: true},
		{Name: "forecast", Group: OnSession, Free: true, Args: []Spec{{Name: "off", Kind: IsFlag}},
			Help: "At a stop that takes your topic, changes its configs or rate=, and shows how " +
				"long its records stay. off returns to the lesson."},
		{Name: "tune", Group: OnSession, Free: true,
			Args: []Spec{optional(place("client", IsName))},
			Help: "Shows the form of a producer's configs, or restarts the producer with some of " +
				"them changed. Without arguments, hides the form."},
		session("compare", "Shows another variant beside this one.",
			optional(place("variant", IsName))),
		session("cure", "At a stop that offers a cure, shows or hides both outcomes."),
		session("answer", "Answers the question; 0 skips it. With play, goes on to the next stop.",
			place("question", IsName), at(must2(number("choice", 0, 9))),
			Spec{Name: "play", Kind: IsFlag}),
		session("slide", "Moves the stop's slider to a position, counted from 0, or one position "+
			"to either side with less and more. share= is a place on its axis, from 0 to 1.",
			optional(place("to", IsText)), Spec{Name: "share", Kind: IsText}),
		session("select", "Selects an element, such as b1, t-0/b1/412 or m12. With no argument, "+
			"clears the selection.",
			optional(place("thing", IsText))),
		session("menu", "Opens an element's menu. With no argument, closes it.",
			optional(place("thing", IsText)), optional(place("page", IsText)),
			number("item", 0, 999)),
		session("walk", "Selects the next or previous element.",
			must2(choice("way", "next", "prev"))),
		session("follow", "Goes to the selected element's next or previous event.",
			must2(choice("way", "next", "prev"))),
		session("why", "Expands or collapses an explanation.",
			optional(place("key", IsText))),
		session("hover", "Shows an element's tooltip. With no argument, hides it.",
			optional(place("thing", IsText))),
		session("scroll", "Scrolls the diagram by a distance in points.",
			place("dx", IsText),
			optional(place("dy", IsText))),
		session("zoom", "Zooms the diagram in, out or to fit.",
			must2(choice("how", "in", "out", "fit"))),
		session("undo", "Undoes your last command."),
		session("redo", "Repeats the last undone command."),
		session("future", "Leaves your scenario and returns to the lesson."),
		session("find", "Starts or stops a search for the shortest scenario that violates the "+
			"lesson's invariant."),
		session("sweep", "Starts or stops counting failures over many random runs."),
		session("roll", "Opens a typical run from a bar of the sweep chart.",
			at(Spec{Name: "bar", Kind: IsNumber, Min: 1, Max: 100})),
		session("panel", "Opens or closes a panel.", place("name", IsName)),
		session("link", "Opens a lesson link.",
			place("link", IsText)),
	}
}

func must2(s Spec) Spec {
	s.Must, s.Place = true, true
	return s
}

func goalVerb() Verb {
	return Verb{Name: "goal", Group: OnStory,
		Help: "Gives a history the tasks of a challenge, or the answer of an example. The " +
			"lines above it set the scene. lesson= names a live scenario of your own.",
		Args: []Spec{optional(place("name", IsName)), {Name: "lesson", Kind: IsName}},
		Free: true}
}
