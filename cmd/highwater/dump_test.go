package main

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestDump: a directory gives its files in order, as the tool does that is given their names.
func TestDump(t *testing.T) {
	want, err := os.ReadFile("../../ops/dump/testdata/dump.txt")
	require.NoError(t, err)
	t.Chdir(segmentSamples)
	status, out, errs := runWith("dump", "headers-0/", "transactional-0")
	require.Equal(t, exitOK, status, errs)
	require.Equal(t, string(want), out)

	status, out, errs = runWith("dump", "damaged/zero-tail-0/00000000000000000040.log")
	require.Equal(t, exitFailed, status)
	require.Contains(t, errs, "CorruptRecordException")
	require.Equal(t, 1, strings.Count(out, "Dumping"), "the files beside it are not asked for")
	for _, bad := range [][]string{{}, {"nope-0"}, {"headers-0/leader-epoch-checkpoint"}} {
		status, _, errs = runWith(append([]string{"dump"}, bad...)...)
		require.Equal(t, exitUsage, status, errs)
	}

	var b strings.Builder
	_, err = visible{&b}.Write([]byte("key: \x1b[31m\nнорм\n"))
	require.NoError(t, err)
	require.NotContains(t, b.String(), "\x1b")
	require.Contains(t, b.String(), "\nнорм\n")
}
