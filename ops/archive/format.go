package archive

import (
	"compress/bzip2"
	"io"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
	"github.com/ulikunitz/xz"
)

// Format is a kind of archive or compression.
type Format string

// The formats that Detect recognises. All but 7z and RAR can be read.
const (
	Tar      Format = "tar"
	Zip      Format = "zip"
	Gzip     Format = "gzip"
	Bzip2    Format = "bzip2"
	XZ       Format = "xz"
	Zstd     Format = "zstd"
	LZ4      Format = "lz4"
	SevenZip Format = "7z"
	RAR      Format = "RAR"
)

// HeadSize is how many bytes Detect needs.
const HeadSize = 512

var signatures = []struct {
	format Format
	at     int
	magic  string
}{
	{Gzip, 0, "\x1f\x8b"}, {XZ, 0, "\xfd7zXZ"}, {Zstd, 0, "\x28\xb5\x2f\xfd"},
	{Zstd, 0, "\x50\x2a\x4d\x18"}, // pzstd starts with a skippable frame
	{LZ4, 0, "\x04\x22\x4d\x18"}, {Zip, 0, "PK\x03\x04"}, {Zip, 0, "PK\x05\x06"},
	{SevenZip, 0, "7z\xbc\xaf"}, {RAR, 0, "Rar!\x1a\x07"},
	{Tar, 257, "ustar\x00"}, {Tar, 257, "ustar  \x00"}, {Bzip2, 0, "BZh"},
}

// Detect returns the format of a file that starts with head, or "" for any other file.
func Detect(head []byte) Format {
	for _, s := range signatures {
		if end := s.at + len(s.magic); len(head) >= end && string(head[s.at:end]) == s.magic {
			return s.format
		}
	}
	return ""
}

// Readable reports whether a Reader can unpack the format.
func (f Format) Readable() bool { return f != "" && f != SevenZip && f != RAR }

// decompress opens a compressed stream. No decoder starts a goroutine, so none needs closing.
func (f Format) decompress(in io.Reader) (io.Reader, error) {
	switch f {
	case Gzip:
		return gzip.NewReader(in)
	case Bzip2:
		return bzip2.NewReader(in), nil
	case XZ:
		return xz.NewReader(in)
	case LZ4:
		return lz4.NewReader(in), nil
	}
	return zstd.NewReader(in, zstd.WithDecoderConcurrency(1))
}
