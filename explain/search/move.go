package search

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Move is a line that may be said in a schedule.
type Move struct {
	Line    string
	command world.Command
	// may tells whether there is any sense in it; nil: whenever it is possible.
	may func(*state) bool
	// fault is what it takes from the budget, none if it is free.
	fault Fault
	// index is its place in the alphabet.
	index int
	// more is how much oftener than others a line of an application may be said; free if there is
	// no limit.
	more int
	// names are the brokers that the line tells apart from the others.
	names nodes
}

const (
	none = faultEnd
	free = -1
)

// movesMax is how many lines an alphabet may have.
const movesMax = 128

// nodes is a set of brokers of the first cluster, one bit each.
type nodes uint16

func setOf(ids ...api.NodeID) nodes {
	var s nodes
	for _, id := range ids {
		if id.Cluster() == 0 {
			s |= 1 << id.Local()
		}
	}
	return s
}

// alphabet are all lines that may be said in a world, whatever has been said before. They name one
// topic, the first, and one key of it.
type alphabet struct {
	w     *world.World
	topic *metadata.Topic
	tp    api.TP
	// fine says that faults may strike between two messages.
	fine  bool
	moves []Move
	err   error
}

func newAlphabet(w *world.World, f Faults) ([]Move, error) {
	a := alphabet{w: w}
	topics := w.Topics()
	for i := range topics {
		if !topics[i].Internal() {
			a.topic, a.tp = &topics[i], api.TP{Topic: int32(i)}
			break
		}
	}
	if a.topic == nil || len(w.Producers) == 0 {
		return nil, fmt.Errorf("the setup needs a topic and a producer")
	}
	a.fine = f[Drop]+f[Delay] > 0
	a.waits()
	for _, p := range w.Producers {
		if p.Client.Config.TransactionalID != "" {
			a.transactions(p.Client.Name)
		} else {
			a.records(p.Client.Name)
		}
	}
	a.brokers(f)
	a.links(f)
	a.elections(f)
	a.members(f)
	a.mirrors(f)
	if len(a.moves) > movesMax && a.err == nil {
		a.err = fmt.Errorf("%d candidate commands exceed the limit of %d: use fewer brokers, "+
			"producers or kinds of faults", len(a.moves), movesMax)
	}
	return a.moves, a.err
}

// add puts a line into the alphabet.
func (a *alphabet) add(m Move) {
	var err error
	m.command, err = line.ParseCommand(m.Line)
	if err != nil && a.err == nil {
		a.err = fmt.Errorf("%s: %w", m.Line, err)
	}
	m.index = len(a.moves)
	a.moves = append(a.moves, m)
}

// free is a line that may be said as often as one likes.
func (a *alphabet) free(text string, may func(*state) bool) {
	a.add(Move{Line: text, fault: none, more: free, may: may})
}

// act is a line of an application.
func (a *alphabet) act(text string, more int, may func(*state) bool) {
	a.add(Move{Line: text, fault: none, more: more, may: may})
}

// records are those of a producer without transactions.
func (a *alphabet) records(who string) {
	a.act(fmt.Sprintf("produce %s %s records=(k=v)", who, a.topic.Name), 0, nil)
	if a.fine {
		a.act(fmt.Sprintf("send %s %s records=(k=v)", who, a.topic.Name), 0, nil)
	}
	if a.topic.Config.Compact {
		if len(a.w.Producers) == 1 {
			a.act(fmt.Sprintf("produce %s %s records=(k)", who, a.topic.Name), 0, nil)
		}
		a.act(a.traffic(who), 0, nil)
	}
}

// passes is how many records of another key it takes until a marker is forgotten: one pass removes
// the data, the next one gives the marker its time, the third one removes it, and each needs a new
// segment behind the one that it cleans.
const passes = 5

// traffic is what goes on for so long that whatever can be forgotten is: records of another key,
// with time for a new segment, delete.retention.ms and a pass of the cleaner between them.
func (a *alphabet) traffic(who string) string {
	c := a.topic.Config
	every := api.Span(max(c.SegmentMs, c.DeleteRetentionMs))*api.Millisecond + api.Minute
	return fmt.Sprintf("produce %s %s key=other value=%%d count=%d every=%s", who, a.topic.Name,
		passes, roundUp(every))
}

// roundUp is a length of time that reads well, and not much longer: a producer's transactional id
// must not expire meanwhile.
func roundUp(t api.Span) api.Span {
	unit := api.Minute
	if t > 10*api.Hour {
		unit = api.Hour
	}
	return (t + unit - 1) / unit * unit
}

// transactions of a producer have one record each. The beginning of one is known to nobody but the
// client, so nothing comes between it and the record.
func (a *alphabet) transactions(who string) {
	at := a.w.ProducerIndex(who)
	when := func(s producer.TxnState, started bool) func(*state) bool {
		return func(st *state) bool {
			t := &st.run.W.Producers[at].Client.Txn
			return t.State == s && (s != producer.InTransaction || t.Started == started)
		}
	}
	a.act("txn "+who+" begin", 1, when(producer.Ready, false))
	empty, first := when(producer.InTransaction, false), len(a.moves)
	a.act(fmt.Sprintf("produce %s %s records=(k=x)", who, a.topic.Name), 0, empty)
	a.act(fmt.Sprintf("produce %s %s records=(m=y)", who, a.topic.Name), 0,
		func(st *state) bool { return st.said[first] > 0 && empty(st) })
	a.act("txn "+who+" commit", 1, when(producer.InTransaction, true))
	a.act("txn "+who+" abort", 1, when(producer.InTransaction, true))
	a.act("txn "+who+" abort", 1, when(producer.AbortableError, true))
}

// sends tells whether a line is the first record of a transaction that has begun.
func (m *Move) sends(st *state) bool {
	p := st.run.W.Producer(m.command.Who)
	return m.command.Verb == world.Produce && p != nil &&
		p.Client.Txn.State == producer.InTransaction && !p.Client.Txn.Started
}

// begun tells whether a client has begun a transaction that nobody else knows of.
func begun(w *world.World) bool {
	return slices.ContainsFunc(w.Producers, func(p *world.Producer) bool {
		return p.Client.Txn.State == producer.InTransaction && !p.Client.Txn.Started
	})
}

// waits let what is under way come to its end: sessions run out after 9 s. The cleaner of a broker
// that has just started passes after 15. In a world at rest there is none: there, only the
// traffic lets time pass.
func (a *alphabet) waits() {
	restless := func(st *state) bool { return a.copied() || !a.atRest(st.run.W) }
	if a.fine {
		a.free("wait 1ms", func(st *state) bool { return moves(st.run.W) })
	}
	if a.topic.Config.Compact {
		a.free("wait 10s", restless)
	} else {
		a.free("wait 1m", restless)
	}
}

// moves tells whether a message arrives within a millisecond, which is how long each takes.
func moves(w *world.World) bool { return w.Net.Next().At <= w.Now.Add(api.Millisecond) }

// atRest tells whether every replica that runs is in sync and no client wants anything.
func (a *alphabet) atRest(w *world.World) bool {
	for _, p := range w.Producers {
		if len(p.Client.Batches) > 0 || p.Client.InTxnCall() {
			return false
		}
	}
	p, leader := w.Partition(a.tp.Topic, a.tp.Partition), w.LeaderReplica(a.tp.Topic, 0)
	if leader == nil || !w.Broker(p.Leader).Leads(a.tp) {
		return false
	}
	for _, id := range p.Replicas {
		b := w.Broker(id)
		if b.Up != p.InISR(id) {
			return false
		}
		if f := b.Replica(a.tp.Topic, a.tp.Partition); f != nil && b.Up &&
			(f.Log.HW != leader.Log.HW || f.Log.EndOffset != leader.Log.HW) {
			return false
		}
	}
	return true
}

// brokers of all clusters go down and pause, and come back.
func (a *alphabet) brokers(f Faults) {
	down := f[Kill]+f[Stop] > 0
	for i := range a.w.Clusters {
		list := a.w.Clusters[i].Brokers
		for _, b := range slices.Backward(list) {
			a.strike(f, Kill, "kill", b.ID)
			a.strike(f, Stop, "stop", b.ID)
			a.strike(f, Pause, "suspend", b.ID)
		}
		for _, b := range list {
			if down || !b.Up {
				a.free("start "+b.ID.String(), nil)
			}
			if f[Pause] > 0 || b.Paused {
				a.free("resume "+b.ID.String(), nil)
			}
		}
	}
}

// strike is a fault of one broker.
func (a *alphabet) strike(f Faults, fault Fault, verb string, id api.NodeID) {
	if f[fault] > 0 {
		a.add(Move{Line: verb + " " + id.String(), fault: fault, names: setOf(id), more: free,
			may: func(st *state) bool { return !st.folded(id, fault) }})
	}
}

// links are cut between brokers; messages are lost and held up between any two nodes.
func (a *alphabet) links(f Faults) {
	var names []string
	for _, b := range a.w.Brokers() {
		names = append(names, b.ID.String())
	}
	clients := len(names)
	for _, p := range a.w.Producers {
		names = append(names, p.Client.Name)
	}
	for i, x := range names {
		for j, y := range names {
			both := Move{names: ^nodes(0), more: free}
			if i < j && j < clients && f[Cut] > 0 {
				both.Line, both.fault = "cut "+x+" "+y, Cut
				a.add(both)
				a.free("heal "+x+" "+y, nil)
			}
			if i == j || i >= clients && j >= clients {
				continue
			}
			a.message(f, x+">"+y)
		}
	}
}

// message loses or holds up the oldest message on its way from one node to another.
func (a *alphabet) message(f Faults, way string) {
	m := Move{names: ^nodes(0), more: free}
	if f[Drop] > 0 {
		m.Line, m.fault = "drop "+way, Drop
		a.add(m)
	}
	if f[Delay] > 0 {
		m.Line, m.fault = "delay "+way+" by=1m", Delay
		a.add(m)
	}
}

// elections make each replica the preferred leader and have it elected.
func (a *alphabet) elections(f Faults) {
	if f[Elect] == 0 {
		return
	}
	all := a.w.Partition(a.tp.Topic, a.tp.Partition).Replicas
	for _, id := range all[1:] {
		a.reassign(Elect, append([]api.NodeID{id}, metadata.Without(all, id)...))
	}
	a.add(Move{Line: "elect " + a.topic.Name + " preferred", fault: Elect, more: free,
		names: ^nodes(0)})
	for i := range a.w.Clusters[1:] {
		a.add(Move{Line: fmt.Sprintf("elect %s next on=%d", a.topic.Name, i+2), fault: Elect,
			more: free, names: ^nodes(0)})
	}
}

// members leave the partition, and all brokers join it.
func (a *alphabet) members(f Faults) {
	if f[Member] == 0 {
		return
	}
	var all []api.NodeID
	for _, b := range a.w.Brokers() {
		all = append(all, b.ID)
	}
	for _, id := range all {
		a.reassign(Member, metadata.Without(all, id))
	}
	a.reassign(Member, all)
}

// reassign gives the partition other replicas, or another order of them.
func (a *alphabet) reassign(fault Fault, to []api.NodeID) {
	var names []string
	for _, id := range to {
		names = append(names, id.String())
	}
	a.add(Move{Line: fmt.Sprintf("reassign %s replicas=(%s)", a.topic.Name,
		strings.Join(names, ", ")), fault: fault, more: free, names: ^nodes(0)})
}
