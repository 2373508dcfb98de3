package compare

import (
	"crypto/sha256"
	"fmt"
	"strconv"
)

// keyTail is how much of a long key's end is shown. Structured keys often differ only there.
const keyTail = 40

// KeyText quotes a key. One of more than ValueMax bytes loses its middle, and gains its length and
// the beginning of its SHA-256, so that different keys never look alike.
func KeyText(key []byte) string {
	if len(key) <= ValueMax {
		return strconv.Quote(string(key))
	}
	sum := sha256.Sum256(key)
	return fmt.Sprintf("%q…%q (%d bytes, sha256 %x)", key[:ValueMax-keyTail],
		key[len(key)-keyTail:], len(key), sum[:8])
}
