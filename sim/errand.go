package sim

import (
	"bytes"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
)

// connects is how long a source connector takes until its task begins. In recordings the first sync
// came while the other task went through its groups for the first time.
const connects = 990 * api.Millisecond

// ask sends what a MirrorMaker wants done on its way.
func (s *step) ask(i int, list []mirrormaker.Request) {
	m := s.w.EditMaker(i)
	for _, r := range list {
		e := world.Errand{Request: r, At: s.w.Now}
		switch r.Body.(type) {
		case *mirrormaker.Produce, *mirrormaker.InitTransactions: // a producer has its own way
		case *mirrormaker.ListTopics:
			e.At = e.At.Add(connects + s.way(m, r.Side))
		default:
			e.At = e.At.Add(s.way(m, r.Side))
		}
		m.Errands = append(m.Errands, e)
	}
	s.alarm(m.ID)
}

// way is how long it takes from a MirrorMaker to one of its clusters.
func (s *step) way(m *world.MirrorMaker, side mirrormaker.Side) api.Span {
	return s.w.Net.Way(m.ID, api.Controller(m.Ends[side]))
}

// makerWakes is when something arrives, or the MirrorMaker has something to do by itself.
func (s *step) makerWakes(id api.NodeID) api.Time {
	m := s.w.MakerOf(id)
	if !m.Up {
		return api.Never
	}
	if m.IsStarting() {
		return m.Startup.At
	}
	at := m.Worker.Wake()
	if m.Startup.IsPending() {
		at = min(at, m.Startup.At)
	}
	for i := range m.Errands {
		at = min(at, m.Errands[i].At)
	}
	return at
}

// makerActs lets a MirrorMaker do what is due: its own, and what has arrived.
func (s *step) makerActs(id api.NodeID) {
	i := s.w.MakerIndex(id)
	if u := &s.w.Makers[i].Startup; u.IsPending() && u.At <= s.w.Now {
		s.continueStartup(i)
	}
	if m := s.w.Makers[i]; !m.Up || m.IsStarting() {
		return
	}
	if s.w.Makers[i].Worker.Wake() <= s.w.Now {
		s.ask(i, s.w.EditMaker(i).Worker.Tick(s.w.Now))
	}
	due := func(e world.Errand) bool { return e.At <= s.w.Now }
	for n := 0; n < turnsMax; n++ {
		m := s.w.EditMaker(i)
		j := slices.IndexFunc(m.Errands, due)
		if j < 0 {
			break
		}
		e := &m.Errands[j]
		switch {
		case e.Back && s.brokeOff(m, e):
			e.Back, e.Answer = false, nil
		case e.Back:
			done := *e
			m.Errands = slices.Delete(m.Errands, j, j+1)
			s.tellDone(m, &done)
			s.abortLeftovers(m, &done)
			s.ask(i, m.Worker.Answer(s.w.Now, done.ID, done.Answer))
			s.resumeErrands(i, isAbandoned)
		case !s.ready(m, e):
			s.park(m, e)
		default:
			s.carry(m, e)
		}
	}
	s.alarm(id)
}

// stirMakers lets MirrorMakers know of what has changed in a cluster: what waited there may go on,
// groups may have committed offsets, and there may be more to copy.
func (s *step) stirMakers(cluster int) {
	for i := range s.w.Makers {
		s.stirStartup(i)
		m := s.w.Makers[i]
		for side, at := range m.Ends {
			if !m.Up || m.IsStarting() || at != cluster {
				continue
			}
			if end := s.ledgerEnd(at); end != m.Ledgers[side] {
				m = s.w.EditMaker(i)
				m.Ledgers[side] = end
				m.Worker.Stir(s.w.Now, mirrormaker.Side(side))
				s.alarm(m.ID)
			}
			s.stirConnector(i)
			s.resumeErrands(i, func(m *world.MirrorMaker, e *world.Errand) bool {
				return int(e.Side) == side && (s.ready(m, e) || s.creatableFor(m, e) != nil)
			})
			m = s.w.Makers[i]
		}
	}
}

// stirConnector tells a MirrorMaker of the topics and configs at its ends, if they have changed.
func (s *step) stirConnector(i int) {
	m := s.w.Makers[i]
	source, target := m.Ends[mirrormaker.Source], m.Ends[mirrormaker.Target]
	partitions, revision := s.partitions(source), s.connectorRevision(source, target)
	if partitions == m.Partitions && revision == m.TopicRevision {
		return
	}
	m = s.w.EditMaker(i)
	topics := listTopics(&s.w.Clusters[source])
	if partitions != m.Partitions {
		m.Worker.StirTopics(s.w.Now, topics)
	}
	m.Worker.StirCopies(s.w.Now, topics, listTopics(&s.w.Clusters[target]))
	m.Partitions, m.TopicRevision = partitions, revision
	s.alarm(m.ID)
}

// connectorRevision changes with the topics of two clusters, and with what can make the target take
// a change that it has refused: its quorum, and a restart of a broker.
func (s *step) connectorRevision(source, target int) int {
	const states = 32 // more than a cluster has brokers, with and without a quorum
	state := 0
	for _, r := range s.w.Clusters[target].Image().Brokers {
		if r.Active() {
			state += 2
		}
	}
	if s.noQuorum(target) {
		state++
	}
	return (s.topicRevision(source)+s.topicRevision(target))*states + state
}

// topicRevision changes with each topic, partition or config that a cluster gains or loses.
func (s *step) topicRevision(cluster int) (n int) {
	topics := s.w.Clusters[cluster].Image().Topics
	for i := range topics {
		n += len(topics[i].Parts) + len(topics[i].Settings)
	}
	return n
}

// resumeErrands lets those of a MirrorMaker's waiting errands go on that can.
func (s *step) resumeErrands(i int, can func(*world.MirrorMaker, *world.Errand) bool) {
	m := s.w.Makers[i]
	for j := range m.Errands {
		if e := &m.Errands[j]; e.IsWaiting() && can(m, e) {
			m = s.w.EditMaker(i)
			m.Errands[j].At = s.w.Now
			s.alarm(m.ID)
		}
	}
}

func isAbandoned(m *world.MirrorMaker, e *world.Errand) bool { return m.Worker.Abandons(e.ID) }

// partitions counts those of all topics of a cluster.
func (s *step) partitions(cluster int) (n int) {
	topics := s.w.Clusters[cluster].Image().Topics
	for i := range topics {
		n += len(topics[i].Parts)
	}
	return n
}

// ledgerEnd tells one state of the committed offsets of a cluster from another.
func (s *step) ledgerEnd(cluster int) (end int64) {
	for _, l := range s.ledgers(cluster) {
		end += l.EndOffset
	}
	return end
}

// ledgers are the logs in which groups of a cluster commit.
func (s *step) ledgers(cluster int) []*log.Log {
	c := &s.w.Clusters[cluster]
	t := c.Image().TopicIndex(metadata.ConsumerOffsets)
	if t < 0 {
		return nil
	}
	var out []*log.Log
	for part := range c.Image().Topics[t].Parts {
		if r := c.LeaderReplica(t, int32(part)); r != nil {
			out = append(out, r.Log)
		}
	}
	return out
}

// ready tells whether a request can be answered now.
func (s *step) ready(m *world.MirrorMaker, e *world.Errand) bool {
	at := m.Ends[e.Side]
	switch b := e.Body.(type) {
	case *mirrormaker.Fetch:
		for i, from := range b.From {
			l := s.reads(m, at, from.Partition)
			if l == nil {
				continue
			}
			offset, _ := validated(b, i, s.w.Clusters[at].Image().TopicIndex(from.Topic), l)
			hasMore := seen(l, b.ReadCommitted) > from.Offset &&
				s.servedTo(at, from.Partition, l, offset) > offset
			if b.AtOnce || hasMore || offset < from.Offset {
				return true
			}
		}
		return false
	case *mirrormaker.Produce:
		return isAbandoned(m, e) || !standsBehind(m, e) &&
			!slices.ContainsFunc(b.Records, func(r mirrormaker.Record) bool {
				return s.w.Clusters[at].Image().TopicIndex(r.Topic) < 0
			})
	case *mirrormaker.CreateTopic:
		return s.reachesRunning(m, at) && s.w.Clusters[at].Controller.CanPlace()
	case *mirrormaker.AlterTopic:
		return s.reachesRunning(m, at)
	case *mirrormaker.InitTransactions:
		if s.w.Clusters[at].Image().TopicIndex(metadata.TransactionState) < 0 { // it creates that
			return s.reachesRunning(m, at)
		}
	}
	return slices.ContainsFunc(metadataBrokers(&s.w.Clusters[at]), func(id api.NodeID) bool {
		return s.reaches(m, id)
	})
}

// reachesRunning reports whether a broker of a cluster answers, and has finished its start.
func (s *step) reachesRunning(m *world.MirrorMaker, cluster int) bool {
	return slices.ContainsFunc(s.w.Clusters[cluster].Brokers, func(b *broker.Broker) bool {
		return b.Life.Phase == broker.Running && s.reaches(m, b.ID)
	})
}

// standsBehind reports whether an earlier write of the same producer waits for its topic. A task is
// one thread, and its send blocks.
func standsBehind(m *world.MirrorMaker, e *world.Errand) bool {
	config := &m.Worker.Config
	own := writes(config, e.Body.(*mirrormaker.Produce))
	for i := 0; m.Errands[i].ID != e.ID; i++ {
		earlier := &m.Errands[i]
		if !earlier.IsWaiting() {
			continue
		}
		if b, ok := earlier.Body.(*mirrormaker.Produce); ok && writes(config, b) == own {
			return true
		}
	}
	return false
}

func metadataBrokers(c *world.Cluster) []api.NodeID {
	ids := make([]api.NodeID, len(c.Brokers))
	for i, b := range c.Brokers {
		ids[i] = b.ID
	}
	return ids
}

// reaches tells whether a broker answers a MirrorMaker.
func (s *step) reaches(m *world.MirrorMaker, id api.NodeID) bool {
	return id != 0 && s.there(id) && !s.paused(id) && !s.w.Net.IsCut(m.ID, id)
}

// reads is the log of a partition if its leader answers, nil otherwise.
func (s *step) reads(m *world.MirrorMaker, cluster int, p mirrormaker.Partition) *log.Log {
	c := &s.w.Clusters[cluster]
	t := c.Image().TopicIndex(p.Topic)
	r := c.LeaderReplica(t, p.Number)
	if r == nil || !s.reaches(m, c.Partition(t, p.Number).Leader) {
		return nil
	}
	return r.Log
}

// servedTo is the first offset, from one on, that remote storage keeps from a reader of a leader's
// log. It is beyond the log if there is none.
func (s *step) servedTo(cluster int, p mirrormaker.Partition, l *log.Log, from int64) int64 {
	c := &s.w.Clusters[cluster]
	leader := c.Partition(c.Image().TopicIndex(p.Topic), p.Number).Leader
	for l.OnlyRemote(from) {
		got := l.Fetch(from, log.ReadUncommitted, consumer.FetchBytes)
		if s.w.RemoteWait(leader, l, from) != "" {
			return from
		}
		if len(got.Batches) == 0 {
			break
		}
		from = got.Next(from)
	}
	return math.MaxInt64
}

// seen is where a consumer's sight of a log ends.
func seen(l *log.Log, committed bool) int64 {
	if committed {
		return l.LastStableOffset()
	}
	return l.HW
}

// carry does what a request asks for, and sends the answer back.
func (s *step) carry(m *world.MirrorMaker, e *world.Errand) {
	was := s.at
	s.at = m.Ends[e.Side]
	defer func() { s.at = was }()
	switch b := e.Body.(type) {
	case *mirrormaker.Produce, *mirrormaker.InitTransactions:
		s.write(m, e)
		return
	case *mirrormaker.Fetch:
		if s.isLimited(m, e) {
			got := s.fetchFor(m, b, s.fetchLimit())
			e.Answer, e.Back, e.At = got, true, s.cross(s.at, int64(len(got.Records)))
			return
		}
		e.Answer = s.fetchFor(m, b, math.MaxInt64)
	case *mirrormaker.ListTopics:
		e.Answer = listTopics(s.home())
	case *mirrormaker.CreateTopic:
		s.createFor(m, e.Side, b)
		s.noteMakerTopic(m, &b.Topic)
		s.startCopyReaders()
	case *mirrormaker.AlterTopic:
		if !s.noQuorum(s.at) {
			// It fails only if the topic has gone, and then there is nothing to change.
			_ = s.alter(&world.Command{Topic: b.Name, Settings: b.Settings})
		}
	case *mirrormaker.ListGroups:
		e.Answer = &mirrormaker.Groups{Groups: s.groups()}
	case *mirrormaker.FetchOffsets:
		e.Answer = s.group(b.Group)
	case *mirrormaker.CommitOffsets:
		s.setOffsets(m.ID, &b.Group)
	}
	e.Back, e.At = true, s.w.Now.Add(s.way(m, e.Side))
}

// validated is where a consumer goes on from one position of a fetch, and why it goes back. If the
// log that it has read was truncated, it goes to where that has diverged
// (SubscriptionState.maybeCompleteValidation, KIP-320). From any other offset outside the log it
// goes to the start, as auto.offset.reset=earliest has it.
func validated(b *mirrormaker.Fetch, i int, topic int32, l *log.Log) (int64, why.Why) {
	offset, reason := b.From[i].Offset, why.None
	if b.Marks != nil && b.Marks[i].HasRead && b.Marks[i].Topic == topic {
		if _, end, ok := l.EndOffsetForEpoch(b.Marks[i].LeaderEpoch); ok && end < offset {
			offset, reason = end, why.PositionTruncated
		}
	}
	if offset > l.EndOffset {
		return l.LogStart, why.PositionOutOfRange
	}
	return max(offset, l.LogStart), reason
}

// fetchFor is what a consumer gets now.
func (s *step) fetchFor(m *world.MirrorMaker, b *mirrormaker.Fetch,
	perPartition int64) *mirrormaker.Fetched {
	got := &mirrormaker.Fetched{AtEnd: true, Next: slices.Clone(b.From),
		Marks: make([]mirrormaker.Mark, len(b.From))}
	copy(got.Marks, b.Marks)
	for i, from := range b.From {
		l := s.reads(m, s.at, from.Partition)
		if l == nil {
			continue
		}
		topic := s.home().Image().TopicIndex(from.Topic)
		start, reason := validated(b, i, topic, l)
		if reason != why.None {
			s.reportRewind(m, from, start, l.EndOffset, reason)
		}
		before, servedTo := len(got.Records), s.servedTo(s.at, from.Partition, l, start)
		take := func(r *record.Record) bool {
			if b.Most > 0 && len(got.Records) == b.Most || r.Offset >= servedTo ||
				int64(len(got.Records)-before) == perPartition {
				got.AtEnd = false
				return false
			}
			epoch, _ := l.Epochs.EpochAt(r.Offset)
			got.Records = append(got.Records, mirrormaker.Record{Partition: from.Partition,
				Offset: r.Offset, Timestamp: r.Timestamp, Key: bytes.Clone(r.Key),
				Value: bytes.Clone(r.Value), LeaderEpoch: epoch})
			return true
		}
		got.Next[i].Offset = world.Poll(l, b.ReadCommitted, start, take)
		if next := got.Next[i].Offset; next != from.Offset {
			epoch, hasRead := l.Epochs.EpochAt(next - 1)
			got.Marks[i] = mirrormaker.Mark{HasRead: hasRead, Topic: topic, LeaderEpoch: epoch}
		}
	}
	return got
}
