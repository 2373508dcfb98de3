package payload

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Decoder reads the records of one of Kafka's own topics.
type Decoder struct {
	list, controls []message
	// inner are messages that stand in the bytes of others.
	inner []message
	// typed says that a key tells the type of its record; otherwise the value does.
	typed bool
	// framed says that a value begins with the version of its frame.
	framed bool
}

// Topics are the names of the topics that can be read.
func Topics() []string {
	return []string{"__consumer_offsets", "__transaction_state", "__share_group_state",
		"__cluster_metadata", "__remote_log_metadata"}
}

// For gives the decoder of a topic, nil for one that Kafka does not write itself.
func For(topic string) *Decoder {
	switch slices.Index(Topics(), topic) {
	case 0:
		return &Decoder{list: messages(groups), typed: true, inner: messages(consumers)}
	case 1:
		return &Decoder{list: messages(transactions), typed: true}
	case 2:
		return &Decoder{list: messages(shares), typed: true}
	case 3:
		return &Decoder{list: messages(cluster), framed: true, controls: messages(controls)}
	case 4:
		return &Decoder{list: messages(remote)}
	}
	return nil
}

// find gives the message of a type.
func find(list []message, number int, part string) *message {
	for i := range list {
		if m := &list[i]; m.number == number && m.part == part {
			return m
		}
	}
	return nil
}

// Decode reads a record. key is nil for a topic whose records have none, value for a tombstone.
func (d *Decoder) Decode(key, value []byte) (k, v *Record, err error) {
	if !d.typed {
		v, err = d.record(value)
		return nil, v, err
	}
	if len(key) < 2 {
		return nil, nil, errShort
	}
	number := int(int16(binary.BigEndian.Uint16(key)))
	m := find(d.list, number, "key")
	if m == nil {
		return nil, nil, fmt.Errorf("no record of this topic has the type %d", number)
	}
	if k, err = m.decode(key[2:], 0); err != nil || value == nil {
		return k, nil, err
	}
	if len(value) < 2 {
		return k, nil, errShort
	}
	version := int(int16(binary.BigEndian.Uint16(value)))
	if v, err = find(d.list, number, "value").decode(value[2:], version); err == nil {
		d.members(v)
	}
	return k, v, err
}

// record reads a value that begins with its type and version.
func (d *Decoder) record(p []byte) (*Record, error) {
	r := reader{p: p}
	if d.framed && r.uvarint() != 1 {
		return nil, errors.New("a frame of a version that is not known")
	}
	number, version := r.uvarint(), r.uvarint()
	if r.err != nil {
		return nil, r.err
	}
	m := find(d.list, number, "record")
	if m == nil {
		return nil, fmt.Errorf("no record of this topic has the type %d", number)
	}
	return m.decode(r.p, version)
}

// Line prints a record in one line: what the key says, and what the value says.
func (d *Decoder) Line(key, value []byte) (string, error) {
	k, v, err := d.Decode(key, value)
	switch {
	case err != nil:
		return "", err
	case k == nil:
		return v.String(), nil
	case v == nil:
		return k.String() + " = null", nil
	}
	return k.String() + " =" + strings.TrimPrefix(v.String(), v.Name), nil
}

// Control reads the value of a control record, which begins with its version. It gives nil for a
// type without fields.
func (d *Decoder) Control(kind int, value []byte) (*Record, error) {
	m := find(d.controls, kind, "record")
	if m == nil {
		return nil, nil
	}
	if len(value) < 2 {
		return nil, errShort
	}
	return m.decode(value, int(int16(binary.BigEndian.Uint16(value))))
}
