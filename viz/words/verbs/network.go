package verbs

import (
	"strconv"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
	"highwater/viz/cluster"
)

// Sentences for network faults.

func faultMessage(a *action) string {
	if c := a.command; c.API != api.Produce {
		return a.format(a.choiceKey()+"-api", "api", c.API.String(), "ms", c.Span.MS())
	} else if c.How != "" {
		return a.format(a.choiceKey()+"-of", "n", c.First, "attempt", c.Count, "ms", c.Span.MS())
	}
	m, kind := sim.MessageOf(a.before, &a.command), "-request"
	if !a.about(event.Faulted) { // what MirrorMaker's own clients send has no events
		a.subject.Node, a.subject.Peer = m.From.Process(), m.To.Process()
	}
	if m.Answer {
		kind = "-response"
	}
	return a.format("acted."+a.verb+kind, "api", m.Request.Kind.String())
}

func dropRequest(a *action) string {
	if a.command.Node == 0 {
		return a.format("acted.drop-next-request")
	}
	return a.format("acted.drop-next-request-to")
}

func dropResponse(a *action) string {
	if a.command.Node == 0 {
		return a.format("acted.drop-next")
	}
	return a.format("acted.drop-next-from")
}

func splitNetwork(a *action) string {
	a.about(event.Faulted)
	c := a.command
	key := "acted." + c.How
	if c.Peer == "" {
		key = a.choiceKey()
	}
	return a.format(key, "actor", a.side(c.Who, a.subject.Node, ""),
		"actor-gen", a.side(c.Who, a.subject.Node, "-gen"),
		"other-gen", a.side(c.Peer, a.subject.Peer, "-gen"))
}

// side names a cluster if the command gives its number, and otherwise the node.
func (a *action) side(name string, node api.NodeID, form string) string {
	if n, err := strconv.Atoi(name); err == nil {
		return a.Texts.Say(a.Lang, "noun.cluster"+form, "letter", cluster.Letter(n-1))
	}
	return a.nodeName(node, form)
}
