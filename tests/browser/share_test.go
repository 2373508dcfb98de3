//go:build full

package browser

import (
	"bytes"
	"encoding/base64"
	"image/gif"
	"image/png"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	lessonfile "highwater/book/lesson"
	"highwater/tests/support/released"
)

// captureDownloads keeps the last download in window.saved instead of writing it to disk.
const captureDownloads = `{
	const create = URL.createObjectURL, blobs = new Map();
	URL.createObjectURL = (blob) => { const url = create(blob); blobs.set(url, blob); return url; };
	HTMLAnchorElement.prototype.click = function () {
		const reader = new FileReader();
		reader.onload = () => { window.saved = reader.result.split(",")[1]; };
		reader.readAsDataURL(blobs.get(this.href));
	};
}`

func (p *tab) download(panel string) []byte {
	p.t.Helper()
	button := panel + " [data-id=download]"
	p.await("the download button", `document.querySelector("`+button+`")`)
	p.do("window.saved = ''")
	p.click(button)
	p.await("the file", "window.saved")
	data, err := base64.StdEncoding.DecodeString(eval[string](p, "window.saved"))
	require.NoError(p.t, err)
	return data
}

func (p *tab) sharedText(tab string) string {
	p.t.Helper()
	const text = `document.querySelector("#share-dialog pre")?.textContent`
	p.click("#share-dialog [data-id=" + tab + "]")
	p.await("the text to copy", text)
	return eval[string](p, text)
}

func (p *tab) typeText(text string) {
	call(p, input.InsertText, input.InsertTextParams{Text: text})
}

func TestShareDialog(t *testing.T) {
	p := newTab(t, setup{before: captureDownloads})
	p.open("en/lost-response/#at=sent&variant=idempotent")
	p.experiment().click("#share")
	assert.Regexp(t, `/en/lost-response/#.*variant=idempotent&at=sent`, p.sharedText("link"))
	p.axe("the Share dialog")
	p.look("share-link")
	assert.Contains(t, p.sharedText("element"), "/en/lost-response/sent.idempotent.svg")
	assert.Regexp(t, `<iframe src=".*at=sent.*ui=figure"`, p.sharedText("iframe"))
	assert.Regexp(t, `^\[!\[.+\]\(lost-response-sent.png\)\]\(http.+at=sent`, p.sharedText("image"))
	still, err := png.DecodeConfig(bytes.NewReader(p.download("#share-dialog")))
	require.NoError(t, err)
	assert.Equal(t, 1520, still.Width)
	p.look("share-image")

	p.do(`const choice = document.querySelector("#share-dialog select");
		choice.value = "gif:setting"; choice.dispatchEvent(new Event("change"))`)
	animation, err := gif.DecodeAll(bytes.NewReader(p.download("#share-dialog")))
	require.NoError(t, err)
	length := 0
	for _, delay := range animation.Delay {
		length += delay
	}
	assert.InDelta(t, 1500, length, 500, "a loop of 10 to 20 s")

	p.click("#share-dialog [data-id=close]")
	p.await("the dialog to close", `!document.getElementById("share-dialog")`)
	p.say("kill b1")
	p.click("#share")
	assert.Regexp(t, `<highwater-figure ui="bare" link="#lesson=lost-response.*j=`,
		p.sharedText("element"))
	assert.NotContains(t, p.sharedText("element"), "<img", "the site has no still of an experiment")

	p.click("#share-dialog [data-id=close]")
	p.await("the dialog to close", `!document.getElementById("share-dialog")`)
	p.say("link #lesson=deleted-comes-back&variant=article&at=hole")
	p.fromMenu("#menu-share")
	assert.Contains(t, p.sharedText("element"), "variant=article")
	assert.Contains(t, p.sharedText("element"), "hole.article.svg", "an unlisted variant has one")
}

func TestAReplayInTheSandboxExportsItsImage(t *testing.T) {
	p := newTab(t, setup{before: captureDownloads})
	p.open("en/sandbox/")
	p.say("link " + released.ReadBrowser(t, released.Dir63d0f311).Again)
	p.fromMenu("#menu-share")
	p.click("#share-dialog [data-id=image]")
	p.do(`const choice = document.querySelector("#share-dialog select");
		choice.value = "png:"; choice.dispatchEvent(new Event("change"))`)
	still, err := png.DecodeConfig(bytes.NewReader(p.download("#share-dialog")))
	require.NoError(t, err)
	assert.Equal(t, 1520, still.Width)
}

func TestMakeAFigure(t *testing.T) {
	const caption = "Файлы *.log и *.index; 2*3*4 <b>"
	const text = `document.querySelector("#figure-maker textarea").value`
	p := newTab(t, setup{before: captureDownloads})
	p.open("ru/lost-response/")
	p.fromMenu("#menu-share")
	p.click("[data-id=make]")
	p.click("[data-id=empty]")
	p.do(`document.querySelector("[data-id=value]").select()`)
	p.typeText("order paid $5")
	p.click("[data-id=write]")
	p.await("the record", text+`.includes("send app orders key=alice value=(order paid $$5)")`)
	p.click("[data-id=mark]")
	p.typeText(caption + " и\u0306 *жирный*")
	p.await("the caption",
		`document.getElementById("caption").textContent === "`+caption+` й жирный"`)
	p.click("#action-bar [data-id=time]")
	p.clickMenuItem("wait-10s")
	p.await("the action below the stop", text+`.endsWith("*жирный*\n\nwait 10s\n")`)

	p.do(`{ const input = document.querySelector("#figure-maker textarea");
		input.focus(); input.setSelectionRange(1e6, 1e6); }`)
	p.typeText("kill b7\n")
	p.await("the error at its line",
		`document.querySelector(".line-editor .error")?.textContent === "kill b7"`)
	assert.Contains(t, p.text(".problems"), "there is no broker")
	p.axe("the figure editor")
	p.look("maker")
	p.click("#figure-maker [data-id=undo]")
	p.await("the error to go", `!document.querySelector(".line-editor .error")`)

	written := eval[string](p, text)
	p.await("the draft's address", `location.search === "?from=tab"`)
	p.leave("window.stale = true; location.reload()")
	p.await("the text after a reload",
		`!window.stale && document.querySelector("#figure-maker textarea")`)
	assertValue(p, written, text)
	p.click("#figure-maker textarea")
	p.typeText("x")
	for range 2 {
		p.undo()
		assertValue(p, written, text, "undoing stops at the text that was opened")
	}
	p.click("[data-id=finish]")
	block := eval[string](p, `document.querySelector(".copyable pre").textContent`)
	assert.Equal(t, "```highwater\n"+written+"```", block)
	w := newWorkspace(t)
	w.write("post.md", block)
	assert.Contains(t, w.run("highwater article post.md -o out -images png"), "figures: 1")
	file, err := lessonfile.Load("my-figure.lesson", p.download("#figure-maker"))
	require.NoError(t, err)
	_, stops, err := file.Run("")
	require.NoError(t, err)
	assert.Len(t, stops, 1)
}
