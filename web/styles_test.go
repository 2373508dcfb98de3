package web

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// contentWithAlternative captures a declaration of content before it, if there is one, and its own
// value up to the slash.
var contentWithAlternative = regexp.MustCompile(
	`(?:\bcontent:\s*([^;{}]+);\s*)?\bcontent:\s*([^;{}]+?)\s*/\s*["']`)

// Safari before 17.4 and Firefox before 128 drop a declaration that has an alternative text.
func TestGeneratedContentAlsoShowsInTheOldestBrowsers(t *testing.T) {
	names, err := fs.Glob(os.DirFS("."), "*/*")
	require.NoError(t, err)
	pages, err := fs.Glob(os.DirFS("."), "*.html")
	require.NoError(t, err)
	found := 0
	for _, name := range append(names, pages...) {
		if !slices.Contains([]string{".css", ".js", ".html"}, path.Ext(name)) {
			continue
		}
		source, err := os.ReadFile(name)
		require.NoError(t, err)
		for _, match := range contentWithAlternative.FindAllStringSubmatch(string(source), -1) {
			found++
			fallback, value := match[1], match[2]
			assert.Equal(t, value, fallback, "%s: write `content: %s;` before it", name, value)
		}
	}
	require.Positive(t, found)
}
