//go:build full

package browser

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// drive presses a drill's buttons in the picture, and lets three seconds pass after each.
func (v visitor) drive(labels ...string) {
	require.LessOrEqual(v.t, len(labels), 12)
	for _, label := range labels {
		frame, stage := v.frame(), v.box("#stage")
		commands := map[string]string{}
		for _, button := range v.twin.Status().TaskActions {
			commands[strings.ReplaceAll(button.Label, "\u00a0", " ")] = button.Line
		}
		require.Contains(v.t, commands, label)
		hit := slices.IndexFunc(frame.Hits,
			func(h draw.Hit) bool { return h.Line == commands[label] })
		require.GreaterOrEqual(v.t, hit, 0, label)
		at := frame.Hits[hit].Box.Mid()
		x, y := stage.X+float64(at.X), stage.Y+float64(at.Y)
		// Without the hover, a mirror's start would only show its price.
		v.perform(chromedp.MouseEvent("mouseMoved", x, y),
			chromedp.MouseClickXY(x, y))
		v.await(label, "highwater.last.playing")
		v.say("wait 3s")
	}
}

func (v visitor) copyReport() string {
	v.do(fakeClipboard)
	v.click("#incident-copy")
	v.awaitText("#incident-copy", "Copied")
	return eval[string](v.tab, "copied")
}

func TestADrillFromTheTaskToTheReport(t *testing.T) {
	p := newTab(t, setup{w: 390, h: 844}).open("en/drill/#at=free&motion=none")
	v := visitor{p, mirror(t, "motion none")}
	v.click("#topic")
	v.awaitText("#topic", "Your workload and config")
	v.click("#topic")
	v.enter("rate", "0")
	v.awaitText("#form-problem", "from 1 to")
	v.enter("rate", "1200")
	v.await("the form without its refusal", `!document.getElementById("form-problem").textContent`)
	v.click("#form-extras summary")
	v.click("#form-pasted")
	v.typeText("a->b.enabled=true\nsync.group.offsets.enabled=true\nssl.key.password=hunter2")
	v.click("#form-read")
	v.awaitText("#form-note", "ssl.key.password")
	v.await("the note in view", `document.getElementById("form-note").getBoundingClientRect().bottom
		<= document.getElementById("form").getBoundingClientRect().bottom + 1`)
	v.await("the link", `location.hash.includes("sync.group.offsets.enabled")`)
	v.clickAndWait("#topic")

	v.drive("Start a peak", "Take A down", "Move billing to B", "Move shop to B", "Bring A back",
		"Copy B → A", "Wait 1 min", "Wait 1 min", "Move billing to A", "Move shop to A")
	v.showMore()
	report := v.copyReport()
	assert.Regexp(t, `(?s)From A to B: .* not copied.*From B to A.* 0 lost.* 0 skipped`, report)
	assert.Contains(t, report, "B->A.enabled=true")
	assert.NotContains(t, report, "hunter2")
	for _, form := range []string{"location.href",
		"JSON.stringify([highwater.last, localStorage])"} {
		assert.NotContains(t, eval[string](p, form), "hunter2")
	}
}

// The old source comes back as a copy, which deletes what it had not passed on.
func TestLosingACluster(t *testing.T) {
	p := newTab(t, setup{w: 1440, h: 900}).
		open("en/sandbox/#variant=drill&set.workload=tool%3AKIP-1279&motion=none")
	v := visitor{p, mirror(t, "motion none")}
	v.drive("Start a peak", "Take A down", "Stop A → B", "Move billing to B", "Move shop to B",
		"Bring A back", "Copy B → A", "Wait 1 min", "Move shop to A", "Stop B → A",
		"Move billing to A", "Copy A → B")
	v.look("cluster-back")
	v.showMore()
	report := v.copyReport()
	assert.Regexp(t, `(?s)From A to B.*From B to A.*in records: \d+.?000 lost`, report)
	assert.Contains(t, report, "Mirror a-to-b was told to stop copying orders")
	assert.NotContains(t, report, "--stop")
}

// cpuMS is the CPU time that the page's main thread has used. Unlike mainThreadTime, it does
// not grow while other processes have the processor.
func (p *tab) cpuMS() float64 {
	for _, m := range call(p, performance.GetMetrics, cdp.Empty{}).Metrics {
		if m.Name == "ThreadTime" {
			return m.Value * 1000
		}
	}
	require.Fail(p.t, "Chromium reports no ThreadTime")
	return 0
}

// BenchmarkDrill measures CPU time: of a frame after an outage, and of a new workload's answer.
func BenchmarkDrill(b *testing.B) {
	const frames = 120
	p := newTab(b, setup{w: 1440, h: 900, pixels: true}).open("en/sandbox/")
	call(p, performance.Enable, performance.EnableParams{})
	play := func(name string, commands ...string) {
		p.say(commands...)
		p.say("wait 1m", "play")
		p.afterFrames(frames) // warms up the compiler
		p.do("highwater.cost()")
		start := p.cpuMS()
		p.afterFrames(frames)
		pictures := eval[float64](p, "highwater.cost().pictures")
		b.Logf("%s: %.1f ms a picture, of %.0f", name, (p.cpuMS()-start)/pictures, pictures)
	}
	for b.Loop() {
		play("defaults", "variant defaults", "kill b1", "wait 1m", "start b1")
		for tool, stop := range map[string]string{
			"MirrorMaker2": "close a-to-b", "KIP-1279": "mirror a-to-b stop"} {
			play(tool, "variant drill", "drill off rate=1000 bandwidth=2MB tool="+tool,
				"outage begin", stop, "wait 5s", "restart billing on=2", "restart shop on=2",
				"outage end")
			start := p.cpuMS()
			wall := p.timeToPicture("drill rate=100000 bandwidth=1Gbit")
			b.Logf("%s: answered in %.0f ms; wall time %.0f ms", tool, p.cpuMS()-start, wall)
		}
	}
	b.ReportMetric(0, "ns/op")
}
