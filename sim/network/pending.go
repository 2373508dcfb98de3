package network

import (
	"slices"

	"highwater/core/api"
	"highwater/core/why"
)

// Pending is a fault that waits for a client's request or response. It names the message by what
// that is for, so it means the same in a run with other settings, where a message's number does
// not.
type Pending struct {
	// Broker 0 stands for any.
	Client, Broker api.NodeID
	IsRequest      bool
	Kind           api.RequestKind
	// Send is the call of send whose record the request carries, and Attempt counts such requests.
	// Both begin at 1. With a Send of 0, the fault takes the next message.
	Send, Attempt int64
	// Delay holds the message up. Without one, it is dropped.
	Delay api.Span
}

// pending is a Pending with what it has seen so far.
type pending struct {
	Pending
	// attempts counts the requests with its record, and request is the last of them.
	attempts int64
	request  api.RequestID
	// isOver says that its producer's process has ended, so its message will never come.
	isOver bool
}

// Await adds a fault. It returns false if the same one is pending already.
func (n *Net) Await(fault Pending) bool {
	isSame := func(p pending) bool { return p.Pending == fault && !p.isOver }
	if slices.ContainsFunc(n.pending, isSame) {
		return false
	}
	n.pending = append(slices.Clip(n.pending), pending{Pending: fault})
	return true
}

// IsPending reports whether a fault has not met its message.
func (n *Net) IsPending(fault Pending) bool {
	return slices.ContainsFunc(n.pending, func(p pending) bool { return p.Pending == fault })
}

// Awaits reports whether a fault waits for a client's message of a kind.
func (n *Net) Awaits(client api.NodeID, kind api.RequestKind) bool {
	return slices.ContainsFunc(n.pending,
		func(p pending) bool { return p.Client == client && p.Kind == kind })
}

// Pending lists the faults that have not met their messages.
func (n *Net) Pending() (faults []Pending) {
	for _, p := range n.pending {
		faults = append(faults, p.Pending)
	}
	return faults
}

// EndSends keeps the faults for one process's calls from the next, which counts from 1 again.
func (n *Net) EndSends(client api.NodeID) {
	n.pending = slices.Clone(n.pending)
	for i := range n.pending {
		p := &n.pending[i]
		p.isOver = p.isOver || p.Client == client && p.Send != 0
	}
}

// TakePending removes and returns the oldest fault that waits for a message. A message that is
// already lost meets none.
func (n *Net) TakePending(m *Message) (fault Pending, isMet bool) {
	if len(n.pending) == 0 {
		return Pending{}, false
	}
	n.pending = slices.Clone(n.pending)
	for i := range n.pending {
		n.pending[i].count(m)
	}
	i := slices.IndexFunc(n.pending, func(p pending) bool { return p.matches(m) })
	if i < 0 || m.Lost != why.None {
		return Pending{}, false
	}
	fault = n.pending[i].Pending
	n.pending = slices.Delete(n.pending, i, i+1)
	return fault, true
}

// count notes a request that carries the fault's record, when it or its response is first seen.
func (p *pending) count(m *Message) {
	isOwn := p.Client == m.From || p.Client == m.To
	carries := func(part api.RequestPart) bool { return slices.Contains(part.Sends, p.Send) }
	if isOwn && p.request < m.Request.ID && slices.ContainsFunc(m.Request.Parts, carries) {
		p.attempts, p.request = p.attempts+1, m.Request.ID
	}
}

func (p *pending) matches(m *Message) bool {
	if p.isOver || p.Kind != m.Request.Kind ||
		p.Send != 0 && (p.attempts != p.Attempt || p.request != m.Request.ID) {
		return false
	}
	if p.IsRequest {
		return !m.Arrived && p.Client == m.From && (p.Broker == 0 || p.Broker == m.To)
	}
	return p.Client == m.To && (p.Broker == 0 || p.Broker == m.From)
}
