package screens

import (
	"fmt"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

func (d Moment) clientFacts(w *world.World, sel *view.Selection, out *Selected) {
	out.Kind, out.Title = "client", w.Name(sel.Node)
	p := w.Producer(out.Title)
	if p == nil {
		return
	}
	c := &p.Client.Config
	acks := fmt.Sprint(c.Acks)
	if c.Acks == -1 {
		acks = "all"
	}
	addFact(out, "enable.idempotence", fmt.Sprint(c.EnableIdempotence))
	addFact(out, "acks", acks)
	addFact(out, "max.in.flight…", fmt.Sprint(c.MaxInFlight))
	addFact(out, "request.timeout.ms", fmt.Sprint(c.RequestTimeoutMS))
	addFact(out, "delivery.timeout.ms", fmt.Sprint(c.DeliveryTimeoutMS))
	addFact(out, d.say("fact.sends"), d.say("fact.sends-of", "n", p.Sent, "acked", p.Acked,
		"failed", p.Failed))
}

func (d Moment) linkFacts(w *world.World, sel *view.Selection, out *Selected) {
	b := api.NodeID(sel.ID)
	out.Kind, out.Title = "link",
		w.Name(sel.Node)+" – "+d.say("stage.broker", "n", cluster.Number(b))
	up, down := 0, 0
	for _, m := range cluster.Messages(w) {
		switch {
		case m.Arrived:
		case m.From == sel.Node && m.To == b:
			up++
		case m.From == b && m.To == sel.Node:
			down++
		}
	}
	addFact(out, d.say("fact.requests"), fmt.Sprint(up))
	addFact(out, d.say("fact.answers"), fmt.Sprint(down))
	addFact(out, "latency", cluster.Latency(w).String())
}
