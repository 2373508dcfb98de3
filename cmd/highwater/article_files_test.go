package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func textAt(t *testing.T, path ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(text)
}

func TestArticleNamesItsEditedFilesAndChangesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	build := func(post string) (int, string) {
		put(t, ".", "post.md", []byte(post))
		return highwater("article", "post.md", "-images", "png", "-o", "out")
	}
	status, log := build(articleText)
	require.Equal(t, exitOK, status, log)
	edited := textAt(t, "out/index.md") + "A later edit.\n"
	put(t, "out", "index.md", []byte(edited))
	put(t, "out/highwater", "01-basics.png", []byte("retouched"))

	status, log = build(strings.Replace(articleText, "basics", "reorder", 1))
	assert.Equal(t, exitUsage, status)
	assert.Regexp(t, `basics.png has been edited.*\n.*index.md has been edited.*\n.*move or`, log)
	assert.Equal(t, "retouched", textAt(t, "out/highwater/01-basics.png"))
	assert.NoFileExists(t, "out/highwater/01-reorder.png")

	require.NoError(t, os.RemoveAll("out/highwater"))
	_, log = build(articleText)
	assert.Contains(t, log, "index.md has been edited", "its hash is not among the assets")
	assert.Equal(t, edited, textAt(t, "out/index.md"))
}

func TestAPageBesideItsSourceDoesNotTakeTheImagesForItsOwn(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("drafts", 0o755))
	for _, dir := range []string{".", "drafts"} {
		put(t, dir, "post.md", []byte("![A cat](cat.png)\n"))
		put(t, dir, "cat.png", []byte("the cat of "+dir))
	}
	status, log := highwater("article", "post.md", "-page", "-o", ".")
	require.Equal(t, exitOK, status, log)
	_, log = highwater("article", "drafts/post.md", "-page", "-o", ".")
	assert.Contains(t, log, "cat.png exists and was not written")
}

// The files are those of two pages that 90d28ade wrote with shared assets.
func TestPagesWithoutHashesAreCopiedOneAfterTheOther(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, t.TempDir())
	}
	for _, dir := range []string{"static", "one", "two"} {
		require.NoError(t, os.Mkdir(dir, 0o755))
	}
	put(t, "static", "highwater-files.txt",
		[]byte("highwater-articles.json\nhighwater-files.txt\n"))
	put(t, "static", "highwater-articles.json", []byte(`[
		{"source": "one.md", "markdown": "../one/index.html", "copied": ["cat.png"]},
		{"source": "two.md", "markdown": "../two/index.html", "copied": ["cat.png"]}]`))
	put(t, ".", "cat.png", []byte("a new cat"))
	for _, name := range []string{"one", "two"} {
		put(t, ".", name+".md", []byte("![A cat](cat.png)\n"))
		put(t, name, "index.html", []byte("an edit of "+name))
		put(t, name, "cat.png", []byte("an old cat"))
		args := []string{"article", name + ".md", "-page", "-o", name, "-assets", "static"}
		status, log := highwater(args...)
		require.Equal(t, exitOK, status, log)
		kept := regexp.MustCompile(`files in ` + name + ` .* are in (.*)`).FindStringSubmatch(log)
		require.NotNil(t, kept, log)
		assert.Equal(t, "an edit of "+name, textAt(t, kept[1], "index.html"))
		assert.Equal(t, "an old cat", textAt(t, kept[1], "cat.png"))
		assert.Equal(t, "a new cat", textAt(t, name, "cat.png"))

		put(t, name, "index.html", []byte("another edit"))
		require.NoError(t, os.Remove(filepath.Join(name, ".highwater-index.html.txt")))
		status, log = highwater(args...)
		assert.Equal(t, exitUsage, status, "a lost list does not make the page an old one: "+log)
	}
}
