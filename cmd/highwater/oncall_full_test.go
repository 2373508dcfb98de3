//go:build full

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// setUp makes the situation: its lines in a file of this name, and broker 1 as they leave it in the
// folder kafka.
func (s *story) setUp(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	bin, err := filepath.Abs(os.Args[0])
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(filepath.Join(dir, "bin"), 0o755))
	require.NoError(t, os.Symlink(bin, filepath.Join(dir, "bin", "highwater")))
	lines, then, _ := strings.Cut(s.made, "\n-- and then\n")
	put(t, dir, "situation", []byte(lines))
	out, ok := shell(t, dir, "set -e\nhighwater export situation -o kafka\n"+then)
	require.True(t, ok, out)
	return dir
}

// shell gives a command to a shell in which highwater is this program.
func shell(t *testing.T, dir, command string) (out string, ok bool) {
	t.Helper()
	c := child.Command("sh", "-c", command)
	c.Dir = dir
	c.Env = append(os.Environ(), "PATH="+filepath.Join(dir, "bin")+":"+os.Getenv("PATH"))
	text, err := c.CombinedOutput()
	return string(text), err == nil
}

// tell gives the middle part with what its commands print now.
func (s *story) tell(t *testing.T) string {
	t.Helper()
	dir := s.setUp(t)
	var b strings.Builder
	for _, line := range strings.Split(s.told, "\n") {
		if command, ok := strings.CutPrefix(line, "$ "); ok {
			out, _ := shell(t, dir, command)
			b.WriteString(line + "\n" + strings.TrimRight(out, "\n") + "\n\n")
		}
	}
	return b.String()
}

// TestOnCall: every story of docs/on-call prints what stands in it.
func TestOnCall(t *testing.T) {
	paths, err := filepath.Glob(filepath.Join(onCall, "*.txt"))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		s := readStory(t, path)
		t.Run(s.name, func(t *testing.T) {
			told := s.tell(t)
			if *rewrite {
				text := s.head + "\n\n" + told + "-- situation\n" + s.made
				require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
				return
			}
			require.Equal(t, s.told, told)
		})
	}
}
