package forecast

import (
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/record"
)

// valueBeyondPause is the life of a deleted value, less the longest pause in the writes meanwhile.
const valueBeyondPause Kind = "value-beyond-pause"

// attacker writes a hostile workload to a simulated broker, unscaled. Unlike a forecast's run, it
// learns what happened from the log's contents.
type attacker struct {
	t              require.TestingT
	topic          Topic
	random         *rand.Rand
	broker         *broker.Broker
	builder        record.Builder
	now, lastWrite int64
	stored         []*storedRecord
	// least and most are the extremes that it has brought about.
	least, most map[Kind]int64
}

type storedRecord struct {
	key                    string
	offset, writtenAt      int64
	tombstone, overwritten bool
	// deletedAt is 0 until a tombstone follows. longestPause counts from then.
	deletedAt, longestPause int64
}

func newAttacker(t require.TestingT, topic Topic, random *rand.Rand) *attacker {
	c := log.DefaultConfig()
	c.Compact = topic.Policy()&Compact != 0
	c.Delete = topic.Policy()&Delete != 0
	c.RetentionMs = topic.Value(RetentionMs)
	c.RetentionBytes = topic.Value(RetentionBytes)
	c.SegmentMs = topic.limit(SegmentMs)
	c.SegmentBytes = topic.Value(SegmentBytes)
	c.SegmentJitterMs = topic.Value(SegmentJitter)
	c.SegmentIndexBytes = topic.Value(IndexBytes)
	c.IndexIntervalBytes = topic.Value(IndexInterval)
	c.DeleteRetentionMs = topic.limit(DeleteRetention)
	c.MinCleanableDirtyPPM = topic.Value(DirtyRatio)
	c.MinCompactionLagMs = topic.Value(MinLag)
	c.MaxCompactionLagMs = topic.limit(MaxLag)
	c.CleanerEnabled = topic.Value(CleanerEnable) == 1
	config := metadata.DefaultConfig()
	config.Log = c
	config.RetentionCheckMS = topic.Value(RetentionCheck)
	config.InitialDelayMS = random.Int64N(config.RetentionCheckMS)
	config.CleanerBackoffMS = topic.Value(CleanerBackoff)
	return &attacker{t: t, topic: topic, random: random, now: start,
		broker: broker.Standalone(&config, log.New("topic-0", c, start), api.Start),
		least:  map[Kind]int64{}, most: map[Kind]int64{}}
}

func (a *attacker) log() *log.Log { return a.broker.Replicas[0].Log }

func (a *attacker) play() {
	const turns = 24
	moves := []func(){a.burst, a.silence, a.hotKeys, a.waitForATimer, a.deleteBeforeACheck,
		a.stretchASegment, a.rushATombstone, a.trickle}
	for range turns {
		moves[a.random.IntN(len(moves))]()
	}
	a.wait(day)
}

// burst fills two segments at once.
func (a *attacker) burst() {
	for i := range 8 {
		a.write("burst"+strconv.Itoa(i), make([]byte, a.topic.Value(SegmentBytes)/4))
	}
}

func (a *attacker) silence() { a.wait(a.random.Int64N(5 * minute)) }

// hotKeys leaves one cold key among writes that compact to almost nothing.
func (a *attacker) hotKeys() {
	a.write(a.newKey(), []byte("cold"))
	for range 20 {
		a.write("hot"+strconv.Itoa(a.random.IntN(2)), make([]byte, a.random.IntN(400)))
		a.wait(a.random.Int64N(6 * second))
	}
}

// waitForATimer ends within a millisecond of a limit.
func (a *attacker) waitForATimer() {
	timers := []string{RetentionMs, SegmentMs, DeleteRetention, MinLag, MaxLag}
	a.wait(a.topic.Value(timers[a.random.IntN(len(timers))]) + a.random.Int64N(3) - 1)
}

func (a *attacker) deleteBeforeACheck() {
	key := a.newKey()
	a.write(key, []byte("value"))
	next, _ := a.broker.Wake(api.FromMS(a.now))
	a.wait(min(next.MS()-a.now, minute) - a.random.Int64N(2))
	a.write(key, nil)
}

// stretchASegment opens a segment, and writes to it again at the last moment.
func (a *attacker) stretchASegment() {
	roll := min(a.topic.limit(SegmentMs), a.topic.limit(MaxLag), hour)
	a.wait(roll + 1)
	a.deleteBeforeACheck()
	first, _ := a.log().ActiveSegment().FirstTimestamp()
	a.wait(first + roll - a.now)
	a.write(a.newKey(), []byte("late"))
}

// trickle follows a delete at the start of a segment with writes that hardly dirty the log.
func (a *attacker) trickle() {
	const writes = 70
	a.wait(minute + 1)
	key := a.newKey()
	a.write(key, []byte("value"))
	a.write(key, nil)
	for range writes {
		a.wait(second)
		a.write("hot0", []byte{})
	}
}

// rushATombstone invites a pass at once, and another at the delete horizon.
func (a *attacker) rushATombstone() {
	a.deleteBeforeACheck()
	a.burst()
	a.wait(a.topic.Value(DeleteRetention))
	a.burst()
}

func (a *attacker) newKey() string { return strconv.FormatInt(a.log().EndOffset, 10) }

func (a *attacker) write(key string, value []byte) {
	batch := a.builder.Build(record.NewSpec(record.None),
		[]record.Record{{Key: []byte(key), Value: value, Timestamp: a.now}})
	result, code := a.log().AppendLeader(batch, 0, a.now)
	require.Equal(a.t, errcode.None, code)
	a.log().SetHW(a.log().EndOffset)
	a.broker.Stirred(api.FromMS(a.now))
	a.lastWrite = a.now
	for _, r := range a.stored {
		if r.key == key && a.log().Config.Compact {
			r.overwritten = true
			if value == nil {
				r.deletedAt = a.now
			}
		}
	}
	a.stored = append(a.stored,
		&storedRecord{key: key, offset: result.First, writtenAt: a.now, tombstone: value == nil})
}

func (a *attacker) wait(ms int64) {
	until, check := a.now+max(ms, 0), event.TimerRetention
	if a.log().Config.Compact {
		check = event.TimerCleaner
	}
	for {
		at, timer := a.broker.Wake(api.FromMS(a.now))
		a.now = min(at.MS(), until)
		a.noteStored()
		if at.MS() > until {
			return
		}
		a.broker.Tick(at, timer, &effect.Effects{})
		a.noteRemoved()
		if timer == check {
			a.reach(PartitionSize, a.log().SizeInBytes())
		}
	}
}

func (a *attacker) reach(kind Kind, n int64) { a.most[kind] = max(a.most[kind], n) }

func (a *attacker) noteStored() {
	for _, r := range a.stored {
		a.reach(RecordAge, a.now-r.writtenAt)
		if r.tombstone {
			a.reach(TombstoneGone, a.now-r.writtenAt)
		}
		if r.deletedAt != 0 {
			r.longestPause = max(r.longestPause, a.now-a.lastWrite)
			a.reach(ValueGone, a.now-r.deletedAt)
			a.reach(valueBeyondPause, a.now-r.deletedAt-r.longestPause)
		}
	}
}

func (a *attacker) noteRemoved() {
	var offsets []int64
	for _, segment := range a.log().Segments {
		for _, batch := range segment.Batches {
			if batch.Count > 0 {
				offsets = append(offsets, batch.BaseOffset)
			}
		}
	}
	a.stored = slices.DeleteFunc(a.stored, func(r *storedRecord) bool {
		_, kept := slices.BinarySearch(offsets, r.offset)
		if !kept {
			a.noteGone(r)
		}
		return !kept
	})
}

// noteGone also counts the absence of a consumer or follower that left just before the record.
func (a *attacker) noteGone(r *storedRecord) {
	end := func(since int64, kinds ...Kind) {
		for _, kind := range kinds {
			if least, seen := a.least[kind]; !seen || a.now-since < least {
				a.least[kind] = a.now - since
			}
		}
	}
	switch {
	case r.deletedAt != 0:
		end(r.deletedAt, ValueGone)
	case r.overwritten:
	case !r.tombstone:
		end(r.writtenAt, RecordAge, ConsumerAway)
	case r.offset < a.log().LogStart: // the follower would start over
		end(r.writtenAt, TombstoneGone, ConsumerAway)
	default:
		end(r.writtenAt, TombstoneGone, ConsumerAway, BrokerAway)
	}
}
