//go:build full

package browser

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func openFilesPage(t *testing.T, s setup) *tab {
	p := newTab(t, s)
	p.visit(siteURL + "en/files/")
	p.await("the program", `"ready" in document.documentElement.dataset`)
	return p
}

func TestFilesSayWhetherTheTextWasCopied(t *testing.T) {
	p := openFilesPage(t, setup{})
	p.click("#example")
	p.await("the sample", drawn+`.includes("carts-0")`)
	p.read()
	p.do(`navigator.clipboard.writeText = async (text) => { window.written = text; }`)
	p.touch("Copy as text")
	p.await("the confirmation", drawn+`.includes("Copied.")`)
	written := eval[string](p, `window.written`)
	assert.Contains(t, written, "carts-0")

	// A page served over plain HTTP has no clipboard at all.
	p.do(`Object.defineProperty(navigator, "clipboard", { value: undefined })`)
	p.touch("Copy as text")
	p.await("the failure", drawn+`.includes("Could not copy")`)
	assert.NotContains(t, eval[string](p, drawn), "Copied.")
	assertValue(p, written, `(({ value, selectionStart, selectionEnd }) =>
		value.slice(selectionStart, selectionEnd))(document.activeElement)`)
	p.look("files-copy-by-hand")
	p.click("#by-hand button")
	p.await("the dialog closes", `!document.getElementById("by-hand").open`)
}

func TestAFolderThatCannotBeListedIsReported(t *testing.T) {
	p := openFilesPage(t, setup{})
	// The browser lists the files, and fails where it would say that there are no more.
	p.do(`{
		const entry = DataTransferItem.prototype.webkitGetAsEntry;
		DataTransferItem.prototype.webkitGetAsEntry = function () {
			const folder = entry.call(this), reader = folder.createReader();
			const readEntries = (ok, fail) => reader.readEntries((some) => some.length ? ok(some)
				: fail(new DOMException("the disk is gone", "NotReadableError")));
			return { name: folder.name, createReader: () => ({ readEntries }) };
		};
	}`)
	p.drop(segments + "plain-0")
	p.await("the error", `document.getElementById("wrong").textContent.includes(
		"plain-0: NotReadableError: the disk is gone")`)
}
