package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// setISR takes a follower out of the ISR, lets it fall behind, or lets it back in at once.
func (s *step) setISR(c *world.Command) error {
	b, err := s.upBroker(c.Node)
	if err != nil {
		return err
	}
	only := int32(-1)
	if c.Topic != "" {
		if only, err = s.topic(c.Topic); err != nil {
			return err
		}
		if err := s.partition(only, c.Part); err != nil {
			return err
		}
	}
	var follows []api.TP
	for _, f := range b.Replicas {
		if p := s.home().Partition(f.Topic, f.Part); p != nil && p.Leader != b.ID &&
			(only < 0 || f.Topic == only) && (c.Part < 0 || f.Part == c.Part) {
			follows = append(follows, f.TP())
		}
	}
	if len(follows) == 0 {
		return &line.Error{Key: line.ErrNotFollower, Got: c.Node.String()}
	}
	for _, tp := range follows {
		s.setFollower(b.ID, tp, c.How)
	}
	return nil
}

func (s *step) setFollower(id api.NodeID, tp api.TP, how string) {
	s.rearm()
	i := slices.IndexFunc(s.w.Broker(id).Replicas, func(r *broker.Replica) bool {
		return r.TP() == tp
	})
	if i < 0 {
		return // what came before has moved the partition to other brokers
	}
	f := s.w.EditBroker(id).Own(i)
	f.Away = how != "in"
	switch how {
	case "out":
		s.setMembership(tp, id, false, why.OutOfISRByCommand)
	case "in":
		outOfRange := s.catchUp(id, tp)
		// A follower that has yet to compare epochs with the leader joins by itself afterwards.
		f = s.w.Broker(id).Replica(tp.Topic, tp.Partition)
		if f != nil && !f.Truncating && !outOfRange {
			s.setMembership(tp, id, true, why.IntoISRByCommand)
			s.book(id, tp)
		} else if leader := s.home().Partition(tp.Topic, tp.Partition).Leader; leader != 0 {
			s.broker(leader, func(b *broker.Broker, _ *effect.Effects) { b.AllowISRJoin(tp, id) })
		}
		s.broker(id, func(b *broker.Broker, e *effect.Effects) { b.Fetch(s.w.Now, e) })
	default:
		e := event.Event{Kind: event.Faulted, Node: id, Topic: tp.Topic, Part: tp.Partition}
		e.Peer, e.Why = f.Leader, why.FollowerSlowed
		s.emit(e)
	}
}

// setMembership lets the leader ask for another ISR, and everybody hear of the decision, at once.
func (s *step) setMembership(tp api.TP, id api.NodeID, in bool, reason why.Why) {
	p := s.home().Partition(tp.Topic, tp.Partition)
	if p.Leader == 0 || p.InISR(id) == in || !in && len(p.ISR) == 1 || s.noQuorum(s.at) {
		return
	}
	var ask *api.AlterPartitionRequest
	end := s.w.Broker(id).Replica(tp.Topic, tp.Partition).Log.EndOffset
	s.broker(p.Leader, func(b *broker.Broker, _ *effect.Effects) {
		ask = b.ProposeISR(tp, id, end, in, reason)
	})
	if ask == nil {
		return
	}
	s.controller(s.at, func(c *controller.Controller, e *effect.Effects) {
		c.Alter(s.w.Now, ask, e)
	})
	s.atOnce(s.at)
}

// catchUp lets a follower copy all that its leader has, without a message.
func (s *step) catchUp(id api.NodeID, tp api.TP) (outOfRange bool) {
	leader := s.home().Partition(tp.Topic, tp.Partition).Leader
	if leader == 0 || !s.there(leader) {
		return false
	}
	for more := true; more; {
		ask := s.w.Broker(id).AskFor(tp)
		if ask == nil {
			return false // with the last of its records the partition has moved to other brokers
		}
		var got *api.FetchResponse
		s.broker(leader, func(b *broker.Broker, e *effect.Effects) { got = b.Peek(ask, e) })
		s.broker(id, func(b *broker.Broker, e *effect.Effects) {
			more = !b.Fetched(s.w.Now, leader, ask, got, e) && got.Parts[0].Code == 0
		})
		outOfRange = got.Parts[0].Code == errcode.OffsetOutOfRange
	}
	return outOfRange
}

// book lets a leader take a follower's end into its books, without a message.
func (s *step) book(id api.NodeID, tp api.TP) {
	leader := s.home().Partition(tp.Topic, tp.Partition).Leader
	if leader == 0 || !s.there(leader) {
		return
	}
	ask := s.w.Broker(id).AskFor(tp)
	if ask == nil {
		return
	}
	s.broker(leader, func(b *broker.Broker, e *effect.Effects) { b.FetchNow(s.w.Now, ask, e) })
}

// raw hands a broker a batch that was made by hand, with whatever numbers it was given, and shows
// the verdict. It is not on any connection, and nobody gets the answer.
func (s *step) raw(c *world.Command) error {
	to, tp, err := s.rawTarget(c)
	if err != nil {
		return err
	}
	if err := s.room(weight(c, max(c.Count, int64(len(c.Records))))); err != nil {
		return err
	}
	spec := record.NewSpec(record.None)
	spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = c.PID, c.Epoch, c.Seq
	if c.How != "" {
		s.broker(to, func(b *broker.Broker, e *effect.Effects) {
			b.Mark(s.w.Now, tp, log.Marker{ProducerID: c.PID, Epoch: c.Epoch,
				Commit: c.How == "commit"}, e)
		})
		return nil
	}
	spec.Transactional = c.Txn
	in := broker.Incoming{Request: &api.Request{Kind: api.Produce, Acks: 1}}
	part := api.RequestPart{TP: tp, Data: record.Build(spec, rawRecords(c, s.w.Now.MS()))}
	s.broker(to, func(b *broker.Broker, e *effect.Effects) { b.Judge(s.w.Now, in, &part, e) })
	return nil
}

// rawTarget is the broker that a batch is for: the one that is named, or else the leader.
func (s *step) rawTarget(c *world.Command) (api.NodeID, api.TP, error) {
	if c.Node == 0 {
		b, r, err := s.replica(c.Topic, c.Part)
		if err != nil {
			return 0, api.TP{}, err
		}
		return b.ID, r.TP(), nil
	}
	tp, err := s.tp(c.Topic, c.Part)
	if err != nil {
		return 0, tp, err
	}
	b, err := s.upBroker(c.Node)
	if err != nil {
		return 0, tp, err
	}
	return b.ID, tp, nil
}

// rawRecords are the records of a batch made by hand: those that are named, or else any.
func rawRecords(c *world.Command, now int64) []record.Record {
	recs := make([]record.Record, max(c.Count, int64(len(c.Records))))
	for i := range recs {
		recs[i] = record.Record{Value: []byte("raw"), Timestamp: -1}
		if len(c.Records) > 0 {
			recs[i] = makeRecord(c, int64(i))
		}
		if recs[i].Offset = int64(i); recs[i].Timestamp < 0 {
			recs[i].Timestamp = now
		}
	}
	return recs
}

// flush is KafkaProducer.flush.
func (s *step) flush(c *world.Command) error {
	p := s.w.Producer(c.Who)
	if p == nil || p.Client.Closed {
		return s.noClient(c.Who)
	}
	s.client(p.ID).Client.Flush()
	s.clientActs(p.ID)
	return nil
}
