//go:build full

package browser

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// panicAtNextRequest gives the simulator a width that is no number, on which it really panics.
const panicAtNextRequest = `{
	const post = MessagePort.prototype.postMessage;
	MessagePort.prototype.postMessage = function ({ serial }) {
		MessagePort.prototype.postMessage = post;
		post.call(this, { serial, size: { width: "wide", height: 0 } });
	};
}`

func TestAGameSurvivesATurnedPhoneAndADeadSimulator(t *testing.T) {
	const hasMove = machineLink + `.includes("slow~b3")`
	upright, turned := setup{w: 390, h: 844, touch: true}, setup{w: 844, h: 390, touch: true}
	p := openPost(t, upright, "lesson: machine-acks")
	goesOn := func(about string) {
		p.do(`f.scrollIntoView(); window.earlier = ` + machineLink)
		p.await(about, machineLink+` !== earlier && `+hasMove)
	}
	p.do(`f.scrollIntoView()`)
	p.pressPart(moveButton("slow on=b3"))
	p.await("the move", hasMove)
	for _, size := range []setup{turned, upright, turned, upright} {
		p.resize(size)
		goesOn("the game to go on after a turn")
	}
	assert.Empty(t, eval[[]string](p, failures))

	p.expect("exit code: 2")
	p.expect("The simulator stopped")
	die := func() {
		p.do(panicAtNextRequest)
		p.pressPart(".play")
		p.await("the notice", `part("f", ".recovery [role=alert]").textContent`)
	}
	die()
	p.look("dead-simulator")
	p.pressPart(".go-on")
	p.await("a new simulator", "f.ready && "+hasMove)
	p.pressPart(".play") // the fatal press was a pause
	goesOn("the game to go on from the move")
	die()
	p.pressPart(".afresh")
	p.await("a new game", "f.ready && !"+hasMove)
}
