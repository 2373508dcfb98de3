//go:build full

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/line"
	"highwater/tests/support/suite"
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
	p := openPost(t, setup{}, "lesson: machine-bookmark")
	p.await("the simulator, unasked", frameCount)
	p.pressPart(moveButton("send-bob on=shop"))
	p.await("the news, told", fmt.Sprintf("%s.includes(%q)", announcedText,
		wordsOf(t, "machine-bookmark", "outcome news given=(b1.leo>2", "\nen: ")))
	p.axe("a machine")

	p.awaitState(`group billing: 3`)
	p.afterTimers(time.Second) // the bookmark has to arrive
	x, y := p.partBox(".grip").mid()
	first, _ := p.partBox(moveButton("seek on=0")).mid()
	p.drag([][2]float64{{x, y}, {x - 10, y}, {first, y}}, func(int) {})
	p.awaitState(`Repeated bills: 3.*Done`)

	p.do(fmt.Sprintf(`part("f", %q).focus()`, moveButton("off on=billing")))
	p.press(kb.Enter)
	p.await("the focus to stay", `f.shadowRoot.activeElement.value === "move on on=billing"`)

	p.do(`scrollTo(0, f.offsetTop + f.offsetHeight + 50)`)
	p.assertStands("off screen")
	p.do(`scrollTo(0, 2 * innerHeight)`)
	p.await("its session to close", "!f.ready")
	p.do(`scrollTo(0, 0)`)
	p.await("it to go on", `part("f", "[data-state=playing]")`)
	p.awaitState(`Repeated bills: 3.*Done`)

	link := eval[string](p, `part("f", "a").href`)
	p.pressPart(".back")
	p.awaitState(`Repeated bills: 0(?!.*Done).*group billing: 2`)
	assert.Empty(t, eval[[]string](p, failures))
	assert.Empty(t, eval[[]string](p, "shifts"))

	p.visit(link)
	p.await("the same state", loaded+" && highwater.last.goals[0].done")
}

func TestAMachineWaitsToBeAskedIfTheReaderSavesDataAndMotion(t *testing.T) {
	p, host := openProse(t, setup{before: savingData, media: reducedMotion()},
		"```highwater\nlesson: machine-bookmark\nid: f\n```\n")
	p.assertStands("under reduced motion")
	p.assertNoSimulator()

	frame := filepath.Join(host.dir, "picture.html")
	require.NoError(t, os.Rename(frame, frame+".away"))
	p.expect("picture.html")
	p.pressPart(moveButton("send-bob on=shop"))
	p.await("the cause", `part("f", ".refusal").textContent.includes("picture.html")`)

	require.NoError(t, os.Rename(frame+".away", frame))
	p.pressPart(moveButton("send-bob on=shop"))
	p.await("the move", machineLink+`.includes("send-bob")`)
	p.awaitState(`group billing: 3`) // its result, without the motion
	p.assertStands("after a move")
	stood := eval[string](p, machineLink)
	p.pressPart(".play")
	p.await("the clock", fmt.Sprintf("%s !== %q", machineLink, stood))
}

func machineButton(command string) string {
	return fmt.Sprintf(`.moves [value="machine %s"]:not([aria-disabled])`, command)
}

// stepsBackOfTab lists the controls over a picture that lie wholly above the one before them.
const stepsBackOfTab = `[...part("f", ".overlay").querySelectorAll("button, [role=slider]")]
	.filter((e) => e.checkVisibility())
	.filter((e, i, all) => e.getBoundingClientRect().bottom <
		all[i - 1]?.getBoundingClientRect().top)
	.map((e) => e.ariaLabel)`

func TestAnAccidentIsReplayedInTheOtherWorldRewoundAndShared(t *testing.T) {
	const slider = `part("f", ".time .slider")`
	sizes := []setup{{w: 390, h: 844, touch: true}, {w: 1440, h: 900}}
	for _, s := range suite.Sample(sizes, 0, 2) {
		name := fmt.Sprint(s.w)
		t.Run(name, func(t *testing.T) {
			s.before, s.media = fakeClipboard, reducedMotion()
			p := openPost(t, s, "lesson: machine-acks")
			p.do(`f.scrollIntoView()`)
			p.pressPart(machineButton("solve"))
			p.awaitState(`acks=1: Orders lost: 2.*Done.*Broker 2, leader`)
			assertValue(p, "Step by step", `part("f", ".opener").textContent`)
			assert.Empty(t, eval[[]string](p, "shifts"))
			p.pressPart(machineButton("why"))
			p.await("the reason, told", inSteps+" && "+announcedText+`.includes("never sends")`)
			p.look(name + "-why")
			p.press(kb.Escape)
			p.awaitState(`acks=1: Orders lost: 2`)
			p.afterFrames(3)
			p.do("shifts.length = 0") // the steps have a height of their own
			p.pressPart(machineButton("world=2"))
			p.awaitState(`acks=1: Orders lost: 2.*acks=all: `)
			p.partBox(`.moves [value^="move "][aria-disabled]`)
			assertValue(p, false, `!!part("f", '.moves [value^="move "]:not([aria-disabled])')`)
			p.axe("both worlds")
			p.look(name + "-both-worlds")
			assert.Empty(t, eval[[]string](p, stepsBackOfTab))

			p.pressPart(".time .slider")
			p.await("the middle",
				`((s) => Math.abs(s.ariaValueNow - s.ariaValueMax / 2) < 2)(`+slider+`)`)
			p.do(slider + `.focus()`)
			p.press(kb.Home)
			p.await("the start", machineLink+`.includes("clock=0")`)
			p.press(kb.ArrowRight)
			p.await("a stop", announcedText+`.includes("Move 1: ")`)
			p.pressPart(".share")
			p.await("the link", `window.copied`)
			assert.Empty(t, eval[[]string](p, failures))
			assert.Empty(t, eval[[]string](p, "shifts"))

			p.visit(eval[string](p, `window.copied`))
			p.await("both cards", machineLink+`.includes("world=2")`)
			p.look(name + "-shared")
		})
	}
}

func TestASharedLinkOpensItsOwnMachineOrSaysWhyNot(t *testing.T) {
	const block = "```highwater\nlesson: machine-acks\n%s\n```\n\n"
	p, _ := openProse(t, setup{w: 390, h: 844, before: savingData + fakeClipboard,
		media: reducedMotion()}, fmt.Sprintf(block+"%s\n\n"+block, "id: f", tall,
		"id: second\nrename: shop=Till"))
	const turnToSecond = `f.id = "first"; second.id = "f";`
	p.do(turnToSecond + "f.scrollIntoView()")
	p.pressPart(moveButton("slow on=b3"))
	p.pressPart(".share")
	p.await("the link", "window.copied")
	link := eval[string](p, "copied")
	assert.Contains(t, link, eval[string](p, "location.href")+"#machine=machine-acks~2&")

	p.visit(link)
	p.do(turnToSecond)
	p.await("the game", `f.view.inView && heard.at(-1).link.includes("slow~b3")`)
	p.awaitInPicture("Till")
	assert.Empty(t, eval[[]string](p, failures))

	for _, damaged := range []struct{ link, figure, cause string }{
		{link: strings.Replace(link, "slow~", "slov~", 1), figure: "f", cause: "slov"},
		{link: link[:strings.Index(link, "slow~")], figure: "f", cause: "incomplete"},
		{link: strings.Replace(link, "acks~2", "gone", 1), figure: "first", cause: "machine-gone"},
		{link: link[:strings.Index(link, "machine-acks~2")], figure: "first", cause: "incomplete"},
	} {
		p.leaveFor(damaged.link)
		p.awaitError(damaged.figure, damaged.cause)
		assert.Contains(t, eval[string](p, fmt.Sprintf(`part(%q, ".refusal").innerText`,
			damaged.figure)), damaged.cause)
		p.look("damaged-" + damaged.cause)
	}

	p.open("en/machine-acks/#at=free&moves=1500ms_slow~b2_1s_slow~b3_5500ms_off~b1_12s&tour=on")
	p.await("a released link's game", `highwater.last.link.includes("off~b1")`)
}

func TestACommandReachesALessonAndALanguageThatTheFigureDidNotFetch(t *testing.T) {
	p := openFigureWith(t, setup{media: reducedMotion()}, "replication", "[machine]")
	p.awaitSimulator()
	p.do(`f.say({ do: "lang ru" }); f.say({ do: "lesson machine-retries" })`)
	p.await("the other lesson", `lastMoment("f").lesson === "machine-retries"`)
	assert.Regexp(t, "[а-я]",
		eval[string](p, fmt.Sprintf(`part("f", %q).ariaLabel`, machineButton("solve"))))
}

func TestAFirstPressStartsTheReadersOwnGame(t *testing.T) {
	p := openPost(t, setup{before: savingData}, "lesson: machine-acks")
	p.await("the recording's end", figureRests+` && /moves=\w+&/.test(`+machineLink+`)`)
	p.assertNoSimulator()

	p.pressPart(moveButton("slow on=b3"))
	p.partBox(".share")
	assert.Regexp(t, `moves=[\dms]+_slow~b3_[\dms]+&`, eval[string](p, machineLink))
	p.pressPart(".play")
	p.assertStands("after a pause")
	assert.Empty(t, eval[[]string](p, failures))
	assert.Empty(t, eval[[]string](p, "shifts"))
}

func TestTheBlockAndThePageOfARetiredMachineLeadToItsSuccessor(t *testing.T) {
	p := openPost(t, setup{}, "lesson: machine-replication")
	p.pressPart(moveButton("slow on=b2"))
	p.partBox(moveButton("fast on=b2"))
	for _, link := range []string{eval[string](p, `part("f", "a").href`),
		siteURL + "en/machine-replication/#at=free"} {
		p.visit(link)
		p.await("its successor", loaded+` && highwater.last.lesson === "machine-acks"`)
		assert.Empty(t, status[string](p, "alert"))
	}
}

func TestALongGameGoesOnAfterItsSessionHasClosed(t *testing.T) {
	p := openPost(t, setup{before: sessionProbe, media: reducedMotion()}, "lesson: machine-acks")
	p.pressPart(moveButton("slow on=b2"))
	p.partBox(moveButton("fast on=b2"))
	p.do(`tell("motion full",
		...Array(280).fill(["move slow on=b3", "move fast on=b3"]).flat(), "pause")`)
	p.await("a link longer than a command", fmt.Sprint(machineLink, ".length > ", line.BytesMax))
	p.do(`scrollTo(0, 3 * innerHeight)`)
	p.await("its session to close", "!f.ready")
	p.do(`scrollTo(0, 0)`)
	p.await("it to open", "f.ready")
	p.partBox(moveButton("fast on=b2"))
	assert.Empty(t, eval[[]string](p, failures))
}
