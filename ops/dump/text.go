package dump

import (
	"strings"
	"unicode/utf8"
)

// text reads bytes as Java's new String(bytes, UTF_8) does: each beginning of a character that
// breaks off, and each byte that begins none, becomes one U+FFFD.
func text(p []byte) string {
	if utf8.Valid(p) {
		return string(p)
	}
	var b strings.Builder
	for len(p) > 0 {
		r, n := utf8.DecodeRune(p)
		if r == utf8.RuneError && n == 1 {
			n = broken(p)
		}
		b.WriteRune(r)
		p = p[n:]
	}
	return b.String()
}

// pieceEnd returns a length of about size at which p can be cut without splitting a character.
func pieceEnd(p []byte, size int) int {
	end := min(size, len(p))
	for end < min(size+utf8.UTFMax-1, len(p)) && !utf8.RuneStart(p[end]) {
		end++
	}
	return end
}

// broken is how many bytes at the beginning of p could begin a character that does not go on.
func broken(p []byte) int {
	follows := func(i int, low, high byte) bool { return len(p) > i && low <= p[i] && p[i] <= high }
	low, high := byte(0x80), byte(0xbf) // what may stand second
	switch {
	case p[0] < 0xe0 || p[0] > 0xf4:
		return 1
	case p[0] == 0xe0:
		low = 0xa0
	case p[0] == 0xf0:
		low = 0x90
	case p[0] == 0xf4:
		high = 0x8f
	}
	switch {
	case !follows(1, low, high):
		return 1
	case !follows(2, 0x80, 0xbf):
		return 2
	}
	return 3 // of four, or half of a surrogate pair, which Java takes as one
}
