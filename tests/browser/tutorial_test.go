package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const fileErrors = `document.getElementById("file-errors").textContent`

// TestTutorial runs the commands and pastes the snippets of the tutorial in the release archive.
func TestTutorial(t *testing.T) {
	w := newWorkspace(t)
	source, err := os.ReadFile(filepath.Join(w.programs, "docs", "tutorial.md"))
	require.NoError(t, err)
	site, blog := newStaticHost(t, w.path("public")), newStaticHost(t, w.dir)
	page := strings.ReplaceAll(string(source), "https://your.host/kafka/", site.root)
	text := strings.Split(page, "```\n")[1]
	require.NotContains(t, text, "en:")
	w.write("acks.lesson", text)

	p := newTab(t, setup{before: heard})
	for _, command := range regexp.MustCompile(`(?m)^    highwater.*`).FindAllString(page, -1) {
		switch {
		case strings.Contains(command, " serve "):
			p.visit(w.preview(command))
			editWhilePreviewing(p, w, text)
		case strings.Contains(command, "-desktop "): // a wrong stop makes it exit
			out, _ := w.command(command + " -at nowhere").CombinedOutput()
			assert.Contains(t, string(out), "setting, acked, lost")
		default:
			w.run(command)
		}
	}
	assert.FileExists(t, w.path("acks.gif"))

	snippets := regexp.MustCompile("(?s)```html\n(.*?)```").FindAllStringSubmatch(page, -1)
	require.Len(t, snippets, 2)
	for _, snippet := range snippets {
		p.visit(blog.post(snippet[1]))
		p.await("the live figure", `heard.some((m) => m.stop === "acked")`)
		p.do(`document.querySelector("highwater-figure").setAttribute("at", "lost")`)
		p.await("the last stop", `heard.some((m) => m.caption?.includes("в его логе: 1."))`)
	}
	p.visit(site.root + "ru/acks/lost/")
	p.await("the linked stop", `highwater.last.stop === "lost"`)
}

func editWhilePreviewing(p *tab, w workspace, text string) {
	p.await("the preview", loaded)
	assert.Equal(p.t, "ru", status[string](p, "lang"))
	p.say("seek stop=acked")
	w.write("acks.lesson", strings.NewReplacer("topic", "topik", "kill", "kil").Replace(text))
	p.await("both errors", `/acks.lesson:5: .*\nacks.lesson:19: /.test(`+fileErrors+`)`)
	w.write("acks.lesson", strings.Replace(text, "пропала", "оборвалась", 1))
	p.await("the edit, at the same stop", `highwater.last.caption.includes("оборвалась")`)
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
	p.do(`window.old = true; location.reload()`)
	p.await("the reload", `!window.old && `+loaded)
	assertValue(p, markup, `document.getElementById("caption").textContent`)
	assertValue(p, false, `!!document.getElementById("injected")`)
}
