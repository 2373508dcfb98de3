//go:build full

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestArticleWithMistakesWritesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, ".", "post.md", []byte("[a](#at=b)\n"+articleText+"```highwater\nlesson: no\n```"))
	status, text := highwater("article", "post.md", "-o", "out")
	assert.Equal(t, exitUsage, status)
	assert.Regexp(t, `^highwater article: post.md:1: .*\nhighwater article: post.md:9: .*\n$`, text)
	assert.NoDirExists(t, "out")
}

func TestArticleReplacesOnlyItsOwnFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"post.md", "other.md", "index.md"} {
		put(t, ".", name, []byte(articleText))
	}
	run := func(args string) (int, string) {
		return highwater(strings.Fields("article -images png " + args)...)
	}
	for _, c := range [][3]string{
		{"post.md -o out", "out/index.md", "highwater/"},
		{"post.md -o out -url https://example.org/a(1)", "out/index.md",
			"https://example.org/a%281%29/"},
		{"other.md -o out -name b.ru.md", "out/b.ru.md", "highwater-b-ru/"},
		{"other.md -o . -name c.md -assets static/c#", "c.md", "static/c%23/"},
	} {
		status, text := run(c[0])
		require.Equal(t, exitOK, status, text)
		written, err := os.ReadFile(c[1])
		require.NoError(t, err)
		assert.Equal(t, "Text.\n\n![A log]("+c[2]+"01-basics.png)\n", string(written))
	}
	assert.FileExists(t, "out/highwater/01-basics.png")
	for args, want := range map[string]string{
		"index.md -o .":                "is the input itself",
		"post.md -o .":                 "index.md exists and was not written by this command",
		"other.md -o out":              "was not written from other.md",
		"post.md -o new -assets out":   "is not empty",
		"post.md -o new -assets new":   "among the assets",
		"post.md -o new -name ../a.md": "expected a file name",
		"post.md -o new -url ftp://a/": "expected the address",
		"post.md -o new -lang de":      "expected en or ru",
		"post.md -o new -images jpg":   "expected png or gif",
		"post.md other.md -o new":      "one Markdown file",
	} {
		status, text := run(args)
		assert.Equal(t, exitUsage, status, args)
		assert.Contains(t, text, want, args)
	}
	assert.NoDirExists(t, "new")
	kept, err := os.ReadFile("index.md")
	require.NoError(t, err)
	assert.Equal(t, articleText, string(kept))
}

func TestArticlesShareImagesAndSurviveTheirDeletion(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(name, text string) (int, string) {
		put(t, ".", name+".md", []byte(text))
		return highwater("article", name+".md", "-o", name, "-assets", "img", "-images", "png")
	}
	for _, name := range []string{"one", "two", "one", "two"} {
		status, text := write(name, "Title\n"+articleText)
		require.Equal(t, exitOK, status, text)
	}
	second, err := filepath.Glob("img/*/01-basics.png")
	require.NoError(t, err)
	require.Len(t, second, 1)
	assert.FileExists(t, "img/01-basics.png")
	written, err := os.ReadFile("two/index.md")
	require.NoError(t, err)
	assert.Contains(t, string(written), "(../"+filepath.ToSlash(second[0])+")")

	require.NoError(t, os.RemoveAll("img"))
	status, text := write("two", "Another title\n"+articleText)
	assert.Equal(t, exitOK, status, text)
	put(t, "one", "index.md", []byte("My own page.\n\n![A log](../img/01-basics.png)\n"))
	status, text = write("one", articleText)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, text, "index.md has been edited")
}

func TestArticleForAHostedSiteNeedsNoCheckout(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, ".", "post.md", []byte(articleText))
	status, text := highwater("article", "post.md", "-o", "out", "-name", "index.mdx", "-site",
		"https://example.org/kafka")
	require.Equal(t, exitOK, status, text)
	written, err := os.ReadFile("out/index.mdx")
	require.NoError(t, err)
	assert.Regexp(t, `className=.* recording=.* site="https://example.org/kafka/"`, string(written))
	assert.FileExists(t, "out/highwater/embed.js")

	status, text = highwater("article", "post.md", "-o", "new", "-site", "example.org")
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, text, "must begin with https://")
}

func TestRunPlaysTheLessonsOfAnArticle(t *testing.T) {
	t.Chdir(t.TempDir())
	held := func(id, line string) string {
		return "```highwater\ncaption: C\nlesson id=" + id + " screen=stage\nen: T\n\ncluster\n" +
			"topic t\n" + line + "\nsay at=a\nen: Of " + id + "\n```\n"
	}
	put(t, ".", "post.md", []byte("Prose.\n"+held("one", "")+held("two", "expect b1.leo=7")))
	put(t, ".", "broken.md", []byte(held("one", "topik u")))
	put(t, ".", "named.md", []byte(articleText))
	put(t, ".", "commands.md", []byte("cluster\ntopic t\n"))
	for args, want := range map[string]struct {
		status int
		text   string
	}{
		"post.md":     {exitFailed, `(?s)-- a: Of one.*-- a: Of two.*failed: post.md:20: `},
		"post.md one": {exitOK, `-- a: Of one\n$`},
		"post.md six": {exitUsage, `no lesson "six"; it has one, two`},
		"broken.md":   {exitUsage, `broken.md:8: .*topik`},
		"named.md":    {exitUsage, `no block of named.md holds a lesson`},
		"commands.md": {exitOK, `> topic t`},
	} {
		status, text := highwater(strings.Fields("run " + args)...)
		assert.Equal(t, want.status, status, args)
		assert.Regexp(t, want.text, text, args)
	}
}
