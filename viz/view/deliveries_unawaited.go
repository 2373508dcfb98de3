package view

import (
	"highwater/core/api"
	"highwater/viz/cluster"
)

// unawaited reads the batches of a request with acks=0 off the wire, because the client forgets
// them in the step that sends them.
func (t *Deliveries) unawaited(m *cluster.Message, cache *Cache) {
	if m == nil || m.Answer || m.Request.Kind != api.Produce || m.Request.Acks != 0 {
		return
	}
	for _, part := range m.Request.Parts {
		b := t.batch(m.From, part.Batch)
		if b == nil {
			continue
		}
		b.Heads, b.Records = append(b.Heads, part.Data.Header), nil
		for _, r := range cache.Batch(&part.Data).Records {
			b.Records = append(b.Records, RecordAs(&r))
		}
		rest := b.Records
		for i, s := range t.Sends {
			key := BatchKey{Client: s.Client, Life: s.Call.Life, Id: s.Call.Batch}
			if len(rest) > 0 && key == b.BatchKey {
				t.Sends[i].Record, rest = rest[0], rest[1:]
			}
		}
	}
}
