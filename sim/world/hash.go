package world

import (
	"highwater/core/key"
	"highwater/sim/network"
)

// Key is the canonical key of the world: two worlds have the same when everything in them is the
// same, up to a shift of all times and to how many messages, connections and batches there have
// been before. k is used again, so that a search allocates nothing.
func (w *World) Key(k *key.Key) key.Sum {
	k.Begin(int64(w.Now))
	w.mix(k)
	return k.Sum()
}

// Hash tells worlds apart, moments included.
func (w *World) Hash() uint64 {
	var k key.Key
	sum := w.Key(&k)
	return sum.Hi ^ sum.Lo ^ uint64(w.Now)*0x9e3779b97f4a7c15
}

func (w *World) mix(k *key.Key) {
	k.Two(int64(w.Seed), int64(w.Rand))
	k.Two(int64(w.NextClient), int64(len(w.Clusters)))
	w.Net.Mix(k)
	for i := range w.Clusters {
		c := &w.Clusters[i]
		c.Config.Mix(k)
		c.Controller.Kept.Mix(k, c.Controller)
		c.Maintenance.Mix(k)
		for _, id := range c.Split {
			k.Int(-int64(id))
		}
		k.Int(int64(len(c.Brokers)))
		for _, b := range c.Brokers {
			b.Kept.Mix(k, b)
		}
	}
	k.Two(int64(len(w.Producers)), int64(len(w.Consumers)))
	for _, p := range w.Producers {
		p.kept.Mix(k, p)
	}
	for i := range w.Consumers {
		w.Consumers[i].mix(k)
	}
	k.Two(int64(len(w.Makers)), int64(len(w.Alarms)))
	for _, m := range w.Makers {
		m.kept.Mix(k, m)
	}
	for i := range w.Alarms {
		a := &w.Alarms[i]
		k.Two(int64(a.Node)<<8|int64(a.Kind), int64(a.At)-k.Now())
	}
	w.mixGroups(k)
	w.Link.mix(k)
	w.mixTies(k)
}

// mixTies hands over the order of what is due at the same moment, which is all that Seq says.
func (w *World) mixTies(k *key.Key) {
	var room [32]network.Due
	list := w.Net.Dues(room[:0])
	for i := range w.Alarms {
		list = append(list, network.Due{At: w.Alarms[i].At, Seq: w.Alarms[i].Seq})
	}
	for i := range list {
		for j := range list[:i] {
			if list[i].At == list[j].At {
				k.Bool(list[i].Seq < list[j].Seq)
			}
		}
	}
}

// Mix hands the producer to a key.
func (p *Producer) Mix(k *key.Key) {
	k.Two(int64(p.ID)<<8|int64(p.Cluster), p.Sent)
	k.Two(p.Acked, p.Failed)
	p.Client.Mix(k, p.ID.Number())
	p.Sends.Mix(k)
}

func (c *Consumer) mix(k *key.Key) {
	k.Text(c.Name)
	k.Text(c.Group)
	k.Two(int64(c.ID)<<8|int64(c.Cluster),
		int64(c.Topic)<<32|int64(c.Part)<<2|key.Flag(c.Committed)<<1|key.Flag(c.Gone))
	r := &c.Reading
	k.Two(r.From, r.Next)
	k.Int(int64(r.Epoch))
	k.Two(r.Records, r.Tombstones)
	k.Two(r.Keys, int64(len(r.Rows)))
	k.Two(r.RemoteFetches, r.RemoteBytes)
	for _, row := range r.Rows {
		k.Text(row.Key)
		k.Text(row.Value)
		k.Int(row.Offset)
	}
}
