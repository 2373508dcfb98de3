//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAPastedPasswordLeavesTheLinesAndTheDraft(t *testing.T) {
	p := openEditor(t, setup{})
	p.runHistory("cluster\nproducer p ssl.key.password=hunter2")
	p.awaitLines("cluster\nproducer p ssl.key.password=[hidden]")
	p.awaitText("#history-notes", "A possible secret has been removed")
	p.runHistory("cluster\nprodcer p sasl.password=hunter2")
	p.awaitText("#history-errors", "Line 2")
	stored := eval[string](p, "JSON.stringify([localStorage, sessionStorage, history.state])")
	assert.Contains(t, stored, "sasl.password=[hidden]")
	assert.NotContains(t, stored, "hunter2")
}

func TestADroppedLessonIsStoredWithoutItsPassword(t *testing.T) {
	const text = "lesson id=my screen=stage\nen: Mine\n\ncluster\n" +
		"producer p ssl.key.password=hunter2\nsay at=a\nen: First\n"
	for _, page := range []string{"en/open/", "en/"} {
		p := newTab(t, setup{})
		p.visit(siteURL + page)
		p.await("the page", `document.readyState === "complete"`)
		p.do(fmt.Sprintf(`{ const dataTransfer = new DataTransfer();
			dataTransfer.items.add(new File([%q], "my.lesson"));
			const setItem = Storage.prototype.setItem;
			Storage.prototype.setItem = function (key, value) {
				setItem.call(this, key, value);
				if (key.endsWith("lesson-file")) setItem.call(this, "first stored", value);
			};
			document.body.dispatchEvent(new DragEvent("drop", { dataTransfer })); }`, text))
		p.await("the lesson", `window.highwater?.last?.lesson === "my"`)
		stored := eval[string](p, `new TextDecoder().decode(
			Uint8Array.from(JSON.parse(sessionStorage["first stored"]).bytes))`)
		assert.Contains(t, stored, "ssl.key.password=[hidden]", page)
		assert.NotContains(t, stored, "hunter2", page)
	}
}
