//go:build full

package site

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestArticlePagesShowTheSameFiguresInBothLanguages(t *testing.T) {
	element := regexp.MustCompile(`<highwater-figure [^>]*>`)
	translated := regexp.MustCompile(` (lang|recording|line-[\w-]+)="[^"]*"|question=[^&"]*`)
	for _, name := range (Content{}).articles() {
		en := string(madeSite(t)["en/articles/"+name+"/index.html"].body)
		ru := string(madeSite(t)["ru/articles/"+name+"/index.html"].body)
		figures := element.FindAllString(translated.ReplaceAllString(en, " $1"), -1)
		if name == "design" { // three levels and a scene, with one anchor in both languages
			assert.Len(t, figures, 4)
			assert.Contains(t, ru, `<h2 id="your-shop"`)
		} else {
			assert.GreaterOrEqual(t, len(figures), 4, name)
			assert.Regexp(t, `<h2 id="[а-я]{3,}`, ru)
		}
		assert.Equal(t, figures, element.FindAllString(translated.ReplaceAllString(ru, " $1"), -1))
		assert.Equal(t, len(figures), strings.Count(ru, "```highwater\n"), "blocks to copy")
		assert.Contains(t, en, `property="og:image"`)
	}
}

func TestLessonsCanLinkToEachSectionOfTheDifferences(t *testing.T) {
	page := string(madeSite(t)["docs/differences.html"].body)
	for _, anchor := range []string{"apache-kafka", "redpanda", "kip-1279"} {
		assert.True(t, strings.Contains(page, `id="`+anchor+`"`), anchor)
	}
}

func TestMergedPagesKeepTheirAddressesAndAnchors(t *testing.T) {
	for name, anchors := range map[string][]string{
		"docs/mirroring.html": {"how-it-works", "choices-made-in-highwater", "limits"},
		"docs/search.html": {"method", "memory", "compaction-in-kafka", "durability",
			"cluster-mirroring", "coordinated-compaction", "random-histories"},
	} {
		page := string(madeSite(t)[name].body)
		assert.Equal(t, 1, strings.Count(page, "<h1"), name)
		for _, anchor := range anchors {
			assert.True(t, strings.Contains(page, `<h2 id="`+anchor+`"`), "%s#%s", name, anchor)
		}
	}
}

func TestEachVariantHasItsOwnStill(t *testing.T) {
	still := func(name string) string { return digest(madeSite(t)["en/lost-response/"+name].body) }
	assert.Equal(t, still("retry.svg"), still("retry.plain.svg"))
	assert.NotEqual(t, still("retry.svg"), still("retry.idempotent.svg"))
}
