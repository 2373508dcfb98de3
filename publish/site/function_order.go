package site

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
)

// The sections that list or name functions.
const (
	importSection, functionSection, exportSection = 2, 3, 7
	startSection, elementSection, codeSection     = 8, 9, 10
)

// moduleFunction is one that a module defines, under the number that the linker gave it.
type moduleFunction struct {
	linked
	number, signature uint64
	opcodes           []byte
}

// sortFunctions puts similar functions side by side, where gzip's window of 32 kB can see both. Go
// knows a function by its place in the table, and those places stay as they are.
func sortFunctions(sections []section) error {
	bodies := map[byte][]byte{}
	for _, s := range sections {
		bodies[s.id] = s.body
	}
	if bodies[codeSection] == nil || bodies[startSection] != nil {
		return nil
	}
	imported, _ := binary.Uvarint(bodies[importSection]) // Go imports only functions
	all, codeErr := readFunctions(bodies, imported)
	exports, exportErr := readExports(bodies[exportSection])
	table, tableErr := readTable(bodies[elementSection])
	if err := errors.Join(codeErr, exportErr, tableErr); err != nil {
		return err
	}
	numbers := arrangeFunctions(all, imported)
	signatures := binary.AppendUvarint(nil, uint64(len(all)))
	code := slices.Clone(signatures)
	for _, f := range all {
		body := f.renumbered(numbers)
		signatures = binary.AppendUvarint(signatures, f.signature)
		code = append(binary.AppendUvarint(code, uint64(len(body))), body...)
	}
	sorted := map[byte][]byte{functionSection: signatures, codeSection: code,
		exportSection: exports.renumbered(numbers), elementSection: table.renumbered(numbers)}
	for i, s := range sections {
		if sorted[s.id] != nil {
			sections[i].body = sorted[s.id]
		}
	}
	return nil
}

// arrangeFunctions sorts them, and returns the new number for each old one. The most called come
// first, because a small number takes one byte.
func arrangeFunctions(all []*moduleFunction, imported uint64) (numbers []uint64) {
	const mostCalled = 100
	calls := make([]int, int(imported)+len(all))
	for _, f := range all {
		for _, called := range f.functions {
			calls[called]++
		}
	}
	slices.SortStableFunc(all, func(a, b *moduleFunction) int {
		return cmp.Compare(calls[b.number], calls[a.number])
	})
	slices.SortStableFunc(all[min(mostCalled, len(all)):], func(a, b *moduleFunction) int {
		return bytes.Compare(a.opcodes, b.opcodes)
	})
	numbers = make([]uint64, len(calls))
	for i := range imported {
		numbers[i] = i
	}
	for i, f := range all {
		numbers[f.number] = imported + uint64(i)
	}
	return numbers
}

// readFunctions also shortens their code, so that they are sorted as they will be sent.
func readFunctions(bodies map[byte][]byte, imported uint64) (all []*moduleFunction, err error) {
	parameters, err := readParameterCounts(bodies[typeSection])
	if err != nil {
		return nil, err
	}
	signatures := wasmReader{rest: bodies[functionSection]}
	code := wasmReader{rest: bodies[codeSection]}
	signatures.number()
	for i := range code.number() {
		f := &moduleFunction{number: imported + i, signature: signatures.number()}
		body, err := foldStackOffsets(code.take(code.number()))
		if err == nil && f.signature < uint64(len(parameters)) {
			body, err = shareReturnBase(body, parameters[f.signature])
		}
		if err != nil {
			return nil, err
		}
		f.linked, f.opcodes, err = readBody(body)
		if err != nil {
			return nil, err
		}
		all = append(all, f)
	}
	return all, signatures.err
}

func readExports(body []byte) (linked, error) {
	const function = 0
	r, l := &wasmReader{rest: body}, linked{pieces: [][]byte{body}}
	for r.number(); len(r.rest) > 0; {
		r.take(r.number())
		if r.byte() == function {
			l.cut(r)
		} else {
			r.number()
		}
	}
	return l, r.err
}

func readTable(body []byte) (linked, error) {
	r, l := &wasmReader{rest: body}, linked{pieces: [][]byte{body}}
	if !bytes.Equal(r.take(3), []byte{1, activeFirst, opI32Const}) {
		return l, errors.New("the table is not one segment at a constant offset")
	}
	r.skipNumbers(3) // that offset, its end, and the count
	for len(r.rest) > 0 {
		l.cut(r)
	}
	return l, r.err
}

// readParameterCounts has the number of parameters of each signature in the section of types.
func readParameterCounts(section []byte) (counts []uint64, err error) {
	r := wasmReader{rest: section}
	for r.number(); len(r.rest) > 0; {
		r.byte() // it is a function's type
		counts = append(counts, uint64(len(r.take(r.number()))))
		r.take(r.number()) // its results
	}
	return counts, r.err
}
