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

// stripArgumentInfo removes the reference to the layout of a function's arguments, which only
// tracebacks use.
func (f function) stripArgumentInfo() {
	const argInfo, none = 5, 0xffffffff // abi.FUNCDATA_ArgInfo
	at := funcSize + 4*(len(f.tables)+argInfo)
	if count := f.bytes[funcSize-1]; count > argInfo && at+4 <= len(f.bytes) {
		binary.LittleEndian.PutUint32(f.bytes[at:], none)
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
