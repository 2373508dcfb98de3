package survey

import (
	"encoding/binary"
	"sort"
	"strings"

	"highwater/ops/inspect"
)

// indexEntry is the size of an entry of an offset index: a relative offset and a position.
const indexEntry = 8

// Entry is the entry of the offset index by which a reader finds the batch at a byte: the last one
// that does not point behind it (OffsetIndex.lookup). Without one he begins with the file, and
// position is -1. ok says that there is an index.
func (s *Segment) Entry(files []inspect.File, at int64) (offset, position int64, ok bool) {
	name := strings.TrimSuffix(s.File.Name, ".log") + ".index"
	for i := range files {
		if files[i].Name != name {
			continue
		}
		read := func(n int) (offset, position int64) {
			var p [indexEntry]byte
			if _, err := files[i].Data.ReadAt(p[:], int64(n)*indexEntry); err != nil {
				return 0, 0
			}
			return int64(binary.BigEndian.Uint32(p[:])), int64(binary.BigEndian.Uint32(p[4:]))
		}
		// A file that still has its preallocated size ends in zeros.
		n := sort.Search(int(files[i].Size/indexEntry), func(n int) bool {
			offset, position := read(n)
			return position > at || offset == 0 && n > 0
		}) - 1
		if n < 0 {
			return 0, -1, true
		}
		offset, position = read(n)
		return s.Base + offset, position, true
	}
	return 0, 0, false
}
