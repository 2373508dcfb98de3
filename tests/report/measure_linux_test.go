//go:build full

package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The worker counts until its own clock shows 20 ticks of user time, and nobody waits for it.
func TestMeasureCountsOrphans(t *testing.T) {
	const script = `(sh -c '
		until read -r stat </proc/$$/stat && set -- $stat && [ "${14}" -ge 20 ]; do :; done
	' &) | cat; exit 3`
	status, cpu, err := measure([]string{"sh", "-c", script})
	require.NoError(t, err)
	require.Equal(t, 3, status)
	require.GreaterOrEqual(t, cpu, 200*time.Millisecond)

	_, _, err = measure([]string{filepath.Join(t.TempDir(), "missing")})
	require.ErrorIs(t, err, os.ErrNotExist)
}
