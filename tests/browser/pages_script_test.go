//go:build full

package browser

import (
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

const postForPages = "---\ntitle: A <post>\n---\n\nIts *first* words.\n\n" +
	"```highwater\nlesson: basics\nid: f\n```\n"

func TestTheWorkflowsScriptPublishesTheBookAndAPostUnderASubPath(t *testing.T) {
	const repository = "https://git.example.org/owner/name"
	host, posts := newStaticHost(t, t.TempDir()), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(posts, "one.md"), []byte(postForPages), 0o600))
	output, err := child.Command("bash", "../../.ci/pages", host.dir,
		strings.TrimSuffix(host.root, "/"), repository, posts).CombinedOutput()
	require.NoError(t, err, "%s", output)
	files := 0
	require.NoError(t, filepath.WalkDir(host.dir, func(_ string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			files++
		}
		return err
	}))
	assert.Less(t, files, 10_000)

	p := newTab(t, setup{w: 1366, h: 650, before: figureProbes, media: reducedMotion()})
	open := func(address, figure string) {
		p.visit(host.root + address)
		preview, err := http.Head(eval[string](p,
			`document.querySelector('meta[property="og:image"]').content`))
		require.NoError(t, err)
		require.NoError(t, preview.Body.Close())
		assert.Equal(t, http.StatusOK, preview.StatusCode, address)
		if figure != "" {
			p.do(`document.querySelector('highwater-figure` + figure + `').id = "f";
				f.scrollIntoView({ block: "center", behavior: "instant" })`)
			p.await("the figure of "+address, "f.ready")
		}
	}
	open("ru/glossary/", "")
	open(inPlayer("ru/compaction/"), "")
	open("en/articles/producer/", "[scene=number]:not([steps])")
	p.pressPart(".opener")
	p.await("the steps", inSteps)
	p.pressPart(".next")
	p.await("the first step", stepsListed+" === 2")

	open("en/articles/compaction-bug/", `[lesson="machine-deleted-key"]`)
	assertValue(p, []bool{true, true, true}, `["", "/releases", "/blob/HEAD/tests/kafka/reproduce"]
		.map((path) => !!document.querySelector('a[href="`+repository+`' + path + '"]'))`)
	var said string
	for _, press := range firstSolution(t, "machine-deleted-key") {
		said = p.pressAndListen(buttonOf(press))
	}
	assert.Regexp(t, `^Done\. `, said)

	follow := func(link, to string) {
		address := eval[string](p, `document.querySelector('`+link+`').href`)
		require.Equal(t, host.root+to, address)
		p.visit(address)
	}
	follow(`footer a[href$="posts/"]`, "posts/")
	assertValue(p, "A <post>", `document.querySelector("li a").textContent`)
	follow("li a", "posts/one/")
	follow(".book a", "en/articles/basics/")
	p.visit(host.root + "404.html")
	assert.Regexp(t, `^/`, eval[string](p, `document.querySelector("a").getAttribute("href")`),
		"a host shows this page at any depth")
	follow(`[lang="ru"] > a`, "ru/")

	open("posts/one/", "")
	assertValue(p, []string{"A <post>", "A <post>", "Its first words."}, `[document.title,
		document.querySelector("h1").textContent,
		document.querySelector('meta[property="og:description"]').content]`)
	p.await("the post's figure", `document.querySelector("highwater-figure").ready`)
}

const postWithCues = "Its first words.\n\n```highwater\nlesson: reorder\nscene: late-retry\n" +
	"```\n\n[](#cue=under-way)Two requests leave.\n\n" +
	"[](#cue=final-order&from=under-way)The retry comes last.\n"

func TestAFinishedPageKeepsItsSceneInViewAtTheLastCue(t *testing.T) {
	w := newWorkspace(t)
	w.write("post.md", postWithCues)
	w.run("highwater article post.md -page -o out -site " + siteURL)
	address := newStaticHost(t, w.path("out")).root
	for _, size := range []setup{{w: 1366, h: 650}, {w: 1920, h: 1080}} {
		size.before, size.media = figureProbes, reducedMotion()
		p := newTab(t, size)
		p.visit(address)
		p.do(`void (window.f = document.querySelector("highwater-figure"))`)
		p.await("the figure", `f.ready && f.closest(".passage").style.getPropertyValue("--whole")`)
		p.await("the last cue", `(scrollBy(0, 20), document.querySelector("[data-cued]")
			?.textContent.includes("comes last"))`)
		assertValue(p, true, `(({ top, bottom }) => top >= -1 && bottom <= innerHeight)(
			f.shadowRoot.querySelector(".live").getBoundingClientRect())`, "%d wide", size.w)
		p.look(fmt.Sprint("post-", size.w))
	}
	p := newTab(t, setup{w: 390, h: 664, touch: true, before: stillProbes})
	p.visit(address)
	p.flickThrough(1)
}
