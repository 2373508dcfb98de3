package sim

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/cast"
)

const (
	trafficIntervalMin = 10 * api.Millisecond
	// steadyIntervalMin keeps a jump fast, although it sends steady traffic.
	steadyIntervalMin = api.Hour
	// trafficRecordsMax bounds the memory that an unattended simulation can take.
	trafficRecordsMax = 100_000
)

// setTraffic starts, changes or stops a producer's background traffic to a topic.
func (s *step) setTraffic(c *world.Command) error {
	p := s.w.Producer(c.Who)
	if p == nil {
		return s.noClient(c.Who)
	}
	at := slices.IndexFunc(s.w.Traffic, func(t world.Traffic) bool {
		return t.Producer == p.ID && s.w.Topics()[t.Topic].Name == c.Topic
	})
	if c.How == "stop" && at >= 0 {
		s.stopTraffic(at, why.None)
		s.alarm(p.ID)
		return nil
	}
	topic, err := s.applicationTopic(c.Topic, c.Part, c.How != "stop")
	unmodelled := s.checkPartitioner(p, c)
	switch {
	case err != nil:
		return err
	case c.How == "stop":
		return &line.Error{Key: line.ErrAlready}
	case unmodelled != nil:
		return unmodelled
	case c.Span < trafficIntervalMin:
		return &line.Error{Key: line.ErrRange, Got: c.Span.String(),
			Want: "every >= " + trafficIntervalMin.String()}
	case c.How == "steady" && c.Span < steadyIntervalMin:
		return &line.Error{Key: line.ErrRange, Got: c.Span.String(),
			Want: "every >= " + steadyIntervalMin.String()}
	case (c.PeakEvery == 0) != (c.PeakFor == 0):
		return &line.Error{Key: line.ErrMissing, Got: "peak, for", Want: "peak=250ms for=20s"}
	case c.PeakFor != 0 && c.How == "steady":
		return &line.Error{Key: line.ErrTogether, Got: "steady", Want: "peak=250ms for=20s"}
	case c.PeakFor != 0 && c.PeakEvery < trafficIntervalMin:
		return &line.Error{Key: line.ErrRange, Got: c.PeakEvery.String(),
			Want: "peak >= " + trafficIntervalMin.String()}
	case at < 0:
		at = len(s.w.Traffic)
		s.w.Traffic = append(s.w.Traffic, world.Traffic{Producer: p.ID, NextAt: s.w.Now})
	}
	s.askForTopic(p.ID, c.Topic, topic)
	t := &s.w.Traffic[at]
	t.Topic, t.Partition, t.Every, t.Keys = topic, c.Part, c.Span, c.Count
	t.HotPercent, t.Steady = c.HotPercent, c.How == "steady"
	t.Customers, t.KeyNames = c.Customers, strings.Join(c.KeyNames, ",")
	t.PeakEvery, t.PeakUntil = c.PeakEvery, 0
	if c.PeakFor != 0 {
		t.PeakUntil = s.w.Now.Add(c.PeakFor)
	}
	t.NextAt = min(t.NextAt, s.w.Now.Add(t.Interval(s.w.Now)))
	e := eventview.TrafficSetFields{EveryMS: t.Every.MS()}.Event(
		event.Event{Node: p.ID, Topic: topic})
	if p.Client.Config.TransactionalID != "" {
		e.Why = why.TrafficNeedsTransaction
	}
	s.emit(e)
	s.alarm(p.ID)
	return nil
}

func (s *step) stopTraffic(i int, reason why.Why) {
	t := s.w.Traffic[i]
	s.w.Traffic = slices.Delete(s.w.Traffic, i, i+1)
	s.emit(eventview.TrafficStoppedFields{Records: t.Sent}.Event(
		event.Event{Node: t.Producer, Topic: t.Topic, Why: reason}))
}

// nextTraffic returns when a producer's next background record is due.
func (s *step) nextTraffic(id api.NodeID) api.Time {
	at := api.Never
	for _, t := range s.w.Traffic {
		if t.Producer == id && !s.client(id).Client.Closed {
			at = min(at, max(t.NextAt, s.w.Now))
		}
	}
	return at
}

// sendTraffic sends the background records that are due. An application that is blocked in another
// call, or that is transactional and has no open transaction, skips its turn.
func (s *step) sendTraffic(id api.NodeID) {
	for i := len(s.w.Traffic) - 1; i >= 0; i-- {
		t := &s.w.Traffic[i]
		if t.Producer != id || t.NextAt > s.w.Now {
			continue
		}
		t.NextAt = s.thinning.next(s.w.Now, t.Interval(s.w.Now))
		p := s.client(id)
		isBlocked := len(p.Client.Calls) > 0 || p.Client.InTxnCall()
		lacksTransaction := p.Client.Config.TransactionalID != "" &&
			p.Client.Txn.State != producer.InTransaction
		if s.draining == id || isBlocked || lacksTransaction {
			continue
		}
		r := trafficRecord(t, p.Sent+1)
		t.Topic = s.currentTopic(p.Cluster, t.Topic)
		topic := s.topicAsKnown(id, t.Topic)
		s.warm(id, topic)
		s.call(id, api.TP{Topic: topic, Partition: t.Partition}, r)
		t.Sent++
		if t.Sent == trafficRecordsMax {
			s.stopTraffic(i, why.TrafficLimit)
		}
	}
}

// trafficRecord is the next record of some traffic, which is its producer's record with a number.
func trafficRecord(t *world.Traffic, number int64) record.Record {
	valuePrefix, key := "v", func(index int64) string { return "k" + itoa(index) }
	if t.Customers {
		valuePrefix, key = "#", cast.Key
	}
	r := record.Record{Timestamp: -1, Value: []byte(valuePrefix + itoa(number))}
	if t.Sent*t.HotPercent%100 < t.HotPercent { // spreads the hot records evenly
		r.Key = []byte(cast.HotKey(t.Customers))
	} else if t.Keys > 0 {
		r.Key = []byte(key(t.Sent % t.Keys))
	}
	for i, name := range strings.Split(t.KeyNames, ",") {
		if name != "" && string(r.Key) == key(int64(i)) {
			r.Key = []byte(name)
			break
		}
	}
	return r
}
