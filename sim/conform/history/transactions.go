package history

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/txn"
	"highwater/sim"
	"highwater/sim/world"
)

// transactional are the settings of a producer with a transactional.id, none for another one. The
// recording tells ids and timeouts only where the coordinator is spoken of.
func (h *History) transactional(name string) []metadata.Setting {
	began, own, next := false, "", ""
	for i := range h.Steps {
		s := &h.Steps[i]
		began = began || s.Text == name+": initTransactions"
		for _, r := range s.Results {
			args, ok := Match("coordinator: {} is {}", r.Text)
			switch {
			case !ok || !began:
			case strings.HasPrefix(s.Text, name+": "):
				own = args[0]
			case next == "":
				next = args[0]
			}
		}
	}
	if !began {
		return nil
	}
	id := cmp.Or(own, next, strings.ToLower(name))
	settings := []metadata.Setting{{Key: "transactional.id", Value: id}}
	if ms := h.timeout(id); ms != "" {
		settings = append(settings, metadata.Setting{Key: "transaction.timeout.ms", Value: ms})
	}
	return settings
}

// timeout is the transaction.timeout.ms that the coordinator has noted of a transactional id.
func (h *History) timeout(id string) string {
	for _, f := range h.Files {
		for _, l := range lines(f.Text) {
			args, ok := Match("txnlog {} "+id+" v{} timeout={} clienttv={}", l)
			if ok {
				return args[2]
			}
		}
	}
	return ""
}

// txnCall is a transactional call of an application, which waits until it returns.
func txnCall(how string) func(*player, []string) (string, error) {
	return func(p *player, args []string) (string, error) {
		c, err := p.client(args[0])
		if err != nil {
			return "", err
		}
		got, err := callTxn(p.run, c.name, how, &p.told)
		if err != nil || !got.Ok() {
			return got.Exception(), err
		}
		return "ok", nil
	}
}

// callTxn makes a transactional call and lets time run until it returns.
func callTxn(run *sim.Run, who, how string, t *told) (producer.TxnOutcome, error) {
	made, err := sim.Do(run, world.Command{Verb: world.CallTxn, Who: who, How: how})
	if err != nil {
		return producer.TxnOutcome{}, err
	}
	t.take(made.Events)
	for _, e := range made.Events {
		if e.Kind == event.TxnCallDone {
			return producer.TxnOutcome{Code: e.Code, Why: e.Why}, nil
		}
	}
	return producer.TxnOutcome{}, errors.New("the call does not return")
}

// settled waits until no transaction of an id is open or being completed, and tells its state.
func (p *player) settled(args []string) (string, error) {
	var t *txn.Metadata
	err := p.until(func() bool {
		t = p.txn(args[0])
		return t != nil && t.State.Resting() && t.Pending == txn.NoState
	})
	if err != nil || t == nil {
		return "", errors.Join(err, fmt.Errorf("nobody coordinates %s", args[0]))
	}
	got := fmt.Sprintf("coordinator: %s is %s, epoch %d", t.ID, stateNames[t.State], t.Epoch)
	return got, p.pass(settles)
}

// stateNames are the states as Admin.describeTransactions prints them.
var stateNames = map[txn.State]string{txn.Empty: "Empty", txn.Ongoing: "Ongoing",
	txn.PrepareCommit: "PrepareCommit", txn.PrepareAbort: "PrepareAbort",
	txn.CompleteCommit: "CompleteCommit", txn.CompleteAbort: "CompleteAbort"}

// txn is what the coordinator of a transactional id holds of it.
func (p *player) txn(id string) *txn.Metadata {
	for _, b := range p.world().Brokers() {
		if b.Up && b.Txn != nil && p.partition(state).Leader == b.ID {
			return b.Txn.Txn(id)
		}
	}
	return nil
}

// expire lets the brokers forget idle producers sooner for a while.
func (p *player) expire(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	seconds, err := strconv.ParseInt(args[1], 10, 64)
	if err != nil {
		return "", err
	}
	before := strconv.FormatInt(p.world().Home().Config.Log.ProducerIDExpirationMs, 10)
	for _, ms := range []string{args[0], before} {
		c := world.Command{Verb: world.Alter, Topic: topic, Settings: []metadata.Setting{{
			Key: "producer.id.expiration.ms", Value: ms}}}
		if err := p.command(c); err != nil {
			return "", err
		}
		if ms == args[0] {
			err = p.pass(api.Span(seconds) * api.Second)
		}
	}
	return "", err
}

// abortOpen ends the transaction that the leader shows as open, and tells which that is.
func (p *player) abortOpen([]string) (string, error) {
	_, l, err := p.leading()
	if err != nil {
		return "", err
	}
	open := l.Producers.Open()
	if open == nil {
		return "no open transaction", nil
	}
	epoch := "OptionalInt.empty"
	if open.CoordinatorEpoch >= 0 {
		epoch = fmt.Sprintf("OptionalInt[%d]", open.CoordinatorEpoch)
	}
	return fmt.Sprintf("open: pid %s epoch %d since offset %d coordinator epoch %s",
		p.pid(open.ID), open.Epoch, open.TxnFirstOffset, epoch), nil
}

// aborted aborts it.
func (p *player) aborted([]string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	made, err := sim.Do(p.run, world.Command{Verb: world.AbortTxn, Topic: topic, Part: 0})
	if err != nil {
		return "", err
	}
	p.told.take(made.Events)
	for _, e := range made.Events {
		if e.Kind == event.Refused {
			return e.Code.Exception(), nil
		}
	}
	return "aborted", p.pass(settles)
}

// stateHead begins a dump of the coordinator's log.
const stateHead = "# " + state + "-0 on its leader"

// stateDump prints the coordinator's log as it is on its leader.
func (p *player) stateDump() []string {
	q := p.partition(state)
	if q == nil || q.Leader == 0 {
		return nil
	}
	out := []string{stateHead + ", only the ids of this history, in log order"}
	l := p.log(q.Leader, state)
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			out = append(out, p.stateBatch(&l.Segments[i].Batches[j])...)
		}
	}
	return out
}

func (p *player) stateBatch(b *record.Batch) []string {
	var out []string
	err := b.Walk(nil, func(r *record.Record) error {
		id, err := txn.DecodeKey(r.Key)
		if err != nil {
			return err
		}
		head := fmt.Sprintf("txnlog le=%d batchpid=%d batchpe=%d ", b.LeaderEpoch, b.ProducerID,
			b.ProducerEpoch)
		if r.Value == nil {
			out = append(out, head+id+"=null")
			return nil
		}
		v, err := txn.DecodeValue(id, r.Value)
		if err == nil {
			out = append(out, head+p.stateEntry(&v, r.Value[1]))
		}
		return err
	})
	if err != nil {
		out = append(out, "txnlog error "+err.Error())
	}
	return out
}

func (p *player) stateEntry(v *txn.Entry, version byte) string {
	var parts []string
	for _, t := range v.Partitions {
		for _, n := range t.Partitions {
			parts = append(parts, fmt.Sprintf("%s[%d]", t.Topic, n))
		}
	}
	return fmt.Sprintf("%s v%d state=%s pid=%s pe=%d prev=%s next=%s nextpe=%d timeout=%d "+
		"clienttv=%d partitions=%s start=%s update=%s", v.TransactionalID, version, v.State,
		p.pid(v.ProducerID), v.ProducerEpoch, p.pid(v.PrevProducerID), p.pid(v.NextProducerID),
		v.NextProducerEpoch, v.TimeoutMS, v.ClientVersion, strings.Join(parts, ","),
		p.time(v.StartMS), p.time(v.UpdateMS))
}
