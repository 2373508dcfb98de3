package cluster

import (
	"slices"

	"highwater/core/api"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
)

// Fetch is a follower's request for more of a partition, or the leader's answer, on its way.
type Fetch struct {
	ID               int64
	Follower, Leader api.NodeID
	Answer           bool
	// Offset is what the follower asks from: it has everything below. In an answer it is the first
	// offset that the answer brings, and Last the last one; -1 if there is no record in it.
	Offset, Last int64
	HW           int64 // of the leader, in an answer
	// Error is the code of an answer that brings nothing, "" if that is no error.
	Error string
}

// Travels tells whether a message is among those on their way.
func Travels(list []Fetch, id int64) bool {
	return slices.ContainsFunc(list, func(f Fetch) bool { return f.ID == id })
}

// Fetches are the fetches of a partition that travel at this moment.
func Fetches(w *world.World, topic, part int32) []Fetch {
	var out []Fetch
	for _, m := range MessageList(w) {
		if m.Arrived || m.Lost != why.None || m.Request.Kind != api.Fetch || !m.Internal() {
			continue
		}
		f := Fetch{ID: m.ID, Follower: m.From, Leader: m.To, Answer: m.Answer, Offset: -1, Last: -1}
		if m.Answer {
			f.Follower, f.Leader = m.To, m.From
		}
		if f.about(m, api.TP{Topic: topic, Partition: part}) {
			out = append(out, f)
		}
	}
	return out
}

// about takes in what a message says of a partition, and tells whether it says anything.
func (f *Fetch) about(m *Message, tp api.TP) bool {
	if !m.Answer {
		body, _ := m.Request.Body.(*api.FetchRequest)
		for i := 0; body != nil && i < len(body.Parts); i++ {
			if p := &body.Parts[i]; p.TP == tp {
				f.Offset = p.Offset
				return true
			}
		}
		return false
	}
	body, _ := m.Response.Body.(*api.FetchResponse)
	for i := 0; body != nil && i < len(body.Parts); i++ {
		p := &body.Parts[i]
		if p.TP != tp {
			continue
		}
		if f.HW = p.HW; p.Code != 0 {
			f.Error = p.Code.String()
		}
		if n := len(p.Batches); n > 0 {
			f.Offset, f.Last = p.Batches[0].BaseOffset, p.Batches[n-1].LastOffset()
		}
		return true
	}
	return false
}

// MessageName is the name of a message in commands.
func MessageName(id int64) string { return network.MessageName(id) }
