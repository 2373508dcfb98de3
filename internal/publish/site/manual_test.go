//go:build full

package site

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFormerPagesOfTheManualLeadToTheirText(t *testing.T) {
	const former = "articles console consumer-groups directories embedding evidence explain " +
		"failures json links menus mirroring screens search settings speed upgrading"
	redirect := regexp.MustCompile(`content="0; url=([^"#]+)#?([^"]*)"`)
	v, _ := serving(t, bundledBuilder(t, Content{}))
	for name := range strings.FieldsSeq(former) {
		status, page := fetch(t, v, "docs/"+name+".html")
		want := "<h1"
		if target := redirect.FindStringSubmatch(page); target != nil {
			status, page = fetch(t, v, "docs/"+target[1])
			if anchor := target[2]; anchor != "" {
				want = `id="` + anchor + `"`
			}
		}
		require.Equal(t, http.StatusOK, status, "%s: %.200s", name, page)
		assert.True(t, strings.Contains(page, want), "%s lacks %s", name, want)
	}
}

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

func TestOnlyLinksToPublishedPagesStay(t *testing.T) {
	const links = `<a href="reference/cli.md#run">a</a> <a href="sandbox.md">b</a> ` +
		`<a href="x.md">c</a>`
	assert.Equal(t, `<a href="cli.html#run">a</a> <a href="sandbox.html">b</a> c`,
		siteLinks(links, []string{"cli", "sandbox"}, ""))
}
