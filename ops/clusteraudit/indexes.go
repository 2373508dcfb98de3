package clusteraudit

import (
	"bytes"
	"encoding/binary"
	"strings"

	"highwater/core/record"
	"highwater/ops/inspect"
)

// indexInterval is larger than Kafka's default, to keep the indexes of a huge replica small.
const indexInterval = 1 << 20

func memoryFile(name string, data []byte) inspect.File {
	return inspect.File{Name: name, Size: int64(len(data)), Data: bytes.NewReader(data)}
}

func indexFile(segment inspect.File, suffix string, data []byte) inspect.File {
	return memoryFile(strings.TrimSuffix(segment.Name, ".log")+suffix, data)
}

// offsetIndexes builds the .index and .timeindex files that a broker would rebuild. Brokers do not
// serve theirs, and the inspector would report their absence as a fault of the replica.
func offsetIndexes(segments []inspect.File) (files []inspect.File) {
	for _, segment := range segments {
		var offsets, times []byte
		base, be := inspect.BaseOffset(segment.Name), binary.BigEndian
		position, indexed, newest := 0, 0, record.NoTimestamp
		for c := (batchCursor{files: []inspect.File{segment}}); c.next(); position += c.Size() {
			relative := uint32(c.LastOffset() - base)
			if position-indexed > indexInterval {
				indexed = position
				offsets = be.AppendUint32(be.AppendUint32(offsets, relative), uint32(position))
			}
			if c.MaxTimestamp > newest { // One entry, for the largest timestamp, is enough.
				newest = c.MaxTimestamp
				times = be.AppendUint32(be.AppendUint64(times[:0], uint64(newest)), relative)
			}
		}
		files = append(files, indexFile(segment, ".index", offsets),
			indexFile(segment, ".timeindex", times))
	}
	return files
}
