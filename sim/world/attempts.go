package world

import (
	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/network"
)

// Attempt is how far a batch without a result has come. Its producer knows less than that.
type Attempt struct {
	Batch *producer.Batch
	// Message is its request or its response. It is nil if the batch is queued, or if that is Lost.
	Message *network.Message
	Lost    bool
	// Accepted is set once a leader has written or recognised the present request.
	Accepted bool
	// Offset is where this request or an earlier one has last written it, or -1.
	Offset int64
}

// Attempts lists those of a producer's batches, oldest first.
func (w *World) Attempts(p *Producer) (list []Attempt) {
	for i := range p.Client.Batches {
		b := &p.Client.Batches[i]
		if b.Final != producer.Pending || p.Client.Closed || len(b.Records) == 0 {
			continue
		}
		offset, accepted := w.observed.audit.LatestWrite(p.ID, b.ID, b.CreatedAt)
		a := Attempt{Batch: b, Offset: offset}
		if b.Request != 0 {
			a.Message = w.messageOf(p.ID, b)
			a.Lost, a.Accepted = a.Message == nil, accepted >= b.DrainedAt
		}
		list = append(list, a)
	}
	return list
}

// messageOf finds the request that carries a batch now, or its response, unless that is lost.
func (w *World) messageOf(client api.NodeID, b *producer.Batch) *network.Message {
	for _, m := range w.Net.Messages {
		involvesClient := m.From == client || m.To == client
		carriesBatch := involvesClient && m.Request.ID == b.Request &&
			m.Request.SentAt >= b.CreatedAt
		if carriesBatch && m.Lost == why.None {
			return m
		}
	}
	return nil
}

// Retries counts those of a producer, and has the latest that a leader has recognised.
func (w *World) Retries(p *Producer) audit.Retries {
	return w.observed.audit.RetriesOf(p.ID)
}
