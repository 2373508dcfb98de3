package main

import (
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func packedManual(t *testing.T) map[string]string {
	files, err := manual(os.DirFS("../.."))
	require.NoError(t, err)
	pages := map[string]string{}
	for _, f := range files {
		pages[f.name] = string(f.data)
		pages[path.Dir(f.name)] = ""
	}
	return pages
}

func TestTheArchiveHasNoDeadLinks(t *testing.T) {
	pages, links := packedManual(t), 0
	link := regexp.MustCompile(`\]\(([^)#]+)`)
	for name, text := range pages {
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			if path.Ext(name) != ".md" || strings.Contains(m[1], "://") {
				continue
			}
			links++
			_, packed := pages[path.Join(path.Dir(name), m[1])]
			assert.True(t, packed, "%s links to %s", name, m[1])
		}
	}
	assert.Greater(t, links, 100)
	assert.Contains(t, pages["docs/README.md"], "[changelog](../CHANGELOG.md)")
	assert.Contains(t, pages["README.md"], "[fonts](fonts)")
	assert.Contains(t, pages["README.md"], "(`tests/testdata/cases/README.md` in the repository)")
}

func TestTheArchivesReadmeStartsWithServe(t *testing.T) {
	for _, name := range []string{"README.md", "README.ru.md"} {
		readme := packedManual(t)[name]
		assert.Regexp(t, `^    highwater serve `,
			regexp.MustCompile(`(?m)^    .*`).FindString(readme))
		assert.NotContains(t, readme, "    go run", name)
	}
}
