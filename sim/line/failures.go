package line

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/sim/world"
)

// defaultDowntime is how long a rolling restart leaves each broker down.
const defaultDowntime = 5 * api.Second

// The default and the limits of the verb bandwidth.
const (
	defaultRecordBytes = 1000
	recordBytesMax     = 100_000_000
	scaleMax           = 100_000_000
	bandwidthMax       = 1_000_000_000_000
)

// failureVerbs are the failures of zones and of the quorum, and an operator's work.
func failureVerbs() []Verb {
	async := Spec{Name: "async", Kind: IsFlag}
	bytes := place("bytes", IsNumber)
	bytes.Max = bandwidthMax
	return []Verb{
		{Name: "zone", Help: "Kills all brokers of a rack (down), or starts them (up).",
			Args: []Spec{place("rack", IsName), oneOf("change", "down", "up"), on()}},
		{Name: "rolling-restart", Help: "Stops each broker in turn, starts it after down= (5s " +
			"by default) and waits for the ISRs to recover. Waits for the end unless async is " +
			"given.",
			Args: []Spec{{Name: "down", Kind: IsSpan}, async, on()}},
		{Name: "remove-broker", Help: "Moves a broker's replicas to the others, then stops and " +
			"unregisters it. Waits for the end unless async is given.",
			Args: []Spec{place("broker", IsBroker), async}},
		{Name: "spread-replicas", Help: "Reassigns partitions so that the unfenced brokers share " +
			"replicas and preferred leaders evenly, across racks.", Args: []Spec{on()}},
		{Name: "elect-preferred", Help: "Elects the preferred leader of every partition, like " +
			"kafka-leader-election --all-topic-partitions.", Args: []Spec{on()}},
		{Name: "slow", Help: "Delays the records that a broker fetches as a follower; by=0s ends " +
			"that.", Args: []Spec{place("broker", IsBroker), must("by", IsSpan)}},
		{Name: "split", Help: "Cuts some brokers off from the others and from the controller. " +
			"Clients reach both sides. brokers=() ends the split.",
			Args: []Spec{must("brokers", IsList), on()}},
		{Name: "quorum", Help: "Makes the controller quorum lose its majority (down), or regain " +
			"it (up).", Args: []Spec{oneOf("change", "down", "up"), on()}},
		{Name: "bandwidth", Help: "Limits what mirrors and MirrorMaker 2 copy out of each " +
			"cluster, in bytes a second; 0 is no limit. On that link, a record stands for scale= " +
			"records (1 by default) of size= bytes (1000).",
			Args: []Spec{bytes, number("size", 1, recordBytesMax), number("scale", 1, scaleMax)}},
	}
}

// failure converts a line of failureVerbs.
func (l Line) failure(c world.Command) (_ world.Command, err error) {
	_, c.Async = l.Get("async")
	c.How = l.Value("change")
	switch l.Verb {
	case "zone":
		c.Verb, c.Racks = world.SetZone, []string{l.Value("rack")}
	case "rolling-restart":
		c.Verb, c.Span = world.RollingRestart, l.span("down", defaultDowntime)
	case "remove-broker":
		c.Verb = world.RemoveBroker
	case "spread-replicas":
		c.Verb = world.SpreadReplicas
	case "elect-preferred":
		c.Verb = world.ElectPreferred
	case "slow":
		c.Verb, c.Span = world.SlowFollower, l.span("by", 0)
	case "split":
		c.Verb = world.SplitCluster
		if a, _ := l.Get("brokers"); !a.empty() {
			c.Replicas, err = brokerIDs(a, a.Vals)
		}
	case "bandwidth":
		c.Verb, c.Count = world.SetBandwidth, l.Number("bytes", 0)
		c.Size, c.Scale = l.Number("size", defaultRecordBytes), l.Number("scale", 1)
	case "quorum":
		c.Verb = world.SetQuorum
	default:
		return world.Command{}, &Error{Key: ErrNotWorld, Col: 1, Got: clip(l.Verb),
			Form: FormAction}
	}
	return c, err
}

// failure formats a command of failureVerbs.
func (b *builder) failure(c world.Command) {
	switch c.Verb {
	case world.SetZone:
		b.words("zone").words(c.Racks...).words(c.How)
	case world.RollingRestart:
		b.words("rolling-restart").span("down", c.Span, defaultDowntime).flag("async", c.Async)
	case world.RemoveBroker:
		b.words("remove-broker", c.Node.String()).flag("async", c.Async)
	case world.SpreadReplicas:
		b.words("spread-replicas")
	case world.ElectPreferred:
		b.words("elect-preferred")
	case world.SlowFollower:
		b.words("slow", c.Node.String()).span("by", c.Span, -1)
	case world.SplitCluster:
		b.words("split", "brokers=("+strings.Join(brokerNames(c.Replicas), ", ")+")")
	case world.SetBandwidth:
		b.words("bandwidth", strconv.FormatInt(c.Count, 10))
		b.number("size", c.Size, defaultRecordBytes).number("scale", c.Scale, 1)
	case world.SetQuorum:
		b.words("quorum", c.How)
	}
}

// racks reads the racks of a new cluster. Without brokers=, it has one broker in each.
func (l Line) racks(c *world.Command) error {
	a, ok := l.Get("racks")
	if !ok || a.empty() {
		return nil
	}
	for _, name := range a.Vals {
		if !isName(name) {
			return &Error{Key: ErrName, Col: a.Col, Got: clip(name), Form: FormName}
		}
	}
	c.Racks, c.Count = a.Vals, l.Number("brokers", int64(len(a.Vals)))
	if most := min(c.Count, BrokersMax); int64(len(c.Racks)) > most {
		return &Error{Key: ErrManyValues, Col: a.Col, Form: FormMost, High: most}
	}
	return nil
}
