package effect

import (
	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/tier"
)

// Effects are in the order in which they are to be carried out.
type Effects struct {
	Sends   []Send
	Replies []Reply
	Hangups []Hangup
	Events  []event.Event
	// Decisions is nil unless somebody observes the node.
	Decisions *decision.Log
	// Passes are the cleaner's passes that were made, for whoever checks them.
	Passes []Pass
	// Reports are partitions of which the node would tell their leader another thing than before.
	// It lets the simulation leave out the questions to which the answers are known.
	Reports []api.TP
	// Wider are leaders from whom the node wants more partitions than the fetch asks for that waits
	// there. It lets the simulation end a wait for which there was nothing to come.
	Wider []api.NodeID
	// Groups are to go on in copies of other clusters' topics where they are there.
	Groups []mirror.GroupOffset
	// OffsetsDue says that committed offsets may have expired. Which ones depends on the members of
	// their groups, and only the simulation knows those.
	OffsetsDue bool
	// Store is the object store with what the node has put there or deleted, nil if it has not.
	Store *tier.Store
	// Down says that the node ends its process.
	Down bool
	// Words is what Kafka answered, word for word, if it refused something.
	Words string
	// Work is what was done, in units of about a microsecond.
	Work int64
}

// Pass is one pass of the cleaner over a log: what it was before, and up to where it was cleaned.
type Pass struct {
	TP     api.TP
	Before *log.Log
	End    int64
}

// Send is a request to another node. Each channel between two nodes is a connection of its own, so
// that a fetch that waits does not hold up a heartbeat.
type Send struct {
	To      api.NodeID
	Channel api.Channel
	Request api.Request
}

// Reply answers the request that came as message Msg. With Close the connection is closed instead
// of answered.
type Reply struct {
	Msg      int64
	Response api.Response
	Close    bool
}

// Hangup closes a connection that the node has opened.
type Hangup struct {
	To      api.NodeID
	Channel api.Channel
}

// Tell adds an event.
func (e *Effects) Tell(x event.Event) { e.Events = append(e.Events, x) }

// Send adds a request.
func (e *Effects) Send(to api.NodeID, c api.Channel, r api.Request) {
	e.Sends = append(e.Sends, Send{To: to, Channel: c, Request: r})
}

// Reply adds an answer.
func (e *Effects) Reply(msg int64, r api.Response) {
	e.Replies = append(e.Replies, Reply{Msg: msg, Response: r})
}
