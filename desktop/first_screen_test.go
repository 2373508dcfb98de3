package desktop

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/packed"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// sandboxControls lists all that can be pressed, except the cluster's objects and the incidents.
func (u *user) sandboxControls() (lines []string) {
	presses := u.session.Status().Sandbox.Buttons
	for _, hit := range u.look().Hits {
		ofPicture := strings.HasPrefix(hit.Line, "select ") ||
			slices.ContainsFunc(presses, func(p app.Control) bool { return p.Line == hit.Line })
		if hit.Line != "" && hit.Line != "@toolbar" && hit.Line != "@panel" && !ofPicture {
			lines = append(lines, hit.Line)
		}
	}
	return lines
}

func TestFirstScreenOfTheSandbox(t *testing.T) {
	for _, lang := range []string{"en", "ru"} {
		for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 760, Y: 460},
			{X: 390, Y: 844}} {
			u := launch(t, Options{Lang: lang})
			u.click(u.say("front.sandbox-open"))
			u.size = size
			controls := u.sandboxControls()
			assert.LessOrEqual(t, len(controls), 15, "%v: %q", size, controls)
			assert.Empty(t, draw.Check(u.look()), "%s, %v", lang, size)

			u.click("do slow b2 by=5s", "do slow b3 by=5s")
			u.do("wait 4s")
			u.click("do kill b1")
			u.do("wait 15s")
			assert.Regexp(t, `slow b2 by=5s\nslow b3 by=5s\n.*\nkill b1\n`, u.pictured())
			assert.Contains(t, plainWords(u.text()),
				plainWords(u.session.Status().Sandbox.Verdict))
			assert.LessOrEqual(t, len(u.sandboxControls()), len(controls)+5)
			assert.Empty(t, draw.Check(u.look()), "%s, %v", lang, size)
		}
	}
}

func TestScenariosAndTimeByMouse(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.click("Examples…", "Challenge: Bring a deleted key back")
	u.size = draw.P(760, 460)
	u.click("Wait", "+1 hour")
	assert.Empty(t, draw.Check(u.look()))
	assert.Equal(t, "challenge-deleted-key", u.session.Status().Variant)
	assert.Contains(t, u.session.Status().Clock, "1\u00a0h")
}

func TestPressesAndEditsShareTheLines(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.click("Open the sandbox")
	start := u.pictured()
	u.click("do kill b3", "do start b3 async")
	assert.Equal(t, start+"\nkill b3\nstart b3 async", u.lines())
	u.click("Undo", "do start b3 async")

	u.do("play")
	u.click(theLines)
	assert.False(t, u.session.Status().Playing, "the clock does not write while the reader does")
	u.press("Control+End", "ArrowUp", "End", "Shift+Home")
	u.enter("kill b2")
	assert.Contains(t, u.pictured(), "kill b2\n\nstart b3 async")
	assert.Regexp(t, `start b3 async Skipped`, u.text())

	u.press("Escape", "Backquote")
	u.enter("kafka-topics.sh --describe")
	assert.Contains(t, u.text(), "Topic: orders")
	assert.Contains(t, u.text(), "8 kill b2", "the lines stay in view")
}

func TestWhatPressesHaveWrittenIsKeptAsADraft(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.click("Open the sandbox", "do kill b3")
	pressed := u.lines()
	u.click("Examples…", "When does a segment roll?", "Back to your draft")
	assert.Equal(t, pressed, u.pictured())
}

func TestNothingThatReplacesTheLinesLosesThem(t *testing.T) {
	const mine = "# Mine\ncluster brokers=3\ntopic t\nclock 5s\nkill b1\nclock 5s"
	theirs := "#lesson=lines&at=end&history=" + packed.Pack("# Mine\ncluster")
	for name, replace := range map[string]func(u *user){
		"a link with the same title": func(u *user) { require.NoError(t, u.openLink(theirs)) },
		"a press after a rewind":     func(u *user) { u.do("rewind 2s"); u.do("do kill b2") },
		"the start":                  func(u *user) { u.click("Menu", "File", "Open the sandbox") },
	} {
		u := launch(t, Options{Lang: "en"})
		u.pasteText(mine)
		replace(u)
		u.look()
		assert.NotEqual(t, mine, u.pictured(), name)
		assert.Contains(t, u.settings.Drafts, mine, name)
	}
	for name, replace := range map[string]func(u *user){
		"an example, from the table": func(u *user) {
			u.click("All records", "Examples…", "When does a segment roll?")
		},
		"a lesson": func(u *user) { require.NoError(t, u.openLink("#lesson=basics&ui=player")) },
		"a link with the same title": func(u *user) {
			text := "# " + u.session.Status().Title + "\ncluster"
			require.NoError(t, u.openLink("#lesson=lines&at=end&history="+packed.Pack(text)))
		},
	} {
		u := launch(t, Options{Lang: "en"})
		u.click("Open the sandbox", "do kill b3")
		pressed := u.lines()
		replace(u)
		u.look()
		assert.Contains(t, u.settings.Drafts, pressed, name)
	}
}

func TestTheTypedTextOfAChallengeSurvivesUndoALinkAndItsDraft(t *testing.T) {
	const challenge = "#lesson=sandbox&variant=challenge-loss"
	u := launch(t, Options{Lang: "en"})
	require.NoError(t, u.openLink(challenge))
	u.do("pause")
	u.look()
	start := u.lines()
	first := start + "\n# why\nkill b2"
	u.pasteText(first)
	u.pasteText(start + "\nkill b3")
	u.do("undo")
	u.look()
	assert.Equal(t, first, u.lines())

	link := u.session.Link()
	require.NoError(t, u.openLink(challenge))
	u.do("pause")
	u.look()
	assert.Equal(t, start, u.lines())
	assert.Contains(t, u.settings.Drafts, first)

	require.NoError(t, u.openLink(link))
	u.look()
	assert.Equal(t, first, u.lines())
	assert.Len(t, u.session.Status().Goals, 1)
}

func TestEnterBeginsALineAfterASpace(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.click("Open the sandbox", theLines)
	u.press("Control+End", "Enter")
	u.enter("kill b1 ")
	u.enter("kill b2")
	assert.True(t, strings.HasSuffix(u.pictured(), "\nkill b1\nkill b2"), u.pictured())
}

func TestABareHistoryInTheWindowHasItsLines(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.click("Open the sandbox")
	u.do("link #lesson=lines&ui=bare")
	u.click("Examples…")
	assert.Contains(t, u.text(), "When does a segment roll?")
}
