package site

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// Offsets in the function table; lines.go describes its layout.
const (
	tabNames = 32 // in the header: where the names begin
	funcName = 4  // in a function: where its name begins; 0 is no name
)

// namedPackages keep their function names, because the runtime recognises some functions by name.
var namedPackages = []string{"main.", "runtime", "internal/", "reflect.", "sync"}

// stripArgumentInfo removes the references to the layout and the liveness of a function's
// arguments, and to the function that it wraps. Only tracebacks and the tracer use them.
func (f function) stripArgumentInfo() {
	const argInfo, wrapInfo, none = 5, 7, 0xffffffff // abi.FUNCDATA_ArgInfo to WrapInfo
	for i := argInfo; i <= wrapInfo && i < int(f.bytes[funcSize-1]); i++ {
		if at := funcSize + 4*(len(f.tables)+i); at+4 <= len(f.bytes) {
			binary.LittleEndian.PutUint32(f.bytes[at:], none)
		}
	}
}

// isUnusedTable reports whether a function's table by pc serves only asynchronous preemption, which
// WebAssembly lacks, or the arguments in a traceback.
func isUnusedTable(index int) bool {
	const unsafePoints, argumentLiveness = 0, 3 // abi.PCDATA_UnsafePoint and ArgLiveIndex
	return index == unsafePoints || index == argumentLiveness
}

func (f function) stripUnusedTables() {
	for i := range f.tables {
		at := funcSize + 4*i
		if isUnusedTable(i) {
			clear(f.bytes[at : at+4])
		}
	}
}

// stripName removes the name of a function, which only tracebacks print.
func (t functions) stripName(f function) {
	start := uint64(binary.LittleEndian.Uint32(f.bytes[funcName:]))
	if start >= uint64(len(t.names)) {
		return
	}
	name, _, _ := bytes.Cut(t.names[start:], []byte{0})
	inPackage := func(prefix string) bool { return bytes.HasPrefix(name, []byte(prefix)) }
	if !slices.ContainsFunc(namedPackages, inPackage) {
		clear(name)
		clear(f.bytes[funcName : funcName+4])
	}
}
