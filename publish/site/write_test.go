package site

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/folder"
)

func small(t *testing.T, words string) site {
	t.Helper()
	s := site{}
	s.page("index.html", []byte(words))
	s.asset("x.js", []byte("/* "+words+" */"))
	require.NoError(t, s.pack(light, nil, newProgress(io.Discard)))
	return s
}

// write saves a site as the command does.
func (s site) write(dir string) error {
	out, err := openSiteFolder(dir)
	if err != nil {
		return err
	}
	return s.save(out, io.Discard)
}

func writtenNames(t *testing.T, dir string) []string {
	t.Helper()
	out, err := folder.Own(dir)
	require.NoError(t, err)
	return out.Names()
}

// put writes a file as a user does.
func put(dir, name string, body []byte) error {
	path := filepath.Join(dir, name)
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, body, 0o644))
}

// TestWrittenTwice: the second site replaces the first one and leaves nothing of it behind.
func TestWrittenTwice(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "site")
	require.NoError(t, small(t, "one").write(dir))
	require.NoError(t, small(t, "two").write(dir))
	text, err := os.ReadFile(filepath.Join(dir, "index.html"))
	require.NoError(t, err)
	assert.Equal(t, "two", string(text))
	scripts, err := os.ReadDir(filepath.Join(dir, assetDir))
	require.NoError(t, err)
	assert.Len(t, scripts, 1)
	headers, err := os.ReadFile(filepath.Join(dir, "_headers"))
	require.NoError(t, err)
	for _, hashed := range []string{"/a/*", "/figures/*.js", "/figures/*.svg"} {
		assert.Contains(t, string(headers),
			hashed+"\n  Cache-Control: public, max-age=31536000, immutable")
	}
	assert.NotContains(t, string(headers), "/figures/*\n", "the box's figures keep their names")
}

func TestASiteLeavesTheAssetsOfArticlesAlone(t *testing.T) {
	o := outputIn(t.TempDir(), nil)
	require.NoError(t, WriteArticle(playedArticle(t, "post.md", "Text.\n"), o))
	assert.ErrorContains(t, small(t, "one").write(o.Assets), "holds the assets of articles")
}
