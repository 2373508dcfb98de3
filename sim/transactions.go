package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/sim/line"
	"highwater/sim/world"
)

// txnCall is a method of a transactional producer.
type txnCall func(*producer.Client, api.Time) (producer.TxnCallID, producer.Effects)

// txnCalls are the transactional calls by name.
var txnCalls = map[string]txnCall{
	"init":   (*producer.Client).InitTransactions,
	"begin":  (*producer.Client).BeginTransaction,
	"commit": (*producer.Client).CommitTransaction,
	"abort":  (*producer.Client).AbortTransaction,
}

// txnCall finds what a command calls. The offsets are those that a consumer has come to.
func (s *step) txnCall(c *world.Command) (txnCall, error) {
	if c.How != "offsets" {
		return txnCalls[c.How], nil
	}
	if m := s.w.Member(c.Peer); m != nil {
		return s.sendPositions(m)
	}
	k, err := s.inGroup(c.Peer)
	if err != nil {
		return nil, err
	}
	group := producer.Group{ID: k.Group, GenerationID: -1}
	at := []api.TxnOffset{{TP: api.TP{Topic: k.Topic, Partition: k.Part},
		CommittedOffset: k.Reading.Next, CommittedLeaderEpoch: k.Reading.Epoch}}
	return func(c *producer.Client, now api.Time) (producer.TxnCallID, producer.Effects) {
		return c.SendOffsets(now, group, at)
	}, nil
}

// callTxn is a transactional call of an application. It blocks until it returns, as in Java, or
// goes on as time passes.
func (s *step) callTxn(c *world.Command) error {
	p := s.w.Producer(c.Who)
	switch {
	case p == nil || p.Client.Closed:
		return s.noClient(c.Who)
	case p.Client.Config.TransactionalID == "":
		return &line.Error{Key: line.ErrNotTransactional, Got: c.Who}
	}
	call, err := s.txnCall(c)
	if err != nil {
		return err
	}
	id := p.ID
	s.rearm()
	s.warm(id, s.home().Image().TopicIndex(metadata.TransactionState))
	s.quiet = !c.Async
	_, e := call(&s.client(id).Client, s.w.Now)
	s.apply(id, e)
	s.clientActs(id)
	if s.quiet {
		s.drain(id)
	}
	return nil
}

// abortTxn is Admin.abortTransaction of the transaction that Admin.describeProducers shows as open
// at the leader: a marker with the epochs that the leader knows, and no transaction version.
func (s *step) abortTxn(c *world.Command) error {
	b, r, err := s.replica(c.Topic, c.Part)
	if err != nil {
		return err
	}
	open := r.Log.Producers.Open()
	if open == nil {
		if c.How == "if-open" {
			return nil
		}
		return &line.Error{Key: line.ErrNoTransaction, Got: s.w.PartName(r.Topic, r.Part)}
	}
	m := log.Marker{ProducerID: open.ID, Epoch: open.Epoch,
		CoordinatorEpoch: max(open.CoordinatorEpoch, 0)}
	s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) { b.Mark(s.w.Now, r.TP(), m, e) })
	return nil
}
