package app

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// verbs is a list of controls that is being made.
type verbs struct {
	s    *Session
	list []Control
}

func (v *verbs) add(id, line, off string) {
	c := Control{ID: id, Label: v.s.say("verb-button." + id), Line: "do " + line}
	if off != "" {
		c.Off, c.Reason = true, v.s.say(off)
	}
	v.list = append(v.list, c)
}

func (v *verbs) message(m *cluster.Message, id int64) {
	off := ""
	switch {
	case m == nil || m.Arrived:
		off = "verb-off.arrived"
	case m.Lost != why.None:
		off = "verb-off.lost"
	}
	v.add("drop", fmt.Sprintf("drop m%d", id), off)
	v.add("delay", fmt.Sprintf("delay m%d by=200ms", id), off)
}

// carrierOf is the message that is under way with a batch, or with the answer to it.
func carrierOf(w *world.World, client api.NodeID, batch int64) *cluster.Message {
	p := cluster.Producer(w, client)
	if p == nil {
		return nil
	}
	b := p.Client.Batch(api.BatchID(batch))
	if b == nil || b.Request == 0 {
		return nil
	}
	list := cluster.Messages(w)
	for i := range list {
		if m := &list[i]; m.From == client && m.Request.ID == b.Request ||
			m.To == client && m.Answer && m.Response.Request == b.Request {
			return m
		}
	}
	return nil
}

func (v *verbs) link(w *world.World, name string, client, node api.NodeID) {
	open := "verb-off.no-connection"
	if c := cluster.Link(w, client, node); c != nil && c.Open {
		open = ""
	}
	pair := name + " " + node.String()
	if cluster.Cut(w, client, node) {
		v.add("heal", "heal "+pair, "")
	} else {
		v.add("cut", "cut "+pair, "")
	}
	v.add("stall", "stall "+pair+" for=200ms", open)
	v.add("disconnect", "disconnect "+pair, open)
}

func (v *verbs) client(w *world.World, id api.NodeID) {
	p := cluster.Producer(w, id)
	if p == nil {
		return
	}
	gone, lingers := "", "verb-off.nothing-lingers"
	if p.Client.Closed {
		gone = "verb-off.crashed"
	}
	for j := range p.Client.Partitions {
		if len(p.Client.Partitions[j].Deque) > 0 {
			lingers = gone
		}
	}
	v.send(w, p, gone)
	v.add("flush", "flush "+p.Client.Name, lingers)
	v.add("crash", "crash "+p.Client.Name, gone)
	v.add("restart", "restart "+p.Client.Name, "")
}

// send offers one more record, with a key that no other send of the run has.
func (v *verbs) send(w *world.World, p *world.Producer, off string) {
	if cluster.Topics(w) == 0 {
		return
	}
	if off == "" && p.Client.Txn.State == producer.Ready && transactional(p) {
		v.add("txn-begin", "txn "+p.Client.Name+" begin", "")
	}
	sent := max(int(p.Sent), len(v.s.run.overview().Deliveries.Sends))
	v.add("send", fmt.Sprintf("send %s %s key=#%d value=new", p.Client.Name,
		cluster.TopicName(w, cluster.FirstTopic(w)), 100+sent), first(off, cannotSend(p)))
	if off == "" && p.Client.Txn.State == producer.InTransaction {
		v.add("txn-commit", "txn "+p.Client.Name+" commit", "")
	}
}

func (v *verbs) broker(w *world.World, sel *view.Selection) {
	if !cluster.HasBroker(w, sel.Node) {
		return
	}
	up, down := "", "verb-off.up"
	if !cluster.Up(w, sel.Node) {
		up, down = "verb-off.down", ""
	}
	name := sel.Node.String()
	topic := sel.Topic
	if topic < 0 { // the broker was selected by its name
		topic = cluster.FirstTopic(w)
	}
	p := cluster.PartitionIn(w, sel.Node.Cluster(), topic, sel.Part)
	if p != nil && p.Leader != sel.Node && slices.Contains(p.Replicas, sel.Node) {
		in, out := "verb-off.out-of-isr", ""
		if p.InSync(sel.Node) {
			in, out = "", "verb-off.in-isr"
		}
		where := fmt.Sprintf(" %s partition=%d", cluster.TopicName(w, topic), sel.Part)
		v.add("isr-out", "isr "+name+" out"+where, first(in, up))
		v.add("isr-slow", "isr "+name+" slow"+where, first(in, up))
		v.add("isr-in", "isr "+name+" in"+where, first(out, up))
	}
	v.add("stop", "stop "+name, up)
	v.add("kill", "kill "+name, up)
	v.add("start", "start "+name, down)
}

// first is the first reason that is one.
func first(reasons ...string) string {
	for _, r := range reasons {
		if r != "" {
			return r
		}
	}
	return ""
}

// free is what can be done where the world is the reader's own.
func (v *verbs) free(w *world.World) {
	in := v.s.shownCluster()
	if in == cluster.All {
		in = writableCluster(w)
	}
	if p := cmp.Or(sender(w, in), sender(w, v.s.shownCluster())); p != nil {
		v.send(w, p, "")
	}
	quiet := ""
	if calm(w) {
		quiet = "verb-off.quiet"
	}
	v.add("change", "wait until=change", quiet)
	v.add("quiet", "wait until=quiet", quiet)
	v.add("wait", "wait 10s", "")
}

// calm tells that nothing is on the way and no client has anything to do.
func calm(w *world.World) bool {
	if len(cluster.Messages(w)) > 0 {
		return false
	}
	list := cluster.Producers(w)
	for i := range list {
		if c := &list[i].Client; !c.Closed && (len(c.Batches) > 0 || len(c.Calls) > 0) {
			return false
		}
	}
	return true
}
