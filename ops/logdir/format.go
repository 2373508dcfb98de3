package logdir

import (
	"encoding/binary"
	"hash/crc32"
	"strings"

	"highwater/core/record"
	"highwater/ops/archive"
	"highwater/ops/inspect"
	"highwater/text/charset"
)

// Format is a kind of file that is not a Kafka segment.
type Format string

// The formats that Identify recognises.
const (
	Archive      Format = "archive"
	OtherArchive Format = "other-archive"
	Dump         Format = "dump"
	Text         Format = "text"
	Redpanda     Format = "redpanda"
	Empty        Format = "empty"
	Unknown      Format = "unknown"
)

// FormatError says what a file is instead of a segment.
type FormatError struct {
	Path   string
	Format Format
}

// Error names the format and what to do instead.
func (e *FormatError) Error() string {
	switch e.Format {
	case Dump:
		return e.Path + " is the text output of kafka-dump-log.sh; use the segment it was made from"
	case Text:
		return e.Path + " is a text file, not a segment; for log messages, use highwater explain"
	case Redpanda:
		return e.Path + " is a Redpanda segment; only Apache Kafka's storage format is supported"
	case Empty:
		return e.Path + " is empty"
	case Unknown:
		return e.Path + " is not a Kafka segment: neither its name nor its content fits"
	}
	return e.Path + " is compressed or archived, and cannot be read in this form; unpack it first"
}

// sniffSize is how much of a file decides its format.
const sniffSize = max(archive.HeadSize, charset.HeadSize)

// Identify returns the format of a file, or "" if it should be read as one of Kafka's. Unrecognised
// bytes under a segment's name are a damaged segment.
func Identify(f inspect.File) Format {
	name := baseName(f.Name)
	named := inspect.LooksLikePartitionFile(name)
	if f.Data == nil || named && !isLog(name) {
		return ""
	}
	head := make([]byte, min(f.Size, sniffSize))
	if n, _ := f.Data.ReadAt(head, 0); n < len(head) {
		return "" // the read error is reported by whoever reads the file
	}
	format := sniff(head)
	if named && (format == Unknown || format == Empty) {
		return ""
	}
	return format
}

func sniff(head []byte) Format {
	packed := archive.Detect(head)
	h, err := record.ParseHeader(head)
	switch {
	case len(head) == 0:
		return Empty
	case isRedpanda(head):
		return Redpanda
	case err == nil && head[0] == 0 && h.Magic >= 0 && h.Magic <= record.Magic:
		return ""
	case packed.Readable():
		return Archive
	case packed != "":
		return OtherArchive
	}
	return sniffText(head)
}

func sniffText(head []byte) Format {
	text := charset.Decode(head)
	if !charset.IsText(head) || strings.Trim(strings.ToValidUTF8(text, ""), "\x00") == "" {
		return Unknown
	}
	for _, phrase := range []string{"Dumping ", "baseOffset: ", "| offset: ", " position: "} {
		if strings.Contains(text, phrase) {
			return Dump
		}
	}
	return Text
}

// isRedpanda recognises Redpanda's little-endian batch header, which starts with its own checksum.
func isRedpanda(head []byte) bool {
	const size = 61
	return len(head) >= size && binary.LittleEndian.Uint32(head) ==
		crc32.Checksum(head[4:size], crc32.MakeTable(crc32.Castagnoli))
}
