//go:build full

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// markedUp would be HTML, Markdown and a shortcode of Hugo if it were not escaped.
const markedUp = "<b>*a* _b_ `c` [d](e) {{% f %}} & \"g\""

// ownPost has a built-in lesson, and a whole lesson in a list.
const ownPost = "---\ntitle: Post\n---\nFirst [the delete](#at=deleted).\n" +
	"```highwater\nlesson: deleted-comes-back\nvariant: article\nto: deleted\n" +
	"caption: " + markedUp + "\nalt: " + markedUp + "\n```\nThen **a list**.\n\n" +
	"-   An item.\n\n    ~~~highwater\n    caption: " + markedUp + "\n" +
	"    lesson id=mine screen=stage\n    en: Mine\n\n    cluster\n    topic t\n" +
	"    say at=a\n    en: My caption\n    ~~~\n"

// generate runs a site generator in the workspace.
func (w workspace) generate(files map[string]string, tool string, args ...string) {
	w.t.Helper()
	for name, text := range files {
		require.NoError(w.t, os.MkdirAll(filepath.Dir(w.path(name)), 0o755))
		w.write(name, text)
	}
	cmd := child.Command(tool, args...)
	cmd.Dir = w.dir
	out, err := cmd.CombinedOutput()
	require.NoError(w.t, err, "%s", out)
}

// hugo builds public/ with the settings of the manual.
func (w workspace) hugo() {
	w.t.Helper()
	manual, err := os.ReadFile("../../docs/publishing.md")
	require.NoError(w.t, err)
	settings := regexp.MustCompile("(?s)```toml\n(.*?)```").FindSubmatch(manual)[1]
	w.generate(map[string]string{
		"hugo.toml": string(settings),
		"layouts/_default/single.html": `<!DOCTYPE html><meta charset="utf-8">
			<link rel="icon" href="data:,"><title>Blog</title><body>{{ .Content }}`,
	}, "hugo")
}

// mkdocs builds site/ from docs/.
func (w workspace) mkdocs() {
	w.t.Helper()
	w.generate(map[string]string{
		"mkdocs.yml": "site_name: Docs\ntheme: {name: null, custom_dir: theme}\nplugins: []\n",
		"theme/main.html": `<!DOCTYPE html><meta charset="utf-8"><link rel="icon" href="data:,">
			<title>Docs</title><body>{{ page.content }}`,
	}, "mkdocs", "build", "--strict")
}

// checkOwnPost reads the published ownPost, and follows the links to its lessons.
func checkOwnPost(p *tab, address string) {
	p.t.Helper()
	p.visit(address)
	assert.Equal(p.t, []string{markedUp, markedUp, markedUp, "a list"}, eval[[]string](p,
		`[document.querySelector("figure img").alt,
			...[...document.querySelectorAll("figcaption, p > strong")].map((e) => e.textContent)
				.sort()]`))
	var links []string
	post := eval[string](p, "location.href")
	for i, lesson := range []string{"deleted-comes-back", "mine"} {
		figure := fmt.Sprintf(`document.querySelectorAll("highwater-figure")[%d]`, i)
		p.do(figure + `.scrollIntoView({block: "center", behavior: "instant"})`)
		p.await("the still", figure+`.querySelector("img").naturalWidth`)
		p.await("the lesson "+lesson, fmt.Sprintf(`heard.some((m) => m.lesson === %q && m.stop)`,
			lesson))
		links = append(links, eval[string](p, figure+`.shadowRoot.querySelector("a").href`))
	}
	p.do(`document.querySelectorAll("highwater-figure")[0].id = "f"`)
	p.checkStepsByKeys()
	p.visit(links[0])
	p.awaitScenePage()
	assert.Contains(p.t, eval[string](p, `f.getAttribute("link")`), "variant=article")
	assertValue(p, post, `document.getElementById("back").href.split("#")[0]`)
	p.visit(links[1])
	p.await("the author's whole lesson", loaded+` && highwater.last.caption === "My caption"`)
	assert.Equal(p.t, post, eval[string](p, wayBack+`.split("#")[0]`))
}

func TestArticleInAHugoPageBundle(t *testing.T) {
	w := newWorkspace(t)
	w.write("post.md", ownPost)
	w.run("highwater article post.md -o content/posts/own")
	w.hugo()
	checkOwnPost(newTab(t, setup{before: heard}),
		newStaticHost(t, w.path("public")).root+"posts/own/")
}

func TestArticleInMkDocs(t *testing.T) {
	w := newWorkspace(t)
	w.write("post.md", ownPost)
	w.run("highwater article post.md -o docs/own")
	w.run("highwater article post.md -o docs -name named.md -url ../highwater-named/")
	w.mkdocs()
	p, host := newTab(t, setup{before: heard}), newStaticHost(t, w.path("site"))
	checkOwnPost(p, host.root+"own/")
	p.visit(host.root + "named/")
	p.await("a figure of a page with another name", `heard.some((m) => m.type === "ready")`)
}

func TestArticlePreviewFollowsItsFiles(t *testing.T) {
	w := newWorkspace(t)
	const lesson = "lesson id=my screen=stage\nen: T\n\ncluster\nsay at=a\nen: A\n"
	w.write("post.md", "```highwater\nlesson: my.lesson\n```\n")
	address := w.preview("highwater serve post.md") // before the tab, so that it outlives the tab
	p := newTab(t, setup{before: heard})
	p.visit(address)
	p.await("the error", `problems.textContent.startsWith("post.md:2: open my.lesson")`)
	w.write("my.lesson", lesson)
	p.await("the figure", `!window.problems && heard.some((m) => m.stop === "a")`)
	w.write("post.md", "# Changed\n\n```highwater\nlesson: my.lesson\nat: b\n```\n")
	p.await("the new text", `window.changed && problems.textContent.startsWith("post.md:5: ")`)
}
