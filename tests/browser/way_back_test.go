//go:build full

package browser

import (
	"fmt"
	"net/url"
	"strings"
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

func TestFullScreenLeadsBackToTheFigureOfAPost(t *testing.T) {
	prose := strings.Repeat("A paragraph between the figures.\n\n", 80)
	const block = "```highwater\nlesson: retention\nscene: too-late\n%s```\n\n"
	w := newWorkspace(t)
	w.write("post.md", "# Post\n\n"+prose+fmt.Sprintf(block, "")+prose+
		fmt.Sprintf(block, "moments: skipped\nfold: Why?\n")+prose)
	w.run("highwater article post.md -page -o public")
	post := newStaticHost(t, w.path("public")).root
	for i, size := range []setup{{w: 1440, h: 900}, {w: 390, h: 664}} {
		p := newTab(t, size)
		figure := fmt.Sprintf(`document.querySelectorAll("highwater-figure")[%d]`, i)
		p.visit(post)
		p.do(figure + `.closest("details")?.setAttribute("open", "");` +
			figure + `.parentElement.scrollIntoView({ behavior: "instant" })`)
		p.await("the figure", figure+".ready")
		p.goTo(eval[string](p, figure+`.shadowRoot.querySelector("a").href`))
		p.awaitScenePage()
		p.click("#back")
		p.await("the figure in view", `document.readyState === "complete" &&
			!location.pathname.endsWith("/scene/") && ((box) => box.height > 100 && box.top > -1 &&
			box.top < innerHeight / 2)(`+figure+`.parentElement.getBoundingClientRect())`)
		p.look(fmt.Sprint("back-to-post-", size.w))
	}
}
