package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRunPrintsSteps(t *testing.T) {
	file := filepath.Join(t.TempDir(), "commands")
	require.NoError(t, os.WriteFile(file,
		[]byte("cluster\ntopic t\nproducer p\nproduce p t records=(k=v)\n"), 0o644))
	const accident = "#lesson=machine-acks&v=11&moves=1s_slow~b2_1s_slow~b3_2s_off~b1_12s"
	for want, args := range map[string][]string{
		`233 \+ batch 79 > segment.bytes 260`: {"segments", "-until", "new-file"},
		"Брокер 1 дописывает k=v":             {file, "-lang", "ru"},

		"(?s)appends alice=#4 at.*gets its OK.*goes down.*loses alice=#4": {"-link", accident},
	} {
		status, out, errs := runWith(append([]string{"run", "-steps"}, args...)...)
		require.Zero(t, status, errs)
		assert.Regexp(t, want, out)
	}
	status, _, errs := runWith("run", "-steps", "-json", "-link", accident)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, errs, "cannot be combined")
}
