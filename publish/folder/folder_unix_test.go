//go:build unix

package folder

import (
	"io"
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/fulldisk"
)

func TestAFullDiskLeavesEveryFolderAsItWas(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(assets files, text string) error {
		return Write(io.Discard, own(t, "assets", assets),
			around(t, "index.md", files{"index.md": text}))
	}
	fail := func() {
		assert.EqualError(t, write(second, string(fulldisk.TooMuch())),
			"cannot write index.md: file too large")
	}
	fulldisk.During(t, fail)
	assert.Equal(t, files{"assets/": ""}, content(t, "."))

	require.NoError(t, write(first, "one"))
	before := content(t, ".")
	fulldisk.During(t, fail)
	assert.Equal(t, before, content(t, "."))

	require.NoError(t, write(second, "two"))
	assertAsIfNew(t, "assets", second)
}

func TestALinkAndThePermissionsOfAFileStay(t *testing.T) {
	t.Chdir(t.TempDir())
	build(t, "out", first)
	require.NoError(t, os.Rename("out/index.html", "moved.html"))
	require.NoError(t, os.Symlink("../moved.html", "out/index.html"))
	require.NoError(t, os.Chmod("moved.html", 0o660))
	build(t, "out", second)
	assert.Equal(t, "two", content(t, ".")["moved.html"])
	info, err := os.Stat("moved.html")
	require.NoError(t, err)
	assert.Equal(t, fs.FileMode(0o660), info.Mode())

	const refused = "index.html exists and was not written"
	assert.ErrorContains(t, Write(io.Discard, own(t, "out", nil)), refused, "it is not deleted")
	require.NoError(t, os.Remove("moved.html"))
	assert.ErrorContains(t, Write(io.Discard, own(t, "out", first)), refused, "a broken link")
}
