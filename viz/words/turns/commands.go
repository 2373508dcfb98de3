package turns

import (
	"slices"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/producer"
	"highwater/explain/conversation"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/words/verbs"
)

// command is the sentence of a command, as a caption has it, and a rule of its verb. A command that
// was refused has only its reason.
func (c *Told) command(t *conversation.Turn) (headline, explanation string) {
	tl := c.run.Timeline
	step := tl.Step(t.Address.Step)
	narrator := verbs.Narrator{Texts: c.texts, Lang: c.Lang, Timeline: tl, World: c.run.World}
	headline, hint := narrator.Sentence(step.N)
	verb, arguments, _ := strings.Cut(step.Cause.Line, " ")
	sender, name := cluster.Producer(t.World, t.From), t.World.Name(t.From)
	failure := slices.IndexFunc(step.Events, func(e event.Event) bool {
		return e.Kind == event.TxnCallDone && e.Node == t.From && e.Code != errcode.None
	})
	switch {
	// The step of a blocking call lasts until it returns. A later turn tells how it has ended.
	case verb == "produce" && sender != nil && t.Records.Count > 0:
		return c.say("turn.sends", "name", name, "records", c.records(t, t.Records)), ""
	case verb == "txn" && failure >= 0 && step.At > t.At:
		return c.say("acted.txn-called", "actor", c.name(t, t.From, ""),
			"call", world.Call(step.Events[failure])), ""
	case slices.ContainsFunc(step.Events, isRefusal):
		return headline, hint
	case verb == "send" && sender != nil && t.Records.Count > 0:
		headline = c.say("turn.sends", "name", name, "records", c.records(t, t.Records))
		if linger := sender.Client.Config.LingerMS; linger > producer.DefaultConfig().LingerMS {
			return headline, c.say("turn.verb-send-lingers", "n", linger)
		}
	case verb == "crash" && sender != nil && t.Number(conversation.PendingSends) == 0:
		return c.say("turn.ends", "name", name), c.say("turn.verb-crash-settled")
	case verb == "crash" && sender != nil:
		return headline, c.say("turn.verb-crash-pending",
			"n", t.Number(conversation.PendingSends))
	case t.World.MemberByID(t.From) != nil && c.texts.Has("turn.verb-"+verb+"-member"):
		return headline, c.say("turn.verb-" + verb + "-member")
	case verb == "slow" && t.From.IsBroker() && t.World.Broker(t.From).FetchDelay > 0:
		return headline, c.say("turn.slowed")
	}
	// The first argument is a name of the author's choice.
	for i, argument := range strings.Fields(arguments) {
		option, _, _ := strings.Cut(argument, "=")
		if key := "turn.verb-" + verb + "-" + option; i > 0 && c.texts.Has(key) &&
			(option != "compression.type" || changesCodec(c.run.World(step.N-1), t)) {
			return headline, c.say(key)
		}
	}
	if key := "turn.verb-" + verb; c.texts.Has(key) {
		explanation = c.say(key)
	}
	return headline, explanation
}

func isRefusal(e event.Event) bool {
	isRefusedCommand := e.Kind == event.Refused && e.Msg == 0 && e.Peer == 0
	isFailedCall := e.Kind == event.TxnCallDone && e.Code != errcode.None
	return e.Kind == event.ConfigRefused || isRefusedCommand || isFailedCall
}

func changesCodec(before *world.World, t *conversation.Turn) bool {
	name := t.World.Name(t.From)
	was, is := before.Producer(name), t.World.Producer(name)
	return was == nil || is == nil || was.Client.Config.Compression != is.Client.Config.Compression
}
