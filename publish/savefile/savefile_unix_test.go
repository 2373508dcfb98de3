//go:build unix

package savefile

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"syscall"
	"testing"

	"github.com/moby/sys/atomicwriter"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/fulldisk"
)

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(text)
}

func entries(t *testing.T) []string {
	t.Helper()
	names, err := fs.Glob(os.DirFS("."), "*")
	require.NoError(t, err)
	return names
}

func permissions(t *testing.T, name string) fs.FileMode {
	t.Helper()
	info, err := os.Stat(name)
	require.NoError(t, err)
	return info.Mode().Perm()
}

func TestAFailedWriteLeavesTheOldFileAndNothingElse(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, Write("a.png", []byte("old"), 0o666))
	fulldisk.During(t, func() {
		assert.EqualError(t, Write("a.png", fulldisk.TooMuch(), 0o666),
			"write a.png: file too large")
		assert.Error(t, Write("b.png", fulldisk.TooMuch(), 0o666))
	})
	assert.Equal(t, "old", read(t, "a.png"))
	assert.Equal(t, []string{"a.png"}, entries(t))

	require.NoError(t, Write("a.png", nil, 0o666))
	assert.Empty(t, read(t, "a.png"))
}

func TestPermissionsAreThoseOfAPlainWrite(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("plain", nil, 0o666))
	require.NoError(t, Write("saved", nil, 0o666))
	assert.Equal(t, permissions(t, "plain"), permissions(t, "saved"))

	require.NoError(t, os.Chmod("saved", 0o660))
	require.NoError(t, Write("saved", []byte("new"), 0o666))
	assert.Equal(t, fs.FileMode(0o660), permissions(t, "saved"))

	require.NoError(t, os.Chmod("plain", 0o444))
	require.NoError(t, os.Chmod("saved", 0o444))
	isRefused := os.WriteFile("plain", nil, 0o666) != nil // root may write it
	assert.Equal(t, isRefused, Write("saved", nil, 0o666) != nil)
}

func TestLinksStayAndTheirFileIsWritten(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("real/deep", 0o755))
	require.NoError(t, os.Symlink("real/deep", "short"))
	require.NoError(t, os.Symlink("../file", "real/deep/second"))
	require.NoError(t, os.Symlink("short/second", "first"))
	for _, text := range []string{"the file is not there yet", "now it is"} {
		require.NoError(t, Write("first", []byte(text), 0o666))
		assert.Equal(t, text, read(t, "real/file"))
	}

	require.NoError(t, os.Symlink("loop", "loop"))
	assert.ErrorIs(t, Write("loop", nil, 0o666), syscall.ELOOP)
}

func TestAPipeIsWrittenTo(t *testing.T) {
	from, to, err := os.Pipe()
	require.NoError(t, err)
	defer from.Close()
	name := fmt.Sprint("/dev/fd/", to.Fd())
	require.NoError(t, Check(name))
	require.NoError(t, Write(name, []byte("counts"), 0o666))
	require.NoError(t, to.Close())
	text, err := io.ReadAll(from)
	require.NoError(t, err)
	assert.Equal(t, "counts", string(text))
}

func TestOutputThatTheShellSendsToAFileStaysInOrder(t *testing.T) {
	t.Chdir(t.TempDir())
	log, err := os.Create("log")
	require.NoError(t, err)
	defer log.Close()
	defer func(stdout *os.File) { os.Stdout = stdout }(os.Stdout)
	os.Stdout = log
	require.NoError(t, os.Symlink(fmt.Sprint("/dev/fd/", log.Fd()), "stdout"))

	fmt.Print("one ")
	require.NoError(t, Write("stdout", []byte("two "), 0o666))
	fmt.Print("three")
	assert.Equal(t, "one two three", read(t, "log"))
}

func TestCheckNamesTheObstacleAndChangesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, Write("old.csv", []byte("old"), 0o666))
	assert.NoError(t, Check("old.csv"))
	assert.NoError(t, Check("new.csv"))
	assert.EqualError(t, Check("none/a.csv"), "write none/a.csv: no such file or directory")
	assert.EqualError(t, Check("."), "write .: is a directory")
	assert.Equal(t, []string{"old.csv"}, entries(t))
	assert.Equal(t, "old", read(t, "old.csv"))
}

func TestWhatAKilledWriteLeavesIsRecognised(t *testing.T) {
	t.Chdir(t.TempDir())
	unfinished, err := atomicwriter.New("list.txt", 0o644)
	require.NoError(t, err)
	defer unfinished.Close()
	assert.True(t, IsLeftover(entries(t)[0], "list.txt"))
	assert.False(t, IsLeftover("list.txt", "list.txt"))
}
