package line

import (
	"cmp"

	"highwater/core/api"
	"highwater/sim/world"
)

const defaultTrafficKeys = 6

// liveVerbs are the commands for a cluster that keeps running by itself.
func liveVerbs() []Verb {
	client, topic := place("client", IsName), place("topic", IsName)
	return []Verb{
		{Name: "consumer", Help: "Starts a consumer that joins a group and polls continuously. " +
			"processing is its time per record. With copies, it also reads MirrorMaker's copy " +
			"of the other cluster's topic, such as A.orders. commit= replaces automatic commits " +
			"with one before or after the work on each batch. With keep=results, the " +
			"application saves the result of its work on each record. With keep=ids, it also " +
			"stores each record's ID, and skips a record that it has already processed. " +
			"keep=table saves the last value of each key instead, and a rewind empties that " +
			"table.",
			Args: []Spec{client, topic, must("group", IsName), {Name: "processing", Kind: IsSpan},
				on(), {Name: "copies", Kind: IsFlag}, choice("commit", "first", "after"),
				choice("keep", "results", "ids", "table")}, Settings: true},
		{Name: "processing-time", Help: "Sets the time that a consumer, or with whole-group each " +
			"member of a group, takes per record from its next poll on.",
			Args: []Spec{place("name", IsName), place("time", IsSpan),
				{Name: "whole-group", Kind: IsFlag}, on()}},
		{Name: "restart-group", Help: "Stops the members of a group, and starts them all with " +
			"other settings, such as group.protocol.",
			Args: []Spec{place("group", IsName), on()}, Settings: true},
		{Name: "poll", Help: "Controls a group member: pause stops fetching the partitions " +
			"that it has now, hang stops calling poll, and resume ends both. rewind and skip " +
			"seek to the beginning and the end.",
			Args: []Spec{client, oneOf("action", "pause", "resume", "hang", "rewind", "skip")}},
		{Name: "traffic", Help: "Starts, changes or stops a producer's background traffic: by " +
			"default one record a second, with keys k0 to k5. keys=0 sends null keys. hot=80 " +
			"gives 80% of the records one key. steady traffic, at most one record an hour, goes " +
			"on during a jump. peak= is the interval between records during a peak, and for= is " +
			"how long that peak lasts. With customers, the keys are alice, bob, carol, dave, " +
			"user5 and so on, the hot key is alice, and the values are order numbers. names= " +
			"replaces the first keys.",
			Args: []Spec{client, topic, {Name: "every", Kind: IsSpan},
				number("keys", 0, RecordsMax), number("hot", 0, 100), partition(),
				{Name: "stop", Kind: IsFlag}, {Name: "steady", Kind: IsFlag},
				{Name: "peak", Kind: IsSpan}, {Name: "for", Kind: IsSpan},
				{Name: "customers", Kind: IsFlag}, {Name: "names", Kind: IsList}}},
		{Name: "add-broker", Help: "Adds an empty broker to a running cluster, up to 7 in all.",
			Args: []Spec{{Name: "rack", Kind: IsName}, on()}},
		{Name: "jump", Help: "Advances time in a single step. Background traffic is suspended, " +
			"and retries that keep failing are thinned out. With thin=, the traffic goes on, " +
			"with at least that time between its records, except for the last few.",
			Args: []Spec{place("time", IsSpan), {Name: "thin", Kind: IsSpan}}},
	}
}

// live converts a line of liveVerbs.
func (l Line) live(c world.Command) world.Command {
	switch l.Verb {
	case "consumer":
		c.Verb, c.Group = world.MakeMember, l.Value("group")
		c.Span, c.How = l.span("processing", 0), l.Value("copies")
		c.Commit, c.Keep = l.Value("commit"), l.Value("keep")
	case "processing-time":
		c.Verb, c.Who, c.Span = world.SetProcessing, l.Value("name"), l.span("time", 0)
		if _, whole := l.Get("whole-group"); whole {
			c.Who, c.Group = "", c.Who
		}
	case "restart-group":
		c.Verb, c.Group = world.RestartGroup, l.Value("group")
	case "poll":
		c.Verb, c.How = world.ControlPoll, l.Value("action")
	case "traffic":
		c.Verb, c.How = world.SetTraffic, cmp.Or(l.Value("stop"), l.Value("steady"))
		c.Span, c.Count = l.span("every", api.Second), l.Number("keys", defaultTrafficKeys)
		c.HotPercent = l.Number("hot", 0)
		_, c.Customers = l.Get("customers")
		names, _ := l.Get("names")
		c.KeyNames = names.Vals
		c.PeakEvery, c.PeakFor = l.span("peak", 0), l.span("for", 0)
	case "add-broker":
		c.Verb = world.AddBroker
		if l.Value("rack") != "" {
			c.Racks = []string{l.Value("rack")}
		}
	case "jump":
		c.Verb, c.Span = world.Jump, l.span("time", 0)
		if _, keepsTraffic := l.Get("thin"); keepsTraffic { // no traffic is denser than this
			c.Thin = max(l.span("thin", 0), api.Millisecond)
		}
	}
	return c
}

// live formats a command of liveVerbs.
func (b *builder) live(c world.Command) {
	switch c.Verb {
	case world.MakeMember:
		b.words("consumer", c.Who, c.Topic).text("group", c.Group).span("processing", c.Span, 0)
		b.flag("copies", c.How == "copies").text("commit", c.Commit).text("keep", c.Keep)
	case world.SetProcessing:
		b.words("processing-time", c.Who+c.Group, c.Span.String()).flag("whole-group", c.Who == "")
	case world.RestartGroup:
		b.words("restart-group", c.Group)
	case world.ControlPoll:
		b.words("poll", c.Who, c.How)
	case world.SetTraffic:
		b.words("traffic", c.Who, c.Topic).span("every", c.Span, api.Second)
		b.number("keys", c.Count, defaultTrafficKeys).number("hot", c.HotPercent, 0)
		b.part(c).flag("stop", c.How == "stop").flag("steady", c.How == "steady")
		b.span("peak", c.PeakEvery, 0).span("for", c.PeakFor, 0)
		b.flag("customers", c.Customers).list("names", c.KeyNames)
	case world.AddBroker:
		b.words("add-broker")
		if len(c.Racks) > 0 {
			b.text("rack", c.Racks[0])
		}
	case world.Jump:
		b.words("jump", c.Span.String()).span("thin", c.Thin, 0)
	}
}
