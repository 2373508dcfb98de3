//go:build unix

package logdir

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
)

// The base names of the two segments that a broker starts with.
const rolled, active = "00000000000000000000", "00000000000000000003"

// broker writes a log's files step by step. Steps queued with whenWaitedFor run when the reader
// sleeps, so each race happens at an exact point and takes no time.
type broker struct {
	t       *testing.T
	dir     string
	log     *log.Log
	pending []func()
}

func newBroker(t *testing.T) *broker {
	config := log.DefaultConfig()
	config.IndexIntervalBytes = 0
	b := &broker{t: t, dir: t.TempDir(), log: log.New("t-0", config, 0)}
	b.produce(3, false)
	b.log.Roll(b.now())
	b.produce(3, false)
	b.write("")
	locked = func(string) bool { return true }
	sleep = func(time.Duration) {
		if len(b.pending) > 0 {
			b.pending[0]()
			b.pending = b.pending[1:]
		}
	}
	recent := recentlyWritten
	recentlyWritten = func(time.Time) bool { return true }
	t.Cleanup(func() {
		locked, sleep, recentlyWritten, pinnedMax = brokerHoldsLock, time.Sleep, recent, pinLimit()
		require.Empty(t, b.pending, "the reader did not wait")
		require.Zero(t, pinned.Load(), "open files")
	})
	return b
}

func (b *broker) now() int64                    { return 1_700_000_000_000 + b.log.EndOffset }
func (b *broker) path(name string) string       { return filepath.Join(b.dir, name) }
func (b *broker) whenWaitedFor(steps ...func()) { b.pending = steps }
func (b *broker) flush()                        { b.write("") }

func (b *broker) produce(n int, aborted bool) {
	for range n {
		spec := record.NewSpec(record.None)
		if aborted {
			spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = b.log.EndOffset, 0, 0
			spec.Transactional = true
		}
		_, code := b.log.AppendLeader(record.Build(spec,
			[]record.Record{{Timestamp: b.now(), Key: []byte("k")}}), 0, b.now())
		require.Zero(b.t, code)
		if aborted {
			_, code = b.log.AppendMarker(log.Marker{ProducerID: spec.ProducerID}, 0, b.now())
			require.Zero(b.t, code)
		}
	}
}

// write updates the files with a suffix in place. The active indexes are preallocated.
func (b *broker) write(suffix string) {
	for _, f := range b.log.Files() {
		if f.Name == active+".index" || f.Name == active+".timeindex" {
			f.Data = slices.Concat(f.Data, make([]byte, 2400-len(f.Data)))
		}
		if strings.HasSuffix(f.Name, suffix) {
			b.put(f.Name, f.Data)
		}
	}
}

func (b *broker) put(name string, data []byte) {
	require.NoError(b.t, os.WriteFile(b.path(name), data, 0o600))
}

func (b *broker) get(name string) []byte {
	data, err := os.ReadFile(b.path(name))
	require.NoError(b.t, err)
	return data
}

func (b *broker) rename(from, to string) {
	require.NoError(b.t, os.Rename(b.path(from), b.path(to)))
}

func (b *broker) resize(name string, by int) {
	require.NoError(b.t, os.Truncate(b.path(name), int64(len(b.get(name))+by)))
}

func (b *broker) flip(name string, at int) {
	data := b.get(name)
	data[at] ^= 0x40
	b.put(name, data)
}

func (b *broker) snapshot() *Snapshot {
	s, err := diskDir(b.dir).Open()
	require.NoError(b.t, err)
	b.t.Cleanup(s.Close)
	return s
}

// healthy checks a snapshot once, without the retries of Check.
func (b *broker) healthy(s *Snapshot, end int64) {
	b.t.Helper()
	r := s.inspect(inspect.Options{Config: *b.log.Config})
	require.True(b.t, r.Healthy(), "%+v", r.Findings)
	require.NoError(b.t, s.Err())
	require.Equal(b.t, [2]int64{end, end}, [2]int64{r.Clean.End, r.Crash.End})
}

func TestLaterWritesAreNotSeen(t *testing.T) {
	b := newBroker(t)
	s := b.snapshot()
	b.produce(5, true)
	b.flush()
	b.healthy(s, 6)
}

func TestGrowthRevealsABrokerWithoutALock(t *testing.T) {
	b := newBroker(t)
	locked = brokerHoldsLock
	require.False(t, b.snapshot().Live)
	b.produce(2, false)
	b.whenWaitedFor(b.flush)
	s := b.snapshot()
	require.True(t, s.Live)
	b.healthy(s, 8)
}

func TestHalfWrittenBatch(t *testing.T) {
	b := newBroker(t)
	for _, missing := range []int{1, 30, 65} {
		b.produce(1, false)
		b.write(".log")
		b.resize(active+".log", -missing)
		b.whenWaitedFor(b.flush)
		b.healthy(b.snapshot(), b.log.EndOffset)
	}
}

func TestPreallocatedSegment(t *testing.T) {
	b := newBroker(t)
	b.resize(active+".log", 5000)
	b.healthy(b.snapshot(), 6)
}

func TestTransactionIndexBehindAndThenAheadOfTheLog(t *testing.T) {
	b := newBroker(t)
	b.produce(1, true)
	b.write(".log")
	b.produce(2, true)
	b.whenWaitedFor(b.flush)
	b.healthy(b.snapshot(), 8)
}

func TestRollBeforeItsProducerSnapshotIsWritten(t *testing.T) {
	b := newBroker(t)
	b.put(active+".snapshot", nil)
	b.whenWaitedFor(b.flush)
	b.healthy(b.snapshot(), 6)
}

func TestCleanerAtWork(t *testing.T) {
	b := newBroker(t)
	const name = rolled + ".log"
	b.put(name+".cleaned", b.get(name))
	b.healthy(b.snapshot(), 6)
	b.rename(name+".cleaned", name+".swap")
	b.whenWaitedFor(func() { b.rename(name, name+".deleted") },
		func() { b.rename(name+".swap", name) })
	b.healthy(b.snapshot(), 6)
}

func TestRetentionBetweenTwoRenames(t *testing.T) {
	b := newBroker(t)
	remove := func(name string) func() { return func() { b.rename(name, name+".deleted") } }
	remove(rolled + ".log")()
	b.whenWaitedFor(remove(rolled+".index"), remove(rolled+".timeindex"))
	b.healthy(b.snapshot(), 6)
}

func TestSegmentReplacedDuringTheRead(t *testing.T) {
	b := newBroker(t)
	const name = rolled + ".log"
	withPins := b.snapshot()
	pinnedMax = 0
	withoutPins := b.snapshot()
	b.rename(name, name+".deleted")
	b.put(name, bytes.Repeat([]byte{1}, 500))
	b.healthy(withoutPins, 6)
	require.NoError(t, os.Remove(b.path(name+".deleted")))
	b.healthy(withPins, 6)
	require.True(t, withoutPins.inspect(inspect.Options{}).Healthy())
	require.ErrorIs(t, withoutPins.Err(), ErrChanged)
}

func TestTruncationDuringTheReadStartsOver(t *testing.T) {
	b := newBroker(t)
	d := diskDir(b.dir)
	d.Wrap = func(r io.ReaderAt) io.ReaderAt {
		b.put(active+".log", nil) // the index entries stay in the files
		return r
	}
	s := new(Checker).Summarize(d)
	require.NoError(t, s.Err)
	require.Empty(t, s.Problems)
	require.False(t, s.Incomplete)
	require.EqualValues(t, 3, s.End)
}

func TestTruncationWhileWaitingForAMarkersIndexEntryIsNoticed(t *testing.T) {
	b := newBroker(t)
	b.produce(1, true)
	b.flush()
	b.whenWaitedFor(func() { b.resize(active+".log", -1) })
	s := b.snapshot()
	f := s.active(".log")
	_, err := f.Data.ReadAt(make([]byte, f.Size), 0)
	require.ErrorIs(t, err, inspect.ErrGone)
	require.ErrorIs(t, s.Err(), ErrChanged)
}

func TestCopyWithIndexesNewerThanItsLog(t *testing.T) {
	b := newBroker(t)
	locked = brokerHoldsLock
	b.produce(50, false)
	b.write("index")
	b.healthy(b.snapshot(), 6)
}

func TestIndexEntriesLeftByATruncation(t *testing.T) {
	b := newBroker(t)
	b.log.TruncateTo(4, b.now())
	_, code := b.log.AppendLeader(record.Build(record.NewSpec(record.None),
		[]record.Record{{Timestamp: b.now(), Value: make([]byte, 300)}}), 1, b.now())
	require.Zero(t, code)
	b.write(".log")
	b.write("checkpoint")
	b.healthy(b.snapshot(), 5)
}

func TestLeaderChangeDuringTheSnapshot(t *testing.T) {
	b := newBroker(t)
	b.log.AppendLeader(record.Build(record.NewSpec(record.None),
		[]record.Record{{Timestamp: b.now()}}), 1, b.now())
	locked = brokerHoldsLock // without a lock, the reader waits for the log to grow
	b.whenWaitedFor(func() {
		require.NoError(t, os.Remove(b.path(log.EpochCheckpointFile)))
		b.flush()
	})
	s := b.snapshot()
	require.True(t, s.Live)
	b.healthy(s, 7)
}

func TestTrimmedIndexesAreValidWithoutTheBroker(t *testing.T) {
	for _, end := range []int64{3, 4, 5} {
		for _, refetched := range []int{0, 1} {
			b := newBroker(t)
			b.log.TruncateTo(end, b.now())
			for range refetched {
				b.log.AppendLeader(record.Build(record.NewSpec(record.None),
					[]record.Record{{Timestamp: b.now(), Value: make([]byte, 300)}}), 1, b.now())
			}
			b.write(".log")
			b.write("checkpoint")
			s := b.snapshot()
			s.TrimStaleIndexes()
			for i := range s.Files {
				s.Files[i].Live = false
			}
			require.False(t, inspect.Preallocated(s.active(".index")))
			b.healthy(s, b.log.EndOffset)
			s.Close()
		}
	}
}

func TestDamageIsFoundBesideARunningBroker(t *testing.T) {
	for key, damage := range map[string]func(*broker){
		"log-crc":              func(b *broker) { b.flip(active+".log", 65) },
		"log-tail":             func(b *broker) { b.resize(active+".log", -3) },
		"log-zero-tail":        func(b *broker) { b.resize(rolled+".log", 100) },
		"index-position":       func(b *broker) { b.flip(active+".index", 7) },
		"index-beyond":         func(b *broker) { b.flip(rolled+".index", 13) },
		"time-index-timestamp": func(b *broker) { b.flip(active+".timeindex", 19) },
		"snapshot-corrupt":     func(b *broker) { b.put(active+".snapshot", nil) },
		"swap-left":            func(b *broker) { b.put(rolled+".log.swap", b.get(rolled+".log")) },
		"txn-index-missing":    func(b *broker) { b.produce(1, true); b.write(".log") },
	} {
		t.Run(key, func(t *testing.T) {
			b := newBroker(t)
			damage(b)
			s := new(Checker).Summarize(diskDir(b.dir))
			require.True(t, s.Live)
			require.NotEmpty(t, s.Problems)
			require.Equal(t, key, s.Problems[0].Key)
		})
	}
}

func TestDeletedFilesDoNotCrowdOutDamage(t *testing.T) {
	b := newBroker(t)
	for i := range int64(250) {
		b.put(log.FilePrefix(i)+".log.deleted", nil)
	}
	b.flip(active+".log", 65)
	require.Len(t, new(Checker).Summarize(diskDir(b.dir)).Problems, 1)
}
