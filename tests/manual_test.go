package tests

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	codeInPage   = regexp.MustCompile("(?ms)^````.*?^````|^```.*?^```|`[^`\n]*`")
	relativeLink = regexp.MustCompile(`\]\(([^):#\s]*)(?:#([^)\s]*))?\)`)
	anchorInPage = regexp.MustCompile(`(?m)^#+ (.*)|<a id="([^"]*)"`)
	notInAnchor  = regexp.MustCompile(`[^\pL\d _-]`)
)

// pageLink is a relative link of a page, by its path from the checkout's root.
type pageLink struct{ file, anchor string }

func linksOfPage(t *testing.T, name string) (links []pageLink) {
	prose := codeInPage.ReplaceAllString(page(t, name), "")
	for _, m := range relativeLink.FindAllStringSubmatch(prose, -1) {
		link := pageLink{file: name, anchor: m[2]}
		if m[1] != "" {
			link.file = path.Join(path.Dir(name), m[1])
		}
		links = append(links, link)
	}
	return links
}

// anchorsOfPage are those that GitHub gives its headings, and those that it declares.
func anchorsOfPage(t *testing.T, name string) (anchors []string) {
	for _, m := range anchorInPage.FindAllStringSubmatch(page(t, name), -1) {
		words := notInAnchor.ReplaceAllString(strings.ToLower(m[1]+m[2]), "")
		anchors = append(anchors, strings.ReplaceAll(words, " ", "-"))
	}
	return anchors
}

func TestEveryLinkOfTheManualLeadsSomewhere(t *testing.T) {
	for _, name := range append(manualPages(t), pagesLike(t, "docs/search/*.md")...) {
		for _, link := range linksOfPage(t, name) {
			_, err := os.Stat(filepath.Join(root, link.file))
			if assert.NoError(t, err, name) && link.anchor != "" {
				assertOK(t, slices.Contains(anchorsOfPage(t, link.file), link.anchor),
					"%s: %s has no #%s", name, link.file, link.anchor)
			}
		}
	}
}

func TestTheFrontDoorLinksToEveryPage(t *testing.T) {
	for _, readme := range []string{"README.md", "README.ru.md"} {
		assert.Contains(t, linksOfPage(t, readme), pageLink{file: frontDoor}, readme)
	}
	links := linksOfPage(t, frontDoor)
	for _, name := range manualPages(t) {
		isLinked := slices.Contains(links, pageLink{file: name})
		assertOK(t, isLinked || strings.HasPrefix(path.Base(name), "README"),
			"%s does not link to %s", frontDoor, name)
	}
}

func TestTheGuidesAreFew(t *testing.T) {
	const most = 14
	require.LessOrEqual(t, len(pagesLike(t, "docs/*.md")), most,
		"what is for looking up belongs in docs/reference")
}
