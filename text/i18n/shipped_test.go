package i18n_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/i18n"
	"highwater/viz/font"
)

var shipped = assets.Files() + "\n#file: assets/explain.txt\n" + assets.Explained +
	"\n#file: assets/symptoms.txt\n" + assets.Symptoms

func TestFaultsNameTheirFileAndLine(t *testing.T) {
	read := func(second string) (*i18n.Texts, error) {
		src, err := assets.ReadTexts(fstest.MapFS{
			"texts/a.txt": {Data: []byte("# First\n\na\nall: A")},
			"texts/b.txt": {Data: []byte(second)},
		})
		require.NoError(t, err)
		return i18n.Parse(src)
	}
	texts, err := read("b\r\nall: B\r\n\r\nc\r\nen: C\r\n")
	require.NoError(t, err)
	require.Len(t, texts.Check(), 1)
	assert.Equal(t, "assets/texts/b.txt:4: c: wants both ru: and en:, or all:",
		texts.Check()[0].String())
	_, err = read("b\nen: {n")
	assert.EqualError(t, err, `assets/texts/b.txt:2: "{n" is not closed by }`)
	_, err = read("a\nall: A")
	assert.EqualError(t, err, "assets/texts/b.txt:1: a stands on assets/texts/a.txt:3 already")
}

func TestTheShippedTextsAreComplete(t *testing.T) {
	assert.Empty(t, parse(t, shipped).Check())
}

// TestEveryCharacterHasAGlyph: in the texts and in the lessons, in every face.
func TestEveryCharacterHasAGlyph(t *testing.T) {
	dir := os.DirFS("../../assets")
	names := []string{"files.txt"}
	for _, pattern := range []string{"texts/*.txt", "lessons/*.lesson"} {
		found, err := fs.Glob(dir, pattern)
		require.NoError(t, err)
		require.NotEmpty(t, found, pattern)
		names = append(names, found...)
	}
	for _, name := range names {
		text, err := fs.ReadFile(dir, name)
		require.NoError(t, err)
		for i, line := range strings.Split(string(text), "\n") {
			for _, r := range strings.ReplaceAll(line, "\t", "") {
				for _, f := range []font.Face{font.Sans, font.SansBold, font.Mono, font.MonoBold} {
					if !font.Has(f, r) {
						t.Errorf("assets/%s:%d: %v has no %q", name, i+1, f, r)
					}
				}
			}
		}
	}
}

// TestEveryTextIsUsed: each key stands in the code in quotes, or its beginning up to a dot or dash
// does, to which the code adds the rest.
func TestEveryTextIsUsed(t *testing.T) {
	used := map[string]bool{}
	quoted := regexp.MustCompile("[\"'`]([a-z0-9][a-z0-9.-]*)[\"'`]")
	root := filepath.Join("..", "..")
	require.NoError(t, filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == ".git" || d.Name() == "testdata") {
			return filepath.SkipDir
		}
		ext := filepath.Ext(path)
		if ext != ".go" && ext != ".html" && ext != ".js" || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		b, err := os.ReadFile(path)
		for _, m := range quoted.FindAllStringSubmatch(string(b), -1) {
			used[m[1]] = true
		}
		return err
	}))
	for _, key := range parse(t, shipped).Keys() {
		found := used[key] || used[strings.TrimSuffix(key, "-short")] ||
			used[strings.TrimSuffix(key, "-without")] // the other forms of a finding
		for i, r := range key {
			found = found || (r == '.' || r == '-') && used[key[:i+1]]
		}
		assert.Truef(t, found, "%s is never used", key)
	}
}
