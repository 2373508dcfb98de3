//go:build full

package tests

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/publish/site"
	"highwater/tests/parity"
	"highwater/tests/support/child"
)

// TestNativeEqualsWASM: the program in the browser computes what the one in the window computes —
// every step, every file on a simulated disk, what every codec writes, words and pixels. It is
// compiled as the site compiles it.
func TestNativeEqualsWASM(t *testing.T) {
	t.Parallel()
	wasm := filepath.Join(t.TempDir(), "parity.wasm")
	build := child.Command("go", slices.Concat([]string{"build", "-o", wasm}, site.BuildFlags(),
		[]string{"./parity/run"})...)
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	out, err := build.CombinedOutput()
	require.NoError(t, err, string(out))

	node := child.Command("node", "--stack-size=8192",
		filepath.Join(goroot, "lib", "wasm", "wasm_exec_node.js"), wasm, root)
	var there, complaint bytes.Buffer
	node.Stdout, node.Stderr = &there, &complaint
	require.NoError(t, node.Run(), complaint.String())
	var here bytes.Buffer
	require.NoError(t, parity.Print(&here, root))
	agree(t, lines(here.String()), lines(there.String()))
}

// agree compares two lists line by line and names the first differences.
func agree(t *testing.T, here, there []string) {
	t.Helper()
	require.Greater(t, len(here), 1000, "nearly nothing was compared")
	differences := 0
	for i := range max(len(here), len(there)) {
		a, b := "(nothing)", "(nothing)"
		if i < len(here) {
			a = here[i]
		}
		if i < len(there) {
			b = there[i]
		}
		if a != b && differences < 5 {
			differences++
			t.Errorf("line %d\nnative %s\nwasm   %s", i+1, a, b)
		}
	}
}
