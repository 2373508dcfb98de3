package line

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/metadata"
	"highwater/core/mirror"

	"highwater/sim/world"
)

// Command returns what the line does to the world. Lines of the other groups have none.
func (l Line) Command() (world.Command, error) {
	c := world.Command{Part: int32(l.Number("partition", -1)), Size: -1}
	c.Topic, c.On = l.Value("topic"), int(l.Number("on", 0))
	c.Who, c.Span = l.Value("client"), l.span("after", 0)
	c.Node, _ = brokerID(l.Value("broker"))
	l.message(&c)
	c.Settings = l.settings()
	_, c.Async = l.Get("async")
	switch l.Verb {
	case "cluster":
		return l.shown(l.cluster(c))
	case "topic":
		return l.shown(l.topic(c))
	case "produce", "send":
		return l.produce(c)
	case "wait":
		return l.wait(c)
	case "consume":
		c.Verb = world.Consume
		c.Committed, c.Group = l.Value("isolation") == "read_committed", l.Value("group")
		c.How = l.Value("auto.offset.reset")
	case "delete-records":
		c.Verb, c.Offset = world.DeleteRecords, l.Number("before", -1)
	case "lookup":
		c.Verb, c.Offset, c.Span = world.Lookup, l.Number("offset", -1), l.span("time", 0)
	case "drop", "delay":
		return l.messageFault(c)
	case "cut", "heal":
		c.Verb, c.Who, c.Peer = simple(l.Verb), l.Value("from"), l.Value("to")
	case "stall":
		c.Verb, c.Span = world.StallLink, l.span("for", 0)
	case "kill":
		return l.kill(c), nil
	case "elect":
		return l.elect(c), nil
	case "outage", "network":
		return l.outage(c), nil
	case "mirror", "mirrormaker":
		return l.mirror(c), nil
	case "reset-offsets":
		c.Verb, c.Group, c.Offset = world.ResetOffsets, l.Value("group"), l.Number("to", 0)
	case "txn":
		return l.txn(c), nil
	case "alter":
		c.Verb, c.Parts = world.Alter, int32(l.Number("partitions", 0))
	case "isr", "acl":
		c.Verb, c.How = simple(l.Verb), l.Value("change")
	case "raw":
		return l.raw(c)
	case "reassign":
		return l.reassign(c)
	case "store":
		return l.store(c), nil
	case "restart":
		return l.restart(c)
	case "add-mirror":
		c.Verb, c.How = world.AddMirror, l.Value("mirrormaker")
	case "producer":
		c.Verb, c.Keep = world.MakeProducer, l.Value("keep")
	case "abort-transaction":
		c.Verb, c.How = world.AbortTxn, l.Value("if-open")
	case "consumer", "poll", "traffic", "add-broker", "jump", "processing-time", "restart-group":
		return l.live(c), nil
	default:
		if c.Verb = simple(l.Verb); c.Verb == world.NoVerb {
			return l.failure(c)
		}
	}
	return c, nil
}

// message reads one by its name, or by the ends of its link.
func (l Line) message(c *world.Command) {
	if text := l.Value("message"); isLink(text) {
		c.Who, c.Peer, _ = strings.Cut(text, ">")
	} else {
		c.Msg, _ = messageID(text)
	}
}

// restart refuses the arguments of a producer and of a group member together.
func (l Line) restart(c world.Command) (world.Command, error) {
	c.Verb, c.How = world.RestartClient, l.Value("resend")
	if a, ok := l.Get("after"); ok && c.How != "" {
		return c, &Error{Key: ErrTogether, Col: a.Col, Got: "after", Form: FormWithout,
			Want: "resend"}
	}
	return c, nil
}

// kill reads what a broker that dies leaves on its disk.
func (l Line) kill(c world.Command) world.Command {
	c.Verb, c.Count, c.How = world.KillBroker, l.Number("losing", 0), l.Value("cleaning")
	_, c.Torn = l.Get("torn")
	return c
}

// settings are those that the line takes back, then those that it gives.
func (l Line) settings() []metadata.Setting {
	var out []metadata.Setting
	if a, ok := l.Get("delete"); ok && !a.empty() {
		for _, key := range a.Vals {
			out = append(out, metadata.Setting{Key: key, Gone: true})
		}
	}
	for _, a := range l.Extra() {
		out = append(out, metadata.Setting{Key: a.Key, Value: a.setting()})
	}
	return out
}

// mirror reads what copies from one cluster to another: a MirrorMaker, or a link between the two.
func (l Line) mirror(c world.Command) world.Command {
	c.Count = l.Number("from", 0)
	if l.Verb == "mirrormaker" {
		c.Verb = world.MakeMaker
		c.Settings = append(l.lists("topics", "groups", "clusters"), c.Settings...)
		return c
	}
	c.Verb, c.Who, c.How = world.Mirror, l.Value("mirror"), l.Value("action")
	c.Settings = append(l.lists("groups"), c.Settings...)
	if a, ok := l.Get("topics"); ok {
		c.Topic = a.setting()
	}
	return c
}

// store reads what becomes of an object store.
func (l Line) store(c world.Command) world.Command {
	c.Verb, c.How = world.SetStore, l.Value("state")
	c.Span, c.Count = l.span("latency", 0), l.Number("rate", 0)
	return c
}

// txn reads a transactional call of an application.
func (l Line) txn(c world.Command) world.Command {
	c.Verb, c.How, c.Peer = world.CallTxn, l.Value("call"), l.Value("of")
	return c
}

// cluster reads what a cluster is like, and the rules that its compaction and mirrors do without.
func (l Line) cluster(c world.Command) (world.Command, error) {
	c.Verb = world.MakeCluster
	c.Count = l.Number("brokers", 1)
	c.Seed = uint64(l.Number("seed", 1))
	c.Version = l.Value("version")
	c.Span = l.span("latency", 500*api.Microsecond)
	c.Compaction, _ = coordinate.ParseProfile(l.Value("compaction"))
	if err := l.racks(&c); err != nil {
		return c, err
	}
	a, ok := l.Get("without")
	if !ok || a.empty() {
		return c, nil
	}
	for _, name := range a.Vals { // "nothing" takes none away
		if rule, ok := mirror.ParseRule(name); ok {
			c.Lax = c.Lax.Without(rule)
		} else if rule, ok := coordinate.ParseRule(name); ok {
			c.Dropped = c.Dropped.Without(rule)
		}
	}
	if c.Compaction == coordinate.Kafka && c.Dropped != 0 {
		return c, &Error{Key: ErrTogether, Col: a.Col, Got: "without",
			Want: "compaction=coordinated"}
	}
	return c, nil
}

// lists are arguments that are settings without a dot in their names.
func (l Line) lists(names ...string) (out []metadata.Setting) {
	for _, name := range names {
		if a, ok := l.Get(name); ok {
			out = append(out, metadata.Setting{Key: name, Value: a.setting()})
		}
	}
	return out
}

// simple are the verbs whose arguments are read above for all alike.
func simple(verb string) world.Verb {
	switch verb {
	case "offsets":
		return world.ListOffsets
	case "delete-topic":
		return world.DeleteTopic
	case "configure":
		return world.Configure
	case "commit":
		return world.CommitOffset
	case "clean":
		return world.Clean
	case "isr":
		return world.SetISR
	case "acl":
		return world.SetACL
	case "stop":
		return world.StopBroker
	case "start":
		return world.StartBroker
	case "wipe":
		return world.WipeLog
	case "suspend":
		return world.PauseBroker
	case "resume":
		return world.ResumeBroker
	case "drop-request":
		return world.DropRequest
	case "drop-response":
		return world.DropResponse
	case "cut":
		return world.CutLink
	case "heal":
		return world.HealLink
	case "disconnect":
		return world.CloseConn
	case "flush":
		return world.FlushClient
	case "crash":
		return world.CrashClient
	case "close":
		return world.CloseClient
	default:
		return world.NoVerb
	}
}

// setting joins a list the way Kafka writes one: cleanup.policy=(compact, delete).
func (a Arg) setting() string { return strings.Join(a.Vals, ",") }

func (l Line) span(name string, def api.Span) api.Span {
	text := l.Value(name)
	if text == "" {
		return def
	}
	s, err := api.ParseSpan(text)
	if err != nil {
		return def
	}
	return s
}

func (l Line) wait(c world.Command) (world.Command, error) {
	c.Verb = world.WaitFor
	until, time := l.Value("until"), l.Value("time")
	switch {
	case until == "" && time == "":
		return c, &Error{Key: ErrMissing, Col: len("wait") + 2, Got: "TIME",
			Want: "wait 26h, wait until=quiet, wait until=change"}
	case until == "quiet":
		c.Wait = world.WaitQuiet
	case until == "change":
		c.Wait = world.WaitChange
	default:
		c.Wait = world.WaitTime
	}
	c.Span = l.span("time", 0)
	return c, nil
}

// produce reads what is sent: named records, or a pattern and how many.
func (l Line) produce(c world.Command) (world.Command, error) {
	c.Verb = world.Produce
	if l.Verb == "send" {
		c.Verb = world.Send
	}
	c.Span = l.span("every", 0)
	c.Count = l.Number("count", 1)
	c.First = l.Number("first", 0)
	if a, ok := l.Get("key"); ok {
		c.Key, c.HasKey = a.Text(), true
	}
	if a, ok := l.Get("customers"); ok {
		c.KeyNames = a.Vals
	}
	c.Value = l.Value("value")
	c.Size = l.Number("size", -1)
	switch l.Value("fill") {
	case "json":
		c.Fill = world.FillJSON
	case "noise":
		c.Fill = world.FillNoise
	case "uniform":
		c.Fill = world.FillUniform
	}
	_, c.Null = l.Get("tombstone")
	if err := l.named(&c); err != nil {
		return c, err
	}
	if err := l.together(c); err != nil {
		return c, err
	}
	return c, l.lasting(&c)
}

// lasting counts the records that are sent for=TIME, one every=TIME.
func (l Line) lasting(c *world.Command) error {
	a, ok := l.Get("for")
	if !ok {
		return nil
	}
	if _, counted := l.Get("count"); counted || len(c.Records) > 0 || c.Span == 0 {
		return &Error{Key: ErrTogether, Col: a.Col, Got: "for", Want: "for=20s every=100ms"}
	}
	c.Count = max(int64(l.span("for", 0)/c.Span), 1)
	if c.Count > RecordsMax {
		return &Error{Key: ErrRange, Col: a.Col, Got: a.Text(), Form: FormMost, High: RecordsMax}
	}
	return nil
}

// timestampMax is what a producer sends that counts microseconds instead of milliseconds, for the
// next years. The least timestamp is 1970.
const timestampMax = 2_000_000_000_000_000

// named reads records that are named one by one, and their timestamps.
func (l Line) named(c *world.Command) error {
	if a, ok := l.Get("records"); ok {
		c.Records = keyValues(a.Vals)
	}
	a, ok := l.Get("timestamps")
	if !ok {
		return nil
	}
	for _, text := range a.Vals {
		ms, isTime := timestampMS(text)
		if !isTime || ms < -api.Start.MS() || ms > timestampMax {
			return &Error{Key: ErrNumber, Col: a.Col, Got: clip(text), Form: FormNumber,
				Low: -api.Start.MS(), High: timestampMax}
		}
		c.Times = append(c.Times, ms)
	}
	if len(c.Times) != len(c.Records) {
		return &Error{Key: ErrTogether, Col: a.Col, Got: "timestamps",
			Want: "records=(a=1, b=2) timestamps=(10, 20)"}
	}
	return nil
}

// timestampMS reads a number of milliseconds, or a duration of whole ones. Both may be negative.
func timestampMS(text string) (ms int64, ok bool) {
	ms, err := strconv.ParseInt(text, 10, 64)
	if err == nil {
		return ms, true
	}
	length, isPast := strings.CutPrefix(text, "-")
	span, err := api.ParseSpanUpTo(respellSpan(length), timestampMax*api.Millisecond)
	if isPast {
		span = -span
	}
	return int64(span / api.Millisecond), err == nil && span%api.Millisecond == 0
}

// raw reads a batch that is made by hand.
func (l Line) raw(c world.Command) (world.Command, error) {
	c.Verb, c.Count = world.RawBatch, l.Number("count", 1)
	c.PID = l.Number("pid", -1)
	c.Epoch, c.Seq = int16(l.Number("epoch", -1)), int32(l.Number("seq", -1))
	c.Node, _ = brokerID(l.Value("to"))
	_, c.Txn = l.Get("txn")
	c.How = l.Value("marker")
	if err := l.named(&c); err != nil {
		return c, err
	}
	if a, ok := l.Get("marker"); ok && len(c.Records) > 0 {
		return c, &Error{Key: ErrTogether, Col: a.Col, Got: "marker", Form: FormWithout,
			Want: "records"}
	}
	if a, ok := l.Get("count"); ok && len(c.Records) > 0 {
		return c, &Error{Key: ErrTogether, Col: a.Col, Got: "count", Form: FormWithout,
			Want: "records"}
	}
	return c, nil
}

// topic reads the shape of a topic, or the brokers of its partitions: b2:b3:b1 for each, as
// kafka-topics --replica-assignment has it. All have as many replicas.
func (l Line) topic(c world.Command) (world.Command, error) {
	c.Verb = world.MakeTopic
	c.Parts, c.Factor = int32(l.Number("partitions", 1)), int32(l.Number("replicas", 1))
	c.OnePartition, c.OneReplica = l.Number("partitions", 0) == 1, l.Number("replicas", 0) == 1
	a, ok := l.Get("assignment")
	if !ok {
		return c, nil
	}
	for _, name := range []string{"partitions", "replicas"} {
		if b, ok := l.Get(name); ok {
			return c, &Error{Key: ErrTogether, Col: b.Col, Got: name, Form: FormWithout,
				Want: "assignment"}
		}
	}
	c.Parts = int32(len(a.Vals))
	for i, text := range a.Vals {
		ids, err := brokerIDs(a, strings.Split(text, ":"))
		if err != nil {
			return c, err
		}
		if i == 0 {
			c.Factor = int32(len(ids))
		}
		if c.Parts > PartitionsMax || len(ids) != int(c.Factor) {
			return c, &Error{Key: ErrTogether, Col: a.Col, Got: clip(text),
				Want: "assignment=(b2:b3, b3:b1)"}
		}
		c.Replicas = append(c.Replicas, ids...)
	}
	return c, nil
}

// reassign reads the brokers of an assignment.
func (l Line) reassign(c world.Command) (world.Command, error) {
	c.Verb = world.Reassign
	a, _ := l.Get("replicas")
	var err error
	c.Replicas, err = brokerIDs(a, a.Vals)
	return c, err
}

// brokerIDs reads the names of brokers in an argument.
func brokerIDs(a Arg, names []string) ([]api.NodeID, error) {
	ids := make([]api.NodeID, 0, len(names))
	for _, text := range names {
		id, ok := brokerID(text)
		if !ok {
			return nil, &Error{Key: ErrNode, Col: a.Col, Got: clip(text), Form: FormBroker}
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// together refuses arguments that contradict each other.
func (l Line) together(c world.Command) error {
	clash := func(name string, with string) error {
		a, ok := l.Get(name)
		if !ok {
			return nil
		}
		return &Error{Key: ErrTogether, Col: a.Col, Got: name, Form: FormWithout,
			Want: with}
	}
	for _, name := range []string{"records", "key", "value", "size", "tombstone"} {
		if err := clash(name, "customers"); err != nil && len(c.KeyNames) > 0 {
			return err
		}
	}
	if len(c.Records) > 0 {
		for _, name := range []string{"count", "first", "key", "value", "size", "fill",
			"tombstone"} {
			if err := clash(name, "records"); err != nil {
				return err
			}
		}
		return nil
	}
	if c.Null {
		for _, name := range []string{"value", "size", "fill"} {
			if err := clash(name, "tombstone"); err != nil {
				return err
			}
		}
		return nil
	}
	if c.Size >= 0 {
		return clash("value", "size")
	}
	return clash("fill", "value")
}

// keyValues reads k=v, k (a tombstone) and =v (a null key).
func keyValues(list []string) []world.KeyValue {
	out := make([]world.KeyValue, 0, len(list))
	for _, text := range list {
		k, v, ok := strings.Cut(text, "=")
		out = append(out, world.KeyValue{Key: k, Value: v, NoKey: k == "", Null: !ok})
	}
	return out
}
