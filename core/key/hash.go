package key

// Hash mixes integers and texts into 64 bits; the zero value is ready. It is FNV-1a over words
// with a final avalanche, the same on every platform.
type Hash uint64

const (
	hashBasis = 14695981039346656037
	hashPrime = 1099511628211
)

// Int mixes in a number.
func (h *Hash) Int(n int64) {
	if *h == 0 {
		*h = hashBasis
	}
	x := uint64(*h) ^ uint64(n)
	x *= hashPrime
	x ^= x >> 32
	*h = Hash(x)
}

// Text mixes in a text.
func (h *Hash) Text(s string) {
	h.Int(int64(len(s)))
	for i := 0; i < len(s); i++ {
		h.Int(int64(s[i]))
	}
}
