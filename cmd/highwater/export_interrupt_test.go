package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/savedir"
)

func TestExportAndCleanWorkAfterAnInterruptedRun(t *testing.T) {
	interrupted := func() (dir, staging string) {
		dir = filepath.Join(t.TempDir(), "out")
		staging, err := savedir.Begin(dir)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(staging, hwCheckpoint), nil, 0o644))
		return dir, staging
	}
	logs, staging := interrupted()
	status, _, errs := runWith("export", "segments", "-o", logs)
	require.Equal(t, exitOK, status, errs)
	assert.NoDirExists(t, staging)
	assert.FileExists(t, filepath.Join(logs, hwCheckpoint))
	partitions, err := filepath.Glob(filepath.Join(logs, "*-0"))
	require.NoError(t, err)
	require.Len(t, partitions, 1)

	cleaned, staging := interrupted()
	status, _, errs = runWith("clean", partitions[0], "-set", "cleanup.policy=compact",
		"-o", cleaned)
	require.Equal(t, exitOK, status, errs)
	assert.NoDirExists(t, staging)
	assert.FileExists(t, filepath.Join(cleaned, "partition.metadata"))
}
