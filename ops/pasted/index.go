package pasted

import (
	"slices"
	"strings"
)

// The index hashes gramSize bytes at every stride-th position of a line. Each literal is entered
// at stride consecutive positions, so one of them is always sampled.
const (
	gramSize   = 8
	stride     = 3
	hashBits   = 19
	minLiteral = gramSize + stride - 1
)

// literalIndex finds the few patterns that can match a line, in one pass over it.
type literalIndex struct {
	// filter has a bit per hash. It is finer than slots, so few positions reach a bucket.
	filter  [1 << hashBits / 64]uint64
	slots   [1 << 16]uint16 // by the low bits of a hash: an index into buckets plus one, or 0
	buckets [][]anchor
}

// anchor is the longest literal of a pattern, and where the hashed bytes start in it.
type anchor struct {
	literal    string
	offset, id int
}

func hashGram(s string) uint32 {
	_ = s[gramSize-1]
	word := uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
		uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56
	return uint32(word * 0x9E3779B97F4A7C15 >> (64 - hashBits))
}

func (x *literalIndex) add(id int, pattern string) {
	literal := longestLiteral(pattern)
	if len(literal) < minLiteral {
		panic("pattern too short to index: " + pattern)
	}
	start := distinctiveStart(literal)
	for offset := start; offset < start+stride; offset++ {
		hash := hashGram(literal[offset:])
		x.filter[hash/64] |= 1 << (hash % 64)
		slot := &x.slots[uint16(hash)]
		if *slot == 0 {
			x.buckets = append(x.buckets, nil)
			*slot = uint16(len(x.buckets))
		}
		x.buckets[*slot-1] = append(x.buckets[*slot-1], anchor{literal, offset, id})
	}
}

// commonText has what most lines of a Kafka log contain.
const commonText = "(org.apache.kafka.server.log.remote.storage.internals.connect.runtime." +
	"common.errors.clients.consumer. for partition the PartitionLeaderEpoch __consumer_offsets " +
	"[Producer clientId=producer state [Consumer QuorumController controller metadata " +
	"GroupCoordinator coordinator Exception: Transaction transaction RemoteLogManager " +
	"ReplicaFetcher MirrorSourceConnector snapshot segment at offset Failed to Error while 00000000"

// distinctiveStart chooses the part of a literal to hash, avoiding commonText if it can.
func distinctiveStart(literal string) int {
	start := 0
	for at := 0; at+gramSize <= len(literal); at++ {
		if strings.Contains(commonText, literal[at:at+gramSize]) {
			start = at + 1
		} else if at-start == stride-1 {
			return start
		}
	}
	return 0
}

func longestLiteral(pattern string) (longest string) {
	pattern = strings.ReplaceAll(pattern, conjunction, "*")
	for piece := range strings.FieldsFuncSeq(pattern, func(r rune) bool {
		return r == '*' || r == '}'
	}) {
		if literal, _, _ := strings.Cut(piece, "{"); len(literal) > len(longest) {
			longest = literal
		}
	}
	return longest
}

// candidates appends the ids of the patterns whose literal is in the line, in ascending order.
func (x *literalIndex) candidates(ids []int, line string) []int {
	for at := 0; at+gramSize <= len(line); at += stride {
		hash := hashGram(line[at : at+gramSize])
		if x.filter[hash/64]&(1<<(hash%64)) == 0 {
			continue
		}
		for _, a := range x.buckets[x.slots[uint16(hash)]-1] {
			if at >= a.offset && strings.HasPrefix(line[at-a.offset:], a.literal) &&
				!slices.Contains(ids, a.id) {
				ids = append(ids, a.id)
			}
		}
	}
	slices.Sort(ids)
	return ids
}
