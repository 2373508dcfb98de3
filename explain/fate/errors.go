package fate

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Error stands for Count equal ones with one cause, of which Event is the first.
type Error struct {
	Event event.Event
	Count int
	// Cause is the leader's rejection that the first failed send reports, or zero. Varies says that
	// a later one had other numbers, or was in another lost request.
	Cause  event.Event
	Varies bool
	// LastAttempt is the error of the last attempt of a send that has timed out, if it got one.
	LastAttempt errcode.Code
	// Retries is the config of a producer that has used them up.
	Retries int64
	// Ousting is set if the error is that of a producer whose epoch somebody else has ended.
	Ousting Ousting
	// Rows are those of the failed sends.
	Rows []*Row
	// AfterRebootstrap says that the producer had dropped the metadata that the send waited for.
	AfterRebootstrap bool
	// Command is the verb of an operator's command that was rejected, or empty.
	Command string
}

// sentBatch is a batch as its producer numbers it.
type sentBatch struct {
	client api.NodeID
	number int64
}

func batchOf(e *event.Event) sentBatch {
	return sentBatch{client: e.Node, number: eventview.ClientBatch(e).ID}
}

// requestPart is a partition's batch in one message.
type requestPart struct {
	message int64
	api.TP
}

// IsError reports whether an event is an error that an application, MirrorMaker 2 or an
// operator's command gets.
func IsError(e *event.Event) bool {
	switch e.Kind {
	case event.SendDone, event.TxnCallDone, event.OffsetCommitted:
		return e.Node.IsClient() && e.Code != errcode.None
	case event.ClientGone: // one that has exited by itself
		return e.Node.IsMaker() && e.Why != why.None
	case event.Refused:
		return refusesCall(e) && !isRetriedSilently(e)
	}
	return e.Kind == event.TaskFailed || e.Kind == event.PollFailed || e.Kind == event.ConfigRefused
}

// refusesCall reports whether a refusal is that of a read, a commit or an operator's command. That
// of a write reaches the application only as the result of its send.
func refusesCall(e *event.Event) bool {
	refusesWrite := e.Group == "" && e.Peer != 0 && e.Node.IsBroker()
	return !refusesWrite && e.Msg == 0
}

// isRetriedSilently reports whether whoever was refused asks again, and tells nobody.
func isRetriedSilently(e *event.Event) bool {
	isRetriable := e.Code == errcode.OffsetNotAvailable || e.Code == errcode.UnstableOffsetCommit
	// A mirror leaves the offsets of a group with members for its next round.
	isOfMirror := e.Node.IsMaker() || e.Node.IsBroker() && e.Why == why.GroupHasMembers
	return isRetriable || isOfMirror
}

func (l *Ledger) noteError(h *trace.Happening, w *world.World, e *event.Event) {
	next := Error{Event: *e, Count: 1}
	switch {
	case e.Kind == event.SendDone:
		l.explainSend(w, &next)
	case e.Kind == event.TaskFailed:
		rejection := l.copyRejections[Place{Cluster: e.Node.Cluster(), TP: partitionOf(e)}]
		if rejection.Code == e.Code {
			next.Cause = rejection
		}
	case e.Node.IsClient(), e.Kind == event.ClientGone:
	case h.Cause.Kind != event.CauseLine: // a broker's own work, of which nobody is told
		return
	default:
		next.Command, _, _ = strings.Cut(h.Cause.Line, " ")
	}
	if slices.Contains(staleEpochCodes, e.Code) && e.Why != why.TxnWrongState {
		next.Ousting = l.oustings[e.Node]
	}
	list := &l.table.Errors
	if e.Kind == event.NothingCommitted {
		list = &l.table.EmptyCommits
	}
	next.addTo(list)
}

// addTo counts an error with its like, or appends it.
func (e Error) addTo(list *[]Error) {
	i := slices.IndexFunc(*list, e.isLike)
	if i < 0 {
		*list = append(*list, e)
		return
	}
	old := &(*list)[i]
	old.Count, old.Rows = old.Count+1, append(old.Rows, e.Rows...)
	isOtherLoss := e.Cause.Kind == event.Lost && e.Cause.Msg != old.Cause.Msg
	old.Varies = old.Varies || isOtherLoss ||
		eventview.Refused(&old.Cause) != eventview.Refused(&e.Cause) ||
		e.Event.Kind == event.SendDone && eventview.NoRoom(&old.Event) != eventview.NoRoom(&e.Event)
}

// findUnheard gives each unwritten send with acks=0 the rejection or the loss of its request.
func (l *Ledger) findUnheard() {
	for _, row := range l.table.Rows {
		cause, isKnown := l.rejections[requestPart{message: row.request, TP: row.TP()}]
		if !isKnown {
			cause, isKnown = l.lost[row.request]
		}
		if isKnown && row.Answer.Told == Unacknowledged && row.Offset < 0 {
			unheard := Error{Cause: cause, Count: 1, Rows: []*Row{row}, Event: event.Event{
				Kind: event.SendDone, Node: row.ID.Producer, Code: cause.Code}}
			unheard.addTo(&l.table.Unheard)
		}
	}
}

// explainSend gives a failed send its row, and what its own last request has met with.
func (l *Ledger) explainSend(w *world.World, failed *Error) {
	e := &failed.Event
	if e.Why == why.FailDeadline {
		failed.LastAttempt = l.retried[batchOf(e)]
	}
	if e.Why == why.MaxBlockMetadata {
		failed.AfterRebootstrap = w.Producer(w.Name(e.Node)).HasDroppedMetadata(e.Topic)
	}
	if e.Why == why.FailRetries {
		failed.Retries = int64(w.Producer(w.Name(e.Node)).Client.Config.Retries)
	}
	row := l.table.byID[l.walk.InProducer(w, e.Node, eventview.SendDone(e).Send)]
	if row == nil {
		return
	}
	failed.Rows = []*Row{row}
	rejection := l.rejections[requestPart{message: row.request, TP: row.TP()}]
	if rejection.Code == e.Code && (e.Why == why.FailDefinite || e.Why == why.FailRetries) {
		failed.Cause = rejection
	}
}

func (e Error) isLike(other Error) bool {
	a, b := &e.Event, &other.Event
	isSameCall := a.Kind == b.Kind && a.Node == b.Node && a.Topic == b.Topic &&
		detailOf(a) == detailOf(b)
	isSameCause := a.Why == b.Why && e.Cause.Why == other.Cause.Why && e.Ousting == other.Ousting
	isSameEnd := a.Code == b.Code && e.LastAttempt == other.LastAttempt &&
		e.Retries == other.Retries && e.AfterRebootstrap == other.AfterRebootstrap
	return isSameCall && isSameCause && isSameEnd
}

// detailOf is the number that tells an error from others of its kind, such as the transactional
// call that has failed. The number of a send and the epoch of a member make no difference.
func detailOf(e *event.Event) int64 {
	if e.Kind == event.SendDone || e.Kind == event.NothingCommitted {
		return 0
	}
	first, _, _, _ := eventview.Raw(e)
	return first
}

// Held lists those of some records that a log has.
func (t *Table) Held(rows []*Row) (held []*Row) {
	for _, row := range rows {
		if slices.ContainsFunc(t.logs, func(r *replica) bool {
			return slices.ContainsFunc(r.of[row], func(w *write) bool { return w.IsThere() })
		}) {
			held = append(held, row)
		}
	}
	return held
}
