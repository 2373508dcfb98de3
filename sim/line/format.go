package line

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/metadata"
	"highwater/sim/network"

	"highwater/sim/world"
	"highwater/text/literal"
)

// Format prints a command as the line that parses to it.
func Format(c world.Command) string {
	b := builder{}
	switch c.Verb {
	case world.MakeCluster:
		b.words("cluster").number("brokers", c.Count, 1).number("seed", int64(c.Seed), 1)
		b.text("version", c.Version).span("latency", c.Span, 500*api.Microsecond)
		b.list("racks", c.Racks).shown(c)
		if c.Compaction != coordinate.Kafka {
			b.text("compaction", c.Compaction.String())
		}
		b.list("without", append(c.Dropped.Names(), c.Lax.Names()...))
	case world.MakeTopic:
		b.words("topic", c.Topic).shape(c)
		b.shown(c)
	case world.Produce:
		b.words("produce", c.Who, c.Topic).records(c)
	case world.Send:
		b.words("send", c.Who, c.Topic).list("customers", c.KeyNames).records(c)
	case world.Consume:
		b.words("consume", c.Who, c.Topic).part(c)
		if c.Committed {
			b.text("isolation", "read_committed")
		}
		b.text("group", c.Group).text("auto.offset.reset", c.How)
	case world.Configure:
		b.words("configure")
		if c.Node != 0 {
			b.words(c.Node.String())
		}
	case world.DeleteRecords:
		b.words("delete-records", c.Topic).part(c).number("before", c.Offset, -2)
	case world.WaitFor:
		b.wait(c)
	case world.DropMessage:
		b.words("drop").message(c)
	case world.DropRequest:
		b.words("drop-request", c.Who).anyBroker(c.Node)
	case world.DropResponse:
		b.words("drop-response", c.Who).anyBroker(c.Node)
	case world.DelayMessage:
		b.words("delay").message(c).span("by", c.Span, -1)
	case world.StallLink:
		b.words("stall", c.Who, c.Node.String()).span("for", c.Span, -1)
	case world.CutLink:
		b.words("cut", c.Who, c.Peer)
	case world.HealLink:
		b.words("heal", c.Who, c.Peer)
	case world.MakeMember, world.ControlPoll, world.SetTraffic, world.AddBroker, world.Jump,
		world.SetProcessing, world.RestartGroup:
		b.live(c)
	case world.SetStore:
		b.words("store", c.How).span("latency", c.Span, 0).number("rate", c.Count, 0)
	default:
		b.rest(c)
	}
	b.number("on", int64(c.On), 0)
	b.settings(c.Settings)
	return strings.Join(b.parts, " ")
}

// settings prints those that are given, then those that are taken back.
func (b *builder) settings(list []metadata.Setting) {
	var gone []string
	for _, s := range list {
		if s.Gone {
			gone = append(gone, s.Key)
		} else {
			b.setting(s)
		}
	}
	b.list("delete", gone)
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

func messageName(c world.Command) string {
	if c.Who != "" {
		return c.Who + ">" + c.Peer
	}
	switch c.Msg {
	case world.FirstMessage:
		return "first"
	case world.LastMessage:
		return "last"
	}
	return network.MessageName(c.Msg)
}

type builder struct{ parts []string }

// rest are the verbs that name a client, a topic, a broker or a link and little else.
func (b *builder) rest(c world.Command) {
	switch c.Verb {
	case world.MakeProducer:
		b.words("producer", c.Who).text("keep", c.Keep)
	case world.RestartClient:
		b.words("restart", c.Who).span("after", c.Span, 0).flag("resend", c.How != "")
	case world.CrashClient:
		b.words("crash", c.Who)
	case world.CloseClient:
		b.words("close", c.Who)
	case world.MakeMaker:
		b.words("mirrormaker", c.Who).number("from", c.Count, 0)
	case world.ResetOffsets:
		b.words("reset-offsets", c.Group, c.Topic).part(c).number("to", c.Offset, -1)
	case world.Mirror:
		b.words("mirror", c.Who, c.How).number("from", c.Count, 0)
		if c.Topic != "" {
			b.list("topics", strings.Split(c.Topic, ","))
		}
	case world.CallTxn:
		b.words("txn", c.Who, c.How).text("of", c.Peer).flag("async", c.Async)
	case world.CommitOffset:
		b.words("commit", c.Who)
	case world.AbortTxn:
		b.words("abort-transaction", c.Topic).part(c).flag("if-open", c.How != "")
	case world.FlushClient:
		b.words("flush", c.Who)
	case world.ListOffsets:
		b.words("offsets", c.Topic).part(c)
	case world.Lookup:
		b.words("lookup", c.Topic).part(c).number("offset", c.Offset, -1).span("time", c.Span, 0)
	case world.DeleteTopic:
		b.words("delete-topic", c.Topic)
	case world.Alter:
		b.words("alter", c.Topic).number("partitions", int64(c.Parts), 0)
	case world.Clean:
		b.words("clean", c.Node.String()).flag(c.Topic, c.Topic != "").part(c)
	case world.StopBroker:
		b.words("stop", c.Node.String())
	case world.KillBroker:
		b.words("kill", c.Node.String()).number("losing", c.Count, 0).
			text("cleaning", c.How).flag("torn", c.Torn)
	case world.SetISR:
		b.words("isr", c.Node.String(), c.How).flag(c.Topic, c.Topic != "").part(c)
	case world.SetACL:
		b.words("acl", c.Who, c.How, c.Topic)
	case world.RawBatch:
		b.words("raw", c.Topic).part(c).number("pid", c.PID, -1)
		b.number("epoch", int64(c.Epoch), -1).number("seq", int64(c.Seq), -1)
		b.number("count", c.Count, 1).flag("txn", c.Txn).text("marker", c.How)
		if c.Node != 0 {
			b.text("to", c.Node.String())
		}
		b.named(c)
	case world.Reassign:
		b.words("reassign", c.Topic).list("replicas", brokerNames(c.Replicas)).part(c)
	case world.WipeLog:
		b.words("wipe", c.Node.String(), c.Topic).part(c)
	default:
		b.trouble(c)
	}
}

// trouble are the verbs that disturb brokers and links, and those that end that.
func (b *builder) trouble(c world.Command) {
	switch c.Verb {
	case world.StartBroker:
		b.words("start", c.Node.String()).flag("async", c.Async)
	case world.PauseBroker:
		b.words("suspend", c.Node.String())
	case world.ResumeBroker:
		b.words("resume", c.Node.String())
	case world.Elect:
		b.words("elect", c.Topic, c.How).number("count", c.Count, 1).part(c)
		if c.Node != 0 {
			b.text("to", c.Node.String())
		}
	case world.AddMirror:
		b.words("add-mirror").flag("mirrormaker", c.How != "")
	case world.Outage:
		b.words("outage", c.How)
	case world.SplitNetwork:
		b.words("network", c.How, c.Who).flag(c.Peer, c.Peer != "")
	case world.CloseConn:
		b.words("disconnect", c.Who, c.Node.String())
	default:
		b.failure(c)
	}
}

func (b *builder) words(words ...string) *builder {
	b.parts = append(b.parts, words...)
	return b
}

// flag prints the name of something that is so.
func (b *builder) flag(name string, is bool) *builder {
	if is {
		b.words(name)
	}
	return b
}

func (b *builder) number(name string, n, def int64) *builder {
	if n != def {
		b.parts = append(b.parts, name+"="+itoa(n))
	}
	return b
}

func (b *builder) span(name string, s, def api.Span) *builder {
	if s != def {
		b.parts = append(b.parts, name+"="+s.String())
	}
	return b
}

func (b *builder) part(c world.Command) *builder {
	return b.number("partition", int64(c.Part), -1)
}

// bare tells that a value can stand without parentheses. One in parentheses must have its own in
// pairs, and its commas would part it.
func bare(value string) bool {
	return !strings.Contains(value, " ") && !strings.HasPrefix(value, "(")
}

// text prints a value.
func (b *builder) text(name, value string) *builder {
	switch {
	case value == "":
	case bare(value):
		b.parts = append(b.parts, name+"="+value)
	default:
		b.parts = append(b.parts, name+"=("+value+")")
	}
	return b
}

func (b *builder) setting(s metadata.Setting) {
	if bare(s.Value) || literal.Is(s.Value) {
		b.parts = append(b.parts, s.Key+"="+s.Value)
		return
	}
	b.parts = append(b.parts, s.Key+"=("+spaced(s.Value)+")")
}

// spaced puts a space behind the commas that part a list, not behind those inside a value.
func spaced(list string) string {
	var b strings.Builder
	depth := 0
	for _, c := range list {
		b.WriteRune(c)
		switch {
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == ',' && depth == 0:
			b.WriteByte(' ')
		}
	}
	return b.String()
}

func (b *builder) wait(c world.Command) {
	b.words("wait")
	if c.Span > 0 || c.Wait == world.WaitTime {
		b.words(c.Span.String())
	}
	switch c.Wait {
	case world.WaitQuiet:
		b.text("until", "quiet")
	case world.WaitChange:
		b.text("until", "change")
	}
}

// shape prints how many partitions and replicas a topic has, or on which brokers they are.
func (b *builder) shape(c world.Command) {
	if len(c.Replicas) == 0 {
		omitted := map[bool]int64{false: 1} // a 1 that was asked for is written
		b.number("partitions", int64(c.Parts), omitted[c.OnePartition])
		b.number("replicas", int64(c.Factor), omitted[c.OneReplica])
		return
	}
	var parts []string
	for ids := range slices.Chunk(c.Replicas, int(c.Factor)) {
		parts = append(parts, strings.Join(brokerNames(ids), ":"))
	}
	b.list("assignment", parts)
}

func (b *builder) records(c world.Command) {
	b.part(c)
	if len(c.Records) > 0 {
		b.named(c)
		b.span("every", c.Span, 0)
		return
	}
	b.number("count", c.Count, 1).number("first", c.First, 0)
	if c.HasKey {
		b.parts = append(b.parts, "key=")
		if c.Key != "" {
			b.parts = b.parts[:len(b.parts)-1]
			b.text("key", c.Key)
		}
	}
	b.text("value", c.Value).number("size", c.Size, -1)
	switch c.Fill {
	case world.FillJSON:
		b.text("fill", "json")
	case world.FillNoise:
		b.text("fill", "noise")
	case world.FillUniform:
		b.text("fill", "uniform")
	}
	if c.Null {
		b.words("tombstone")
	}
	b.span("every", c.Span, 0)
}

// named prints the records that a command names, and their timestamps.
func (b *builder) named(c world.Command) {
	list := make([]string, 0, len(c.Records))
	for _, r := range c.Records {
		text := r.Key
		if !r.Null {
			text += "=" + r.Value
		}
		list = append(list, text)
	}
	if len(list) == 1 && strings.ContainsAny(list[0], "(),") && bare(list[0]) {
		b.parts = append(b.parts, "records="+list[0])
	} else {
		b.list("records", list)
	}
	times := make([]string, 0, len(c.Times))
	for _, ms := range c.Times {
		times = append(times, itoa(ms))
	}
	b.list("timestamps", times)
}

// anyBroker prints a broker, and nothing for 0.
func (b *builder) anyBroker(id api.NodeID) {
	if id != 0 {
		b.words(id.String())
	}
}

// list prints values in parentheses, nothing when there are none.
func (b *builder) list(name string, values []string) *builder {
	if len(values) > 0 {
		b.parts = append(b.parts, name+"=("+strings.Join(values, ", ")+")")
	}
	return b
}

func brokerNames(ids []api.NodeID) []string {
	names := make([]string, 0, len(ids))
	for _, id := range ids {
		names = append(names, id.String())
	}
	return names
}
