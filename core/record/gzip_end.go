package record

import (
	"math/bits"
	"slices"
)

// gzipTrailerSize covers the CRC-32 and the length at the end of a gzip member.
const gzipTrailerSize = 8

// endWithStoredBlock turns the empty fixed-Huffman block that ends a member from our encoder into
// an empty stored block. Earlier releases ended members that way, and the sizes of small batches
// stand in lesson files and decide where the segments of a shared history roll.
func endWithStoredBlock(member []byte) []byte {
	trailer := len(member) - gzipTrailerSize
	// The block is the bits 1 (final), 1 0 (fixed), then zeros. Stored is 1, 0 0 (RFC 1951, 3.2.3).
	last := trailer - 1
	for member[last] == 0 {
		last--
	}
	typeBit := bits.Len8(member[last]) - 1
	member[last] &^= 1 << typeBit
	headerEnd := last + 1 + (typeBit+1)/8
	return slices.Replace(member, headerEnd, trailer, 0x00, 0x00, 0xff, 0xff)
}
