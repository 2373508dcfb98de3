package payload

import (
	"encoding/binary"
	"errors"
	"fmt"
)

var (
	errShort = errors.New("it ends too early")
	errRest  = errors.New("bytes are left behind the last field")
)

// reader reads the fields of one message.
type reader struct {
	p        []byte
	version  int
	flexible bool
	err      error
}

// decode reads a message of a version from all of p.
func (m *message) decode(p []byte, version int) (*Record, error) {
	if !m.versions.has(version) {
		return nil, fmt.Errorf("%s has no version %d that is known", m.name, version)
	}
	r := reader{p: p, version: version, flexible: m.flexible.has(version)}
	out := &Record{Name: m.name, Fields: r.fields(m.fields)}
	if r.err == nil && len(r.p) > 0 {
		r.err = errRest
	}
	if r.err != nil {
		return nil, fmt.Errorf("%s: %w", m.name, r.err)
	}
	return out, nil
}

// take gives the next n bytes.
func (r *reader) take(n int) []byte {
	if r.err != nil || n < 0 || n > len(r.p) {
		r.err = errShort
		return make([]byte, 16)[:min(max(n, 0), 16)]
	}
	p := r.p[:n]
	r.p = r.p[n:]
	return p
}

func (r *reader) uvarint() int {
	n, size := binary.Uvarint(r.p)
	if size <= 0 || n > 1<<31 {
		r.err = errShort
		return 0
	}
	r.p = r.p[size:]
	return int(n)
}

// number reads a signed number of that many bytes.
func (r *reader) number(bytes int) int64 {
	n := int64(0)
	for _, b := range r.take(bytes) {
		n = n<<8 | int64(b)
	}
	shift := 64 - 8*bytes
	return n << shift >> shift
}

// length reads the length of a text, of bytes or of a list, -1 for null: one more than it is as a
// varint, or a number of a fixed size.
func (r *reader) length(bytes int) int {
	if r.flexible {
		return r.uvarint() - 1
	}
	return int(r.number(bytes))
}

// fields reads a structure: the fields in their places, then those with tags.
func (r *reader) fields(list []field) []Field {
	var out []Field
	for i := range list {
		f := &list[i]
		if f.versions.has(r.version) && f.tag < 0 && r.err == nil {
			out = append(out, Field{f.name, r.value(f)})
		}
	}
	if !r.flexible {
		return out
	}
	for n := r.uvarint(); n > 0 && r.err == nil; n-- {
		tag := r.uvarint()
		part := *r
		part.p = r.take(r.uvarint())
		out = append(out, part.tagged(list, tag))
		if r.err == nil {
			r.err = part.err
		}
	}
	return out
}

// tagged reads the field with a tag from bytes of its own. One that is not known stays bytes.
func (r *reader) tagged(list []field, tag int) Field {
	for i := range list {
		if f := &list[i]; f.tag == tag && f.versions.has(r.version) {
			v := r.value(f)
			if len(r.p) > 0 && r.err == nil {
				r.err = errRest
			}
			return Field{f.name, v}
		}
	}
	return Field{fmt.Sprintf("tag%d", tag), Value{Kind: Bytes, Text: string(r.p)}}
}

// value reads a field, or a list of them.
func (r *reader) value(f *field) Value {
	if !f.list {
		return r.one(f)
	}
	n := r.length(4)
	if n < 0 {
		return Value{}
	}
	v := Value{Kind: List}
	for ; n > 0 && r.err == nil; n-- {
		if len(r.p) == 0 {
			r.err = errShort // every element takes a byte at least
			break
		}
		if one := r.one(f); len(v.List) < listMax {
			v.List = append(v.List, one)
		} else {
			v.More++
		}
	}
	return v
}

// listMax is how many elements of a list are kept: two bytes of a record can be one.
const listMax = 10_000

func (r *reader) one(f *field) Value {
	switch f.kind {
	case "{":
		// What can be null begins with a byte that says so.
		if f.nullable.has(r.version) && !f.list && r.number(1) <= 0 {
			return Value{}
		}
		return Value{Kind: Struct, Fields: r.fields(f.fields)}
	case "int8":
		return Value{Kind: Number, Number: r.number(1)}
	case "int16":
		return Value{Kind: Number, Number: r.number(2)}
	case "uint16":
		return Value{Kind: Number, Number: r.number(2) & 0xffff}
	case "int32":
		return Value{Kind: Number, Number: r.number(4)}
	case "int64":
		return Value{Kind: Number, Number: r.number(8)}
	case "float64":
		return Value{Kind: Decimal, Text: decimal(uint64(r.number(8)))}
	case "bool":
		return Value{Kind: Bool, Number: r.number(1)}
	case "uuid":
		return Value{Kind: Text, Text: uuid(r.take(16))}
	case "string":
		return r.text(Text, 2)
	}
	return r.text(Bytes, 4)
}

func (r *reader) text(k Kind, bytes int) Value {
	n := r.length(bytes)
	if n < 0 {
		return Value{}
	}
	return Value{Kind: k, Text: string(r.take(n))}
}
