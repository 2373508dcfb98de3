//go:build full

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	machineState = `part("f", "[role=img]").ariaLabel`
	machineLink  = `lastMoment("f").link`
)

func (p *tab) awaitState(pattern string) {
	p.t.Helper()
	p.await(pattern, fmt.Sprintf("/%s/.test(%s)", pattern, machineState))
}

// assertStands fails if the machine's clock is running.
func (p *tab) assertStands(about string) {
	p.t.Helper()
	p.await(about, `!part("f", ".play[data-state]")`)
	p.afterTimers(300 * time.Millisecond)
	before := eval[string](p, machineLink)
	p.afterTimers(time.Second)
	assertValue(p, before, machineLink, about)
}

func TestAnAuthorsMachineRunsAndItsStateIsALink(t *testing.T) {
	p := openPost(t, setup{}, "lesson: machine-basics")
	p.await("the simulator, unasked", frameCount)
	p.pressPart(moveButton("send-bob on=shop"))
	p.awaitState(`^3 written, 3 read`)
	p.await("the counters, told", `/3 written/.test(`+announcedText+`)`)
	p.axe("a machine")

	x, y := p.partBox(".grip").mid()
	first, _ := p.partBox(moveButton("seek on=0")).mid()
	p.drag([][2]float64{{x, y}, {x - 10, y}, {first, y}}, func(int) {})
	p.awaitState(`^3 written, 6 read.*Done`)

	p.do(fmt.Sprintf(`part("f", %q).focus()`, moveButton("off on=billing")))
	p.press(kb.Enter)
	p.await("the focus to stay", `f.shadowRoot.activeElement.value === "move on on=billing"`)

	p.do(`scrollTo(0, f.offsetTop + f.offsetHeight + 50)`)
	p.assertStands("off screen")
	p.do(`scrollTo(0, 2 * innerHeight)`)
	p.await("its session to close", "!f.ready")
	p.do(`scrollTo(0, 0)`)
	p.await("it to go on", `part("f", "[data-state=playing]")`)
	p.awaitState(`^3 written, 6 read.*Done`)

	link := eval[string](p, `part("f", "a").href`)
	p.pressPart(".back")
	p.awaitState(`^2 written, 2 read(?!.*Done)`)
	assert.Empty(t, eval[[]string](p, failures))
	assert.Empty(t, eval[[]string](p, "shifts"))

	p.visit(link)
	p.await("the same state", loaded+" && highwater.last.goals[0].done")
}

func TestAMachineWaitsToBeAskedIfTheReaderSavesDataAndMotion(t *testing.T) {
	p, host := openProse(t, setup{before: savingData, media: reducedMotion()},
		"```highwater\nlesson: machine-basics\nid: f\n```\n")
	p.assertStands("under reduced motion")
	p.assertNoSimulator()

	frame := filepath.Join(host.dir, "picture.html")
	require.NoError(t, os.Rename(frame, frame+".away"))
	p.expect("picture.html")
	p.pressPart(moveButton("send-bob on=shop"))
	p.await("the cause", `part("f", ".refusal").textContent.includes("picture.html")`)

	require.NoError(t, os.Rename(frame+".away", frame))
	p.pressPart(moveButton("send-bob on=shop"))
	p.await("the move", machineLink+`.includes("&own=")`)
	p.assertStands("after a move")
	p.awaitState(`^2 written`)
	p.pressPart(".play")
	p.awaitState(`^3 written`)
}
