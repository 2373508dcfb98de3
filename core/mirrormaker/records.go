package mirrormaker

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Record is a record of a topic. A nil value is a tombstone.
type Record struct {
	Partition
	Offset, Timestamp int64
	Key, Value        []byte
	// LeaderEpoch is the one in which a fetched record was written.
	LeaderEpoch int32
}

// Checkpoint says where a group that has committed Upstream at the source goes on at the target.
type Checkpoint struct {
	Group string
	// Partition is the one of the target.
	Partition
	Upstream, Downstream int64
	// Since is the offset of the source whose copy stands at Downstream: from there to Upstream the
	// group reads again. The record does not hold it, and who has only read that has -1.
	Since int64
}

var errShort = errors.New("mirrormaker: record of an internal topic is cut short")

// EncodeSync is the record of a sync (OffsetSync).
func EncodeSync(s Sync) (key, value []byte) {
	key = appendPartition(nil, s.Partition)
	return key, appendOffsets(nil, s.Upstream, s.Downstream)
}

// DecodeSync reads the record of a sync.
func DecodeSync(key, value []byte) (Sync, error) {
	k, v := reader{data: key}, reader{data: value}
	s := Sync{Partition: k.partition(), Upstream: v.long(), Downstream: v.long()}
	return s, errors.Join(k.err, v.err)
}

// EncodeCheckpoint is the record of a checkpoint (Checkpoint): a version, the offsets, and metadata
// of the commit, of which there is none here.
func EncodeCheckpoint(c Checkpoint) (key, value []byte) {
	key = appendPartition(appendString(nil, c.Group), c.Partition)
	value = appendOffsets(binary.BigEndian.AppendUint16(nil, 0), c.Upstream, c.Downstream)
	return key, appendString(value, "")
}

// DecodeCheckpoint reads the record of a checkpoint.
func DecodeCheckpoint(key, value []byte) (Checkpoint, error) {
	k, v := reader{data: key}, reader{data: value}
	version := v.short()
	c := Checkpoint{Group: k.text(), Partition: k.partition(), Upstream: v.long(),
		Downstream: v.long(), Since: -1}
	if version != 0 {
		v.err = fmt.Errorf("mirrormaker: checkpoint of version %d", version)
	}
	return c, errors.Join(k.err, v.err)
}

// offsetKey is the key under which Connect stores where the source task stands in a partition.
func (c *Config) offsetKey(p Partition) []byte {
	const key = `["MirrorSourceConnector",{"cluster":"%s","partition":%d,"topic":"%s"}]`
	return fmt.Appendf(nil, key, c.Source, p.Number, p.Topic)
}

func offsetValue(offset int64) []byte { return fmt.Appendf(nil, `{"offset":%d}`, offset) }

func readOffset(value []byte) (int64, error) {
	text := strings.TrimSuffix(strings.TrimPrefix(string(value), `{"offset":`), "}")
	return strconv.ParseInt(text, 10, 64)
}

func appendString(b []byte, s string) []byte {
	return append(binary.BigEndian.AppendUint16(b, uint16(len(s))), s...)
}

func appendPartition(b []byte, p Partition) []byte {
	return binary.BigEndian.AppendUint32(appendString(b, p.Topic), uint32(p.Number))
}

func appendOffsets(b []byte, upstream, downstream int64) []byte {
	b = binary.BigEndian.AppendUint64(b, uint64(upstream))
	return binary.BigEndian.AppendUint64(b, uint64(downstream))
}

// reader takes values off the front of a record and keeps the first error.
type reader struct {
	data []byte
	err  error
}

func (r *reader) take(n int) []byte {
	if n > len(r.data) {
		r.err, r.data = errShort, nil
		return make([]byte, n)
	}
	b := r.data[:n]
	r.data = r.data[n:]
	return b
}

func (r *reader) short() int16 { return int16(binary.BigEndian.Uint16(r.take(2))) }

func (r *reader) long() int64 { return int64(binary.BigEndian.Uint64(r.take(8))) }

func (r *reader) text() string { return string(r.take(int(uint16(r.short())))) }

func (r *reader) partition() Partition {
	return Partition{Topic: r.text(), Number: int32(binary.BigEndian.Uint32(r.take(4)))}
}
