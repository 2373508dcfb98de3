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
		p.visit(siteURL + "en/" + lesson + "/#ui=player&back=" + url.QueryEscape(back))
		p.await("the lesson", loaded)
		return eval[string](p, wayBack)
	}
	post := siteURL + "post/?p=1&q#why"
	assert.Equal(t, post, open("basics", post))
	assert.Contains(t, open("retention", "javascript:void(0)"), siteURL+"en/")
	for back, want := range map[string]string{post: post, "javascript:void(0)": siteURL + "en/"} {
		p.goTo(siteURL + "en/retention/#at=dropped&back=" + url.QueryEscape(back))
		p.awaitScenePage()
		assert.Contains(t, eval[string](p, `document.getElementById("back").href`), want)
	}
}

func TestASceneAndTheSandboxLeadBackToTheirLink(t *testing.T) {
	p := newTab(t, setup{})
	for _, lesson := range []string{"sandbox", "recovery"} {
		link := `document.querySelector('article a[href*="/` + lesson + `/"][href*="back="]')`
		p.visit(siteURL + "en/articles/replication/")
		p.await("the link", link)
		p.goTo(eval[string](p, link+".href"))
		p.await("its page", "("+loaded+") || "+firstFigure+"?.ready")
		const back = `document.querySelector("#part, #back")`
		assertValue(p, true, back+".checkVisibility()")
		p.visit(eval[string](p, back+".href"))
		p.await("the link in view", `((box) => box?.top > 0 && box.bottom < innerHeight)(`+
			link+`?.getBoundingClientRect())`)
		assertValue(p, "auto", `getComputedStyle(document.documentElement).scrollBehavior`,
			"a figure that arrives during a smooth scroll would move the link away")
	}
}
