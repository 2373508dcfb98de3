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

func TestALessonAndTheSandboxLeadBackToTheirLink(t *testing.T) {
	p := newTab(t, setup{})
	for _, lesson := range []string{"sandbox", "power-loss"} {
		link := `document.querySelector('article a[href*="/` + lesson + `/"][href*="back="]')`
		p.visit(siteURL + "en/articles/replication/")
		p.await("the link", link)
		p.visit(eval[string](p, link+".href"))
		p.await("the lesson", loaded)
		assertValue(p, true, `document.getElementById("part").checkVisibility()`)
		p.visit(eval[string](p, wayBack))
		p.await("the link in view", `((box) => box?.top > 0 && box.bottom < innerHeight)(`+
			link+`?.getBoundingClientRect())`)
		assertValue(p, "auto", `getComputedStyle(document.documentElement).scrollBehavior`,
			"a figure that arrives during a smooth scroll would move the link away")
	}
}
