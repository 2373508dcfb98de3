//go:build !(js && pageassets)

package published

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func archiveName(version int) string { return fmt.Sprintf("lessons/%d.zip", version) }

// keep adds a lesson's released file to the archive of its version.
func keep(t *testing.T, r releasedLesson) {
	name := archiveName(r.version)
	archive, err := os.ReadFile(name)
	if !errors.Is(err, fs.ErrNotExist) {
		require.NoError(t, err)
	}
	archive = withFile(t, archive, r.id+".lesson", releasedFile(t, r.id, r.version))
	require.NoError(t, os.WriteFile(name, archive, 0o644))
}

// withFile returns an archive, which may be empty, with a file added or replaced. The files are
// sorted and have no dates, so the bytes do not depend on when or in which order they were added.
func withFile(t *testing.T, archive []byte, name string, text []byte) []byte {
	var single bytes.Buffer
	packer := zip.NewWriter(&single)
	file, err := packer.Create(name)
	require.NoError(t, err)
	_, err = file.Write(text)
	require.NoError(t, errors.Join(err, packer.Close()))

	isReplaced := func(f *zip.File) bool { return f.Name == name }
	files := slices.DeleteFunc(filesIn(t, archive), isReplaced)
	files = append(files, filesIn(t, single.Bytes())...)
	slices.SortFunc(files, func(a, b *zip.File) int { return strings.Compare(a.Name, b.Name) })

	var joined bytes.Buffer
	joiner := zip.NewWriter(&joined)
	for _, f := range files {
		require.NoError(t, joiner.Copy(f)) // as it is, since another Go may compress differently
	}
	require.NoError(t, joiner.Close())
	return joined.Bytes()
}

func filesIn(t *testing.T, archive []byte) []*zip.File {
	if len(archive) == 0 {
		return nil
	}
	r, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	require.NoError(t, err)
	return r.File
}

func TestAnArchiveDependsOnItsFilesOnlyAndHidesTheirText(t *testing.T) {
	const caption = "en: The leader appends the record.\n"
	a, b := []byte(strings.Repeat(caption, 9)), []byte("lesson id=b\r\n")
	archive := withFile(t, withFile(t, nil, "a.lesson", a), "b.lesson", b)
	assert.Equal(t, archive, withFile(t, withFile(t, nil, "b.lesson", b), "a.lesson", a))
	assert.Equal(t, archive, withFile(t, archive, "a.lesson", a))
	assert.NotContains(t, string(archive), caption)

	texts, err := Unpack(fstest.MapFS{archiveName(3): {Data: archive}})
	require.NoError(t, err)
	assert.Equal(t, map[string][]byte{"3/a.lesson": a, "3/b.lesson": b}, texts)

	_, err = Unpack(fstest.MapFS{archiveName(3): {Data: archive[:len(archive)/2]}})
	assert.ErrorContains(t, err, "lessons/3.zip")
}

func TestKeptFilesAreAllInArchives(t *testing.T) {
	names, err := filepath.Glob("lessons/*")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		assert.Equal(t, ".zip", filepath.Ext(name), "nothing reads %s: delete it, and run %s", name,
			rewriteStep)
	}
}
