// Package network is the wire: connections of two first-in-first-out pipes each between any two
// nodes, and the messages on them.
//
//	           ┌──▶ request ──▶ request ──▶ ┐  buffer of the socket
//	client or  │                             ├─▶ [ waits | waits ] ─▶ in hand   broker or
//	  broker   │                             │   one request of a connection    controller
//	           └◀── response ◀───────────────┘   at a time (channel is muted)
//
// Delay, loss and cuts act in this package and nowhere else: a pipe never overtakes, what is behind
// a lost message is lost as well, over a cut link a message leaves and does not arrive, and a
// server that answers on a connection that its peer has closed loses what it has not read yet.
//
// Invariants: message and connection ids are never used twice; of each connection at most one
// request is in hand; in each direction dues do not descend.
//
// It does not know what a message says.
package network
