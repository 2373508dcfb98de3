//go:build full

package browser

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestASearchRunsBesideThePage: a worker finds a shorter story than the lesson's, and the page
// plays it as the reader's own future, which has an address. A search can be stopped, and its
// worker ends.
func TestASearchRunsBesideThePage(t *testing.T) {
	p := warm(t, setup{}, "en/deleted-comes-back/#at=free").experiment()
	p.atRest()
	steps := status[int](p, "steps")
	p.click("#quest button")
	p.await("a story", `!highwater.last.quest && !!highwater.last.fork`)
	p.atRest()
	p.look("found")
	assert.Less(t, status[int](p, "steps"), steps)
	assert.Contains(t, eval[string](p, "location.hash"), "j=", "what was done is in it")

	p.say("future")
	p.say("variant coordinated")
	p.say("find")
	p.await("some worlds", `/[1-9]/.test(highwater.last.questTitle)`)
	p.say("find")
	p.await("the end", `!highwater.last.quest`)
	p.say("next")
	p.atRest()
}

// TestWithoutWorkers: the page says why it cannot search, and does everything else.
func TestWithoutWorkers(t *testing.T) {
	p := warm(t, setup{}, "en/deleted-comes-back/#at=free").experiment()
	p.atRest()
	p.do(`window.realWorker = Worker;
		window.Worker = class { constructor() { throw new Error("not here") } }`)
	defer p.do("window.Worker = realWorker")
	p.click("#quest button")
	p.await("an answer", `highwater.last.questTitle.includes("blocks Web Workers")`)
	p.say("next")
	p.atRest()
}
