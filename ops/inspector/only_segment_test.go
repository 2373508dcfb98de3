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

func TestAHarmlessNoteStandsBesideTheVerdict(t *testing.T) {
	said := open(t, filepath.Join(segments, "headers-0"), "en", "light").Frame(1200, 800).Say
	assert.Contains(t, said, "No corruption found")
	assert.Contains(t, said, "never reaches zero lag")
}

func TestOnlyTheLastSegmentCanEndInAnUnfinishedWrite(t *testing.T) {
	const unfinished, damaged = "still in progress|preallocate", "A closed segment is damaged"
	say := func(dir string) string { return open(t, dir, "en", "light").Frame(1200, 800).Say }
	zeroed := filepath.Join(t.TempDir(), "orders-0")
	require.NoError(t, os.CopyFS(zeroed, os.DirFS(filepath.Join(segments, "multi-segment-0"))))
	require.NoError(t, os.Truncate(filepath.Join(zeroed, "00000000000000000000.log"), 1<<20))
	for _, dir := range []string{zeroed, filepath.Join(segments, "damaged", "garbage-file-0"),
		filepath.Join(segments, "damaged", "huge-length-0")} {
		assert.Contains(t, say(dir), damaged, dir)
		assert.NotRegexp(t, unfinished, say(dir), dir)
	}
	for _, name := range []string{"truncated-tail-0", "zero-tail-0"} {
		assert.Regexp(t, unfinished, say(filepath.Join(segments, "damaged", name)), name)
	}
}
