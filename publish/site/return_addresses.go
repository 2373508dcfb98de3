package site

import "encoding/binary"

// typeI64 is the type of a return address.
const typeI64 = 0x7e

// pushesReturn is how Go's compiler stores a return address and calls a function.
var pushesReturn = [...]byte{opI64Const, opI64Store, opI32Const, opCall}

// blockMask is the part of a return address that is a block of a function. The rest is that
// function's number.
const blockMask = 0xffff

// constant is an i64.const that is not negative, and the bytes of a body that it takes.
type constant struct {
	start, end int
	value      uint64
}

// shareReturnBase keeps a function's number in a new local, and makes each return address a sum of
// that and its block. The values are the same, but functions that differ only in their numbers now
// have the same bytes, which compress well.
//
//	before: i64.const 0x12340007
//	after:  local.get base; i64.const 7; i64.add
func shareReturnBase(body []byte, parameters uint64) ([]byte, error) {
	r := &wasmReader{rest: body}
	groups := r.number()
	groupsAt := len(body) - len(r.rest)
	baseLocal := parameters + countLocals(r, groups)
	codeAt := len(body) - len(r.rest)
	returns := findReturnAddresses(r, len(body))
	if len(returns) < 2 || r.err != nil {
		return body, r.err
	}
	base := returns[0].value &^ blockMask

	const localsAdded = 1
	out := binary.AppendUvarint(nil, groups+1)
	out = append(out, body[groupsAt:codeAt]...)
	out = append(out, localsAdded, typeI64)
	out = appendConstant(out, base)
	out = binary.AppendUvarint(append(out, opLocalSet), baseLocal)
	for _, c := range returns {
		if c.value&^blockMask != base {
			continue
		}
		out = append(out, body[codeAt:c.start]...)
		out = binary.AppendUvarint(append(out, opLocalGet), baseLocal)
		out = appendConstant(out, c.value-base)
		out = append(out, opI64Add)
		codeAt = c.end
	}
	return append(out, body[codeAt:]...), nil
}

// countLocals reads the declarations of a body, each a group of locals of one type.
func countLocals(r *wasmReader, groups uint64) (count uint64) {
	for i := uint64(0); i < groups && r.err == nil; i++ {
		count += r.number()
		r.byte() // their type
	}
	return count
}

// findReturnAddresses reads the code with which a body of some size ends.
func findReturnAddresses(r *wasmReader, size int) (found []constant) {
	const noOpcode = 0xff
	var opcodes [len(pushesReturn)]byte
	var last constant
	for len(r.rest) > 0 {
		rest := r.rest
		op := r.byte()
		if op == opI64Const {
			value := r.number()
			last = constant{start: size - len(rest), end: size - len(r.rest), value: value}
			isAddress := r.err == nil && rest[last.end-last.start-1]&signBit == 0 // not negative
			if !isAddress {
				op = noOpcode
			}
		} else {
			r.skipOperands(op)
		}
		copy(opcodes[:], opcodes[1:])
		opcodes[len(opcodes)-1] = op
		if opcodes == pushesReturn {
			found = append(found, last)
		}
	}
	return found
}

// appendConstant writes an i64.const, whose operand is a signed LEB128.
func appendConstant(code []byte, value uint64) []byte {
	const goesOn = 0x80
	code = binary.AppendUvarint(append(code, opI64Const), value)
	if last := len(code) - 1; code[last]&signBit != 0 {
		code[last] |= goesOn
		code = append(code, 0)
	}
	return code
}
