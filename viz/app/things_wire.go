package app

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

func (d describer) clientFacts(w *world.World, sel *view.Selection, out *Selected) {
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
	out.add("enable.idempotence", fmt.Sprint(c.EnableIdempotence))
	out.add("acks", acks)
	out.add("max.in.flight…", fmt.Sprint(c.MaxInFlight))
	out.add("request.timeout.ms", fmt.Sprint(c.RequestTimeoutMS))
	out.add("delivery.timeout.ms", fmt.Sprint(c.DeliveryTimeoutMS))
	out.add(d.say("fact.sends"), d.say("fact.sends-of", "n", p.Sent, "acked", p.Acked, "failed",
		p.Failed))
}

func (d describer) linkFacts(w *world.World, sel *view.Selection, out *Selected) {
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
	out.add(d.say("fact.requests"), fmt.Sprint(up))
	out.add(d.say("fact.answers"), fmt.Sprint(down))
	out.add("latency", cluster.Latency(w).String())
}
