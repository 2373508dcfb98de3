//go:build full

package site

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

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

func TestTheAssetsOfReleaseBc47ebaeAreTakenOver(t *testing.T) {
	b := blog{t: t, dir: t.TempDir(), bundle: stubBundle(t)}
	old := site{}
	for _, name := range []string{"embed.js", "a/main.old.js", "en/open/index.html",
		"en/reorder/index.html", "figures/reorder-0.svg"} {
		old.page(name, []byte("old"))
	}
	old.page(singleFile, []byte("one.md\r\n../one/index.md\r\n"))
	require.NoError(t, old.write(b.assets()))
	require.NoError(t, put(b.dir, "one/index.md", []byte("old")))

	require.NoError(t, b.write("two", "basics", ""))
	assert.Regexp(t, "en/reorder/index.html.*figures/reorder-0.svg", listed(t, b.assets()))
	assert.NotRegexp(t, "main.old|"+singleFile, listed(t, b.assets()))
	require.NoError(t, b.write("one", "basics", ""))
	assert.NotContains(t, listed(t, b.assets()), "reorder")
}
