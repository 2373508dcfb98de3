package savedir

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func stage(t *testing.T, dir, name string) {
	staging, err := Begin(dir)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(staging, name), nil, 0o644))
}

// stopWhileMoving leaves the file a in place, and the run unfinished.
func stopWhileMoving(t *testing.T, dir string) {
	stage(t, dir, "a")
	require.Error(t, Publish(dir, map[string]string{"a": "a", "b": "missing"}))
	require.FileExists(t, filepath.Join(dir, "a"))
}

func TestTheNextRunReplacesWhatAnInterruptedOneHasLeft(t *testing.T) {
	stopWhileWriting := func(t *testing.T, dir string) { stage(t, dir, "a") }
	for _, interrupt := range []func(*testing.T, string){stopWhileWriting, stopWhileMoving} {
		dir := filepath.Join(t.TempDir(), "out")
		interrupt(t, dir)
		require.NoError(t, Check(dir))
		stage(t, dir, "c.new")
		require.NoError(t, Publish(dir, map[string]string{"c": "c.new"}))
		found, err := filepath.Glob(filepath.Join(dir, "*"))
		require.NoError(t, err)
		assert.Equal(t, []string{filepath.Join(dir, "c")}, found)
		assert.ErrorContains(t, Check(dir), "is not empty", "a finished output is kept")
	}
}

func TestAUsersFileBesideTheLeftoversStopsTheRun(t *testing.T) {
	dir := t.TempDir()
	stopWhileMoving(t, dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "notes"), nil, 0o644))
	_, err := Begin(dir)
	assert.ErrorContains(t, err, "is not empty")
	assert.FileExists(t, filepath.Join(dir, "notes"))
	assert.FileExists(t, filepath.Join(dir, "a"))
}
