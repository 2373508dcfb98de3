//go:build full

package browser

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"

	"highwater/text/packed"
)

const slowConsumer = `cluster
topic t flush.ms=1
producer p
produce p t count=9 key=k%d value=v
consumer c t group=g group.protocol=consumer processing=5s max.poll.interval.ms=10000 \
  auto.offset.reset=earliest
wait 2m`

func longHistory(afterTopic string, records int) string {
	return fmt.Sprintf("cluster brokers=3\ntopic t replicas=3%s\nproducer p\n"+
		"produce p t count=%d every=1s", afterTopic, records)
}

func openHistory(t testing.TB, s setup) *tab {
	p := newTab(t, s).open("en/open/#lesson=lines")
	p.say("pause", "end")
	p.atRest()
	return p
}

// tableOf runs a history, and opens its table.
func (p *tab) tableOf(text string) {
	p.runHistory(text)
	p.await("the run", "highwater.last.history.opened === "+strconv.Quote(text))
	p.click("#offers [data-id=records]")
}

func TestTheTableOfFatesIsReadAndARowFollowed(t *testing.T) {
	p := openHistory(t, setup{w: 1366, h: 500})
	p.tableOf(slowConsumer)
	p.awaitText("#fates", "flush.ms")
	assert.Equal(t, []string{"k1=v", "OK", "offset 1", "read 3 times"}, eval[[]string](p,
		`[...fates.querySelector("table").rows[2].cells].map((cell) => cell.textContent)`))
	p.axeInBothThemes("the table of fates")

	p.do(`document.getElementById("steps-next").focus()`)
	p.press(kb.End)
	p.await("the last row", "fates.scrollTop + fates.clientHeight >= fates.scrollHeight - 1")
	p.click("#fates tbody tr:last-child td")
	p.await("its steps", `fates.hidden && highwater.last.link.includes("follow=k8")`)
	assertValue(p, "steps-next", "document.activeElement.id")
	p.click("#steps-leave")
	p.await("the same row", `document.activeElement.textContent === "k8=v" && fates.scrollTop > 0`)
}

func TestAPartitionsNumberStaysWithItsTopic(t *testing.T) {
	p := openHistory(t, setup{w: 390, h: 844})
	p.tableOf("cluster\ncluster\ntopic orders\nproducer p\nproduce p orders count=1\n" +
		"mirrormaker m from=1 on=2 topics=(orders)\nwait 1min")
	p.awaitText("#fates", "A.orders-0")
	assertValue(p, "Cluster B · A.orders-\u20600",
		`fates.querySelector("tbody td:last-child").dataset.label`)
	assertValue(p, "s-0 pre", `((end) => end.textContent + " " + getComputedStyle(end).whiteSpace)(
		fates.querySelector("thead th:last-child .unbroken"))`)
}

func TestALessonsTableOfFatesCloses(t *testing.T) {
	p := newTab(t, setup{}).open("en/high-watermark/")
	for _, closeIt := range []func(){func() { p.press(kb.Escape) },
		func() { p.click("#fates .moment button") }} {
		p.say("steps to=1", "steps records")
		p.await("the table", `fates.querySelector("table")`)
		p.look("fates-lesson")
		closeIt()
		p.await("the same step", "fates.hidden && highwater.last.turn.at === 1")
	}
}

func TestALongHistoryShowsProgressAndStops(t *testing.T) {
	p, long := newTab(t, setup{canvas: true}), longHistory("", 10000)
	p.visit(siteURL + "en/open/#lesson=lines&history=" + packed.Pack(long))
	p.awaitText("#history-progress", "Simulating")
	p.click("#history-stop")
	p.awaitText("#history-result", "Stopped")
	assertValue(p, long, historyLines)
	p.await("the page", loaded)

	p.click("#history-run")
	p.awaitText("#history-progress", "Simulating")
	p.look("fates-progress")
	p.press(kb.Escape)
	p.awaitText("#history-result", "Stopped")
	p.look("fates-stopped")
	p.tableOf(longHistory("", 1000))
	p.awaitText("#fates table", "999")
}
