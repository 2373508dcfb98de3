package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/producer"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/sim/world"
)

// Ousting is how a transactional producer has lost its epoch: by why.TxnTimedOut, why.TxnExpired or
// why.TxnFencing. Only the last has By, the producer that has called initTransactions.
type Ousting struct {
	Why why.Why
	By  api.NodeID
}

// staleEpochCodes are the errors that an ousted producer gets.
var staleEpochCodes = []errcode.Code{errcode.ProducerFenced, errcode.InvalidProducerEpoch,
	errcode.InvalidTxnState, errcode.InvalidProducerIDMapping}

// transactor is a producer ID, which is unique within its cluster.
type transactor struct {
	cluster int
	id      int64
}

// stagedOffset is a group's offset that a transaction is going to commit.
type stagedOffset struct {
	Place
	group  string
	offset int64
}

// abortedCommit is an offset that was not committed, because its transaction was aborted at a time.
type abortedCommit struct {
	stagedOffset
	at api.Time
}

// FollowsAbortedCommit reports whether an aborted transaction explains every entry of some damage:
// the transaction would have committed a group's offset past the records, and after the abort the
// group has read them again.
func (t *Table) FollowsAbortedCommit(entries []world.Damage) bool {
	return !slices.ContainsFunc(entries, func(d world.Damage) bool {
		return d.Kind != rereadHarm || !slices.ContainsFunc(t.abortedCommits,
			func(c abortedCommit) bool {
				isOwn := c.group == d.Cause.Group && c.Place == Place{Cluster: d.Cluster, TP: d.TP}
				return isOwn && c.at <= d.At && d.To <= c.offset
			})
	})
}

// AbortedInput is records that a group has read, and whose offset an aborted transaction was to
// commit. The group has not read them since, and has committed past them all the same.
type AbortedInput struct {
	Place
	Group string
	Rows  []*Row

	// reads is how often the group had read each of the Rows at the abort, and offsets are theirs.
	reads   []int
	offsets []int64
}

func (l *Ledger) noteStaged(w *world.World, from api.NodeID, q *api.TxnOffsetCommitRequest) {
	by := transactor{cluster: w.ClusterOf(from), id: q.ProducerID}
	for _, o := range q.Offsets {
		next := stagedOffset{Place: Place{Cluster: by.cluster, TP: o.TP}, group: q.GroupID}
		next.offset = o.CommittedOffset
		l.staged[by] = append(slices.DeleteFunc(l.staged[by], func(old stagedOffset) bool {
			return old.Place == next.Place && old.group == next.group
		}), next)
	}
}

// noteTxnState takes what a coordinator has written about a transaction.
func (l *Ledger) noteTxnState(w *world.World, e *event.Event) {
	by := transactor{cluster: e.Node.Cluster(), id: eventview.TxnState(e).ProducerID}
	switch txn.State(e.To) {
	case txn.PrepareAbort:
		l.abortedBy[by] = e.Why
		for _, o := range l.staged[by] {
			l.noteAbortedInput(w, o)
			l.table.abortedCommits = append(l.table.abortedCommits,
				abortedCommit{stagedOffset: o, at: w.Now})
		}
		delete(l.staged, by)
	case txn.PrepareCommit:
		delete(l.staged, by)
	}
	if e.Why == why.TxnTimedOut {
		l.table.TimedOut++
	}
	l.noteOustings(w, by, e)
}

// noteOustings notes the producers that lose their epoch by a coordinator's write. A later timeout
// or expiry does not replace a fencing as the reason.
func (l *Ledger) noteOustings(w *world.World, by transactor, e *event.Event) {
	for _, p := range w.Producers {
		switch {
		case p.Cluster != by.cluster || p.Client.ProducerID.PID != by.id:
		case e.Why == why.TxnFencing:
			l.oustings[p.ID] = Ousting{Why: e.Why, By: initializing(w, p)}
		case e.Why == why.TxnTimedOut || e.Why == why.TxnExpired:
			if l.oustings[p.ID].Why != why.TxnFencing {
				l.oustings[p.ID] = Ousting{Why: e.Why}
			}
		}
	}
}

func areRivals(p, other *world.Producer) bool {
	return p != other && p.Cluster == other.Cluster &&
		p.Client.Config.TransactionalID == other.Client.Config.TransactionalID
}

// initializing is the rival of a producer that is in initTransactions, or 0.
func initializing(w *world.World, p *world.Producer) api.NodeID {
	for _, other := range w.Producers {
		if areRivals(p, other) && other.Client.Txn.State == producer.Initializing {
			return other.ID
		}
	}
	return 0
}

// noteTxnCall notes a transactional call that has succeeded. If a coordinator has accepted the
// call, its producer is no longer ousted, and an initTransactions ousts the producer's rivals.
func (l *Ledger) noteTxnCall(w *world.World, e *event.Event) {
	p, call := w.Producer(w.Name(e.Node)), producer.TxnOp(eventview.TxnCallDone(e).Call)
	if p == nil || call == producer.BeginTransaction || e.Why == why.TxnNothingToEnd {
		return // no coordinator has accepted its epoch
	}
	delete(l.oustings, p.ID)
	for _, other := range w.Producers {
		if call == producer.InitTransactions && areRivals(p, other) &&
			other.Client.ProducerID.Valid() {
			l.oustings[other.ID] = Ousting{Why: why.TxnFencing, By: p.ID}
		}
	}
}

// noteAbort finds the reason for an ABORT marker, and gives that reason to the records that the
// marker ends in one replica.
func (l *Ledger) noteAbort(r *replica, marker *write, e *event.Event) {
	row := marker.row
	if e.Kind == event.Appended && e.Why == why.MirrorEnded {
		l.abortOf[row] = e.Why
	} else if _, isKnown := l.abortOf[row]; !isKnown {
		reason, isDecided := l.abortedBy[transactor{cluster: row.Cluster, id: row.ProducerID}]
		if !isDecided {
			return
		}
		l.abortOf[row] = reason
	}
	for _, w := range slices.Backward(r.between(0, marker.Offset)) {
		if w.row.ProducerID != row.ProducerID {
			continue
		}
		if w.row.Marker != "" {
			return
		}
		w.AbortedBy = abortKeys[l.abortOf[row]]
	}
}

var abortKeys = map[why.Why]string{why.None: "call", why.TxnTimedOut: "timeout",
	why.TxnFencing: "init", why.MirrorEnded: "mirror-stop"}

func committedBy(w *world.World, group string, at Place) int64 {
	g := w.Group(at.Cluster, group)
	if g == nil || g.Offset(at.TP) == nil {
		return -1
	}
	return g.Offset(at.TP).Committed
}

// readsBy is how often the members of a group have got a record.
func (l *Ledger) readsBy(w *world.World, group string, at Place, row *Row) (times int) {
	for _, r := range l.table.readers {
		if m := w.MemberByID(r.client); m != nil && m.Group == group && r.Place == at {
			times += r.got[row]
		}
	}
	return times
}

func (l *Ledger) noteAbortedInput(w *world.World, o stagedOffset) {
	leader, _ := w.ActiveLeader(o.Cluster, o.TP)
	r := l.logOf[replicaID{broker: leader, TP: o.TP}]
	if r == nil {
		return
	}
	input := AbortedInput{Place: o.Place, Group: o.group}
	for _, own := range r.between(committedBy(w, o.group, o.Place), o.offset) {
		isListed := func(old AbortedInput) bool {
			return old.Group == o.group && slices.Contains(old.Rows, own.row)
		}
		times := l.readsBy(w, o.group, o.Place, own.row)
		if times > 0 && !slices.ContainsFunc(l.table.AbortedInputs, isListed) {
			input.Rows, input.reads = append(input.Rows, own.row), append(input.reads, times)
			input.offsets = append(input.offsets, own.Offset)
		}
	}
	l.table.AbortedInputs = append(l.table.AbortedInputs, input)
}

// closeAbortedInputs keeps only the records that their group has committed past, without reading
// them again after the abort.
func (l *Ledger) closeAbortedInputs(end *world.World) {
	var kept []AbortedInput
	for _, input := range l.table.AbortedInputs {
		left := AbortedInput{Place: input.Place, Group: input.Group}
		for i, row := range input.Rows {
			isPassed := input.offsets[i] < committedBy(end, input.Group, input.Place)
			if isPassed && l.readsBy(end, input.Group, input.Place, row) == input.reads[i] {
				left.Rows = append(left.Rows, row)
			}
		}
		if left.Rows != nil {
			kept = append(kept, left)
		}
	}
	l.table.AbortedInputs = kept
}
