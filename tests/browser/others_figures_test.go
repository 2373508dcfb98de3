//go:build full

package browser

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// publishPlayable returns the address of an article with cards, a handle and a machine.
func publishPlayable(t *testing.T) string {
	markdown := "# A claim\n\n"
	for _, block := range []string{cardsBlock, handleBlock, "lesson: machine-acks"} {
		markdown += "```highwater\n" + block + "\n```\n\n"
	}
	var host *staticHost
	post := convertArticle(t, markdown, func(dir string) string {
		host = newStaticHost(t, dir)
		return host.root
	})
	return host.post("<title>Post</title><script>" + partProbe + "</script>" + post + tall)
}

const partProbe = `window.part = (_, selector) => f.shadowRoot.querySelector(selector)`

// turnTo scrolls to a figure, and calls it f.
func (r *remote) turnTo(index int) {
	r.ask(fmt.Sprintf(`(window.f = document.querySelectorAll("highwater-figure")[%d])
		.scrollIntoView({ block: "end" })`, index))
	r.await("the picture", `f.ready && part("f", ".drawn svg text")`)
}

// dragPart moves the pressed mouse between two shares of the width of a figure's part.
func (r *remote) dragPart(selector string, from, to float64) {
	r.t.Helper()
	type object = map[string]any
	part := fmt.Sprintf(`part("f", %q)`, selector)
	r.await(selector, part)
	r.ask(part + `.scrollIntoView({ block: "nearest" })`)
	measure := func(formula string) int {
		n, err := strconv.Atoi(r.ask(
			fmt.Sprintf("((b) => Math.round(%s))(%s.getBoundingClientRect())", formula, part)))
		require.NoError(r.t, err)
		return n
	}
	moveTo := func(share float64) object {
		return object{"type": "pointerMove", "x": measure(fmt.Sprint("b.x + b.width * ", share)),
			"y": measure("b.y + b.height / 2")}
	}
	steps := []object{moveTo(from), {"type": "pointerDown", "button": 0}, moveTo(to),
		{"type": "pointerUp", "button": 0}}
	_, err := r.run("actions", object{"actions": []object{{"type": "pointer", "id": "mouse",
		"parameters": object{"pointerType": "mouse"}, "actions": steps}}})
	require.NoError(r.t, err)
}

func (r *remote) pressPart(selector string) {
	r.t.Helper()
	r.dragPart(selector, 0.5, 0.5)
}

func (r *remote) playCards() {
	r.turnTo(0)
	r.pressPart(moveButton("third"))
	assert.Equal(r.t, "0", r.ask(findingsShown))
	r.pressPart(moveButton("second"))
	r.await("the first result", findingsShown+" === 1")
	r.pressPart(otherCard)
	r.await("both results", findingsShown+" === 2")
}

func (r *remote) playHandle() {
	r.turnTo(1)
	assert.Equal(r.t, "0", r.ask(findingsShown))
	r.dragPart(".overlay .track", 0.9, 0.1)
	r.await("the threshold", findingsShown+" > 0")
	r.await("the outcome", figureRests+" && "+atLastStop)
}

func (r *remote) playMachine() {
	const state = `part("f", ".live").getAttribute("aria-label")`
	r.turnTo(2)
	r.await("the simulator", `part("f", ".live svg").style.length === 0`)
	r.pressPart(machineButton("solve"))
	r.await("the loss", "/acks=1: Orders lost: 2/.test("+state+") && "+figureRests)
	r.pressPart(machineButton("world=2"))
	r.await("the other world", "/acks=all: /.test("+state+")")
}
