//go:build full

package browser

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/tests/support/suite"
)

// A picture is centred on its stage, so it holds still only if the stage does.
func TestTheStageKeepsItsSizeWithinAScene(t *testing.T) {
	for _, size := range []setup{{w: 1440, h: 900}, {w: 1366, h: 650}, {w: 760, h: 460},
		{w: 390, h: 844, touch: true}} {
		t.Run(fmt.Sprint(size.w), func(t *testing.T) {
			p := warm(t, size, "ru/deleted-comes-back/#motion=none")
			p.atRest()
			first := p.box("#stage")
			for i, command := range []string{"seek stop=deleted", "seek stop=guess",
				"answer guess 1", "seek stop=back", "slide 0"} {
				p.say(command)
				p.atRest()
				assert.Equal(t, first, p.box("#stage"), command)
				p.look(fmt.Sprint("scene-", size.w, "-", i))
			}
		})
	}
}

func TestRecordedScenesHaveWorkingControls(t *testing.T) {
	scenes := []struct {
		lesson, scene, climax string
		press                 string // in the figure's shadow tree
	}{
		{"deleted-comes-back", "key-returns", "back", ".overlay .track"},
		{"price-of-safety", "full-disk", "filled", ".overlay .track"},
		{"idempotence", "number", "once", ".buttons [aria-pressed=false]"},
		{"reorder", "late-retry", "final-order", ".overlay :is(.track, [aria-pressed=false])"},
	}
	scenes = suite.Sample(scenes, 0, 2) // one handle, and one pair of cards
	markdown := "# Сцены\n\n"
	for _, s := range scenes {
		markdown += fmt.Sprintf("```highwater\nlesson: %s\nscene: %s\nid: %[1]s\nlang: ru\n"+
			"lines: titles\n```\n\n", s.lesson, s.scene)
	}
	var host *staticHost
	post := convertArticle(t, markdown, func(dir string) string {
		host = newStaticHost(t, dir)
		return host.root
	})
	p := newTab(t, setup{w: 390, h: 844, before: figureProbes, media: reducedMotion()})
	p.visit(host.post("<title>Post</title><main>" + post + "</main>"))
	for _, s := range scenes {
		part := func(selector string) string {
			return fmt.Sprintf("part(%q, %q)", s.lesson, selector)
		}
		p.do(fmt.Sprintf("document.getElementById(%q).scrollIntoView()", s.lesson))
		p.awaitStop(s.lesson, s.climax)
		p.await("the narrow recording", part(".drawn svg")+"?.viewBox.baseVal.width === 360")
		p.do("window.before = " + part("svg") + ".textContent")
		at := eval[[2]float64](p, "((r) => [r.x + r.width / 4, r.y + r.height / 2])("+
			part(s.press)+".getBoundingClientRect())")
		p.drag([][2]float64{at, at}, func(int) {})
		p.await("another outcome of "+s.lesson, part("svg")+".textContent !== window.before")
		p.await("its end", "!"+part(".play[data-state]"))
		p.look("recorded-" + s.lesson)

		p.do(part(".play") + ".click()") // the motion of that value arrives only now
		p.await("its start", fmt.Sprintf("lastMoment(%q).stop !== %q", s.lesson, s.climax))
		assert.Contains(t, eval[string](p, fmt.Sprintf("lastMoment(%q).link", s.lesson)), "set.")
	}
	p.assertNoSimulator()
	p.do(`document.documentElement.lang = "ru"`)
	p.axe("recorded scenes")
}
