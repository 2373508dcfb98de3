//go:build full

package browser

import "testing"

// TestLosingACluster: a reader loses a cluster, makes its copy writable, brings the old one back as
// a copy, and sees what was cut off, all by the buttons of the things.
func TestLosingACluster(t *testing.T) {
	p := common(t)
	for _, l := range []string{"lesson drill", "motion none", "seek stop=calm"} {
		p.say(l)
	}
	p.atRest()
	act := func(thing, line string) {
		p.say("menu " + thing)
		p.await(line, `[...document.querySelectorAll("[data-say]")].some((b) =>
			b.dataset.say === "do `+line+`" && !b.disabled)`)
		p.click(`[data-say="do ` + line + `"]`)
		p.await("what follows", `highwater.last.fork?.lines.at(-1) === "`+line+`"`)
		p.atRest()
	}
	p.say("do cut b1 2b1")
	p.say("do produce shop orders count=3 first=1001 key=#%d value=new")
	act("b1", "kill b1")
	p.look("cluster-lost")
	act("a-to-b", "mirror a-to-b stop topics=(orders)")
	p.say("do wait 20s")
	p.say("do produce shop-b orders records=(#2001=new) on=2")
	act("b1", "start b1")
	p.say("do heal b1 2b1")
	p.look("cluster-back")
	act("a-to-b", "mirror b-to-a start from=2 on=1 topics=(orders)")
	p.say("do wait 90ms")
	p.atRest()
	p.look("cluster-cut")
	p.say("select b-to-a")
	p.await("why the log was cut", `highwater.last.why.some((w) => w.key === "mirror-aligned")`)
}
