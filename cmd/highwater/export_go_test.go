//go:build full

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestExportedTestsRun: moments of lessons as Go tests compile, pass, and fail for another history.
func TestExportedTestsRun(t *testing.T) {
	clone, err := filepath.Abs("../..")
	require.NoError(t, err)
	t.Chdir(t.TempDir()) // another module, set up as the exported file says
	for _, command := range []string{"go mod init example.org/shop", linkClone} {
		args := strings.Fields(command)[1:]
		args[len(args)-1] = strings.Replace(args[len(args)-1], "PATH/TO/highwater", clone, 1)
		out, err := exec.Command("go", args...).CombinedOutput()
		require.NoError(t, err, string(out))
	}
	const dir = "."
	for i, args := range [][]string{{"compaction"}, {"stuck-lso", "-at", "still"},
		{"idempotence", "-at", "7"}, {"policies", "-variant", "both"}} {
		file := filepath.Join(dir, string(rune('a'+i))+"_test.go")
		status, text := highwater(append([]string{"export", "-as", "test", "-o", file}, args...)...)
		require.Equal(t, exitOK, status, text)
		status, text = highwater("export", args[0], "-as", "test", "-o", file)
		require.Equal(t, exitUsage, status, text)
		require.Contains(t, text, "already exists")
	}
	out, err := exec.Command("go", "test", "-v", "./"+dir).CombinedOutput()
	require.NoError(t, err, string(out))
	require.Equal(t, 4, strings.Count(string(out), "--- PASS"), string(out))

	file := filepath.Join(dir, "a_test.go")
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	changed := strings.Replace(string(text), " leo=", " leo=1", 1)
	require.NoError(t, os.WriteFile(file, []byte(changed), 0o600))
	out, err = exec.Command("go", "test", "./"+dir).CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), ".leo is ")
}
