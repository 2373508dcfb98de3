package site

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
)

// wasmReader reads a part of a module. After an error it has nothing left, and returns zeros.
type wasmReader struct {
	rest []byte
	err  error
}

var errTruncated = errors.New("a section of the module is truncated")

func (r *wasmReader) fail(err error) {
	r.rest = nil
	r.err = cmp.Or(r.err, err)
}

func (r *wasmReader) take(n uint64) (taken []byte) {
	if n > uint64(len(r.rest)) {
		r.fail(errTruncated)
		return nil
	}
	taken, r.rest = r.rest[:n], r.rest[n:]
	return taken
}

func (r *wasmReader) byte() byte {
	if b := r.take(1); b != nil {
		return b[0]
	}
	return 0
}

// signBit is set in the last byte of a signed LEB128 that is negative.
const signBit = 0x40

// number reads a LEB128. The value of a negative one means nothing.
func (r *wasmReader) number() (value uint64) {
	for shift := 0; ; shift += 7 {
		b := r.byte()
		value |= uint64(b&0x7f) << shift
		if b < 0x80 {
			return value
		}
	}
}

func (r *wasmReader) skipNumbers(count uint64) {
	for ; count > 0 && r.err == nil; count-- {
		r.number()
	}
}

// The opcodes that are read or written by name (core specification 5.4).
const (
	opBlock        = 0x02
	opEnd          = 0x0b
	opBranchTable  = 0x0e
	opCall         = 0x10
	opCallIndirect = 0x11
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opFirstLoad    = 0x28
	opLastLoad     = 0x35
	opFirstStore   = 0x36
	opI64Store     = 0x37
	opLastStore    = 0x3e
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opI64Add       = 0x7c
	opWrap         = 0xa7
	opExtend       = 0xad
	opExtended     = 0xfc
)

// skipOperands knows the instructions that Go's compiler emits, and fails on any other.
func (r *wasmReader) skipOperands(op byte) {
	const lastConversion, memoryCopy, memoryFill = 7, 10, 11
	switch {
	case op >= 0x20 && op <= 0x24, op >= 0x3f && op <= 0x42: // variables, memory's size, integers
		r.number()
	case op >= 0x45 && op <= 0xc4: // arithmetic
	case op >= 0x28 && op <= 0x3e, op == opCallIndirect: // loads and stores
		r.skipNumbers(2)
	case op >= opBlock && op <= 0x04, op == 0x0c, op == 0x0d: // blocks and branches
		r.number()
	case op <= 0x01, op == 0x05, op == opEnd, op == 0x0f, op == 0x1a, op == 0x1b: // other control
	case op == opCall:
		r.number()
	case op == opBranchTable:
		r.skipNumbers(r.number() + 1)
	case op == opF32Const:
		r.take(4)
	case op == opF64Const:
		r.take(8)
	case op != opExtended:
		r.fail(fmt.Errorf("unknown instruction %#x", op))
	default:
		switch kind := r.number(); {
		case kind == memoryCopy:
			r.skipNumbers(2)
		case kind == memoryFill:
			r.number()
		case kind > lastConversion:
			r.fail(fmt.Errorf("unknown instruction %#x %d", op, kind))
		}
	}
}

// linked is some bytes of a module, cut at the numbers of the functions that they name. It has one
// more piece than it has functions.
type linked struct {
	pieces    [][]byte
	functions []uint64
}

// cut reads a function's number. It is the last piece that r is reading.
func (l *linked) cut(r *wasmReader) {
	last := &l.pieces[len(l.pieces)-1]
	*last = (*last)[:len(*last)-len(r.rest)]
	l.functions = append(l.functions, r.number())
	l.pieces = append(l.pieces, r.rest)
}

// renumbered joins the pieces, with the functions' new numbers.
func (l *linked) renumbered(numbers []uint64) (out []byte) {
	for i, function := range l.functions {
		out = binary.AppendUvarint(append(out, l.pieces[i]...), numbers[function])
	}
	return append(out, l.pieces[len(l.functions)]...)
}

// readBody finds a function's calls, and lists its opcodes.
func readBody(body []byte) (l linked, opcodes []byte, err error) {
	r := &wasmReader{rest: body}
	l.pieces = [][]byte{body}
	r.skipNumbers(2 * r.number()) // its locals
	for len(r.rest) > 0 {
		op := r.byte()
		opcodes = append(opcodes, op)
		if op == opCall {
			l.cut(r)
		} else {
			r.skipOperands(op)
		}
	}
	return l, opcodes, r.err
}
