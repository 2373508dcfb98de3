package inspector_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPartitionOfOneSegmentOpensWithTheDamageOfItsOtherFiles(t *testing.T) {
	const sound = "No corruption found"
	plain := filepath.Join(segments, "plain-0")
	require.Contains(t, open(t, plain, "en", "light").Frame(1200, 800).Say, sound)

	for pattern, named := range map[string]string{"*.snapshot": "snapshot",
		"leader-epoch-checkpoint": "leader-epoch-checkpoint"} {
		dir := filepath.Join(t.TempDir(), "orders-0")
		require.NoError(t, os.CopyFS(dir, os.DirFS(plain)))
		files, err := filepath.Glob(filepath.Join(dir, pattern))
		require.NoError(t, err)
		require.NotEmpty(t, files)
		data, err := os.ReadFile(files[0])
		require.NoError(t, err)
		data[len(data)-1] ^= 0x55
		require.NoError(t, os.WriteFile(files[0], data, 0o666))

		said := open(t, dir, "en", "light").Frame(1200, 800).Say
		assert.Contains(t, said, named)
		assert.NotContains(t, said, sound)
	}
}
