package key

import (
	"encoding/binary"
	"hash/crc32"
	"math"
	"math/bits"
)

// Key takes in a state, number after number in an order that its owner fixes, and gives a Sum that
// is equal for states that can behave alike. Two kinds of numbers are not taken as they are: times
// count from now, so that it does not matter when something happens, and names that are only
// counted up (ids) are numbered anew in the order in which they appear, so that it does not matter
// how many there have been.
//
// Begin makes it ready, also for the next state: a Key that is used again allocates nothing.
type Key struct {
	lo, hi uint64
	// now is the moment of the state in microseconds, ms in milliseconds.
	now, ms int64
	ids     ids
	// part is what is being read to be kept; named ends with the ids in it.
	part  *Kept
	named []name
}

// Sum is the number of a state: 128 bits, so that among 10¹² states two different ones are taken
// for the same with a probability of 10⁻¹⁵. It can be the key of a map.
type Sum struct{ Hi, Lo uint64 }

// Odd numbers without a pattern (the fractions of the square roots of 2, 3, 5 and 7).
const (
	prime1 = 0x6a09e667f3bcc909
	prime2 = 0xbb67ae8584caa73b
	prime3 = 0x3c6ef372fe94f82b
	prime4 = 0xa54ff53a5f1d36f1
)

// fixed marks a time that is no moment, so that it differs from every time that counts from now.
const fixed = 0x2545f4914f6cdd1d

// Begin starts a state at a moment in microseconds. Times are held in milliseconds in places, so
// states count as shifted against each other by whole milliseconds only.
func (k *Key) Begin(now int64) {
	k.lo, k.hi, k.now, k.ms = prime3, prime4, now, now/1000
	k.ids.reset()
	k.Int(now - k.ms*1000)
}

// Int takes a number.
func (k *Key) Int(n int64) {
	hi, lo := bits.Mul64(k.lo^uint64(n), prime1)
	k.lo = hi ^ lo
	k.hi = (bits.RotateLeft64(k.hi, 27) ^ uint64(n)) * prime2
}

// Two takes two numbers in the time of one.
func (k *Key) Two(a, b int64) {
	hi, lo := bits.Mul64(k.lo^uint64(a), prime4^uint64(b))
	k.lo = hi ^ lo
	k.hi = (bits.RotateLeft64(k.hi^uint64(a)*prime3, 31) + uint64(b)) * prime2
}

// Bool takes a truth value.
func (k *Key) Bool(b bool) { k.Int(Flag(b)) }

// Ints takes a list of numbers, and its length.
func (k *Key) Ints[T ~int32 | ~int64](list []T) {
	k.Int(int64(len(list)))
	for _, n := range list {
		k.Int(int64(n))
	}
}

// Flag is 1 for true: truth values that are taken together fit into one number.
func Flag(b bool) int64 {
	if b {
		return 1
	}
	return 0
}

// Time takes a moment in microseconds. What is not above 0, and the latest of all, stand for no
// moment and are taken as they are.
func (k *Key) Time(us int64) { k.Int(k.moment(us, micros)) }

// Millis takes a moment in milliseconds, as brokers and records hold it.
func (k *Key) Millis(ms int64) { k.Int(k.moment(ms, millis)) }

// Times takes two moments in microseconds.
func (k *Key) Times(a, b int64) { k.Two(k.moment(a, micros), k.moment(b, micros)) }

// TwoMillis takes two moments in milliseconds.
func (k *Key) TwoMillis(a, b int64) { k.Two(k.moment(a, millis), k.moment(b, millis)) }

func (k *Key) moment(t, unit int64) int64 {
	switch {
	case t <= 0 || t == math.MaxInt64:
		return t ^ fixed
	case k.part != nil:
		return k.part.from(t, unit)
	case unit == micros:
		return t - k.now
	}
	return t - k.ms
}

// The units that moments are held in, in microseconds.
const micros, millis int64 = 1, 1000

// Text takes a text.
func (k *Key) Text(s string) {
	k.Int(int64(len(s)))
	for len(s) >= 8 {
		k.Int(int64(s[0]) | int64(s[1])<<8 | int64(s[2])<<16 | int64(s[3])<<24 |
			int64(s[4])<<32 | int64(s[5])<<40 | int64(s[6])<<48 | int64(s[7])<<56)
		s = s[8:]
	}
	if len(s) > 0 {
		var n int64
		for i := range len(s) {
			n = n<<8 | int64(s[i])
		}
		k.Int(n)
	}
}

// short is how many bytes are taken word by word; of longer ones the CRC-32C is taken.
const short = 64

// Bytes takes bytes. None at all differ from an empty run of them.
func (k *Key) Bytes(p []byte) {
	if p == nil {
		k.Int(-1)
		return
	}
	k.Int(int64(len(p)))
	if len(p) > short {
		k.Int(int64(crc32.Checksum(p, castagnoli)))
		return
	}
	for len(p) >= 8 {
		k.Int(int64(binary.LittleEndian.Uint64(p)))
		p = p[8:]
	}
	if len(p) > 0 {
		var n int64
		for _, b := range p {
			n = n<<8 | int64(b)
		}
		k.Int(n)
	}
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// ID takes a name that is only counted up. What is not above 0 names nothing and is taken as it is.
func (k *Key) ID(s Space, id int64) {
	if id <= 0 {
		k.Int(id)
		return
	}
	if k.part != nil {
		k.named = append(k.named, name{s, id})
		k.Int(int64(s) ^ fixed) // it has its place among the numbers
		return
	}
	k.Int(k.ids.number(s, id))
}

// Sum is the key of what was taken since Begin.
func (k *Key) Sum() Sum {
	return Sum{Hi: stir(k.hi ^ bits.RotateLeft64(k.lo, 32)), Lo: stir(k.lo + k.hi*prime4)}
}

// stir lets every bit depend on every other one (the finish of MurmurHash3).
func stir(x uint64) uint64 {
	x ^= x >> 33
	x *= 0xff51afd7ed558ccd
	x ^= x >> 33
	x *= 0xc4ceb9fe1a85ec53
	return x ^ x>>33
}

// Now is the moment of the state in microseconds.
func (k *Key) Now() int64 { return k.now }
