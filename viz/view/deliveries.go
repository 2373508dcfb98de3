package view

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/theme"
	"highwater/viz/view/requestlog"
)

// Deliveries are what became of every record that an application sent, read off a run from its
// first step to its last. A world holds only what is not final yet, so a list of what was sent, and
// whether it is read in that order, needs the steps before as well.
type Deliveries struct {
	Batches   []Batch           // in the order in which they were begun
	Sends     []Send            // in the order in which the application called
	Lives     []Life            // in the order in which they began
	Losses    []Loss            // in the order in which they happened
	Decisions []Decision        // what brokers decided that wants a reason
	Requests  requestlog.Log    // every attempt to write a batch
	doomed    map[int64]float32 // how far messages had come when their loss was clear
	shipped   map[shipping]shipment
	cut       bool // there were too many sends to be told one by one
}

// Life is a producer from its start to its end; a restart is another life.
type Life struct {
	Client     api.NodeID
	born, died int // steps; died is 0 if it is alive at the end
}

// Loss is a message that broke: where, and in which step.
type Loss struct {
	Step    int
	Message cluster.Message
	Key     BatchKey // the row in which it was under way
	Pos     float32
}

// Decision is a decision of a broker about a batch, and the step that makes it old: the next one
// about the partition, or a batch that is written.
type Decision struct {
	Step, Until int
	Event       event.Event
	Again       string // a batch without a PID was written: "again", or "behind" later ones
	First       int64  // where it was written before, or what it is behind
}

// wordMax is how many steps a decision is of interest at most.
const wordMax = 14

// BatchKey names a batch of a client; batch ids begin anew with every life.
type BatchKey struct {
	Client api.NodeID
	Life   int32
	Id     api.BatchID
}

// Batch is a batch from its beginning to its end.
type Batch struct {
	BatchKey
	Topic, Part int32
	Made        int // the step in which it was begun
	Ended       int // the step after which it is final, 0 if there is none
	Fate        batchFate
	Offset      int64 // the client's belief, when it was acknowledged
	Error       string
	Seq         int64 // the first sequence at the end, -1 without
	Records     []SentRecord
	Turns       []Return        // how it came back into the queue
	Heads       []record.Header // as it went out, once for each sequence it had
}

type batchFate uint8

const (
	fatePending batchFate = iota
	FateAcked
	FateFailed
	FateSplit
	FateCrashed // the process ended
)

// Return is a return into the queue.
type Return struct {
	Step int
	Code errcode.Code
	Why  why.Why
}

// SentRecord is what a record says. Two are equal only if their whole keys and values are.
type SentRecord struct {
	Key, Value  string
	NoKey, Null bool

	restSum uint32 // the checksum of what Value leaves out
}

// SentAs is a producer's record as deliveries tell it.
func SentAs(r *record.Record) SentRecord {
	return SentRecord{Key: string(r.Key), Value: Clip(r.Value), NoKey: r.Key == nil,
		Null: r.Value == nil, restSum: restSum(r.Value)}
}

// Send is one call of send.
type Send struct {
	Step        int
	Client      api.NodeID
	Topic, Part int32
	Call        world.SendCall // without a Batch in a burst, whose batches are not told
	Record      SentRecord
}

// sendsMax bounds how many sends are told one by one.
const sendsMax = 400

// newDeliveries reads a run. Of one in which every send is part of a burst there is nothing to
// tell.
func newDeliveries(src Source, cache *Cache) *Deliveries {
	t := &Deliveries{doomed: map[int64]float32{}, shipped: map[shipping]shipment{}}
	if !toldSends(src) {
		return t
	}
	for n := 1; n <= src.Len() && !t.cut; n++ {
		st := src.Step(n)
		var w *world.World
		at := func() *world.World {
			if w == nil {
				w = src.World(n)
			}
			return w
		}
		for i := range st.Events {
			if e := &st.Events[i]; e.Kind == event.Lost {
				t.loss(n, &st, e, src)
			} else if e.Kind == event.Sent {
				t.unawaited(cluster.MessageNamed(at(), e.Msg), cache)
			}
			t.read(n, &st.Events[i], at)
		}
		t.Requests.Read(&st, at)
		if quiet(&st) {
			t.burst(n, &st, at, cache)
		}
		t.cut = len(t.Sends) > sendsMax
	}
	return t
}

func toldSends(src Source) bool {
	for n := 1; n <= src.Len(); n++ {
		if slices.ContainsFunc(src.Step(n).Events,
			func(e event.Event) bool { return e.Kind == event.ClientAppended }) {
			return true
		}
	}
	return false
}

// Told tells whether there is anything to tell.
func (t *Deliveries) Told() bool { return len(t.Batches) > 0 }

// quiet tells a step in which records were sent and answered without being told one by one.
func quiet(st *event.Step) bool {
	appended := false
	for i := range st.Events {
		switch st.Events[i].Kind {
		case event.Arrived, event.ClientAppended:
			return false
		case event.Appended:
			appended = appended || st.Events[i].Peer >= api.FirstClient
		}
	}
	return appended && st.Cause.Kind == event.CauseLine
}

// loss notes where a message breaks.
func (t *Deliveries) loss(n int, st *event.Step, e *event.Event, src Source) {
	w := src.World(n - 1)
	m := cluster.MessageNamed(w, e.Msg)
	if m == nil { // sent and lost in one step
		return
	}
	t.Losses = append(t.Losses, Loss{Step: n, Message: *m, Key: t.Owner(m, 0),
		Pos: t.WayOf(w, m, SinceStart(st.At))})
}

// decided notes what a broker said of a batch.
func (t *Deliveries) decided(n int, e *event.Event) {
	for i := range t.Decisions {
		w := &t.Decisions[i]
		if w.Event.Node == e.Node && w.Event.Topic == e.Topic && w.Event.Part == e.Part &&
			w.Until > n {
			w.Until = max(n, w.Step)
		}
	}
	if e.Kind != event.Appended {
		t.Decisions = append(t.Decisions, Decision{Step: n, Until: n + wordMax, Event: *e})
	}
}

// unnumbered notes that a batch without a PID has been written in a place that wants a reason: a
// second time, or behind what was sent after it.
func (t *Deliveries) unnumbered(n int, e *event.Event, w *world.World) {
	kind, earlier := w.HarmOfWrite(e.Node, api.TP{Topic: e.Topic, Partition: e.Part}, e.From)
	if kind == "" {
		return
	}
	word := Decision{Step: n, Until: n + wordMax, Event: *e, Again: "again", First: earlier}
	if kind == "reordered" {
		word.Again = "behind"
	}
	t.Decisions = append(t.Decisions, word)
}

func (t *Deliveries) read(n int, e *event.Event, at func() *world.World) {
	switch e.Kind {
	case event.Refused, event.Duplicate, event.Appended:
		t.decided(n, e)
		if e.Kind == event.Appended && e.D < 0 && e.Peer >= api.FirstClient {
			t.unnumbered(n, e, at())
		}
	case event.Faulted, event.Disconnected:
		t.dooms(n, at())
	case event.Sent:
		t.ship(e, at())
	case event.ClientMade:
		t.Lives = append(t.Lives, Life{Client: e.Node, born: n})
	case event.ClientGone:
		t.end(n, e.Node)
	case event.ClientAppended:
		t.appended(n, e, at())
	case event.ClientRetry:
		if b := t.batch(e.Node, api.BatchID(e.From)); b != nil {
			b.Turns = append(b.Turns, Return{n, e.Code, e.Why})
		}
	case event.ClientRewritten:
		if b := t.batch(e.Node, api.BatchID(e.From)); b != nil {
			b.Seq = e.A
		}
	case event.ClientDrained:
		if b := t.batch(e.Node, api.BatchID(e.From)); b != nil {
			b.Seq = e.A
			b.note(at())
		}
	case event.ClientAcked:
		if b := t.batch(e.Node, api.BatchID(e.From)); b != nil {
			b.Ended, b.Fate, b.Offset = n, FateAcked, e.A
		}
	case event.ClientFailed, event.ClientSplit:
		if b := t.batch(e.Node, api.BatchID(e.From)); b != nil {
			b.Ended, b.Fate, b.Error = n, FateFailed, eventview.ErrorName(e.Code, e.Why)
			if e.Kind == event.ClientSplit {
				b.Fate = FateSplit
			}
		}
	}
}

// dooms notes how far messages have come that a step has made lost.
func (t *Deliveries) dooms(n int, w *world.World) {
	list := cluster.Messages(w)
	for i := range list {
		m := &list[i]
		if _, known := t.doomed[m.ID]; known ||
			m.Lost == why.None && !cluster.Cut(w, m.From, m.To) {
			continue
		}
		sent, due := SinceStart(m.Sent), SinceStart(m.Due)
		if m.Lost == why.DroppedByCommand { // it breaks halfway, or at once
			if m.Due > w.Now {
				continue
			}
			due = sent + float64(cluster.Latency(w))
		}
		if due > sent {
			t.doomed[m.ID] = theme.Clamp(float32((SinceStart(w.Now) - sent) / (due - sent)))
		}
	}
}

// end is the death of a client with everything that it held.
func (t *Deliveries) end(n int, client api.NodeID) {
	life := t.life(client)
	for i := range t.Lives {
		if l := &t.Lives[i]; l.Client == client && l.died == 0 {
			l.died = n
		}
	}
	for i := range t.Batches {
		if b := &t.Batches[i]; b.Client == client && b.Life == life && b.Ended == 0 {
			b.Ended, b.Fate = n, FateCrashed
		}
	}
}

// life is the number of a client's present life, from 1.
func (t *Deliveries) life(client api.NodeID) int32 {
	life, _ := t.LifeAt(client, math.MaxInt)
	return life
}

// LifeAt is the number of a client's life after a step, and whether it is over.
func (t *Deliveries) LifeAt(client api.NodeID, step int) (life int32, over bool) {
	for i := range t.Lives {
		if l := &t.Lives[i]; l.Client == client && l.born <= step {
			life, over = life+1, l.died > 0 && l.died <= step
		}
	}
	return life, over
}

// batch finds a batch of a client's present life.
func (t *Deliveries) batch(client api.NodeID, id api.BatchID) *Batch {
	return t.Find(BatchKey{client, t.life(client), id})
}

// Find finds a batch by its key, nil if there was none.
func (t *Deliveries) Find(k BatchKey) *Batch {
	for i := len(t.Batches) - 1; i >= 0; i-- {
		if t.Batches[i].BatchKey == k {
			return &t.Batches[i]
		}
	}
	return nil
}

// Pending tells that the client still tries to get a send written.
func (t *Deliveries) Pending(s *Send, step int) bool {
	b := t.Find(BatchKey{s.Client, s.Call.Life, s.Call.Batch})
	return b != nil && (b.Ended == 0 || b.Ended > step)
}

// Failed tells that the client has given a send up.
func (t *Deliveries) Failed(s *Send, step int) bool {
	b := t.Find(BatchKey{s.Client, s.Call.Life, s.Call.Batch})
	return b != nil && b.Ended > 0 && b.Ended <= step &&
		(b.Fate == FateFailed || b.Fate == FateCrashed)
}

// appended notes a record that the client has put into a batch.
func (t *Deliveries) appended(n int, e *event.Event, w *world.World) {
	k := BatchKey{e.Node, t.life(e.Node), api.BatchID(e.From)}
	b := t.Find(k)
	if b == nil {
		t.Batches = append(t.Batches, Batch{BatchKey: k, Topic: e.Topic, Part: e.Part, Made: n,
			Seq: -1})
		b = &t.Batches[len(t.Batches)-1]
	}
	r := recordOf(w, e.Node, k.Id, producer.SendID(e.A))
	b.Records = append(b.Records, r)
	t.Sends = append(t.Sends, Send{Step: n, Client: e.Node, Topic: e.Topic, Part: e.Part, Record: r,
		Call: world.SendCall{Producer: e.Node, Life: k.Life, Send: e.A, Batch: k.Id}})
}

// note keeps the header under which the batch goes out, so that it can be found in a log.
func (b *Batch) note(w *world.World) {
	p := cluster.Producer(w, b.Client)
	if p == nil {
		return
	}
	live := p.Client.Batch(b.Id)
	if live != nil && live.Closed && !hasBatch(b.Heads, &live.Data.Header) {
		b.Heads = append(b.Heads, live.Data.Header)
	}
}

// recordOf finds what a send brought.
func recordOf(w *world.World, client api.NodeID, id api.BatchID,
	send producer.SendID) SentRecord {
	if p := cluster.Producer(w, client); p != nil {
		b := p.Client.Batch(id)
		for j := 0; b != nil && j < len(b.Records); j++ {
			if r := &b.Records[j]; r.Send == send {
				return SentAs(&r.Record)
			}
		}
	}
	return SentRecord{NoKey: true, Null: true}
}

// burst takes the sends of a step that tells only what reached the log from there.
func (t *Deliveries) burst(n int, st *event.Step, at func() *world.World, cache *Cache) {
	for i := range st.Events {
		e := &st.Events[i]
		if e.Kind != event.Appended || !e.Peer.IsClient() {
			continue
		}
		l := cluster.Log(at(), e.Node, e.Topic, e.Part)
		cache.EachIn(l, e.From, e.To+1, func(r *Record) {
			call := world.SendCall{Producer: e.Peer, Life: t.life(e.Peer), Offset: r.Offset}
			call.Epoch, _ = l.Epochs.EpochAt(r.Offset)
			t.Sends = append(t.Sends, Send{Step: n, Client: e.Peer, Call: call,
				Topic: e.Topic, Part: e.Part, Record: RecordAs(r)})
		})
		if len(t.Sends) > sendsMax {
			return
		}
	}
}

// RecordAs is a record of a log as deliveries tell it.
func RecordAs(r *Record) SentRecord {
	return SentRecord{Key: r.Key, Value: r.Value, NoKey: r.NoKey, Null: r.Kind == KindTombstone,
		restSum: r.restSum}
}
