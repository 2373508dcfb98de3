package turns

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/internal/model/conversation"
	"highwater/viz/cluster"
	"highwater/viz/internal/words/verbs"
)

// command is the sentence of a command, and what the reader should know of its verb.
func (c *Told) command(t *conversation.Turn) (headline, explanation string) {
	tl := c.run.Timeline
	narrator := verbs.Narrator{Texts: c.texts, Lang: c.Lang, Timeline: tl, World: c.run.World}
	headline, explanation = narrator.Sentence(t.Address.Step)
	verb, arguments, _ := strings.Cut(tl.Step(t.Address.Step).Cause.Line, " ")
	if sender := cluster.Producer(t.After, t.From); verb == "send" && sender != nil {
		headline = c.say("turn.sends", "name", t.After.Name(t.From), "n", sender.Pending())
		if t.Case == "lingers" {
			return headline, c.say("turn.verb-send-lingers", "n", sender.Client.Config.LingerMS)
		}
	}
	if sender := cluster.Producer(t.Before, t.From); verb == "crash" && sender != nil {
		if sender.Pending() == 0 {
			return c.say("turn.ends", "name", t.After.Name(t.From)),
				c.say("turn.verb-crash-settled")
		}
		return headline, c.say("turn.verb-crash-pending", "n", sender.Pending())
	}
	if t.After.MemberByID(t.From) != nil && c.texts.Has("turn.verb-"+verb+"-member") {
		return headline, c.say("turn.verb-" + verb + "-member")
	}
	if verb == "slow" && explanation != "" { // the end of a delay has no hint
		return headline, c.say("turn.slowed")
	}
	isRefusal := func(e event.Event) bool { return e.Kind == event.ConfigRefused }
	if slices.ContainsFunc(tl.Step(t.Address.Step).Events, isRefusal) {
		return headline, c.say("turn.config-refused") + " " + explanation
	}
	// The first argument is a name of the author's choice.
	for i, argument := range strings.Fields(arguments) {
		name, _, _ := strings.Cut(argument, "=")
		if key := "turn.verb-" + verb + "-" + name; i > 0 && c.texts.Has(key) &&
			(name != "compression.type" || changesCodec(t)) {
			return headline, c.say(key)
		}
	}
	if key := "turn.verb-" + verb; c.texts.Has(key) {
		explanation = c.say(key)
	}
	return headline, explanation
}

func changesCodec(t *conversation.Turn) bool {
	name := t.After.Name(t.From)
	was, is := t.Before.Producer(name), t.After.Producer(name)
	return was == nil || is == nil || was.Client.Config.Compression != is.Client.Config.Compression
}
