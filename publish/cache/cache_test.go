package cache

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// get offers a value for a key, and returns the one that the cache gives.
func get(t *testing.T, c *Cache, key, offered string) string {
	t.Helper()
	value, err := Get(c, key, func() (string, error) { return offered, nil })
	require.NoError(t, err)
	return value
}

func entriesOf(t *testing.T, c *Cache) []string {
	files, err := filepath.Glob(filepath.Join(c.dir, "*", "*"))
	require.NoError(t, err)
	return files
}

func TestAValueIsKeptForItsKeyAndItsProgram(t *testing.T) {
	dir := t.TempDir()
	assert.Equal(t, "first", get(t, At(dir, "v1", t.Output()), "a", "first"))
	assert.Equal(t, "first", get(t, At(dir, "v1", t.Output()), "a", "second"))
	assert.Equal(t, "third", get(t, At(dir, "v1", t.Output()), "b", "third"))
	assert.Equal(t, "fourth", get(t, At(dir, "v2", t.Output()), "a", "fourth"))
	assert.Equal(t, "fifth", get(t, nil, "a", "fifth"))
}

func TestASharedValueOutlivesTheProgram(t *testing.T) {
	dir := t.TempDir()
	for _, program := range []string{"v1", "v2"} {
		value, err := GetShared(At(dir, program, t.Output()), "a",
			func() (string, error) { return program, nil })
		require.NoError(t, err)
		assert.Equal(t, "v1", value)
	}
}

func TestAnErrorIsNotKept(t *testing.T) {
	c := At(t.TempDir(), "v1", t.Output())
	_, err := Get(c, "a", func() (string, error) { return "half", errors.New("no room") })
	require.EqualError(t, err, "no room")
	assert.Equal(t, "whole", get(t, c, "a", "whole"))
}

func TestADamagedEntryIsMadeAgain(t *testing.T) {
	for name, damage := range map[string]func(string) string{
		"cut":     func(entry string) string { return entry[:len(entry)-1] },
		"empty":   func(string) string { return "" },
		"changed": func(entry string) string { return strings.Replace(entry, "first", "worst", 1) },
	} {
		c := At(t.TempDir(), "v1", t.Output())
		get(t, c, "a", "first")
		file := entriesOf(t, c)[0]
		entry, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, []byte(damage(string(entry))), 0o600))
		assert.Equal(t, "second", get(t, c, "a", "second"), name)
	}
}

func TestAFolderThatCannotBeWrittenCostsOneWarning(t *testing.T) {
	var log strings.Builder
	file := filepath.Join(t.TempDir(), "a file")
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	c := At(file, "v1", &log)
	assert.Equal(t, "first", get(t, c, "a", "first"))
	assert.Equal(t, "second", get(t, c, "a", "second"))
	assert.Equal(t, 1, strings.Count(log.String(), "warning: nothing is cached"))
}

func TestTrimmingKeepsWhatWasUsedLast(t *testing.T) {
	c := At(t.TempDir(), "v1", t.Output())
	get(t, c, "used", "one")
	get(t, c, "idle", "two")
	for _, file := range entriesOf(t, c) {
		require.NoError(t, os.Chtimes(file, time.Time{}, time.Now().Add(-2*usedEvery)))
	}
	get(t, c, "used", "")
	info, err := os.Stat(entriesOf(t, c)[0])
	require.NoError(t, err)
	require.NoError(t, c.trimTo(info.Size()))
	assert.Equal(t, "one", get(t, c, "used", "new"))
	assert.Equal(t, "new", get(t, c, "idle", "new"))
}
