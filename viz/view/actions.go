package view

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/txn"
	"highwater/viz/cluster"
)

// ActionKind is what a client did, or what happened to its request.
type ActionKind uint8

// The kinds of actions.
const (
	Started ActionKind = iota
	Sending
	Wrote
	Acknowledged
	Rejected // by a broker
	Failed   // in the client
	Consumed
	CommittedOffset
	Stalled // a consumer ignores metadata with an older leader epoch
	Stopped
	ChangedTxn
	MovedOffset // of a group, by an operator or by replication
	Replicated  // by MirrorMaker 2
)

// TxnCoordinator stands for the transaction coordinator in Action.Client.
const TxnCoordinator api.NodeID = -1

// RawProducer stands for the sender of a batch made with the raw command.
const RawProducer api.NodeID = -2

// Action is an event from the point of view of a client.
type Action struct {
	Kind           ActionKind
	Step, Event    int
	Client, Broker api.NodeID
	Topic, Part    int32
	First, Last    int64  // offsets
	Records        int64  // that a consumer received
	Detail         string // an error code, a transaction state or a consumer group
	Rereads        int    // how many identical reads directly precede this one
	Identity       string // of a RawProducer: its producer ID and epoch
	Pending        bool   // written, but the producer is still waiting for the response
	LastEvent      int    // of the writes that were merged into this one
}

// IsFailure reports whether the client has not got what it asked for.
func (a *Action) IsFailure() bool {
	return a.Kind == Rejected || a.Kind == Failed || a.Kind == Stalled
}

// Group is the consumer group whose position the action changes, if any.
func (a *Action) Group() string {
	if a.Kind == Consumed || a.Kind == MovedOffset {
		return a.Detail
	}
	return ""
}

// NewActions lists what the clients of a run do, in order.
func NewActions(src Source) []Action {
	var out []Action
	waiting := map[api.NodeID]bool{}
	for n := 1; n <= src.Len(); n++ {
		st := src.Step(n)
		for i := range st.Events {
			a, ok := actionOf(&st.Events[i])
			if a.Client == 0 && (a.Kind == Wrote || a.Kind == Rejected) &&
				strings.HasPrefix(st.Cause.Line, "raw ") {
				a.Identity, ok = rawIdentity(st.Cause.Line), true
				a.Client = cmp.Or(transactionalProducer(src.World(n), a.Identity), RawProducer)
			}
			a.Step, a.Event, a.Pending = n, i, a.Kind == Wrote && waiting[a.Client] &&
				st.Cause.Kind == event.CauseMessage
			if a.Kind == Sending || a.Kind == Acknowledged {
				waiting[a.Client] = a.Kind == Sending
			}
			if ok && len(out) > 0 && a.rereads(&out[len(out)-1]) {
				a.Rereads = out[len(out)-1].Rereads + 1
			}
			if ok && (len(out) == 0 || !out[len(out)-1].absorbs(&a)) {
				out = append(out, a)
			}
		}
	}
	return out
}

// rereads reports whether a consumer received the same records as in the previous step.
func (a *Action) rereads(prev *Action) bool {
	same := *prev
	same.Step, same.Event, same.Rereads = prev.Step+1, a.Event, a.Rereads
	return a.Kind == Consumed && a.Records > 0 && *a == same
}

// rawIdentity picks the producer ID and epoch out of a raw command.
func rawIdentity(line string) (identity string) {
	for _, word := range strings.Fields(line) {
		if strings.HasPrefix(word, "pid=") || strings.HasPrefix(word, "epoch=") {
			identity += " " + word
		}
	}
	return strings.TrimSpace(identity)
}

// transactionalProducer is the instance whose delayed batch a raw one stands for, or 0.
func transactionalProducer(w *cluster.World, identity string) api.NodeID {
	for _, p := range w.Producers {
		id := p.Client.ProducerID
		if p.Client.Config.TransactionalID != "" &&
			identity == fmt.Sprintf("pid=%d epoch=%d", id.PID, id.Epoch) {
			return p.ID
		}
	}
	return 0
}

// absorbs merges the next action of a step into a if it only continues or repeats it.
func (a *Action) absorbs(next *Action) bool {
	if a.Step != next.Step || a.Client != next.Client {
		return false
	}
	if a.Kind == Wrote && next.WritesTo(a.Broker, a.Topic, a.Part) && next.First == a.Last+1 {
		a.Last, a.LastEvent = next.Last, next.Event
		return true
	}
	return a.Kind == Rejected && next.Kind == Failed && a.Detail == next.Detail
}

// WritesTo reports whether it is a write to a replica.
func (a *Action) WritesTo(broker api.NodeID, topic, part int32) bool {
	return a.Kind == Wrote && a.Broker == broker && a.Topic == topic && a.Part == part
}

// Covers reports whether an offset is among its own.
func (a *Action) Covers(offset int64) bool { return a.First <= offset && offset <= a.Last }

func actionOf(e *event.Event) (a Action, ok bool) {
	a = Action{Client: e.Node.Process(), Broker: e.Peer, Topic: e.Topic, Part: e.Part,
		First: e.From, Last: e.To}
	if e.Node.IsBroker() {
		a.Client, a.Broker = e.Peer.Process(), e.Node
	}
	ok = a.Client.IsClient()
	if read, isRead := ReadOf(e); isRead && !read.Polled {
		a.Kind, a.Last, a.Records, a.Detail = Consumed, read.To-1, read.Records, e.Group
		return a, ok
	}
	switch e.Kind {
	case event.ClientMade:
		a.Kind, ok = Started, true
	case event.ClientGone, event.ClientClosed:
		a.Kind, ok = Stopped, true
	case event.ClientDrained:
		a.Kind = Sending
	case event.Appended:
		a.Kind = Wrote
	case event.ClientAcked:
		offset := eventview.ClientAcked(e).BaseOffset
		a.Kind, a.First, ok = Acknowledged, offset, ok && offset >= 0
	case event.Refused:
		a.Kind, a.Detail = Rejected, e.Code.String()
	case event.ClientFailed, event.TxnCallDone:
		a.Kind, a.Detail = Failed, eventview.ErrorName(e.Code, e.Why)
		ok = ok && e.Code != errcode.None
	case event.OffsetCommitted:
		a.Kind = CommittedOffset
	case event.GroupOffset:
		a.Kind, a.Last, a.Detail, a.Broker, ok = MovedOffset, e.To-1, e.Group, e.Peer, true
	case event.MetadataRefused:
		a.Kind = Stalled
	case event.Copied:
		a.Kind, ok = Replicated, true
	case event.TxnState:
		a.Kind, a.Client, ok = ChangedTxn, TxnCoordinator, true
		a.Detail = fmt.Sprintf("PID %d: %s", eventview.TxnState(e).ProducerID, txn.State(e.To))
	default:
		ok = false
	}
	return a, ok
}
