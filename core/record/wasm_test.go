//go:build full && !js

package record_test

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// TestWASM runs the vectors and the list of codec bytes under js/wasm.
func TestWASM(t *testing.T) {
	goroot, err := child.Command("go", "env", "GOROOT").Output()
	require.NoError(t, err)
	runner := filepath.Join(strings.TrimSpace(string(goroot)), "lib", "wasm", "go_js_wasm_exec")
	cmd := child.Command("go", "test", "-count=1", "-exec", runner, "-v",
		"-run", "^(TestSameBytesInEveryWorld|TestWrittenLikeKafka|TestCompressedVectors)$", ".")
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "GOMAXPROCS=1")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Equal(t, 3, strings.Count(string(out), "--- PASS"), string(out))
	require.NotEqual(t, "wasm", runtime.GOARCH)
}
