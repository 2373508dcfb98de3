package compare_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/compare"
)

func TestDifferentKeysNeverPrintAlike(t *testing.T) {
	require.Equal(t, `"a\xff"`, compare.KeyText([]byte("a\xff")))
	require.Regexp(t, `^"k{60}"…"k{40}" \(101 bytes, sha256 [0-9a-f]{16}\)$`,
		compare.KeyText([]byte(strings.Repeat("k", 101))))
	seen := map[string]bool{}
	for _, key := range randomKeys {
		seen[compare.KeyText([]byte(key))] = true
	}
	require.Len(t, seen, len(randomKeys))
}
