//go:build full

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const fileErrors = `document.getElementById("file-errors").textContent`

// tutorialOf returns the tutorial of the release archive, and its lessons.
func tutorialOf(w workspace) (page string, lessons []string) {
	source, err := os.ReadFile(filepath.Join(w.programs, "docs", "tutorial.md"))
	require.NoError(w.t, err)
	for block := range strings.SplitSeq(string(source), "```\n") {
		if strings.HasPrefix(block, "lesson id=") {
			lessons = append(lessons, block)
		}
	}
	require.Len(w.t, lessons, 3)
	return string(source), lessons
}

// TestTutorial saves the files of the tutorial and runs its commands.
func TestTutorial(t *testing.T) {
	w := newWorkspace(t)
	page, lessons := tutorialOf(w)
	first, final := lessons[0], lessons[1]
	w.write("acks.lesson", first)
	w.write("disks.lesson", lessons[2])
	posts := regexp.MustCompile("(?s)````markdown\n(.*?)````").FindAllStringSubmatch(page, -1)
	w.write("post.md", posts[0][1])
	w.write("own.md", posts[2][1]+"\n"+posts[3][1])

	p := newTab(t, setup{before: heard + ";" + figureProbes})
	for _, command := range regexp.MustCompile(`(?m)^    highwater.*`).FindAllString(page, -1) {
		switch {
		case strings.Contains(command, " serve "):
			russian := strings.ReplaceAll(first, "en:", "ru:") // the preview takes its language
			w.write("acks.lesson", russian)
			p.visit(w.preview(command))
			editWhilePreviewing(p, w, russian)
		case strings.Contains(command, "-desktop "): // a wrong stop makes it exit
			out, _ := w.command(command + " -at nowhere").CombinedOutput()
			assert.Contains(t, string(out), "setting, acked, lost")
			w.write("acks.lesson", final)
		default:
			w.run(command)
		}
	}
	gifs, err := filepath.Glob(w.path("habr/*/*.gif"))
	require.NoError(t, err)
	assert.Len(t, gifs, 1)

	assert.FileExists(t, w.path("public/index.md"))
	post, err := os.ReadFile(w.path("own/index.md"))
	require.NoError(t, err)
	p.visit(newStaticHost(t, w.path("own")).post(string(post)))
	shows := func(text string) string {
		wrapped := strings.ReplaceAll(text, " ", `\s*`)
		return fmt.Sprintf("/%s/.test(%s.shadowRoot?.textContent)", wrapped, firstFigure)
	}
	p.await("the bad outcome", shows("Order lost")+"&&"+shows("too slow"))
	p.do(firstFigure + `.shadowRoot.querySelector(".overlay [role=slider]").focus()`)
	p.press(kb.End)
	p.await("the good outcome", shows("Order kept")+"&&"+shows("had copied"))

	p.do(`document.querySelector("[machine]").id = "f"; f.scrollIntoView()`)
	p.await("the simulator", frameCount)
	p.pressPart(moveButton("off on=b2"))
	p.partBox(moveButton("on on=b2"))
	p.await("the second world's card", `f.shadowRoot.textContent.includes("acks=all")`)
}

func TestOwnLessonInHandWrittenElements(t *testing.T) {
	w := newWorkspace(t)
	_, lessons := tutorialOf(w)
	w.write("acks.lesson", lessons[0])
	site, blog := newStaticHost(t, w.path("public")), newStaticHost(t, w.dir)
	w.run("highwater site acks.lesson -o public -url " + site.root)
	p := newTab(t, setup{before: heard})
	for _, source := range []string{`lesson="acks"`, `src="acks.lesson"`} {
		p.visit(blog.post(`<script defer src="` + site.root + `embed.js"></script>` +
			`<highwater-figure ` + source + ` at="acked" lang="en"></highwater-figure>`))
		p.await("the live figure", `heard.some((m) => m.stop === "acked")`)
		p.do(firstFigure + `.setAttribute("at", "lost")`)
		p.await("the last stop", `heard.some((m) => m.caption?.includes("in its log: 1."))`)
	}
	p.visit(site.root + "en/acks/lost/")
	p.await("the linked stop", `highwater.last.stop === "lost"`)
}

func editWhilePreviewing(p *tab, w workspace, text string) {
	p.await("the preview", loaded)
	assert.Equal(p.t, "ru", status[string](p, "lang"))
	p.say("seek stop=acked")
	w.write("acks.lesson", strings.NewReplacer("topic", "topik", "kill", "kil").Replace(text))
	p.await("both errors", `/acks.lesson:5: .*\nacks.lesson:19: /.test(`+fileErrors+`)`)
	w.write("acks.lesson", strings.Replace(text, "is down", "has broken", 1))
	p.await("the edit, at the same stop", `highwater.last.caption.includes("has broken")`)
	assert.Empty(p.t, eval[string](p, fileErrors))
}

func TestDroppedLessonIsTextAndSurvivesReload(t *testing.T) {
	const markup = `</text><img id="injected" src="x">&amp;`
	p := newTab(t, setup{}).open(lesson)
	drop := func(text string) {
		p.do(fmt.Sprintf(`{ const dataTransfer = new DataTransfer();
			dataTransfer.items.add(new File([%q], "my.lesson"));
			document.body.dispatchEvent(new DragEvent("drop", { dataTransfer })); }`, text))
	}
	drop(strings.Repeat("#", 300_000))
	p.await("the refusal", fileErrors+`.includes("the limit is 262144")`)
	drop("\ufefflesson id=my screen=stage\r\nen: " + markup + "\r\n\r\ncluster\r\nsay at=a\r\n" +
		"en: First\r\n\r\nsay at=b\r\nen: " + markup)
	p.await("the lesson", `highwater.last.lesson === "my"`)
	p.say("seek stop=b")
	p.await("its address", `location.hash.includes("at=b")`)
	p.leave(`window.old = true; location.reload()`)
	p.await("the reload", `!window.old && `+loaded)
	assertValue(p, markup, `document.getElementById("caption").textContent`)
	assertValue(p, false, `!!document.getElementById("injected")`)
}
