package compare_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/compare"
)

// cluster is the replicas of a partition, and a record of what the producers wrote.
type cluster struct {
	t         require.TestingT
	logs      []*log.Log
	compacted bool
	leader    int
	epoch     int32
	now       int64
	// lineage is the leader epoch of each offset that a replica has passed, held or not.
	lineage [][]int32
	// forked says that there was an unclean election.
	forked bool
	// damaged marks a replica that lost a segment, or fetched from a leader that had diverged.
	damaged []bool

	// version is transaction.version, or 0 without transactions.
	version   int
	producers [2]txnProducer
	writes    []write
}

// write is a produced record. Every value is unique, and "" is a tombstone.
type write struct {
	offset     int64
	key, value string
	txn        *transaction
}

type transaction struct {
	// marker is the offset of its marker, or 0 while it is open.
	marker    int64
	committed bool
}

type txnProducer struct {
	epoch    int16
	sequence int32
	open     *transaction
}

func newCluster(t require.TestingT, replicas int, compacted bool) *cluster {
	config := log.DefaultConfig()
	config.Compact, config.Delete, config.DeleteRetentionMs = compacted, !compacted, 0
	config.HasInternalSegmentBytes, config.InternalSegmentBytes = true, 100
	config.Rules.FollowerLargeAppend = true // a batch with a long key fills a segment
	c := &cluster{t: t, compacted: compacted, now: start, lineage: make([][]int32, replicas),
		damaged: make([]bool, replicas)}
	for range replicas {
		c.logs = append(c.logs, log.New("t-0", config, start))
	}
	return c
}

func (c *cluster) clone() *cluster {
	clone := *c
	clone.logs, clone.lineage, clone.writes = nil, nil, slices.Clip(c.writes)
	for i, l := range c.logs {
		clone.logs = append(clone.logs, l.Clone())
		clone.lineage = append(clone.lineage, slices.Clip(c.lineage[i]))
	}
	return &clone
}

// appendBatch adds a batch to the leader's log and returns its offset. It skips the leader's
// sequence checks, which a diverged leader would fail.
func (c *cluster) appendBatch(b record.Batch) int64 {
	l := c.logs[c.leader]
	offset := l.EndOffset
	_, code := l.AppendFollower([]record.Batch{b}, c.epoch, c.now)
	require.Zero(c.t, code)
	c.lineage[c.leader] = append(slices.Clip(c.lineage[c.leader]), c.epoch)
	return offset
}

func (c *cluster) appendRecord(spec record.Spec, w write) {
	c.now++
	spec.BaseOffset, spec.LeaderEpoch = c.logs[c.leader].EndOffset, c.epoch
	r := record.Record{Offset: spec.BaseOffset, Timestamp: c.now, Key: []byte(w.key)}
	if w.value != "" {
		r.Value = []byte(w.value)
	}
	w.offset = c.appendBatch(record.Build(spec, []record.Record{r}))
	c.writes = append(c.writes, w)
}

func (c *cluster) produce(key, value string) {
	c.appendRecord(record.NewSpec(record.None), write{key: key, value: value})
}

func (c *cluster) produceInTransaction(id int, key, value string) {
	p := &c.producers[id]
	if p.open == nil {
		p.open = &transaction{}
	}
	spec := record.NewSpec(record.None)
	spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = int64(id), p.epoch, p.sequence
	spec.Transactional = true
	p.sequence++
	c.appendRecord(spec, write{key: key, value: value, txn: p.open})
}

func (c *cluster) endTransaction(id int, commit bool) {
	p := &c.producers[id]
	if p.open == nil {
		return
	}
	if c.version == 2 {
		p.epoch, p.sequence = p.epoch+1, 0
	}
	p.open.committed = commit
	p.open.marker = c.appendBatch(record.EndMarker(record.Marker{
		Offset: c.logs[c.leader].EndOffset, LeaderEpoch: c.epoch, Timestamp: c.now,
		ProducerID: int64(id), ProducerEpoch: p.epoch, Commit: commit}))
	p.open = nil
}

// restartProducer is InitProducerId: it aborts an open transaction and bumps the epoch.
func (c *cluster) restartProducer(id int) {
	p := &c.producers[id]
	if p.open != nil && c.version == 1 {
		p.epoch++
	}
	c.endTransaction(id, false)
	p.epoch, p.sequence = p.epoch+1, 0
}

// fetch appends to a replica what another has beyond its end.
func (c *cluster) fetch(to, from int) {
	follower := c.logs[to]
	for _, s := range c.logs[from].Segments {
		for _, b := range s.Batches {
			if b.BaseOffset >= follower.EndOffset {
				_, code := follower.AppendFollower([]record.Batch{b}, c.epoch, c.now)
				require.Zero(c.t, code)
			}
		}
	}
}

// replicate truncates the divergent tails of followers and lets them catch up.
func (c *cluster) replicate(followers ...int) {
	leader := c.lineage[c.leader]
	for _, i := range followers {
		for offset, epoch := range c.lineage[i] {
			if offset == len(leader) || leader[offset] != epoch {
				c.logs[i].TruncateTo(int64(offset), c.now)
				break
			}
		}
		c.fetch(i, c.leader)
		c.lineage[i] = leader[:min(int(c.logs[i].EndOffset), len(leader))]
	}
}

// elect changes the leader. The election is unclean if the replica has not caught up.
func (c *cluster) elect(replica int) {
	c.forked = c.forked || !slices.Equal(c.lineage[replica], c.lineage[c.leader])
	c.leader, c.epoch = replica, c.epoch+1
	c.logs[replica].BecomeLeader(c.epoch)
}

func (c *cluster) compact(replica int) {
	l := c.logs[replica]
	c.now++
	l.SetHW(l.EndOffset)
	plan := cleaner.Decide(l, cleaner.Settings{}, c.now)
	cleaner.Apply(l, &plan)
	l.DeleteDoomed(c.now + l.Config.FileDeleteDelayMs)
}

// age compacts a replica until expired tombstones and markers are gone, and optionally producers.
func (c *cluster) age(replica int, expireProducers bool) {
	l := c.logs[replica]
	if expireProducers {
		l.ExpireProducers(c.now + l.Config.ProducerIDExpirationMs)
	}
	for range 3 {
		l.CleanerCheckpoint = -1 // A pass needs something dirty.
		c.compact(replica)
	}
}

func (c *cluster) loseSegment(replica, segment int) {
	l := c.logs[replica]
	l.Segments = slices.Delete(slices.Clone(l.Segments), segment, segment+1)
	c.damaged[replica] = true
}

func (c *cluster) replicas() (replicas []compare.Replica) {
	for _, l := range c.logs {
		replicas = append(replicas, replica("r", l))
	}
	return replicas
}

// compare compares the first two replicas.
func (c *cluster) compare(opt compare.Options) *compare.Report {
	return compare.All(c.replicas(), opt).Pairs[0].Report
}

// The last three keys are long. Two differ only in the middle, and one is not UTF-8.
var randomKeys = []string{"a", "b", "c",
	strings.Repeat("k", 150) + "1" + strings.Repeat("k", 150),
	strings.Repeat("k", 150) + "2" + strings.Repeat("k", 150),
	strings.Repeat("k", 150) + "\xff"}

func (c *cluster) writeRandomly(random *rand.Rand, count int) {
	for range count {
		key, value := randomKeys[random.IntN(len(randomKeys))], fmt.Sprint("v", len(c.writes))
		if c.compacted && random.IntN(3) == 0 {
			value = ""
		}
		switch n, id := random.IntN(16), random.IntN(len(c.producers)); {
		case c.version == 0 || n < 4:
			c.produce(key, value)
		case n < 10:
			c.produceInTransaction(id, key, value)
		case n < 15:
			c.endTransaction(id, random.IntN(2) == 0)
		default:
			c.restartProducer(id)
		}
	}
}

// playOutage takes some followers offline while the others go on writing and compacting.
func (c *cluster) playOutage(random *rand.Rand) {
	order := random.Perm(len(c.logs))
	order = slices.DeleteFunc(order, func(i int) bool { return i == c.leader })
	offline := 1 + random.IntN(4)/3*(len(order)-1)
	for _, i := range order[:offline] {
		c.writeRandomly(random, random.IntN(6))
		if c.version > 0 && c.compacted && random.IntN(3) == 0 { // a delete that stays the latest
			key := fmt.Sprint("d", len(c.writes))
			c.produce(key, fmt.Sprint("v", len(c.writes)))
			c.produceInTransaction(random.IntN(len(c.producers)), key, "")
		}
		c.catchUp(i)
	}
	c.writeRandomly(random, random.IntN(5))
	for id := range c.producers {
		if random.IntN(4) > 0 {
			c.endTransaction(id, random.IntN(2) == 0)
		}
	}
	c.writeRandomly(random, random.IntN(3))
	c.produce("roll", fmt.Sprint("v", len(c.writes)))
	c.catchUp(order[offline:]...)
	for _, i := range append(order[offline:], c.leader) {
		if c.compacted && random.IntN(6) > 0 {
			c.age(i, random.IntN(3) > 0)
		}
	}
	if c.version == 0 && random.IntN(3) == 0 {
		c.elect(order[0])
		order[0] = (c.leader + 1) % len(c.logs)
	}
	c.writeRandomly(random, random.IntN(5))
	for id := range c.producers {
		if c.version > 0 && random.IntN(3) > 0 {
			c.produceInTransaction(id, "later", fmt.Sprint("v", len(c.writes)))
			c.endTransaction(id, random.IntN(2) == 0)
		}
	}
	for _, i := range order {
		if random.IntN(8) > 0 {
			c.catchUp(i)
		}
	}
}

// catchUp is replicate, and notes when a leader passes its own divergence on.
func (c *cluster) catchUp(followers ...int) {
	for _, i := range followers {
		c.damaged[i] = c.damaged[i] || !c.intact(c.leader)
	}
	c.replicate(followers...)
}

// playRandomHistory plays up to three outages, each followed by more compaction and perhaps an
// election. Only histories without transactions have unclean elections.
func (c *cluster) playRandomHistory(random *rand.Rand) {
	c.writeRandomly(random, 2+random.IntN(6))
	for range 1 + random.IntN(3) {
		c.playOutage(random)
		for i := range c.logs {
			switch n := random.IntN(8); {
			case n == 0 && c.compacted:
				c.compact(i)
			case n == 1 && c.compacted:
				c.age(i, random.IntN(2) == 0)
			case n == 2 && slices.Equal(c.lineage[i], c.lineage[c.leader]):
				c.elect(i)
			}
		}
	}
	for !c.compacted && random.IntN(3) > 0 || random.IntN(4) == 0 {
		if i := random.IntN(len(c.logs)); len(c.logs[i].Segments) > 1 {
			c.loseSegment(i, random.IntN(len(c.logs[i].Segments)-1))
		}
	}
}
