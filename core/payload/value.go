package payload

import (
	"encoding/base64"
	"encoding/hex"
	"math/bits"
	"strconv"
	"strings"
)

// Record is a decoded key, value or record.
type Record struct {
	// Name is that of Kafka's message without Key, Value or Record.
	Name   string
	Fields []Field
}

// Field is a value with its name.
type Field struct {
	Name  string
	Value Value
}

// Kind says which fields of a Value count.
type Kind uint8

// The kinds.
const (
	Null Kind = iota
	Number
	Bool
	Text
	Bytes
	// Decimal is a number with a fraction, which stands in Text.
	Decimal
	List
	Struct
)

// Value is one value: a number (0 or 1 for a truth value), a text, bytes, a list or a structure.
type Value struct {
	Kind   Kind
	Number int64
	Text   string
	List   []Value
	Fields []Field
	// More counts the elements of a list behind the first ten thousand.
	More int
}

// String prints the record in one line, as NAME field=value field=value.
func (r *Record) String() string {
	var b strings.Builder
	b.WriteString(r.Name)
	for i := range r.Fields {
		b.WriteByte(' ')
		r.Fields[i].print(&b)
	}
	return b.String()
}

func (f *Field) print(b *strings.Builder) {
	b.WriteString(f.Name + "=")
	if word := f.Word(); word != "" {
		b.WriteString(word)
		return
	}
	f.Value.print(b)
}

func (v *Value) print(b *strings.Builder) {
	switch v.Kind {
	case Null:
		b.WriteString("null")
	case Number:
		b.WriteString(strconv.FormatInt(v.Number, 10))
	case Bool:
		b.WriteString(strconv.FormatBool(v.Number != 0))
	case Text:
		b.WriteString(strconv.Quote(v.Text))
	case Bytes:
		b.WriteString("0x" + hex.EncodeToString([]byte(v.Text)))
	case Decimal:
		b.WriteString(v.Text)
	case List:
		b.WriteByte('[')
		for i := range v.List {
			if i > 0 {
				b.WriteByte(' ')
			}
			v.List[i].print(b)
		}
		if v.More > 0 {
			b.WriteString(" … " + strconv.Itoa(v.More) + " more")
		}
		b.WriteByte(']')
	case Struct:
		b.WriteByte('{')
		for i := range v.Fields {
			if i > 0 {
				b.WriteByte(' ')
			}
			v.Fields[i].print(b)
		}
		b.WriteByte('}')
	}
}

// uuid writes an id as Kafka's Uuid does.
func uuid(p []byte) string { return base64.RawURLEncoding.EncodeToString(p) }

// Parts of a number of 64 bits with a floating point (IEEE 754).
const (
	fractionBits = 52
	exponentBias = 1023
	exponentMax  = 2047
	micros       = 1_000_000
)

// decimal writes such a number with at most six digits behind the point, without calculating in
// floating point; one that is too large or too small for that is given by its bits.
func decimal(p uint64) string {
	exponent := int(p>>fractionBits&exponentMax) - exponentBias
	mantissa := p&(1<<fractionBits-1) | 1<<fractionBits
	sign := ""
	if p>>63 == 1 {
		sign = "-"
	}
	switch shift := fractionBits - exponent; {
	case p<<1 == 0:
		return "0"
	case shift <= 0 && shift > -12:
		return sign + strconv.FormatUint(mantissa<<-shift, 10)
	case shift > 0 && shift < 64:
		hi, lo := bits.Mul64(mantissa&(1<<shift-1), micros)
		part := strconv.FormatUint(micros+(hi<<(64-shift)|lo>>shift), 10)[1:]
		text := sign + strconv.FormatUint(mantissa>>shift, 10) + "." + part
		return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
	}
	return "0x" + strconv.FormatUint(p, 16)
}
