package record

import (
	"bytes"
	"encoding/binary"
	"math"
)

// Kafka's snappy is the framing of snappy-java's SnappyOutputStream, not the official one:
//
//	| 82 S N A P P Y 00 | version 1 | compatible 1 |  then blocks  | length 4 | raw snappy block |
const (
	snappyMagic      = "\x82SNAPPY\x00"
	snappyHeaderSize = 16
	snappyVersion    = 1
	snappyBlock      = 32 << 10
)

// snappy writes the framing with Kafka's very bytes: see snappyTable.
func (b *Builder) snappy(raw []byte) {
	out := append(b.blob, snappyMagic...)
	out = binary.BigEndian.AppendUint32(out, snappyVersion)
	out = binary.BigEndian.AppendUint32(out, snappyVersion)
	var matches snappyTable
	for at := 0; at < len(raw); at += snappyBlock {
		length := len(out)
		out = matches.block(append(out, 0, 0, 0, 0), raw[at:min(at+snappyBlock, len(raw))])
		binary.BigEndian.PutUint32(out[length:], uint32(len(out)-length-4))
	}
	b.blob = out
}

// unsnappy reads the framing, or a single raw block if the magic is missing
// (SnappyInputStream.readHeader). A header may come again between blocks.
func (s *Scratch) unsnappy(blob []byte) *Error {
	if len(blob) < snappyHeaderSize || !bytes.HasPrefix(blob, []byte(snappyMagic)) {
		return s.snappyBlock(blob, 0)
	}
	for at := 0; at < len(blob); {
		if bytes.HasPrefix(blob[at:], []byte(snappyMagic)) {
			if len(blob)-at < snappyHeaderSize {
				return broken(at, "a snappy stream header of %d bytes", len(blob)-at)
			}
			if v := binary.BigEndian.Uint32(blob[at+8:]); int32(v) < snappyVersion {
				return broken(at+8, "snappy stream version %d", int32(v))
			}
			at += snappyHeaderSize
			continue
		}
		if len(blob)-at < 4 {
			return nil // SnappyInputStream.hasNextChunk takes a partial length for the end
		}
		n := int32(binary.BigEndian.Uint32(blob[at:]))
		if at += 4; n < 0 || int(n) > len(blob)-at {
			return broken(at-4, "a snappy block of %d bytes, %d are left", n, len(blob)-at)
		}
		if err := s.snappyBlock(blob[at:at+int(n)], at); err != nil {
			return err
		}
		at += int(n)
	}
	return nil
}

// snappyGrowth bounds what a block can decode to: a copy of three bytes yields at most 64.
const snappyGrowth = 22

// snappyBlock decodes one raw block after what is in s.out. It is strict where s2.Decode also
// takes the extensions of S2, which no Kafka reader knows.
func (s *Scratch) snappyBlock(src []byte, at int) *Error {
	size, n := binary.Uvarint(src)
	if n <= 0 || size > math.MaxUint32 {
		return broken(at, "a snappy block without a length")
	}
	if size > uint64(s.limit()-len(s.out)) {
		return s.tooLarge(at)
	}
	start, room := len(s.out), min(int(size), len(src)*snappyGrowth)
	s.room(room)
	out := s.out[start : start+room]
	to := 0
	for i := n; i < len(src); {
		length, offset, used := snappyElement(src[i:])
		if used == 0 {
			return broken(at+i, "a snappy element is cut")
		}
		if i += used; length > len(out)-to {
			return broken(at+i, "snappy: %d bytes where %d are left", length, int(size)-to)
		}
		if offset == 0 {
			if length > len(src)-i {
				return broken(at+i, "snappy: a literal of %d bytes, %d are left",
					length, len(src)-i)
			}
			move(out, to, src, i, length)
			i += length
		} else {
			if offset < 0 || offset > to {
				return broken(at+i, "snappy: a copy from %d bytes back, %d are there", offset, to)
			}
			repeat(out, to, offset, length)
		}
		to += length
	}
	if to != int(size) {
		return broken(at+len(src), "snappy: %d bytes decoded, %d declared", to, size)
	}
	s.out = s.out[:start+to]
	return nil
}

// atOnce is what is copied in one go where there is room: most elements are no longer, and to call
// copy for them takes longer than to copy too much.
const atOnce = 16

// move copies bytes of one slice into another.
func move(out []byte, to int, src []byte, from, n int) {
	if n <= atOnce && to+atOnce <= len(out) && from+atOnce <= len(src) {
		*(*[atOnce]byte)(out[to:]) = *(*[atOnce]byte)(src[from:])
		return
	}
	copy(out[to:to+n], src[from:])
}

// repeat copies what stands some bytes back; it may overlap what it writes. All that was written
// since is repeated too, so that a run of one byte takes few rounds.
func repeat(out []byte, to, back, n int) {
	from := to - back
	if back >= n {
		move(out, to, out, from, n)
		return
	}
	for n > 0 {
		part := copy(out[to:to+min(n, to-from)], out[from:])
		to, n = to+part, n-part
	}
}

// snappyElement reads the tag of a literal (offset 0) or a copy. A copy from offset 0 comes back
// as -1. used is 0 if the tag is cut.
func snappyElement(p []byte) (length, offset, used int) {
	kind, top := p[0]&3, int(p[0]>>2)
	need := [4]int{1, 2, 3, 5}[kind]
	if kind == 0 && top >= 60 {
		need += top - 59
	}
	if len(p) < need {
		return 0, 0, 0
	}
	switch kind {
	case 0:
		if length = top; top >= 60 {
			length = 0
			for j := need - 1; j > 0; j-- {
				length = length<<8 | int(p[j])
			}
		}
		return length + 1, 0, need
	case 1:
		length, offset = 4+top&7, int(p[0]&0xe0)<<3|int(p[1])
	case 2:
		length, offset = 1+top, int(binary.LittleEndian.Uint16(p[1:]))
	case 3:
		length, offset = 1+top, int(binary.LittleEndian.Uint32(p[1:]))
	}
	if offset == 0 {
		offset = -1
	}
	return length, offset, need
}
