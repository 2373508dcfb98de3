//go:build full

package site

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// TestSlimRunsAlike compiles a program that grows stacks, collects garbage, recovers and looks at
// its callers, and runs it as the linker wrote it and slim. Only the places in the source differ.
func TestSlimRunsAlike(t *testing.T) {
	place := theCheckout(t)
	dir := t.TempDir()
	whole := filepath.Join(dir, "whole.wasm")
	build := child.Command(place.tool, "build", "-trimpath", "-buildvcs=false", "-ldflags", "-s -w",
		"-o", whole, filepath.Join("testdata", "walk.go"))
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	said, err := build.CombinedOutput()
	require.NoError(t, err, string(said))
	program, err := os.ReadFile(whole)
	require.NoError(t, err)
	light, err := slim(program)
	require.NoError(t, err)
	thin := filepath.Join(dir, "thin.wasm")
	require.NoError(t, os.WriteFile(thin, light, 0o644))

	run := func(file string) string {
		node := child.Command("node", "--stack-size=8192",
			filepath.Join(place.goroot, "lib", "wasm", "wasm_exec_node.js"), file)
		out, err := node.CombinedOutput()
		require.NoError(t, err, string(out))
		return string(out)
	}
	before, after := run(whole), run(thin)
	require.Contains(t, before, "caller main.where true walk.go true\n")
	require.Contains(t, after, "caller main.where true ? false\n")
	rest := func(s string) string {
		_, r, _ := bytes.Cut([]byte(s), []byte("\n"))
		return string(r)
	}
	require.Equal(t, rest(before), rest(after))
	require.Contains(t, after, "frame main.deepest\n")
}
