//go:build full

package site

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// listed returns the paths of the files in a directory, with spaces between them.
func listed(t *testing.T, dir string) string {
	t.Helper()
	var names []string
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			names = append(names, name)
		}
		return err
	})
	require.NoError(t, err)
	return strings.Join(names, " ")
}

// blog writes posts that share the directory static.
type blog struct {
	t      *testing.T
	dir    string
	bundle []byte
}

func (b blog) assets() string { return filepath.Join(b.dir, "static") }

func (b blog) write(name, lesson, hosted string) error {
	doc := playedArticle(b.t, name+".md", "```highwater\nlesson: "+lesson+"\n```\n")
	doc.Site = hosted
	o := outputIn(filepath.Join(b.dir, name), b.bundle)
	o.Assets, o.URL = b.assets(), "/static"
	return WriteArticle(doc, o)
}

var assetAddress = regexp.MustCompile(`"/static/([^"]+)"`)

func (b blog) checkAddresses(name string) {
	text, err := os.ReadFile(filepath.Join(b.dir, name, "index.md"))
	require.NoError(b.t, err)
	addresses := assetAddress.FindAllStringSubmatch(string(text), -1)
	require.NotEmpty(b.t, addresses)
	for _, m := range addresses {
		assert.FileExists(b.t, filepath.Join(b.assets(), m[1]))
	}
}

// interruption is a log that lets something happen in the middle of a build.
type interruption func()

func (happen interruption) Write(p []byte) (int, error) {
	happen()
	return len(p), nil
}

func TestASimultaneousRunWaitsAndBothPostsStay(t *testing.T) {
	b := blog{t: t, dir: t.TempDir(), bundle: stubBundle(t)}
	write := func(name, lesson string, log interruption) error {
		o := outputIn(filepath.Join(b.dir, name), b.bundle)
		o.Assets, o.URL, o.Log = b.assets(), "/static", log
		text := "```highwater\nlesson: " + lesson + "\n```"
		return WriteArticle(playedArticle(t, name+".md", text), o)
	}
	second, hasSpoken := make(chan error), make(chan struct{})
	require.NoError(t, write("one", "basics", sync.OnceFunc(func() {
		log := sync.OnceFunc(func() { close(hasSpoken) })
		go func() { second <- write("two", "segments", log) }()
		<-hasSpoken
	})))
	require.NoError(t, <-second)
	b.checkAddresses("one")
	b.checkAddresses("two")
}

func TestAnArticleLeavesASiteAlone(t *testing.T) {
	b := blog{t: t, dir: t.TempDir()}
	require.NoError(t, small(t, "one").write(b.assets()))
	assert.ErrorContains(t, b.write("one", "basics", "/site/"), "holds the files of a site")
}

func TestTheScriptForAHostedSiteIsTheSitesOwn(t *testing.T) {
	src, err := readSources(theCheckout(t).files())
	require.NoError(t, err)
	want, got := site{}, site{}
	want.page(embedScript, src.plain[embedScript])
	want.page(figureStyles, src.plain[figureStyles])
	want.page(figureFonts, src.plain[figureFonts])
	for name, body := range src.fonts {
		want.asset(name, body)
	}
	require.NoError(t, got.addFigureScript(nil))
	require.Equal(t, sorted(want), sorted(got))
	for name, f := range want {
		assert.Equal(t, digest(f.body), digest(got[name].body), name)
	}
}

func TestASeriesSharesItsAssets(t *testing.T) {
	const hosted = "https://example.org/"
	b := blog{t: t, dir: t.TempDir(), bundle: stubBundle(t)}
	require.NoError(t, b.write("one", "basics", ""))
	require.NoError(t, put(b.assets(), "figures/mine.txt", []byte("mine")))
	require.NoError(t, b.write("two", "reorder", ""))
	b.checkAddresses("one")
	files := listed(t, b.assets())
	assert.Regexp(t, "en/basics/index.html.*en/reorder/index.html", files)
	assert.Equal(t, 1, strings.Count(files, "lessons.json"))

	require.NoError(t, b.write("one", "reorder", hosted))
	assert.NotContains(t, listed(t, b.assets()), "basics")
	assert.NoDirExists(t, filepath.Join(b.assets(), "en", "basics"))
	assert.Contains(t, listed(t, b.assets()), "en/reorder/index.html")

	require.NoError(t, b.write("two", "basics", hosted))
	assert.NotRegexp(t, `wasm|\.html`, listed(t, b.assets()), "no post needs the player")
	assert.Contains(t, listed(t, b.assets()), "figures/mine.txt")
	b.checkAddresses("one") // its stills were the same files as the other post's
	b.checkAddresses("two")

	require.NoError(t, put(b.assets(), "figure.html", []byte("mine")))
	assert.ErrorContains(t, b.write("two", "basics", ""), "figure.html exists and was not written")

	require.NoError(t, os.RemoveAll(b.assets()))
	require.NoError(t, b.write("one", "basics", hosted))
	require.NoError(t, b.write("two", "basics", hosted))
}
