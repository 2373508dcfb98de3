//go:build full

package desktop

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// ringed returns the control that the frame shows with the focus ring. It must be wholly in view.
func (u *user) ringed() draw.Hit {
	u.t.Helper()
	frame := u.look()
	for _, op := range frame.Ops {
		if op.Layer != draw.Over || op.Edge != u.kit.T.Focus || op.Stroke != ringWidth {
			continue
		}
		ring := draw.B(op.X, op.Y, op.W, op.H)
		require.True(u.t, frame.Boxes[op.Clip].Holds(ring, 0), "the focus is out of view")
		if hit := frame.HitAt(ring.Mid()); hit != nil {
			return *hit
		}
	}
	u.t.Fatalf("no focus in: %s", u.text())
	return draw.Hit{}
}

// tabTo presses Tab until a control with a label or a command has the focus.
func (u *user) tabTo(label string) {
	u.t.Helper()
	var passed []string
	for range 40 {
		u.press("Tab")
		hit := u.ringed()
		if hit.Say == label || hit.Line == label {
			return
		}
		passed = append(passed, hit.Say)
	}
	u.t.Fatalf("Tab does not reach %q, only %q", label, passed)
}

// nextUntil presses Next until the lesson shows something.
func (u *user) nextUntil(shows func(app.Status) bool) {
	u.t.Helper()
	for !shows(u.session.Status()) {
		require.False(u.t, u.session.Status().AtEnd, "the lesson is over")
		if t, _ := u.focus.current(); t.Line != "next" {
			u.tabTo("next")
		}
		u.press("Enter")
	}
}

// pressTaskButton presses the one whose command has a text. The focus stays on it.
func (u *user) pressTaskButton(text string) {
	u.t.Helper()
	buttons := u.session.Status().TaskActions
	i := slices.IndexFunc(buttons,
		func(c app.Control) bool { return strings.Contains(c.Line, text) })
	require.GreaterOrEqual(u.t, i, 0, "no button for %q in %v", text, buttons)
	u.tabTo(buttons[i].Line)
	before := u.ringed().Box
	u.press("Enter")
	if !u.session.Status().Goals[0].Done {
		assert.Equal(u.t, before.X, u.ringed().Box.X)
	}
}

// slideOverThreshold moves the slider left until its outcome changes, and back.
func (u *user) slideOverThreshold() {
	u.tabTo("slide share=")
	before, steps := u.session.Status(), 0
	tone := func(s app.Status) string { return s.Slider.Positions[s.Slider.At].Tone }
	for ; tone(u.session.Status()) == tone(before); steps++ {
		require.Less(u.t, steps, len(before.Slider.Positions), "no threshold")
		u.press("ArrowLeft")
	}
	assert.NotEqual(u.t, before.Outcome, u.session.Status().Outcome)
	u.press(slices.Repeat([]string{"ArrowRight"}, steps)...)
	assert.Equal(u.t, before.Outcome, u.session.Status().Outcome)
	assert.Equal(u.t, before.Stop, u.session.Status().Stop)
}

func TestDigitsAnswerAtAQuestionAndSetTheSpeedElsewhere(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", At: "guess", Lang: "en"})
	for i, answer := range u.session.Status().Question.Answers {
		assert.Contains(t, plainWords(u.text()), plainWords(answer.Text)+strconv.Itoa(i+1))
	}
	u.press("Digit4")
	assert.False(t, u.session.Status().Question.Answered, "there are three answers")
	u.press("Digit2")
	assert.Contains(t, u.text(), "Your answer: “Once broker 3 is the leader”")
	assert.NotContains(t, u.text(), "Correct")
	u.nextUntil(func(s app.Status) bool { return s.Stop == "back" })
	assert.Contains(t, u.text(), "Correct: Once broker 3 is the leader")
	assert.InDelta(t, 1, u.session.Status().Speed, 0)
	u.press("Digit3")
	assert.InDelta(t, 2, u.session.Status().Speed, 0)
}

func TestArrowsMoveASliderAfterADrag(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", At: "back", Lang: "en"})
	rail := u.find("slide share=")
	u.drag(rail.Mid(), draw.P(rail.X, rail.Mid().Y))
	u.press("ArrowRight")
	assert.Equal(t, "back", u.session.Status().Stop)
	assert.Equal(t, 1, u.session.Status().Slider.At)
	u.press("Escape", "ArrowRight")
	assert.Nil(t, u.session.Status().Slider, "without the focus, the arrows step")
}

func TestShiftTabReachesTheMenu(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", Lang: "en"})
	u.press("Shift+Tab")
	assert.Equal(t, "Menu", u.ringed().Say)
	u.press("Enter", "ArrowDown", "Enter")
	assert.Equal(t, startScreen, u.screen)
}

// readColumn is all text that scrolling the column by the keys shows, as plainWords of each view.
func (u *user) readColumn() (views []string) {
	u.tabTo("prev")
	for {
		before := u.session.Column().Offset
		views = append(views, plainWords(u.text()))
		u.press("ArrowDown")
		if u.session.Column().Offset == before {
			return views
		}
	}
}

func TestTheLastStopDropsNothing(t *testing.T) {
	for _, lang := range languages {
		for _, size := range []draw.Pt{{X: 800, Y: 600}, {X: 1024, Y: 768}, {X: 1366, Y: 650},
			{X: 1440, Y: 900}, {X: 1920, Y: 1080}} {
			u := launch(t, Options{Lesson: "deleted-comes-back", At: "free", Lang: lang})
			u.size = size
			u.look()
			status := u.session.Status()
			caption := strings.TrimSuffix(status.Caption, status.Headline)
			views := u.readColumn()
			for _, text := range []string{caption, status.Headline} {
				assert.True(t, slices.ContainsFunc(views,
					func(view string) bool { return strings.Contains(view, plainWords(text)) }),
					"%s at %v: %s", lang, size, text)
			}
			u.tabTo(status.Goals[0].HintLabel)
			u.tabTo(status.Advice.Label)
			assert.Empty(t, draw.Check(u.look()), "%s at %v", lang, size)
		}
	}
}

func TestTheColumnScrollsByItsBarAndStartsEachStopAtTheTop(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", At: "free", Lang: "en"})
	u.size = draw.P(760, 460)
	u.click("Hint")
	u.size = draw.P(390, 600)
	assert.NotContains(t, u.text(), "In production")
	bar := u.find("Scroll bar")
	u.drag(draw.P(bar.Mid().X, bar.Y+1), draw.P(bar.Mid().X, bar.Bottom()))
	assert.Contains(t, u.text(), "In production")
	assert.NotContains(t, u.text(), "Stop 9 of 9")
	u.press("PageUp")
	assert.Contains(t, u.text(), "Stop 8 of 9")
}

func TestPresentingEnlargesTheWordsWithThePicture(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", At: "guess", Lang: "en"})
	u.size = draw.P(1920, 1080)
	u.press("F5")
	size := func(text string) float32 {
		ops := u.look().Ops
		i := slices.IndexFunc(ops, func(op draw.Op) bool {
			return strings.HasPrefix(plainWords(op.Text), text)
		})
		require.GreaterOrEqual(t, i, 0, text)
		return ops[i].Px
	}
	answer := size("Assoonas")
	assert.GreaterOrEqual(t, answer, float32(26))
	assert.GreaterOrEqual(t, answer, 0.85*size("Broker1"))
}

func TestTheListOfKeysScrollsToItsEnd(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", Lang: "en"})
	u.size = draw.P(1280, 720)
	u.press("Shift+Slash")
	seen := ""
	for range 30 {
		seen += u.text()
		u.press("ArrowDown")
	}
	for _, row := range []string{"Tab, Shift Tab Move", "U Ctrl Z Undo", "F5 Present", "B Blank",
		"Esc Close", "Ctrl S Save"} {
		assert.Contains(t, seen, row)
	}
	assert.NotContains(t, seen, "motion")
}

func TestTheWindowsSizeIsRemembered(t *testing.T) {
	file := tempFile(t, "desktop.json", `{"window": [-5, 700]}`)
	u := launch(t, Options{SettingsFile: file})
	opensAt := func(screenWidth, screenHeight int) [2]int {
		width, height := u.WindowSize(screenWidth, screenHeight)
		return [2]int{width, height}
	}
	assert.Equal(t, [2]int{1440, 900}, opensAt(0, 0))
	assert.Equal(t, [2]int{1152, 648}, opensAt(1280, 720))
	u.Resized(1000, 700)
	u.press("F11")
	u.Resized(1920, 1080)
	u.Close()

	u = launch(t, Options{SettingsFile: file})
	assert.Equal(t, [2]int{1000, 700}, opensAt(1920, 1080))
	assert.Equal(t, [2]int{800, 600}, opensAt(800, 600))
}

func TestASolvedTaskDoesNotFocusTheWayBack(t *testing.T) {
	u := launch(t, Options{Lesson: "lost-response", At: "free", Lang: "en"})
	u.tabTo("do move numbers")
	u.press("Enter")
	require.True(t, u.session.Status().Solved)
	u.look()
	focused, found := u.focus.current()
	require.True(t, found)
	assert.NotEqual(t, u.session.Status().Fork.Back, focused.Line)
}

func TestKeysWhilePresenting(t *testing.T) {
	u := launch(t, Options{Lesson: "reorder", At: "guess", Lang: "en"})
	u.size = draw.P(1280, 720)
	last := u.session.Status().Question.Answers[2].Line
	u.tabTo(last)
	u.press("F5", "Control+Equal", "Control+Equal", "Control+Equal")
	u.look()
	assert.Positive(t, u.session.Column().Offset, "larger text keeps the focus in view")
	u.find(last)
	u.press("Escape")
	assert.True(t, u.os.fullscreen, "the first Esc only drops the focus")
	u.press("Escape")
	assert.False(t, u.os.fullscreen)
}

func TestAKeyRemovesTheTooltipOfARestingPointer(t *testing.T) {
	u := launch(t, Options{Lesson: "reorder", Lang: "en"})
	next := u.find("next").Mid()
	before := u.text()
	u.Pointer(next.X, next.Y, app.PointerMove)
	require.NotEqual(t, before, u.text())
	u.press("Tab")
	assert.Equal(t, before, u.text())
}

func TestAQuestionASliderAndATaskByKeyboardAlone(t *testing.T) {
	for lesson, solution := range map[string][]string{
		"deleted-comes-back": {"move wipe"},
		"lost-response":      {"move numbers"},
		"when-it-fails":      {"move stop", "move write"},
	} {
		for _, size := range []draw.Pt{{X: 800, Y: 600}, {X: 1440, Y: 900}} {
			t.Run(lesson, func(t *testing.T) {
				u := launch(t, Options{Lesson: lesson, Lang: "en"})
				u.size = size
				u.nextUntil(func(s app.Status) bool { return s.Question != nil })
				u.tabTo(u.session.Status().Question.Answers[1].Line)
				u.press("Space")
				require.NotEmpty(t, u.session.Status().Verdict)
				assert.Equal(t, "next", u.ringed().Line, "the focus is not lost")

				u.nextUntil(func(s app.Status) bool { // the climax
					return s.Slider != nil && s.Slider.Positions[0].Tone == "good" &&
						s.Slider.Positions[s.Slider.At].Tone == "bad"
				})
				u.slideOverThreshold()

				u.nextUntil(func(s app.Status) bool { return s.InTask })
				for _, command := range solution {
					u.pressTaskButton(command)
				}
				assert.True(t, u.session.Status().Goals[0].Done, u.text())
			})
		}
	}
}

const stoppedMirror = `lesson id=stopped screen=mirror
en: A stopped mirror

cluster mirror.version=1
cluster mirror.version=1
topic orders
producer shop linger.ms=0
mirror a-to-b start from=1 on=2 topics=(orders)
produce shop orders count=2
wait 1m
mirror a-to-b stop topics=(orders)
wait 5s
restart shop on=2
produce shop orders count=3

say at=diverged subject=(all) show=(tiles, state-graph, losses)
en: Three orders are only in B.
`

func TestAFocusedArrowShowsWhatItWouldDelete(t *testing.T) {
	file := tempFile(t, "stopped.lesson", stoppedMirror)
	u := launch(t, Options{Args: []string{file}, At: "diverged", Lang: "en"})
	u.tabTo("do mirror a-to-b start topics=(orders)")
	assert.Contains(t, u.text(), "would delete all these; 3")
	u.press("Tab")
	assert.NotContains(t, u.text(), "would delete")
}

func TestATasksButtonsStayUsableWhileAMovePlays(t *testing.T) {
	u := launch(t, Options{Lesson: "drill", At: "free", Lang: "en"})
	u.size = draw.P(1280, 720)
	u.tabTo("do move shop")
	assert.Zero(t, u.session.Column().Offset, "the goal stays in view")
	u.tabTo("do move billing")
	u.do("motion full")
	for _, chord := range []string{"Enter", "Shift+Tab", "Enter"} {
		u.Key(chord)
		u.Frame(u.size.X, u.size.Y)
		require.False(t, u.session.Idle())
	}
	assert.Contains(t, u.session.Status().Fork.Lines, "restart shop on=2")
	assert.NotContains(t, u.text(), "brief", "the column shows no commands")
}

func TestTheTimeBarOfAMachinesLessonTakesTheKeyboard(t *testing.T) {
	u := launch(t, Options{Lang: "en", Link: "#lesson=machine-cleanup&moves=1s_wait_5s"})
	u.tabTo("machine share=")
	u.press("Home", "ArrowRight")
	assert.Positive(t, u.session.FigureReport().Offer.Machine.Game.Speech.Stop)
	u.press("ArrowLeft")
	assert.Zero(t, u.session.FigureReport().Offer.Machine.Game.Second)
}
