//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

func TestARemedyOpensTheSameProcedureAsThePage(t *testing.T) {
	const card = `[data-procedure="elect-unclean"]`
	const stages = `[...document.querySelectorAll('%s .procedure-stage')].map((stage) =>
		stage.textContent.replace(/\s/g, ""))`
	p := openBox(t)
	p.fillBox("NoReplicaOnlineException: No replica for partition [orders,0] is alive")
	p.press(kb.Enter)
	p.awaitAnswer("an explanation, not a runbook")
	p.click(card + " summary")
	assertValue(p, true,
		`document.querySelector('`+card+` [data-kind=checks] pre').checkVisibility()`)
	p.axeInBothThemes("a procedure")
	p.look("box-procedure")
	inAnswer := eval[[]string](p, fmt.Sprintf(stages, card))
	scene := eval[string](p, `document.querySelector('`+card+` a').href`)
	assert.Len(t, inAnswer, 6)

	p.visit(siteURL + "en/procedures/#elect-unclean")
	assert.Equal(t, inAnswer, eval[[]string](p, fmt.Sprintf(stages, "#elect-unclean")))
	assertValue(p, scene, `document.querySelector("#elect-unclean a").href`)
	assertValue(p, "kafka.apache.org",
		`document.querySelector("#elect-unclean > :last-child a").host`)
}
