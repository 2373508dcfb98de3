package fate

import (
	"maps"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Ledger fills a Table during a replay, which may serve something else too. It has to be given
// every happening in order, and keeps no world.
type Ledger struct {
	walk       *Walker
	table      *Table
	logOf      map[replicaID]*replica
	rejections map[requestPart]event.Event
	// copyRejections has the latest rejection of a write of MirrorMaker 2 in each partition.
	copyRejections map[Place]event.Event
	lost           map[int64]event.Event      // the messages that have never arrived
	retried        map[sentBatch]errcode.Code // the latest
	latest         map[sender]*Row
	oustings       map[api.NodeID]Ousting
	staged         map[transactor][]stagedOffset
	due            []dueLog
	// abortedBy has the reason for each producer ID's latest abort, and abortOf each marker's.
	abortedBy map[transactor]why.Why
	abortOf   map[*Row]why.Why
	rulings   map[rulingOf]*Ruling
}

// reader is what a consumer has got from one partition.
type reader struct {
	Place
	client api.NodeID
	got    map[*Row]int
	// left has those that it got, and that its group skipped because it never processed them.
	left map[*Row]bool
	// isDirty says that one of its reads was with read_uncommitted.
	isDirty  bool
	passages []passage
	// group and last are those of its latest read.
	group string
	last  visit
	// startedAtEnd is the start of its last process that began at the end of the log, or 0.
	startedAtEnd api.Time
}

// NewLedger begins with the records that a world has.
func NewLedger(walk *Walker, start *world.World) *Ledger {
	table := &Table{byID: map[ID]*Row{}, stoppedBehind: map[Place]string{},
		idle: map[memberAt]Idle{}}
	l := &Ledger{walk: walk, table: table, logOf: map[replicaID]*replica{},
		rejections: map[requestPart]event.Event{}, retried: map[sentBatch]errcode.Code{},
		copyRejections: map[Place]event.Event{},
		latest:         map[sender]*Row{}, oustings: map[api.NodeID]Ousting{},
		staged: map[transactor][]stagedOffset{}, abortedBy: map[transactor]why.Why{},
		abortOf: map[*Row]why.Why{}, lost: map[int64]event.Event{},
		rulings: map[rulingOf]*Ruling{}}
	for b := range start.AllBrokers() {
		for _, r := range b.Replicas {
			l.written(start, replicaID{broker: b.ID, TP: r.TP()}, 0, math.MaxInt64, 0)
		}
	}
	for _, p := range start.Producers {
		walk.Pending(start, p.ID, func(r Record) { l.row(r, p.Cluster).Answer.Told = Waiting })
	}
	return l
}

// row finds a record's row, or adds it.
func (l *Ledger) row(r Record, cluster int) *Row {
	t := l.table
	if t.byID[r.ID] == nil {
		t.byID[r.ID] = &Row{Record: r, Cluster: cluster, Answer: Answer{Told: Unknown},
			number: len(t.Rows)}
		t.Rows = append(t.Rows, t.byID[r.ID])
	}
	return t.byID[r.ID]
}

// Row is what is known of a call so far, or nil.
func (l *Ledger) Row(id ID) *Row { return l.table.byID[id] }

// Note takes a happening, and the world after it.
func (l *Ledger) Note(h *trace.Happening, w *world.World) {
	for i := range h.Decisions {
		switch d := &h.Decisions[i]; {
		case IsInternal(w, d.Event.Topic):
		case d.Verdict == decision.Sends:
			l.noteSend(h, w, d)
		case d.Verdict == decision.Resumes:
			l.noteResume(w, &d.Event)
		case d.Log != nil &&
			(d.Event.Kind == event.ConsumerRead || d.Event.Kind == event.MemberFetched):
			l.noteRead(w, d)
		}
	}
	l.noteRulings(h, w)
	l.noteRetries(w, h.Events)
	for i := range h.Sent {
		l.noteRequest(w, &h.Sent[i])
	}
	for i := range h.Events {
		e := &h.Events[i]
		if IsError(e) || e.Kind == event.NothingCommitted {
			l.noteError(h, w, e)
		}
		l.table.noteShortcut(w, e)
		l.noteEvent(w, h.Step, e)
	}
	l.noteReprieves(w)
}

func (l *Ledger) noteEvent(w *world.World, step int, e *event.Event) {
	switch {
	case e.Kind == event.Refused && e.Msg != 0:
		l.rejections[requestPart{message: e.Msg, TP: partitionOf(e)}] = *e
		if e.Peer.IsMaker() {
			l.copyRejections[Place{Cluster: e.Node.Cluster(), TP: partitionOf(e)}] = *e
		}
	case e.Kind == event.Lost && e.Msg != 0:
		l.lost[e.Msg] = *e
	case e.Kind == event.ClientRetry:
		l.retried[batchOf(e)] = e.Code
	case e.Kind == event.ClientMade: // a restarted producer numbers its batches anew
		maps.DeleteFunc(l.retried,
			func(b sentBatch, _ errcode.Code) bool { return b.client == e.Node })
		delete(l.oustings, e.Node)
	case e.Kind == event.ConfigWarning && !sim.IsHarmless(e) &&
		!slices.Contains(l.table.Warnings, *e):
		l.table.Warnings = append(l.table.Warnings, *e)
	case e.Kind == event.TopicMade && e.Why == why.TopicAutoCreated:
		l.table.AutoCreated = append(l.table.AutoCreated, *e)
	case e.Kind == event.Waited && e.Why == why.TrafficSuspended:
		l.table.HasSuspendedTraffic = true
	case e.Kind == event.ConfigSet, e.Kind == event.ConfigDeleted:
		l.noteConfigChange(w, e)
	case e.Kind == event.MirrorState:
		l.noteMirrorState(w, e)
	case e.Kind == event.TxnState:
		l.noteTxnState(w, e)
	case e.Kind == event.TxnCallDone && e.Code == errcode.None:
		l.noteTxnCall(w, e)
	case e.Kind == event.PositionReset && e.Node.IsClient() && !IsInternal(w, e.Topic):
		l.noteReset(w, e)
	case e.Node.IsClient() && (e.Kind == event.ClientAppended || e.Kind == event.SendDone):
		l.noteCall(w, e)
	case e.Node.IsBroker() && e.Topic >= 0 && !IsInternal(w, e.Topic):
		l.noteLog(w, step, e)
	}
}

// noteCall gives a row its partition or its answer.
func (l *Ledger) noteCall(w *world.World, e *event.Event) {
	row := l.table.byID[l.walk.InProducer(w, e.Node, eventview.Send(e).Number)]
	if row == nil {
		return
	}
	switch {
	case e.Kind == event.ClientAppended:
		row.Partition.Index = e.Part
		if topics := w.Clusters[row.Cluster].Image().Topics; int(e.Topic) < len(topics) {
			row.Partitions = len(topics[e.Topic].Parts)
		}
	case e.Code != errcode.None:
		row.Answer = Answer{Told: Failed, Code: e.Code, Why: e.Why}
	case w.Producer(w.Name(e.Node)).Client.Config.Acks == 0:
		row.Answer = Answer{Told: Unacknowledged}
	default:
		row.Answer = Answer{Told: OK}
	}
}

// reader finds what a consumer has got from a partition, or adds an empty entry.
func (l *Ledger) reader(w *world.World, client api.NodeID, at Place) *reader {
	m := w.MemberByID(client)
	if m != nil && m.CopyOf != 0 { // a member and its copy are one application
		client = m.CopyOf
	}
	for _, r := range l.table.readers {
		if r.client == client && r.Place == at {
			return r
		}
	}
	r := &reader{Place: at, client: client, got: map[*Row]int{}, left: map[*Row]bool{}}
	if m != nil {
		r.group, r.isDirty = m.Group, !m.Config.ReadCommitted
	}
	l.table.readers = append(l.table.readers, r)
	return r
}

func (l *Ledger) noteRead(w *world.World, d *trace.Decision) {
	e := &d.Event
	by := l.reader(w, e.Node, Place{Cluster: e.Peer.Cluster(), TP: partitionOf(e)})
	by.last = visit{at: w.Now, from: e.From, stable: d.Log.LastStableOffset(), hw: d.Log.HW,
		end: d.Log.EndOffset, isCommitted: true}
	if c := w.Consumer(w.Name(e.Node)); c != nil {
		by.group, by.last.isCommitted = c.Group, c.Committed
	} else if m := w.MemberByID(e.Node); m != nil { // a restart can change its group and isolation
		by.group, by.last.isCommitted = m.Group, m.Config.ReadCommitted
	}
	by.isDirty = by.isDirty || !by.last.isCommitted
	l.walk.Log(by.Place, d.Log, e.From, e.To-1, func(r Record) {
		if _, isGiven := slices.BinarySearch(d.Offsets, r.Offset); isGiven {
			row := l.row(r, by.Cluster)
			by.got[row]++
			sinceStart := api.Span(row.At - by.startedAtEnd)
			if by.startedAtEnd != 0 && 0 <= sinceStart && sinceStart < realJoin {
				l.table.take(InstantJoin)
			}
		}
	})
}

// Close completes the table from the last world. The Ledger must not be used again.
func (l *Ledger) Close(end *world.World) *Table {
	t := l.table
	t.World = end
	l.addRoutes(end)
	l.closeLogs(end)
	isCounted := map[api.TP]bool{}
	for _, r := range t.logs {
		if !isCounted[r.TP] {
			isCounted[r.TP] = true
			l.markRuns(end, end.DamagedRuns(r.TP))
		}
		for i := range end.Members { // a member that has got nothing has a column too
			if m := &end.Members[i]; m.Cluster == r.broker.Cluster() && m.Topic == r.Topic {
				l.reader(end, m.ID, r.place())
			}
		}
	}
	l.markOpenHarms(end)
	l.findStaleValues(end)
	l.closeAbortedInputs(end)
	l.findUnheard()
	t.closeGaps()
	t.closeShortcuts(end)
	l.closeRows(end)
	return t
}

// closeRows marks a waiting call as abandoned if its producer is closed or no longer knows it. It
// also fills in the partition of a record that has none yet, if there is only one to choose.
func (l *Ledger) closeRows(end *world.World) {
	for _, row := range l.table.Rows {
		sender, c := row.ID.Producer, &end.Clusters[row.Cluster]
		if row.Answer.Told == Waiting && (end.Producer(end.Name(sender)).Client.Closed ||
			l.walk.InProducer(end, sender, row.ID.Send) != row.ID) {
			row.Answer.Told = Abandoned
		}
		if row.Partition.Index < 0 && c.Partition(row.Partition.Topic, 1) == nil {
			row.Partition.Index = 0 // the topic has no other partition
		}
	}
}

// route is a partition that is copied to another cluster, or has been.
type route struct{ source, target Place }

func (l *Ledger) addRoutes(end *world.World) {
	for _, m := range end.Mirroring() {
		for _, p := range m.Partitions {
			l.table.routes = append(l.table.routes,
				route{source: Place(p.Source), target: Place(p.Target)})
		}
	}
}
