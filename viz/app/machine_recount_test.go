package app

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// recount works out what the machines count, from events and logs alone. It reads neither the
// lessons' facts nor the simulator's audit. Every machine writes to partition 0 of its first topic.
type recount struct {
	t testing.TB
	// seenStep is the last step of a command that has been counted, and now the time reached.
	seenStep int
	now      api.Time
	step     stepTime
	// world is the one after the steps that are being counted.
	world *world.World

	appended, received, committed, reread int64
	delivered                             map[storedRecord]bool

	// heldAlice is the value that the consumer has read last, since it began at the start, and
	// readTo its position.
	heldAlice string
	readTo    int64

	starts       []api.Time             // of the producer's processes
	written      map[int64]storedRecord // the latest at each offset
	acknowledged int64
	promised     []promise // that no leader has broken
	kept         int       // how many of them the leader of this epoch is known to have
	leaderEpoch  int32
	lost         int64
	retries      int64
	repeated     int64 // records that a leader has written while it had them
	resurrected  bool
	// tombstoneLife is the age of the oldest one that has been removed.
	tombstoneLife stepTime
	// pending has the times of the sends that have no result yet, by their batch.
	pending     map[int64][]api.Time
	longestWait api.Span

	sites siteRecount
}

// storedRecord tells a record from all others, wherever it is copied to.
type storedRecord struct {
	key, value string
	timestamp  int64
}

// promise is an acknowledged record at its offset.
type promise struct {
	offset int64
	record storedRecord
}

// siteRecount follows the pauses in writing that a failure or a move of the producer causes.
type siteRecount struct {
	writing           int
	lastWrite, failed stepTime
	// least and most bound the sum of the pauses that are over.
	least, most api.Span
	// taken has all that the producer has written, in either site.
	taken []storedRecord
}

// stepTime is all that is known of an event's time. A command's step may last for seconds.
type stepTime struct{ from, to api.Time }

func newRecount(t testing.TB) *recount {
	return &recount{t: t, delivered: map[storedRecord]bool{},
		written: map[int64]storedRecord{}, pending: map[int64][]api.Time{}}
}

// follow counts the steps that a session has completed since the last call. It must be called after
// each tick, because folding ticks drops events.
func (c *recount) follow(s *Session) {
	r, told := s.run(), s.playhead.Told()
	from := told
	for from > c.seenStep && (r.Timeline.ClockSpan(from) == 0 || r.TimeAfter(from) > c.now) {
		from--
	}
	c.world = s.playhead.World()
	eventful := false
	for n := from + 1; n <= told; n++ {
		step := r.Timeline.Step(n)
		c.step = stepTime{from: r.TimeAfter(n - 1), to: step.At}
		c.now = step.At
		if r.Timeline.ClockSpan(n) == 0 {
			c.seenStep = n
		}
		appended := c.appended
		for i := range step.Events {
			c.count(&step.Events[i])
			eventful = true
		}
		if strings.HasPrefix(step.Cause.Line, "produce ") { // it hides its responses
			c.acknowledged += c.appended - appended
		}
	}
	switch _, leader := c.world.ActiveLeader(0, api.TP{}); {
	case leader == nil:
	case !leader.Log.Config.Compact:
		c.findLosses(leader)
	case eventful:
		c.findDeletedKey(leader)
	}
}

func (c *recount) count(e *event.Event) {
	const lookBack = 32 // offsets, for the original of a retry
	switch e.Kind {
	case event.Appended:
		if c.world.Producer(c.world.Name(e.Peer)) != nil {
			c.appended += e.To - e.From + 1
			written := cluster.Log(c.world, e.Node, e.Topic, e.Part)
			for i, r := range c.records(written, e.From, e.To+1) {
				if c.retries > 0 &&
					slices.Contains(c.records(written, e.From-lookBack, e.From), r) {
					c.repeated++
				}
				c.written[e.From+int64(i)] = r
				c.sites.taken = append(c.sites.taken, r)
			}
			c.sites.write(e.Node.Cluster(), c.step)
		}
	case event.RecordRemoved:
		c.countRemoval(e)
	case event.ClientRetry:
		c.retries++
	case event.BrokerDown:
		if e.Node.Cluster() == c.sites.writing {
			c.sites.failed = cmp.Or(c.sites.failed, c.step)
		}
	case event.ClientMade:
		if c.world.Producer(c.world.Name(e.Node)) != nil {
			c.starts = append(c.starts, c.now)
		}
	case event.ClientAppended:
		batch := eventview.ClientBatch(e).ID
		c.pending[batch] = append(c.pending[batch], c.now)
	case event.SendDone:
		batch := eventview.ClientBatch(e).ID
		c.longestWait = max(c.longestWait, c.waitOf(batch))
		delete(c.pending, batch)
		if e.Code == errcode.None && c.world.Producer(c.world.Name(e.Node)) != nil {
			c.acknowledged++
			offset := eventview.SendDone(e).Offset
			c.promised = append(c.promised, promise{offset: offset, record: c.written[offset]})
		}
	case event.OffsetCommitted, event.GroupOffset:
		c.committed = e.To
	case event.PollChanged:
		c.heldAlice = ""
	case event.MemberFetched:
		c.received += eventview.MemberFetched(e).Records
		c.readTo = e.To
		for _, r := range c.records(cluster.Log(c.world, e.Peer, e.Topic, e.Part), e.From, e.To) {
			if c.delivered[r] {
				c.reread++
			}
			c.delivered[r] = true
			if r.key == "alice" {
				c.heldAlice = r.value
			}
		}
	}
}

func (c *recount) waitOf(batch int64) api.Span {
	if sends := c.pending[batch]; len(sends) > 0 {
		return api.Span(c.now - sends[0])
	}
	return 0
}

func (s *siteRecount) write(site int, at stepTime) {
	if s.lastWrite.to != 0 && (site != s.writing || s.failed.to != 0) {
		s.addPause(cmp.Or(s.failed, s.lastWrite), at)
	}
	s.writing, s.lastWrite, s.failed = site, at, stepTime{}
}

// findDeletedKey looks for a replica in the ISR that has a value of which the leader has no trace.
func (c *recount) findDeletedKey(leader *broker.Replica) {
	if c.resurrected || len(c.alice(leader.Log)) > 0 {
		return
	}
	hasValue := func(id api.NodeID) bool {
		return lastValue(c.alice(cluster.Log(c.world, id, 0, 0))) != ""
	}
	c.resurrected = slices.ContainsFunc(cluster.PartitionIn(c.world, 0, 0, 0).ISR, hasValue)
}

// findLosses counts, once, each acknowledged record that a leader lacks.
func (c *recount) findLosses(leader *broker.Replica) {
	if leader.LeaderEpoch != c.leaderEpoch {
		c.leaderEpoch, c.kept = leader.LeaderEpoch, 0
	}
	unchecked := slices.DeleteFunc(c.promised[c.kept:], func(p promise) bool {
		return !slices.Contains(c.records(leader.Log, p.offset, p.offset+1), p.record) &&
			!slices.Contains(c.all(leader.Log), p.record) // a retry may have written it too
	})
	c.lost += int64(len(c.promised) - c.kept - len(unchecked))
	c.kept += len(unchecked)
	c.promised = c.promised[:c.kept]
}

// records decodes a log from one offset up to another. A tombstone has an empty value.
func (c *recount) records(l *log.Log, from, to int64) (list []storedRecord) {
	for i := range l.Segments {
		for _, b := range l.Segments[i].Batches {
			if b.LastOffset() < from || b.BaseOffset >= to || b.Control() {
				continue
			}
			records, err := b.Records()
			require.NoError(c.t, err)
			for _, r := range records {
				if r.Offset >= from && r.Offset < to {
					list = append(list, storedRecord{string(r.Key), string(r.Value), r.Timestamp})
				}
			}
		}
	}
	return list
}

func (c *recount) all(l *log.Log) []storedRecord { return c.records(l, 0, l.EndOffset) }

func (c *recount) alice(l *log.Log) []storedRecord { return ofAlice(c.all(l)) }

func ofAlice(records []storedRecord) []storedRecord {
	return slices.DeleteFunc(records, func(r storedRecord) bool { return r.key != "alice" })
}

func lastValue(records []storedRecord) string {
	if len(records) == 0 {
		return ""
	}
	return records[len(records)-1].value
}

// number recounts a fact that is a number.
func (c *recount) number(fact string) int64 {
	first := cluster.Log(c.world, cluster.Brokers(c.world)[0], 0, 0)
	switch fact {
	case "b1.leo":
		return c.appended
	case "billing.records":
		return c.received
	case "total.lag":
		return c.appended - c.committed
	case "total.acknowledged":
		return c.acknowledged
	case "total.lost":
		return c.lost
	case "total.duplicated":
		return c.appended - int64(len(distinct(c.all(first))))
	case "total.reordered":
		return c.overtaken(distinct(c.all(first)))
	case "orders-0.single":
		return c.onOneDisk()
	case "b1.segments":
		return int64(len(slices.DeleteFunc(first.Files(),
			func(f log.File) bool { return !strings.HasSuffix(f.Name, ".log") })))
	case "b1.copies.alice":
		return int64(len(c.alice(first)))
	case "resurrected.count":
		if c.resurrected {
			return 1
		}
		return 0
	case "sites.only-a":
		return c.onlyInFirstSite(first)
	case "sites.reread":
		return c.reread
	}
	require.Fail(c.t, "the counter has no recount", fact)
	return 0
}

// distinct leaves out each record that has occurred before.
func distinct(records []storedRecord) []storedRecord {
	seen := map[storedRecord]bool{}
	return slices.DeleteFunc(records, func(r storedRecord) bool {
		repeated := seen[r]
		seen[r] = true
		return repeated
	})
}

// overtaken counts the records that stand behind one which the same process has sent later.
func (c *recount) overtaken(records []storedRecord) (count int64) {
	newest := map[int]int64{}
	for _, r := range records {
		process, _ := slices.BinarySearch(c.starts, api.FromMS(r.timestamp))
		if r.timestamp < newest[process] {
			count++
		}
		newest[process] = max(newest[process], r.timestamp)
	}
	return count
}

// onOneDisk takes a retry that another leader has written for another record, as replicas do.
func (c *recount) onOneDisk() (count int64) {
	type written struct {
		offset int64
		epoch  int32
	}
	disks := map[written]int{}
	for _, id := range cluster.Brokers(c.world) {
		for _, segment := range cluster.Log(c.world, id, 0, 0).Segments {
			for _, b := range segment.Batches {
				for offset := b.BaseOffset; offset <= b.LastOffset(); offset++ {
					disks[written{offset, b.LeaderEpoch}]++
				}
			}
		}
	}
	for _, n := range disks {
		if n == 1 {
			count++
		}
	}
	return count
}

func (c *recount) onlyInFirstSite(first *log.Log) int64 {
	copied := map[storedRecord]int{}
	for _, replica := range c.world.Clusters[1].Brokers[0].Replicas {
		if !c.world.Topics()[replica.Topic].Internal() {
			for _, r := range c.all(replica.Log) {
				copied[r]++
			}
		}
	}
	return int64(len(slices.DeleteFunc(c.all(first),
		func(r storedRecord) bool { return copied[r] > 0 })))
}

func (s *siteRecount) addPause(start, end stepTime) {
	s.least += api.Span(end.from - start.to)
	s.most += api.Span(end.to - start.from)
}

// downtime bounds the sum of the pauses in writing, with the one that goes on.
func (c *recount) downtime() (least, most api.Span) {
	sites := c.sites
	if sites.failed.to != 0 {
		sites.addPause(sites.failed, stepTime{from: c.now, to: c.now})
	}
	return sites.least, sites.most
}

// requireCounters compares a machine's counters with the recount, and finds them in its frame.
func (c *recount) requireCounters(s *Session, drawn []string, where string) {
	for _, counter := range s.run().Home().Stops[0].Counters {
		reading, about := counter.In(c.world, string(s.lang)), where+": "+counter.Fact
		require.Contains(c.t, drawn, plain(reading.Text), about)
		switch counter.Fact {
		case "clock":
			c.requireTime(c.now.Since(), c.now.Since(), reading.Count, about)
		case "sites.downtime":
			least, most := c.downtime()
			c.requireTime(least, most, reading.Count, about)
		case "accounts-0.value.alice":
			var value string
			if leader := c.world.Clusters[0].LeaderReplica(0, 0); leader != nil {
				value = lastValue(ofAlice(c.records(leader.Log, 0, leader.Log.HW)))
			}
			require.Equal(c.t, value, strings.TrimFunc(reading.Text, isNoDigit), about)
		default:
			require.Equal(c.t, c.number(counter.Fact), reading.Count, about)
		}
	}
}

func isNoDigit(r rune) bool { return r < '0' || r > '9' }

// requireTime allows for the unit that a counter rounds to.
func (c *recount) requireTime(least, most api.Span, shown int64, about string) {
	unit := api.Second
	for _, larger := range []api.Span{api.Minute, api.Hour} {
		if most >= larger {
			unit = larger
		}
	}
	require.Greater(c.t, api.Span(shown), least-unit, about)
	require.LessOrEqual(c.t, api.Span(shown), most+api.Second/2, about)
}
