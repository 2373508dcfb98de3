//go:build full

package browser

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// releaseDir holds the unpacked archive and the installed programs. TestMain removes it.
var releaseDir string

const archiveName = "highwater-1.0-" + runtime.GOOS + "-" + runtime.GOARCH

// buildRelease packs and installs from a copy of the working tree, then deletes the copy.
var buildRelease = sync.OnceValue(func() (err error) {
	releaseDir, err = os.MkdirTemp("", "highwater-release-")
	if err != nil {
		return err
	}
	clone := filepath.Join(releaseDir, "clone")
	if err := copyWorkingTree(clone); err != nil {
		return err
	}
	for _, args := range [][]string{
		{"go", "run", "-trimpath", "./cmd/release", "-version", "1.0", "-install", "../bin",
			"-o", "dist", "-only", runtime.GOOS + "/" + runtime.GOARCH},
		{"tar", "-xzf", "dist/" + archiveName + ".tar.gz", "-C", ".."},
	} {
		cmd := child.Command(args[0], args[1:]...)
		cmd.Dir, cmd.Env = clone, append(os.Environ(), "CGO_ENABLED=0")
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%v: %w\n%s", args, err, out)
		}
	}
	return os.RemoveAll(clone)
})

func copyWorkingTree(to string) error {
	list, err := child.Command("git", "-C", "../..", "ls-files", "--cached", "--others",
		"--exclude-standard", ":!tests").Output()
	for name := range strings.FieldsSeq(string(list)) {
		body, err := os.ReadFile(filepath.Join("../..", name))
		if errors.Is(err, fs.ErrNotExist) {
			continue // deleted, but not committed yet
		}
		path := filepath.Join(to, name)
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755),
			os.WriteFile(path, body, 0o644)); err != nil {
			return err
		}
	}
	return err
}

// workspace is an empty directory on a machine that has the programs but no Go.
type workspace struct {
	t             testing.TB
	dir, programs string
}

func newWorkspace(t testing.TB) workspace {
	t.Helper()
	require.NoError(t, buildRelease())
	return workspace{t, t.TempDir(), filepath.Join(releaseDir, archiveName)}
}

func (w workspace) path(name string) string { return filepath.Join(w.dir, name) }

func (w workspace) write(name, text string) {
	require.NoError(w.t, os.WriteFile(w.path(name), []byte(text), 0o644))
}

func (w workspace) command(line string) *exec.Cmd {
	args := strings.Fields(line)
	cmd := child.CommandContext(w.t.Context(), filepath.Join(w.programs, args[0]), args[1:]...)
	cmd.Dir, cmd.Env = w.dir, append(os.Environ(), "PATH=", "XDG_CONFIG_HOME="+w.dir)
	return cmd
}

func (w workspace) run(line string) string {
	w.t.Helper()
	out, err := w.command(line).CombinedOutput()
	require.NoError(w.t, err, "%s: %s", line, out)
	return string(out)
}

// preview runs a serve command until the test ends, and returns the address of the preview.
func (w workspace) preview(line string) string {
	w.t.Helper()
	cmd := w.command(line + " -addr 127.0.0.1:0")
	out, err := cmd.StdoutPipe()
	require.NoError(w.t, err)
	require.NoError(w.t, cmd.Start())
	w.t.Cleanup(func() { _ = cmd.Wait() }) // the test's context has killed it
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if text := lines.Text(); strings.HasPrefix(text, "Preview") {
			return text[strings.Index(text, "http"):]
		}
	}
	require.Fail(w.t, "no preview address", line)
	return ""
}

func TestArchiveAndCloneInstallTheSamePrograms(t *testing.T) {
	w := newWorkspace(t)
	read := func(dir, name string) []byte {
		body, err := os.ReadFile(filepath.Join(releaseDir, dir, name))
		require.NoError(t, err)
		return body
	}
	for _, name := range []string{"highwater", "highwater-desktop"} {
		assert.True(t, bytes.Equal(read(archiveName, name), read("bin", name)), name)
	}
	for _, name := range []string{"README.md", "docs/reference/lesson-reference.md", "highwater.1",
		"docs/reference/cli.md"} {
		assert.NotEmpty(t, read(archiveName, name))
	}
	w.programs = filepath.Join(releaseDir, "bin")
	assert.Contains(t, w.run("highwater version"), "highwater 1.0 ")
	notices := w.run("highwater version -notices")
	assert.Equal(t, string(read(archiveName, "THIRD-PARTY-NOTICES.txt")), notices)
	for _, work := range []string{"ebiten/v2@", "klauspost/compress@", "x/text@", "OFL-Inter"} {
		assert.True(t, strings.Contains(notices, work), work)
	}
	w.run("highwater site reorder -o public")
	assert.FileExists(t, w.path("public/ru/reorder/final-order.svg"))
}
