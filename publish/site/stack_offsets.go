package site

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// instruction is an opcode with its operands. It is never empty.
type instruction []byte

func (i instruction) is(op byte) bool { return i[0] == op }
func (i instruction) isLoad() bool    { return i[0] >= opFirstLoad && i[0] <= opLastLoad }
func (i instruction) isStore() bool   { return i[0] >= opFirstStore && i[0] <= opLastStore }

// stackAddress is how Go's compiler adds a constant to the stack pointer.
var stackAddress = []byte{opLocalGet, opExtend, opI64Const, opI64Add, opWrap}

// foldStackOffsets moves those constants into the offsets of a function's loads and stores, which
// saves four instructions each time. The address is the same, since no stack wraps around the end
// of memory. Go counts its program counter in blocks, so its tables stay true.
func foldStackOffsets(body []byte) ([]byte, error) {
	r := &wasmReader{rest: body}
	r.skipNumbers(2 * r.number()) // its locals
	out := bytes.Clone(body[:len(body)-len(r.rest)])
	code := make([]instruction, 0, len(body)/2)
	for len(r.rest) > 0 {
		start := r.rest
		r.skipOperands(r.byte())
		if r.err == nil {
			code = appendFolded(code, start[:len(start)-len(r.rest)])
		}
	}
	for _, i := range code {
		out = append(out, i...)
	}
	return out, r.err
}

func appendFolded(code []instruction, next instruction) []instruction {
	const constantAt, constantBytesMost = 2, 3
	end := addressEnd(code, next)
	start := end - len(stackAddress)
	if start < 0 || !slices.EqualFunc(code[start:end], stackAddress, instruction.is) {
		return append(code, next)
	}
	constant := code[start+constantAt][1:]
	if len(constant) > constantBytesMost || constant[len(constant)-1]&signBit != 0 {
		return append(code, next)
	}
	distance, _ := binary.Uvarint(constant)
	operands := wasmReader{rest: next[1:]}
	alignment, offset := operands.number(), operands.number()
	next = binary.AppendUvarint(binary.AppendUvarint([]byte{next[0]}, alignment), offset+distance)
	return append(slices.Delete(code, start+1, end), next)
}

// addressEnd counts the instructions up to the one that gives a load or a store its address. It is
// 0 for any other instruction, and for a store of a value that takes more than sums and loads.
func addressEnd(code []instruction, access instruction) int {
	if access.isLoad() {
		return len(code)
	}
	if !access.isStore() {
		return 0
	}
	values := 1 // above the address on the operand stack
	for at, i := range slices.Backward(code) {
		switch {
		case i.is(opLocalGet), i.is(opI64Const):
			values--
		case i.is(opI64Add):
			values++
		case !i.isLoad() && !i.is(opWrap) && !i.is(opExtend):
			return 0
		}
		if values == 0 {
			return at
		}
	}
	return 0
}
