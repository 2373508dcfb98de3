package desktop

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/desktop/figure"
	"highwater/viz/draw"
)

func TestPageDownMakesEachMoveAndThenPlaysTheCues(t *testing.T) {
	u := openChapter(t, "en/articles/replication/")
	u.press("F5")
	require.True(t, u.os.fullscreen)
	assert.NotContains(t, u.text(), "ships the goods", "a slide has no prose")
	for presses := 0; u.book.talk.at == 0; presses++ {
		require.Less(t, presses, 10)
		u.press("PageDown")
	}

	u.press("PageDown", "PageUp")
	assert.Zero(t, u.player(1).Position(), "PgUp starts a figure again")
	u.press("PageUp")
	assert.Contains(t, u.text(), "What an OK is worth")
	var endings []string
	for presses := 0; u.book.talk.at < 3; presses++ {
		require.Less(t, presses, 30)
		if u.book.talk.at == 2 && u.player(2).Report.Stop == "replaced" {
			endings = append(endings, u.player(2).Report.Control.Choice)
		}
		u.press("PageDown")
	}
	assert.Equal(t, []string{"set acks=1", "set acks=all"}, slices.Compact(endings))
	u.press("End", "Escape")
	assert.False(t, u.os.fullscreen)
	assert.Contains(t, u.text(), "Production checklist", "the text is at the last slide")
}

func TestAQuestionOfATalkWaitsForTheRoom(t *testing.T) {
	u := openBlock(t, questionBlock)
	u.press("F5", "PageDown", "PageDown")
	assert.Contains(t, u.text(), "1 The leader", "the key is no part of the answer")
	u.press("Digit1")
	assert.NotContains(t, u.text(), "Not quite.", "a move is left")
	u.press("PageDown")
	assert.Contains(t, u.text(), "Not quite.")
	assert.NotContains(t, u.text(), "Correct.")
	u.press("PageDown")
	assert.Contains(t, u.text(), "Correct.")
	assert.False(t, u.RepeatsPaging())
	u.press("Escape")
	assert.True(t, u.RepeatsPaging())
}

func TestATalkBeginsWhereTheReaderIs(t *testing.T) {
	u := openChapter(t, "en/articles/producer/#test-yourself")
	u.press("F5")
	assert.Contains(t, u.text(), "A producer never retries")
	u.press("KeyB")
	assert.Empty(t, u.text())
}

func TestAPresentedLessonIsItsPictureAndOneLine(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "deleted-comes-back", At: "back"})
	u.press("F5")
	assert.Contains(t, u.text(), "gets the deleted key: alice = 100.")
	assert.NotContains(t, u.text(), "Experiment")
	u.do("seek stop=guess")
	u.find(u.session.Status().Question.Answers[0].Line)
}

func TestTheHintOfAPresentationCoversNoControl(t *testing.T) {
	u := launch(t, Options{Lang: "ru", Link: "#lesson=sandbox&variant=drill"})
	u.size = draw.P(1024, 768)
	u.press("F5")
	require.Contains(t, u.text(), u.say("desktop.presenting"))
	for _, hit := range u.look().Hits {
		assert.True(t, hit.Box.Meet(u.layout.footer).Empty(), hit.Line)
	}
}

func TestAMovePlaysOnUnderAMenu(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "deleted-comes-back", At: "free"})
	u.do("motion full")
	u.Key("F5")
	u.do("move " + u.session.History().Stops[u.session.Status().StopIndex].Tasks[0].Moves[0].ID)
	u.Key("Escape")
	u.Key("Escape")
	u.showMainMenu()
	require.False(t, u.Idle())
	for range 10 {
		u.look()
	}
	assert.True(t, u.session.Idle())
}

func TestALowWindowKeepsThePictureAndTheOutcome(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "failover", At: "reopened"})
	u.size = draw.P(800, 600)
	u.look()
	assert.Less(t, u.session.Column().Box.W, u.size.X/3, "the picture has the whole height")

	u.do("lesson sandbox")
	u.do("kill b1")
	u.do("wait 30s")
	u.press("End")
	assert.Contains(t, u.text(), "writes waited")
}

func TestATalkSkipsAnAsideUntilItIsOpened(t *testing.T) {
	u, _ := openPost(t, "# One\n\n> First.\n\n### Why? {#why .folded}\n\n> Because.\n\n"+
		"## Two\n\n> Second.\n")
	assert.NotContains(t, u.text(), "Because.")
	u.click("Why?")
	assert.Contains(t, u.text(), "Because.")
	u.click("Why?")
	u.press("F5", "End", "PageUp")
	assert.Contains(t, u.text(), "First.")
	u.press("KeyQ")
	u.click("1. Why?")
	assert.Contains(t, u.text(), "Because.")
	u.press("PageDown")
	assert.Contains(t, u.text(), "Second.")
}

// playedMachine opens a chapter at its machine, and makes a move in it.
func playedMachine(t *testing.T) (*user, *figure.Player) {
	u := openChapter(t, "en/articles/producer/#your-turn")
	u.tabToPage("Show me")
	u.press("Enter")
	return u, u.player(len(u.book.page.figures) - 1)
}

func TestAMachineFillsItsSlideAndKeepsItsGame(t *testing.T) {
	u, machine := playedMachine(t)
	prepared := machine.Game().Tour
	require.NotEmpty(t, prepared)
	u.size = draw.P(1280, 800)
	u.press("F5")
	assert.Equal(t, prepared, machine.Game().Tour)
	assert.Greater(t, machine.Frame.W/machine.Frame.H, float32(16.0/9))
	assert.Empty(t, draw.Check(machine.Frame))
	second := machine.Game().Second
	u.press("PageUp")
	assert.Less(t, machine.Game().Second, second)
	assert.Equal(t, prepared, machine.Game().Tour, "one stop back keeps the game")
	for machine.CanStep(-1) {
		u.press("PageUp")
	}
	u.press("PageUp")
	assert.Empty(t, machine.Game().Tour)
	u.press("Escape", "Escape") // the first leaves the button that has the focus
	assert.Equal(t, float32(broadGameFigure), machine.Frame.W)
}

func TestAnAccidentFromAPageOpensInTheWindow(t *testing.T) {
	u := launch(t, Options{Lang: "en", Link: "https://example.org/en/articles/storage/" +
		"#machine=machine-cleanup&v=10&moves=1s_wait_2s_wait_4s&tour=on&end"})
	assert.Contains(t, u.session.Link(), "moves=1s_wait_2s_wait_4s")
}

func TestSharingAnAccidentAsksOnceForASite(t *testing.T) {
	for _, site := range []string{defaultSite, "https://example.org/kafka/"} {
		u, _ := playedMachine(t)
		u.tabToPage("Share my accident")
		u.press("Enter", "Control+KeyA")
		u.enter("example")
		require.Empty(t, u.os.clipboard)
		u.press("Control+KeyA")
		u.enter(site)
		assert.Contains(t, u.os.clipboard, site)
		u.os.clipboard = ""
		u.tabToPage("Share my accident")
		u.press("Enter")
		assert.Contains(t, u.os.clipboard, site)
	}
}

func TestTheReportWritesLongTimesInDays(t *testing.T) {
	u := launch(t, Options{Lang: "en", Link: "#lesson=machine-cleanup&moves=1s_wait_2s_wait_1s"})
	u.click("Menu", "File", "Copy report")
	assert.Regexp(t, `3.d \+ 0:00:\d\d`, u.os.clipboard)
}

func TestTheEvidenceIsASlideAndAQuestionOfTheRoom(t *testing.T) {
	u := openChapter(t, "en/articles/compaction-bug/#is-it-real")
	showsEvidence := func(when string) {
		assert.Regexp(t, `Broker 1 bob.*Broker 2 bob.*Broker 3 alice.*3\.9\.2`, u.text(), when)
		assert.True(t, slices.ContainsFunc(u.look().Ops, func(op draw.Op) bool {
			return strings.HasPrefix(op.Text, "alice") && op.Fill == u.kit.T.Gone.Edge
		}), when)
		assert.Empty(t, draw.Check(u.look()), when)
	}
	showsEvidence("in the text")
	u.press("F5")
	showsEvidence("F5")
	table := u.currentSlide().place
	for _, key := range []string{"Digit1", "PageDown"} {
		u.press("PageUp", "KeyQ", "Digit9", "PageUp")
		require.Nil(t, u.dialog)
		require.NotEqual(t, table, u.currentSlide().place)
		u.press("KeyQ", key)
		showsEvidence(key)
	}
	u.press("Escape")
	u.book.page.place.goTo(table+1, 0)
	u.press("F5")
	showsEvidence("F5 under the table")
}

func TestTheToolbarOfATalkFollowsItsSlide(t *testing.T) {
	u := openChapter(t, "en/articles/producer/")
	u.press("F5")
	u.turnTo(2, true)
	assert.Contains(t, u.pageName(u.book.page), "3 of")
	assert.Contains(t, u.book.page.address().Readable(), "#"+u.currentSlide().section)
}

func TestStepsTakeTheWidthOfTheirSlide(t *testing.T) {
	u, _ := openPost(t, "# Retries\n\n"+
		"```highwater\nlesson: idempotence\nscene: number\nsteps: on\n```\n")
	u.size = draw.P(1366, 768)
	u.press("F5")
	frame := u.player(u.currentSlide().Figure).Frame
	assert.Greater(t, frame.W/frame.H, float32(16.0/9))
	assert.Empty(t, draw.Check(frame))
}
