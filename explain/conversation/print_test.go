package conversation_test

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/decision"
	"highwater/core/why"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// printer writes a line for each press, and leaves out whatever is zero:
//
//	ADDRESS NODES NAME/CASE (REASON) RECORDS +OTHERS [TEST] NUMBERS *LIT <- CAUSES
//
// It names what is lit only if that is more or less than the turn's own records.
type printer struct {
	args arguments
	out  strings.Builder
}

func words(parts ...any) string { return strings.Join(strings.Fields(fmt.Sprintln(parts...)), " ") }

func when(isSo bool, parts ...any) string {
	if !isSo {
		return ""
	}
	return words(parts...)
}

func each[T any](list []T, describe func(T) string) (text string) {
	for _, item := range list {
		text = words(text, describe(item))
	}
	return text
}

func (p *printer) line(indent string, parts ...any) {
	const columnsMax = 100
	text := indent + words(parts...)
	for len(text) > columnsMax {
		end := strings.LastIndex(text[:columnsMax], " ")
		p.out.WriteString(text[:end] + "\n")
		text = "       " + text[end:]
	}
	p.out.WriteString(text + "\n")
}

// detail prints a further line of a press, if the story asks for it.
func (p *printer) detail(name, text string) {
	if text != "" && slices.Contains(p.args.list("show"), name) {
		p.line("    ", name+":", text)
	}
}

func (p *printer) printBranch(b *conversation.Branch) {
	for _, entry := range b.Timeline.Journal().Lines {
		if entry.At >= b.Step {
			p.line("> ", when(entry.IsClock(), "clock"), entry.Text)
		}
	}
	if b.SkipsCommands {
		p.line("> ", "and not all later commands")
	}
}

func (p *printer) print(c *conversation.Conversation, q conversation.Question) {
	var others string
	for _, t := range c.Turns {
		if p.args.has("only") && !slices.Contains(p.args.list("only"), string(t.Name)) {
			others = words(others, t.Name)
			continue
		}
		p.line("", t.Address, describe(t), when(t.Causes != nil, "<-"),
			each(t.Causes, conversation.Address.String))
		if t.Outcome != nil {
			for _, stay := range t.Outcome.Stays {
				p.line("    ", describe(stay))
			}
		}
		if t.Stay != nil {
			p.line("    ", describe(t.Stay))
		}
		p.detail("faults", each(t.Faults, func(f conversation.Fault) string { return f.Command }))
		p.detail("folded", each(t.Folded, folded))
		p.detail("worlds", changes(t))
		p.detail("fields", fields(t))
	}
	if others != "" {
		p.line("", "among:", others)
	}
	if q.Edits != nil {
		p.line("", "matched:",
			each(q.Edits, func(e *conversation.Edit) string { return fmt.Sprint(e.Matched) }))
	}
}

func describe(t *conversation.Turn) string {
	name := string(t.Name) + when(t.Case != "", "/"+t.Case)
	if strings.HasPrefix(name, string(conversation.Command)) {
		name += " " + t.Detail()
	}
	return words(nodes(t), name, when(t.Event.Why != why.None, "("+t.Event.Why.Key()+")"),
		[]string{"", "leaves", "arrives"}[t.Leg],
		when(t.Left != conversation.Address{}, "since", t.Left), when(t.Span > 0, t.Span),
		when(t.Event.Topic > 0 || t.Event.Topic == 0 && t.Event.Part > 0, "in", partition(t)),
		when(t.Kind == conversation.Message && t.Event.To > 0, "offsets",
			fmt.Sprintf("%d..%d", t.Event.From, t.Event.To)),
		records(t.Records), when(t.Others.Count > 0, "+"+records(t.Others)), outcome(t.Outcome),
		test(t.Test), numbers(t), lit(t),
		when(t.Likewise != nil, "likewise", t.Likewise), when(t.Repeats > 0, "again", t.Repeats),
		when(t.Omitted.Turns > 0, "omits", t.Omitted.Turns, "with", t.Omitted.Records),
		when(t.Edit != nil, "edited"), when(t.HidesNumbers(), "plainly"),
		when(t.LacksSafeguard(), "unsafe"))
}

func partition(t *conversation.Turn) string { return t.World.PartName(t.Event.Topic, t.Event.Part) }

// nodes begins with an exclamation mark for a move.
func nodes(t *conversation.Turn) string {
	text := when(t.IsMove(), "!")
	if t.From != 0 {
		text += t.World.Name(t.From)
	}
	if t.To != 0 {
		text += ">" + t.World.Name(t.To)
	} else if t.Event.Node != 0 && t.Event.Node != t.From {
		text += ":" + t.World.Name(t.Event.Node)
	}
	return text
}

func records(s conversation.Records) string {
	const namesMax = 4
	text := each(s.Named[:min(len(s.Named), namesMax)], func(r conversation.Record) string {
		name := r.Marker
		if name == "" {
			name = fmt.Sprintf("%.12s", r.Text())
		}
		return name + when(r.Offset >= 0, fmt.Sprint("@", r.Offset))
	})
	return words(text, when(s.Count > 0 && (len(s.Named) > namesMax || !s.IsWhole()),
		"names", len(s.Named), "of", s.Count))
}

func outcome(o *conversation.Outcome) (text string) {
	if o == nil {
		return ""
	}
	if o.Caveat != nil {
		text = words("caveat", o.Caveat.Name, o.Caveat.Address)
	}
	return words(text, each(o.Harm, func(d world.Damage) string { return words(d.Count, d.Kind) }))
}

func test(c decision.Test) string {
	return when(c.Rule != "",
		"["+words(c.Rule, c.Value, when(c.Added != 0, "+", c.Added), c.Limit)+"]")
}

// numbers leaves out what every request has, and the time left of a stay that has no known end.
func numbers(t *conversation.Turn) string {
	return each(t.Numbers, func(n decision.Number) string {
		isUsual := t.Wire != nil && (n.Name == "size" || n.Name == "sequence" && n.Value <= 0 ||
			(n.Name == "count" || n.Name == "flying") && n.Value == 1)
		isUnknown := n.Name == "left" && t.Event.Time == 0
		return when(!isUsual && !isUnknown, fmt.Sprint(n.Name, "=", n.Value))
	})
}

func lit(t *conversation.Turn) string {
	isOwn := func(o conversation.Object, r conversation.Record) bool {
		return o.Part == conversation.RecordAt && o.Node == t.From && o.Offset == r.Offset
	}
	if slices.EqualFunc(t.Lit, t.Records.Named, isOwn) {
		return ""
	}
	const objectsMax = 6
	return each(t.Lit[:min(len(t.Lit), objectsMax)], func(o conversation.Object) string {
		return fmt.Sprint("*", o.Node, when(o.Part != conversation.RecordAt, ":"+o.Part),
			"@", o.Offset)
	})
}

// folded marks a turn that changes the picture, and brackets one that another says too.
func folded(t *conversation.Turn) string {
	name := string(t.Name) + when(t.Shows(), "!") + when(t.Leg == conversation.Arrival, "~") +
		when(t.Omitted.Turns > 0, fmt.Sprint("+", t.Omitted.Turns))
	if t.IsAbsorbed() {
		return "(" + name + ")"
	}
	return name
}

// changes lists the replicas that look otherwise after a press, and the events that it animates.
func changes(t *conversation.Turn) (text string) {
	for b := range t.After.AllBrokers() {
		for _, r := range b.Replicas {
			var old *broker.Replica
			if len(t.Before.Clusters) > b.ID.Cluster() && t.Before.Broker(b.ID) != nil {
				old = t.Before.Broker(b.ID).Replica(r.Topic, r.Part)
			}
			if !fate.IsInternal(t.After, r.Topic) && looks(old) != looks(r) {
				text = words(text, b.ID, t.After.PartName(r.Topic, r.Part), looks(r)+";")
			}
		}
	}
	if was, is := leaderIn(t.Before, t), leaderIn(t.After, t); was != is {
		text = words(text, is+";")
	}
	for _, e := range t.Events {
		text = words(text, e.Kind)
	}
	return words(text, when(t.After.Now > t.At, "ahead by", api.Span(t.After.Now-t.At)))
}

// leaderIn is what the controller has on record for a turn's partition.
func leaderIn(w *world.World, t *conversation.Turn) string {
	if t.From.IsClient() || t.Event.Topic < 0 || t.From.Cluster() >= len(w.Clusters) {
		return ""
	}
	p := w.Clusters[t.From.Cluster()].Partition(t.Event.Topic, t.Event.Part)
	if p == nil {
		return ""
	}
	return words("leader", p.Leader, "ISR", p.ISR)
}

func looks(r *broker.Replica) string {
	if r == nil {
		return ""
	}
	text := words(fmt.Sprintf("%d..%d", r.Log.LogStart, r.Log.EndOffset), "hw", r.Log.HW,
		when(len(r.Log.Segments) > 1, len(r.Log.Segments), "segments"), r.Log.SizeInBytes(), "B")
	if r.Mirror != nil {
		text = words(text, r.Mirror.State)
	}
	return text
}

// fields lists a message's deciding fields, and the offsets that it carries.
func fields(t *conversation.Turn) (text string) {
	if t.Message == nil {
		return when(t.Tests() != nil, "other tests", t.Tests())
	}
	for _, f := range t.Fields() {
		text = words(text, when(f.Deciding, f.Name+"="+f.Value))
	}
	return words(text, each(t.Runs(), func(run subject.Offsets) string {
		return fmt.Sprintf("carries %d..%d", run.First, run.Last)
	}))
}
