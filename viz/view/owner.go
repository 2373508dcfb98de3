package view

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// shipping names a request for good: its client counts anew after a restart, connections do not.
type shipping struct {
	conn    int64
	request api.RequestID
}

// shipment is what is known of a request when it leaves.
type shipment struct {
	life  int32 // of its client
	again bool  // one of its batches has been on the way before
}

// ship notes a request that leaves its client.
func (t *Deliveries) ship(e *event.Event, w *world.World) {
	m := cluster.MessageNamed(w, e.Msg)
	if m == nil || m.Answer || !m.From.IsClient() {
		return
	}
	s := shipment{life: t.life(m.From)}
	for i := range m.Request.Parts {
		b := t.batch(m.From, m.Request.Parts[i].Batch)
		s.again = s.again || b != nil && len(b.Turns) > 0
	}
	t.shipped[shipping{m.Conn, m.Request.ID}] = s
}

// Owner is the batch that a part of a message is about. A response belongs to what it answers, also
// when its client has given the request up or is gone. Its id is 0 where a client asks for itself.
func (t *Deliveries) Owner(m *cluster.Message, part int) BatchKey {
	k := BatchKey{Client: m.From, Life: t.shipped[shipping{m.Conn, m.Request.ID}].life}
	if m.Answer {
		k.Client = m.To
	}
	if part < len(m.Request.Parts) {
		k.Id = m.Request.Parts[part].Batch
	}
	return k
}

// Again tells that a message is a repeat, or the answer to one.
func (t *Deliveries) Again(m *cluster.Message) bool {
	return t.shipped[shipping{m.Conn, m.Request.ID}].again
}
