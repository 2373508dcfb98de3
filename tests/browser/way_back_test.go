//go:build full

package browser

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
)

const wayBack = `document.getElementById("part").href`

func TestALessonLeadsBackOnlyToAWebAddress(t *testing.T) {
	p := newTab(t, setup{})
	open := func(lesson, back string) string {
		p.visit(siteURL + "en/" + lesson + "/#back=" + url.QueryEscape(back))
		p.await("the lesson", loaded)
		return eval[string](p, wayBack)
	}
	post := siteURL + "post/?p=1&q#why"
	assert.Equal(t, post, open("basics", post))
	assert.Contains(t, open("retention", "javascript:void(0)"), siteURL+"en/")
}

func TestTheSandboxLeadsBackToTheSectionThatLinksToIt(t *testing.T) {
	const link = `document.querySelector('article a[href*="/sandbox/"][href*="back="]')`
	p, chapter := newTab(t, setup{}), siteURL+"en/articles/replication/"
	p.visit(chapter)
	p.await("the link", link)
	p.visit(eval[string](p, link+".href"))
	p.await("the sandbox", loaded)
	assert.Equal(t, chapter+"#production-checklist", eval[string](p, wayBack))
	assertValue(p, true, `document.getElementById("part").checkVisibility()`)
}
