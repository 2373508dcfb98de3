package wire

import (
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// messageWords says what a message is, and never what will become of it.
func (s *scene) messageWords(m *cluster.Message) string {
	switch m.Request.Kind {
	case api.InitProducerID:
		return "InitProducerId"
	case api.FetchMetadata:
		return "Metadata"
	}
	var parts []string
	for i := range m.Request.Parts {
		switch {
		case !m.Answer:
			parts = append(parts, s.requestWords(m, i))
		case i >= len(m.Response.Parts):
		case m.Response.Parts[i].Code == errcode.None:
			parts = append(parts, s.in.Say("net.answer-ok", "n", m.Response.Parts[i].BaseOffset))
		default:
			code := m.Response.Parts[i].Code
			parts = append(parts, s.in.Say("net.answer-error")+" "+code.String())
		}
	}
	return strings.Join(parts, "; ")
}

// requestWords describes one batch of a Produce request.
func (s *scene) requestWords(m *cluster.Message, part int) string {
	data, batch := &m.Request.Parts[part].Data, row{seq: -1}
	if data.ProducerID >= 0 {
		batch.seq, batch.last = data.BaseSequence, data.LastSequence()
	}
	for _, r := range s.in.Cache.Batch(data).Records {
		batch.recs = append(batch.recs, view.RecordAs(&r))
	}
	text := s.named(&batch)
	if s.in.Overview != nil && s.in.Overview.Deliveries.Again(m) {
		text = s.in.Say("requests.retry") + " " + text
	}
	if m.Arrived && cluster.Busy(s.in.After, m.ID) {
		if waits := cluster.Waits(s.in.After, m); part < len(waits) && !waits[part].Done {
			text += " " + s.in.Say("net.copying")
		}
	}
	return text
}

// connectionWords describes the link and the newest connection of a client to a broker.
func (s *scene) connectionWords(w *world.World, client, broker api.NodeID) string {
	c := cluster.Link(w, client, broker)
	switch {
	case cluster.Cut(w, client, broker):
		return s.in.Say("net.conn-cut")
	case c == nil:
		return s.in.Say("net.conn-none")
	case !c.Open:
		return s.in.Say("net.conn-opening")
	case c.StalledTo > s.time():
		return s.in.Say("net.conn-stalled", "ms", (c.StalledTo - s.time()).MS())
	case c.BrokenUp || c.BrokenDown:
		return s.in.Say("net.conn-broken")
	}
	return s.in.Say("net.conn-open")
}
