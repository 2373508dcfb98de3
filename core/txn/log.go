package txn

import (
	"encoding/binary"
	"errors"
	"slices"

	"highwater/core/api"
	"highwater/text/sorting"
)

// Entry is a record of __transaction_state: TransactionLogKey with TransactionLogValue.
type Entry struct {
	TransactionalID string
	ProducerID      int64
	ProducerEpoch   int16
	TimeoutMS       int32
	State           State
	Partitions      []TopicPartitions // of one topic together, ordered
	UpdateMS        int64
	StartMS         int64

	// Tagged fields of version 1. Kafka 4.2 writes only the last of them (TransactionLog.
	// valueToBytes): who takes over in the middle of a change of producer ids does not know of it.
	PrevProducerID    int64
	NextProducerID    int64
	NextProducerEpoch int16
	ClientVersion     int16
}

// TopicPartitions are partitions of one topic, by name as the log has them.
type TopicPartitions struct {
	Topic      string
	Partitions []int32
}

// The versions of the two schemas, and the tags of the value.
const (
	keyVersion    = 0
	valueVersion0 = 0
	valueVersion1 = 1

	tagPrevProducerID    = 0
	tagNextProducerID    = 1
	tagClientVersion     = 2
	tagNextProducerEpoch = 3
)

var (
	errShort   = errors.New("the record ends too early")
	errVersion = errors.New("unknown version")
	errField   = errors.New("a field that makes no sense")
	errRest    = errors.New("bytes after the last field")
)

// EncodeKey writes a TransactionLogKey.
func EncodeKey(transactionalID string) []byte {
	p := binary.BigEndian.AppendUint16(nil, keyVersion)
	p = binary.BigEndian.AppendUint16(p, uint16(len(transactionalID)))
	return append(p, transactionalID...)
}

// DecodeKey reads a TransactionLogKey.
func DecodeKey(p []byte) (string, error) {
	r := reader{rest: p}
	if r.int16() != keyVersion && r.err == nil {
		return "", errVersion
	}
	id := string(r.bytes(int(r.int16())))
	return id, r.end()
}

// EncodeValue writes a TransactionLogValue of version 1, the flexible one, which brokers write
// whatever transaction.version from 1 on is finalized.
func EncodeValue(e *Entry) []byte {
	p := binary.BigEndian.AppendUint16(nil, valueVersion1)
	p = binary.BigEndian.AppendUint64(p, uint64(e.ProducerID))
	p = binary.BigEndian.AppendUint16(p, uint16(e.ProducerEpoch))
	p = binary.BigEndian.AppendUint32(p, uint32(e.TimeoutMS))
	p = append(p, byte(e.State))
	if e.State == Empty {
		p = binary.AppendUvarint(p, 0) // null
	} else {
		p = binary.AppendUvarint(p, uint64(len(e.Partitions))+1)
		for _, t := range e.Partitions {
			p = binary.AppendUvarint(p, uint64(len(t.Topic))+1)
			p = append(p, t.Topic...)
			p = binary.AppendUvarint(p, uint64(len(t.Partitions))+1)
			for _, n := range t.Partitions {
				p = binary.BigEndian.AppendUint32(p, uint32(n))
			}
			p = binary.AppendUvarint(p, 0) // no tagged fields
		}
	}
	p = binary.BigEndian.AppendUint64(p, uint64(e.UpdateMS))
	p = binary.BigEndian.AppendUint64(p, uint64(e.StartMS))
	return e.appendTags(p)
}

func (e *Entry) appendTags(p []byte) []byte {
	var tags []byte
	count := uint64(0)
	put := func(tag, size, value uint64) {
		count++
		tags = binary.AppendUvarint(binary.AppendUvarint(tags, tag), size)
		for shift := 8 * size; shift > 0; shift -= 8 {
			tags = append(tags, byte(value>>(shift-8)))
		}
	}
	if e.PrevProducerID != api.NoProducerID {
		put(tagPrevProducerID, 8, uint64(e.PrevProducerID))
	}
	if e.NextProducerID != api.NoProducerID {
		put(tagNextProducerID, 8, uint64(e.NextProducerID))
	}
	if e.ClientVersion != 0 {
		put(tagClientVersion, 2, uint64(e.ClientVersion))
	}
	if e.NextProducerEpoch != api.NoProducerEpoch {
		put(tagNextProducerEpoch, 2, uint64(e.NextProducerEpoch))
	}
	return append(binary.AppendUvarint(p, count), tags...)
}

// DecodeValue reads a TransactionLogValue of version 0 or 1 and puts it beside its key.
func DecodeValue(transactionalID string, p []byte) (Entry, error) {
	r := reader{rest: p}
	version := r.int16()
	if r.err == nil && version != valueVersion0 && version != valueVersion1 {
		return Entry{}, errVersion
	}
	r.flexible = version == valueVersion1
	e := Entry{TransactionalID: transactionalID, PrevProducerID: api.NoProducerID,
		NextProducerID: api.NoProducerID, NextProducerEpoch: api.NoProducerEpoch}
	e.ProducerID, e.ProducerEpoch, e.TimeoutMS = r.int64(), r.int16(), r.int32()
	e.State = State(r.int8())
	if !e.State.logged() {
		r.fail(errField)
	}
	e.Partitions = r.partitions()
	e.UpdateMS, e.StartMS = r.int64(), r.int64()
	r.tags(func(tag uint64, field *reader) {
		switch tag {
		case tagPrevProducerID:
			e.PrevProducerID = field.int64()
		case tagNextProducerID:
			e.NextProducerID = field.int64()
		case tagClientVersion:
			e.ClientVersion = field.int16()
		case tagNextProducerEpoch:
			e.NextProducerEpoch = field.int16()
		default:
			field.rest = nil // a field of a later version
		}
	})
	return e, r.end()
}

// reader takes fields off the front; after the first mistake it gives zeros.
type reader struct {
	rest     []byte
	flexible bool
	err      error
}

func (r *reader) fail(err error) {
	if r.err == nil {
		r.err = err
	}
	r.rest = nil
}

func (r *reader) end() error {
	if r.err == nil && len(r.rest) > 0 {
		return errRest
	}
	return r.err
}

func (r *reader) bytes(n int) []byte {
	if n < 0 || n > len(r.rest) {
		r.fail(errShort)
		return nil
	}
	p := r.rest[:n]
	r.rest = r.rest[n:]
	return p
}

// number is an integer of n bytes; zero when they are not there.
func (r *reader) number(n int) (v uint64) {
	for _, b := range r.bytes(n) {
		v = v<<8 | uint64(b)
	}
	return v
}

func (r *reader) int8() int8   { return int8(r.number(1)) }
func (r *reader) int16() int16 { return int16(r.number(2)) }
func (r *reader) int32() int32 { return int32(r.number(4)) }
func (r *reader) int64() int64 { return int64(r.number(8)) }

func (r *reader) uvarint() uint64 {
	v, n := binary.Uvarint(r.rest)
	if n <= 0 || v > 1<<31 {
		r.fail(errShort)
		return 0
	}
	r.rest = r.rest[n:]
	return v
}

// count is the length of an array; -1 for null.
func (r *reader) count() int {
	if r.flexible {
		return int(r.uvarint()) - 1
	}
	return int(r.int32())
}

func (r *reader) partitions() []TopicPartitions {
	n := r.count()
	if n < -1 || n > len(r.rest) {
		r.fail(errShort)
	}
	var all []TopicPartitions
	for range n {
		if r.err != nil {
			break
		}
		var t TopicPartitions
		if r.flexible {
			t.Topic = string(r.bytes(r.count()))
		} else {
			t.Topic = string(r.bytes(int(r.int16())))
		}
		m := r.count()
		if m < 0 || m > len(r.rest)/4 {
			r.fail(errShort)
			break
		}
		for range m {
			t.Partitions = append(t.Partitions, r.int32())
		}
		r.tags(func(_ uint64, field *reader) { field.rest = nil })
		all = append(all, t)
	}
	return all
}

// tags calls f for each tagged field of a flexible schema; their tags ascend.
func (r *reader) tags(f func(tag uint64, field *reader)) {
	if !r.flexible {
		return
	}
	next := uint64(0)
	for range r.uvarint() {
		if r.err != nil {
			return
		}
		tag, size := r.uvarint(), r.uvarint()
		field := reader{rest: r.bytes(int(size)), flexible: true}
		if tag < next {
			r.fail(errField)
		}
		next = tag + 1
		if r.err == nil {
			f(tag, &field)
			if err := field.end(); err != nil {
				r.fail(err)
			}
		}
	}
}

// named turns partitions into what the log holds, by the names of topics.
func named(topics []string, parts []api.TP) []TopicPartitions {
	var all []TopicPartitions
	for _, p := range parts {
		name := topics[p.Topic]
		i := slices.IndexFunc(all, func(t TopicPartitions) bool { return t.Topic == name })
		if i < 0 {
			i = len(all)
			all = append(all, TopicPartitions{Topic: name})
		}
		all[i].Partitions = append(all[i].Partitions, p.Partition)
	}
	return all
}

// numbered is the way back; a topic that is not known any more is left out.
func numbered(topics []string, all []TopicPartitions) []api.TP {
	var parts []api.TP
	for _, t := range all {
		if i := slices.Index(topics, t.Topic); i >= 0 {
			for _, n := range t.Partitions {
				parts = append(parts, api.TP{Topic: int32(i), Partition: n})
			}
		}
	}
	sorting.Stable(parts, api.TP.Compare)
	return slices.Compact(parts)
}
