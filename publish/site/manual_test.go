//go:build full

package site

import (
	"cmp"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReleasedAnchorsOfTheLessonReferenceLeadToTheirSections(t *testing.T) {
	const anchors = `
		lesson-reference file-format errors-and-warnings texts stops scenes outcomes sliders
		the-time-strip questions cures tasks moves moves-in-a-scene
		live-scenarios-and-challenges machines cards-and-replays levels parameters-and-variants
		any-value renaming screens sites focus-and-names subjects optional-parts story-structure
		glossary adding-a-built-in-lesson command-syntax records time limits facts verbs
		what-acts-on-the-cluster what-tells-the-story what-shows-and-checks
		what-moves-the-program`
	v, _ := serving(t, bundledBuilder(t, Content{}))
	_, reference := fetch(t, v, "docs/lesson-reference.html")
	for anchor := range strings.FieldsSeq(anchors) {
		page := reference
		moved := regexp.MustCompile(` id="` + anchor + `"></span><a href="([^"]+)#` + anchor + `"`)
		if target := moved.FindStringSubmatch(reference); target != nil {
			_, page = fetch(t, v, "docs/"+target[1])
		}
		assert.True(t, regexp.MustCompile(`<h\d id="`+anchor+`"`).MatchString(page), anchor)
	}
}

// The site drops raw HTML, so an anchor that works in the repository may be missing there.
func TestEveryLinkBetweenPagesOfTheManualFindsItsAnchorOnTheSite(t *testing.T) {
	v, _ := serving(t, bundledBuilder(t, Content{}))
	pages := map[string]string{}
	for _, name := range (Content{}).manualPages() {
		_, pages[name+".html"] = fetch(t, v, "docs/"+name+".html")
	}
	link := regexp.MustCompile(`<a href="([\w-]+\.html)?#([^"=]+)"`)
	for name, page := range pages {
		for _, m := range link.FindAllStringSubmatch(page, -1) {
			assert.True(t, strings.Contains(pages[cmp.Or(m[1], name)], ` id="`+m[2]+`"`),
				"%s: %s", name, m[0])
		}
	}
}

func TestOnlyLinksToPublishedPagesStay(t *testing.T) {
	const links = `<a href="reference/cli.md#run">a</a> <a href="sandbox.md">b</a> ` +
		`<a href="x.md">c</a>`
	assert.Equal(t, `<a href="cli.html#run">a</a> <a href="sandbox.html">b</a> c`,
		siteLinks(links, []string{"cli", "sandbox"}, ""))
}
