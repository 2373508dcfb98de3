package site

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAKeptModuleIsUsedOnlyIfItHasTheSameBytes(t *testing.T) {
	for _, variable := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(variable, t.TempDir())
	}
	cache, err := os.UserCacheDir()
	require.NoError(t, err)
	file := filepath.Join(cache, "highwater", "modules", "a.wasm.gz")
	pack := func(text string) []byte {
		packed, err := gzipKept("a.wasm", []byte(wasmHeader+text))
		require.NoError(t, err)
		unpacked, err := gunzip(packed)
		require.NoError(t, err)
		assert.Equal(t, wasmHeader+text, string(unpacked))
		return packed
	}
	pack("old")
	kept := pack("new")

	const timeInHeader = 4
	kept[timeInHeader]++
	require.NoError(t, os.WriteFile(file, kept, 0o644))
	assert.Equal(t, kept, pack("new"), "it is not compressed again")

	require.NoError(t, os.WriteFile(file, kept[:len(kept)/2], 0o644))
	pack("new")
}
