package compare_test

import (
	"bytes"
	"fmt"
	"io"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/compare"
	"highwater/ops/inspect"
)

// TestDamageIsNotTheSame: whatever byte under a CRC changes in one replica, it is told that not
// everything could be compared; and no byte at all makes the comparison fail.
func TestDamageIsNotTheSame(t *testing.T) {
	l := log.New("t-0", log.DefaultConfig(), start)
	for i := range int64(4) {
		spec := record.NewSpec(record.None)
		spec.ProducerID, spec.ProducerEpoch, spec.BaseSequence = 5, 0, int32(i)
		spec.Transactional = true
		_, code := l.AppendLeader(record.Build(spec, []record.Record{
			{Timestamp: start, Key: fmt.Append(nil, i), Value: []byte("v")}}), 0, start)
		require.Zero(t, code)
	}
	_, code := l.AppendMarker(log.Marker{ProducerID: 5, Commit: true}, 0, start)
	require.Zero(t, code)
	l.SetHW(l.EndOffset)
	size := l.Segments[0].Batches[0].Size()
	checked := 0
	for at := range int(l.Segments[0].Size) {
		b := replica("b", l)
		for i, f := range b.Files {
			if inspect.BaseOffset(f.Name) == 0 && f.Size == int64(l.Segments[0].Size) {
				p, err := io.ReadAll(io.NewSectionReader(f.Data, 0, f.Size))
				require.NoError(t, err)
				p[at] ^= 0x41
				b.Files[i].Data = bytes.NewReader(p)
			}
		}
		r := compare.Replicas(replica("a", l), b, compare.Options{})
		require.NotEmpty(t, r.Lines())
		if in := at % size; at < 4*size && in >= 17 {
			checked++
			require.False(t, r.Complete(), "byte %d", at)
		}
	}
	require.Greater(t, checked, 100)
}

// TestALostRecord: what one replica lacks of a topic that is never cleaned is told, with a key or
// without; of a compacted one it is, unless a newer record explains it.
func TestALostRecord(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := log.DefaultConfig()
		a, b := log.New("t-0", c, start), log.New("t-0", c, start)
		n := rapid.IntRange(2, 30).Draw(t, "records")
		lost := int64(rapid.IntRange(0, n-2).Draw(t, "lost"))
		keyed := rapid.Bool().Draw(t, "keyed")
		newer := false
		for i := range int64(n) {
			r := record.Record{Offset: i, Timestamp: start, Value: []byte("v")}
			if keyed {
				r.Key = fmt.Append(nil, rapid.IntRange(0, 9).Draw(t, "key"))
			}
			spec := record.NewSpec(record.None)
			spec.BaseOffset, spec.LeaderEpoch = i, 0
			batch := []record.Batch{record.Build(spec, []record.Record{r})}
			_, code := a.AppendFollower(batch, 0, start)
			require.Zero(t, code)
			if i != lost {
				_, code = b.AppendFollower(batch, 0, start)
				require.Zero(t, code)
			}
			if i > lost && keyed {
				newer = newer || bytes.Equal(keyAt(a, lost), r.Key)
			}
		}
		r := compare.Replicas(replica("a", a), replica("b", b),
			compare.Options{Uncompacted: true})
		require.Len(t, r.Found, 1, "%v", r.Lines())
		require.Equal(t, compare.RecordMissing, r.Found[0].Kind)
		require.Equal(t, 1, r.Found[0].Replica)
		require.Equal(t, lost, r.Found[0].Offset)
		r = compare.Replicas(replica("a", a), replica("b", b), compare.Options{})
		require.Equal(t, !keyed || newer, r.Same(), "%v", r.Lines())
	})
}

// keyAt is the key of the record at an offset.
func keyAt(l *log.Log, offset int64) []byte {
	records, _ := l.Segments[0].Batches[offset].Records()
	return records[0].Key
}

// TestOtherBatchesOfTheSameRecords: how records are packed, compressed and led is no difference to
// a reader; nor is a last batch that is only half there, or space that waits for one.
func TestOtherBatchesOfTheSameRecords(t *testing.T) {
	var records []record.Record
	for i := range int64(6) {
		records = append(records, record.Record{Offset: i, Timestamp: start,
			Key: fmt.Append(nil, i%4), Value: fmt.Append(nil, i)})
	}
	pack := func(codec record.Codec, epoch int32, each int) compare.Replica {
		var p []byte
		for i := 0; i < len(records); i += each {
			spec := record.NewSpec(codec)
			spec.BaseOffset, spec.LeaderEpoch = int64(i), epoch
			p = append(p, record.Build(spec, records[i:min(i+each, len(records))]).Bytes...)
		}
		return compare.Replica{Files: []inspect.File{{Name: fmt.Sprintf("%020d.log", 0),
			Size: int64(len(p)), Data: bytes.NewReader(p)}}}
	}
	whole := pack(record.None, 0, 6)
	for _, other := range []compare.Replica{pack(record.None, 0, 1), pack(record.Zstd, 0, 4),
		pack(record.None, 7, 6)} {
		r := compare.Replicas(whole, other, compare.Options{})
		require.True(t, r.Same() && r.Complete(), "%v", r.Lines())
	}
	require.EqualValues(t, 1, compare.Replicas(whole, pack(record.None, 7, 6),
		compare.Options{}).Epochs)

	half := pack(record.None, 0, 1).Files[0]
	begun := make([]byte, half.Size/6-1)
	_, err := half.Data.ReadAt(begun, 0)
	require.NoError(t, err)
	for _, tail := range [][]byte{make([]byte, 500), begun} {
		f := whole.Files[0]
		p, err := io.ReadAll(io.NewSectionReader(f.Data, 0, f.Size))
		require.NoError(t, err)
		p = append(p, tail...)
		f.Size, f.Data = int64(len(p)), bytes.NewReader(p)
		r := compare.Replicas(whole, compare.Replica{Files: []inspect.File{f}}, compare.Options{})
		require.True(t, r.Same() && r.Complete(), "%v", r.Lines())
	}
}
