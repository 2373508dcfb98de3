package folder

import (
	"bufio"
	"io"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASecondRunWaitsAndThenReplacesTheFirstsFiles(t *testing.T) {
	dir := t.TempDir() + "/new"
	notes, log := io.Pipe()
	second := make(chan error)
	require.NoError(t, Locked(dir, io.Discard, func() error {
		go func() {
			second <- Locked(dir+"/", log, func() error {
				defer log.Close()
				return Write(io.Discard, own(t, dir, files{"b": "second"}))
			})
		}()
		note, err := bufio.NewReader(notes).ReadString('\n')
		require.NoError(t, err)
		assert.Contains(t, note, "waiting for another run that builds into")
		return Write(io.Discard, own(t, dir, files{"a": "first"}))
	}))
	require.NoError(t, <-second)
	assert.NoFileExists(t, dir+"/a")
	assert.FileExists(t, dir+"/b")
}

// A run of another user, or one that names the folder by a link, has another lock.
func TestARunWithoutTheLockIsNotUndone(t *testing.T) {
	dir := t.TempDir()
	late := own(t, dir, files{"a": "late"})
	build(t, dir, files{"b": "early"})
	assert.ErrorContains(t, Write(io.Discard, late), "one at a time")
	assert.FileExists(t, dir+"/b")
}
