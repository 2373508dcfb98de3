package compare_test

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/cleaner"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/tests/support/tally"
)

const start = 1_700_000_000_000

// partition has a leader and two followers in sync, each with a cleaner of its own.
type partition struct {
	replicas [3]*log.Log
	leader   int
	epoch    int32
	now      int64
	writers  [3]writer
}

type writer struct {
	epoch int16
	seq   int32
	open  bool
}

func newPartition(t *rapid.T) *partition {
	c := log.DefaultConfig()
	c.Compact, c.Delete, c.HasInternalSegmentBytes = true, false, true
	c.InternalSegmentBytes = rapid.SampledFrom([]int64{200, 500, 1 << 20}).Draw(t, "segment")
	c.DeleteRetentionMs = rapid.SampledFrom([]int64{0, 50, 1000}).Draw(t, "retention")
	if rapid.Bool().Draw(t, "delete too") {
		c.Delete = true
		c.RetentionMs = rapid.SampledFrom([]int64{100, 5000, 20000}).Draw(t, "retention.ms")
	}
	p := &partition{now: start}
	for i := range p.replicas {
		p.replicas[i] = log.New("t-0", c, start)
	}
	return p
}

func (p *partition) step(t *rapid.T) {
	p.now += rapid.SampledFrom([]int64{1, 1, 30, 2000}).Draw(t, "tick")
	l := p.replicas[p.leader]
	switch rapid.IntRange(0, 11).Draw(t, "what") {
	case 0:
		p.clean(rapid.IntRange(0, 2).Draw(t, "replica"))
	case 1:
		p.end(t, rapid.IntRange(0, 2).Draw(t, "pid"))
	case 2:
		l.Roll(p.now)
	case 3:
		p.fetch(t, 0)
		p.fetch(t, 0)
		p.leader, p.epoch = (p.leader+1)%3, p.epoch+1
		p.replicas[p.leader].BecomeLeader(p.epoch)
	case 4, 5, 6:
		p.fetch(t, rapid.IntRange(1, 400).Draw(t, "bytes"))
	default:
		p.produce(t, rapid.IntRange(-1, 2).Draw(t, "pid"))
	}
}

// fetch lets the followers copy: all if most is 0. A record that one of them lacks is not below the
// high watermark, and no cleaner touches it.
func (p *partition) fetch(t *rapid.T, most int) {
	l := p.replicas[p.leader]
	low := l.EndOffset
	for _, f := range p.replicas {
		for f != l {
			got := l.Fetch(f.EndOffset, log.ReadLogEnd, max(most, 1))
			if len(got.Batches) == 0 {
				break
			}
			_, code := f.AppendFollower(got.Batches, p.epoch, p.now)
			require.Equal(t, errcode.None, code)
			if most > 0 {
				break
			}
		}
		low = min(low, f.EndOffset)
	}
	for _, r := range p.replicas {
		r.SetHW(max(low, r.HW))
	}
}

func (p *partition) clean(replica int) {
	l := p.replicas[replica]
	l.DeleteOldSegments(p.now)
	plan := cleaner.Decide(l, cleaner.Settings{}, p.now)
	cleaner.Apply(l, &plan)
}

func (p *partition) produce(t *rapid.T, pid int) {
	spec := record.NewSpec(rapid.SampledFrom([]record.Codec{record.None, record.LZ4}).
		Draw(t, "codec"))
	var recs []record.Record
	for i := range rapid.IntRange(1, 4).Draw(t, "records") {
		r := record.Record{Offset: int64(i), Timestamp: p.now,
			Key: []byte(rapid.SampledFrom([]string{"a", "b", "c", "d", "e"}).Draw(t, "key"))}
		if rapid.IntRange(0, 2).Draw(t, "tombstone") > 0 {
			r.Value = fmt.Append(nil, p.now)
		}
		recs = append(recs, r)
	}
	if pid < 0 {
		_, code := p.replicas[p.leader].AppendLeader(record.Build(spec, recs), p.epoch, p.now)
		require.Equal(t, errcode.None, code)
		return
	}
	w := &p.writers[pid]
	spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = int64(pid), w.epoch, w.seq
	spec.Transactional = true
	_, code := p.replicas[p.leader].AppendLeader(record.Build(spec, recs), p.epoch, p.now)
	require.Equal(t, errcode.None, code)
	w.seq, w.open = w.seq+int32(len(recs)), true
}

// end writes a marker of transaction version 2, which raises the producer's epoch.
func (p *partition) end(t *rapid.T, pid int) {
	w := &p.writers[pid]
	if !w.open {
		return
	}
	w.epoch, w.seq, w.open = w.epoch+1, 0, false
	_, code := p.replicas[p.leader].AppendMarker(log.Marker{ProducerID: int64(pid),
		Epoch: w.epoch, Commit: rapid.Bool().Draw(t, "commit"), TransactionVersion: 2},
		p.epoch, p.now)
	require.Equal(t, errcode.None, code)
}

// replica gives a log as the files that an orderly stop leaves.
func replica(name string, l *log.Log) compare.Replica {
	l = l.Clone()
	l.Close()
	r := compare.Replica{Name: name, Start: l.LogStart}
	for _, f := range l.Files() {
		r.Files = append(r.Files, inspect.File{Name: f.Name, Size: int64(len(f.Data)),
			Data: bytes.NewReader(f.Data)})
	}
	return r
}

// requireRuler counts again what the ruler says of each offset. A replica that ends earlier is
// taken to have what the other one has behind its end.
func requireRuler(t *rapid.T, r *compare.Report, logs ...*log.Log) {
	require.EqualValues(t, 1, r.Ruler.Step, "so few offsets have a stretch each")
	want := make([]compare.Stretch, len(r.Ruler.Stretches))
	for side, l := range logs {
		for _, x := range []*log.Log{l, logs[1-side]} {
			for i := range x.Segments {
				for _, b := range x.Segments[i].Batches {
					require.NoError(t, b.Walk(nil, func(rec *record.Record) error {
						own := x == l || rec.Offset >= l.EndOffset
						if own && rec.Offset >= r.From {
							want[rec.Offset-r.From].Held[side]++
						}
						return nil
					}))
				}
			}
		}
	}
	for i := range want {
		for side := range want[i].Held {
			want[i].Only[side] = max(want[i].Held[side]-want[i].Held[1-side], 0)
		}
	}
	require.Equal(t, want, r.Ruler.Stretches)
}

// TestHealthyReplicasAreTheSame: whatever was written, and whenever each of them was cleaned.
func TestHealthyReplicasAreTheSame(t *testing.T) {
	cleaned := tally.AtLeast(t, 31, "pairs cleaned differently")
	behind := tally.AtLeast(t, 31, "pairs with different log ends")
	rapid.Check(t, func(t *rapid.T) {
		p := newPartition(t)
		for range rapid.IntRange(40, 120).Draw(t, "steps") {
			p.step(t)
		}
		opt := compare.Options{Keys: rapid.SampledFrom([]int{0, 1, 2}).Draw(t, "keys held")}
		for i := range p.replicas {
			a, b := p.replicas[i], p.replicas[(i+1)%3]
			r := compare.Replicas(replica("a", a), replica("b", b), opt)
			require.Empty(t, r.Found, "%v", r.Lines())
			require.True(t, r.Complete())
			require.Zero(t, r.Sides[0].Misindexed+r.Sides[1].Misindexed)
			requireRuler(t, r, a, b)
			if r.Sides[0].Only+r.Sides[1].Only > 0 {
				cleaned.Add(1)
			}
			if r.Sides[0].End != r.Sides[1].End {
				behind.Add(1)
			}
		}
	})
}
