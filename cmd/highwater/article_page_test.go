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

const articleText = "Text.\n\n```highwater\nlesson: basics\nalt: A log\n```\n"

func TestArticleWritesAPageWithItsImagesAndNoMarkdown(t *testing.T) {
	dir, out := t.TempDir(), t.TempDir()
	const opening = "# One & <b>two</b>\n\n![A cat](cat.png)\n\n"
	post := put(t, dir, "post.md", []byte(opening+articleText))
	args := []string{"article", post, "-page", "-site", "https://example.org/kafka/", "-o", out}
	status, text := highwater(args...)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, text, "cat.png")

	put(t, dir, "cat.png", []byte("a picture"))
	for range 2 { // it replaces its own page
		status, text = highwater(args...)
		require.Equal(t, exitOK, status, text)
	}
	assert.Contains(t, text, "the link preview has no picture")
	page, err := os.ReadFile(filepath.Join(out, "index.html"))
	require.NoError(t, err)
	assert.Contains(t, string(page), "<title>One &amp; ")
	assert.NotContains(t, string(page), "<b>")
	assert.Contains(t, string(page), `<script defer src="highwater/embed.js">`)
	assert.FileExists(t, filepath.Join(out, "cat.png"))
	assert.NoFileExists(t, filepath.Join(out, "index.md"))

	status, text = highwater(append(args, "-images", "png")...)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, text, "-page needs")
}

func TestAPageNeedsNoCloneAndReplacesOnlyItsOwnFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, ".", "post.md", []byte("![Cover](cat.png)\n\nПервые слова.\n\n![Up](../up.png)\n"))
	put(t, ".", "cat.png", []byte("a picture"))
	require.NoError(t, os.Mkdir("out", 0o755))
	put(t, "out", "cat.png", []byte("another picture"))
	args := []string{"article", "post.md", "-page", "-site", "/kafka/", "-o", "out"}
	status, text := highwater(args...)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, text, "cat.png exists and was not written")
	assert.NoFileExists(t, "out/index.html")

	require.NoError(t, os.Remove("out/cat.png"))
	for _, change := range []func(){
		func() {},
		func() { put(t, ".", "cat.png", []byte("a new picture")) },
		func() { require.NoError(t, os.RemoveAll("out/highwater")) },
	} {
		change()
		status, text = highwater(args...)
		require.Equal(t, exitOK, status, text)
	}
	assert.Contains(t, text, `"../up.png" lies outside`)
	page, err := os.ReadFile("out/index.html")
	require.NoError(t, err)
	assert.Contains(t, string(page), `<html lang="ru">`)
	assert.Contains(t, string(page), `og:description" content="Первые слова."`)
}

// finishedPage writes the page of post.md in the current folder, and returns it with the log.
func finishedPage(t *testing.T, post string, more ...string) (page, log string) {
	t.Helper()
	put(t, ".", "post.md", []byte(post))
	args := append([]string{"article", "post.md", "-page", "-o", "out"}, more...)
	status, log := highwater(args...)
	require.Equal(t, exitOK, status, log)
	body, err := os.ReadFile("out/index.html")
	require.NoError(t, err)
	return string(body), log
}

func TestAPageTakesItsLinkedFilesAlongAndNamesThoseThatItCannot(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("files", 0o755))
	put(t, "files", "my config.txt", []byte("acks=all"))
	_, log := finishedPage(t, "[A file](files/my%20config.txt#top).\n\n[None](gone.pdf).\n\n"+
		"[Above](../up.txt).\n\n[A folder](files).\n\n[Here](#top), [there](/about/).\n\n"+
		"![Ours](/assets/a.png) ![Theirs](//cdn.example/a.png)\n", "-site", "/kafka/")
	copied, err := os.ReadFile("out/files/my config.txt")
	require.NoError(t, err)
	assert.Equal(t, "acks=all", string(copied))
	assert.Contains(t, log, `post.md:3: "gone.pdf" is missing`)
	assert.Contains(t, log, `post.md:5: "../up.txt" lies outside`)
	assert.Contains(t, log, `post.md:7: "files" is not a file`)
	assert.Contains(t, log, `post.md:11: "/assets/a.png" starts at the root of a site`)
	assert.Equal(t, 4, strings.Count(log, "warning:"), log)
}

func TestAPostBesideTheBookLinksToItsChapterByRelativeAddresses(t *testing.T) {
	t.Chdir(t.TempDir())
	const book, assets = "http://example.org/kafka/", "posts/one/highwater/"
	page, _ := finishedPage(t, "```highwater\nlesson: reorder\nscene: late-retry\n```\n",
		"-site", book, "-url", book+assets)
	assert.Contains(t, page, `href="../../en/articles/producer/"`)
	assert.Contains(t, page, `<script defer src="highwater/embed.js">`)
	assert.NotRegexp(t, `(?:src|srcset|href)="http:`, page, "an https page would block it")
	assert.Contains(t, page, `content="`+book+assets, "its preview")
}

func TestCorrectionsAreMadeOnlyWhenAskedFor(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, ".", "plan.md", []byte("```highwater\nsection: Five\nerror: holds\n"+
		"instead: It rejects them.\nreason: It has no buffer.\n```\n"))
	const post = "## Five\n\nIt holds them.\n"
	page, _ := finishedPage(t, post, "-site", "/", "-plan", "plan.md")
	assert.Contains(t, page, "<p>It holds them.</p>")

	page, log := finishedPage(t, post, "-site", "/", "-plan", "plan.md", "-correct",
		"-source", "copy.md")
	assert.Contains(t, page, "<p>It rejects them.</p>")
	assert.Contains(t, log, "post.md:3: an error is corrected")
	for name, want := range map[string]string{"post.md": post, "copy.md": "\nIt rejects them.\n"} {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		assert.Contains(t, string(text), want, name)
	}
}

// A heading's id is its words, so any id that the page styles could be a heading's.
func TestAPageStylesNoID(t *testing.T) {
	t.Chdir(t.TempDir())
	page, _ := finishedPage(t, "## Menu\n\n"+articleText, "-site", "/kafka/")
	assert.Equal(t, 1, strings.Count(page, ` id="`), "only the heading has one")
	sheets := regexp.MustCompile(`"stylesheet" href="([^"]+)"`).FindAllStringSubmatch(page, -1)
	require.Len(t, sheets, 2)
	for _, sheet := range sheets {
		styles, err := os.ReadFile(filepath.Join("out", sheet[1]))
		require.NoError(t, err)
		idSelector := regexp.MustCompile(`[^"]#[\w-]+[^{};]*\{`)
		assert.Empty(t, idSelector.FindAllString(string(styles), -1))
	}
}
