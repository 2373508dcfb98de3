package desktop

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lessonfile"
	"highwater/viz/draw"
)

const (
	oneRecord = "\ncluster\ntopic t\nproducer p\nproduce p t records=(k=1)"
	writeOwn  = "Open the sandbox"
	theLines  = "Edit the sandbox's lines"
)

func (u *user) lines() string { return u.history.lines.String() }

func (u *user) pictured() string { return u.session.Status().History.Text }

func TestAHistoryOpensFromTheClipboardAFileAndItsLink(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("# Pasted" + oneRecord)
	u.click("Step by step")
	u.press("Home", "ArrowRight")
	link := u.link()
	u.Open(tempFile(t, "history.txt", "# Dropped"+oneRecord))
	assert.Contains(t, u.text(), "1 # Dropped 2 cluster")

	other := launch(t, Options{Lang: "en", Link: link})
	status := other.session.Status()
	require.Equal(t, "Pasted", status.Title)
	assert.Equal(t, 1, status.Turn.At)
	assert.Contains(t, other.text(), "1 # Pasted 2 cluster")
}

func TestAPastedHistoryIsChangedRunAndLeft(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("cluster brokers=3\r\ntopic t\r\nproducer p\r\nproduce p t key=k")
	u.press("Control+KeyE", "ArrowDown", "End")
	u.Type(" replicas=3")
	assert.Contains(t, u.text(), "have not run yet")
	u.click("Run")
	assert.Contains(t, u.pictured(), "\ntopic t replicas=3\n")
	assert.NotContains(t, u.text(), "have not run yet")

	u.click("All records")
	assert.NotNil(t, u.session.Status().Turn.Fates)
	u.click("Back to the picture")
	assert.Nil(t, u.session.Status().Turn)
	u.press("Escape", "Escape")
	assert.Equal(t, startScreen, u.screen)
}

func TestARefusedDraftStaysWithItsErrorsUnderTheirLines(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	const draft = "cluster\nwiat 1s\ntopic t"
	u.pasteText(draft)
	assert.Equal(t, draft, u.lines())
	assert.Regexp(t, `2 wiat 1s .*wiat.* 3 topic t`, u.text())
	u.press("Control+Home", "Enter")
	assert.Regexp(t, `3 wiat 1s .*wiat.* 4 topic t`, u.text())

	u.press("Control+KeyZ")
	assert.Regexp(t, `wait 1s Replace the line and run 3 topic t`, u.text())
	u.click("Replace the line and run")
	assert.Equal(t, "cluster\nwait 1s\ntopic t", u.pictured())
	u.press("Control+KeyZ")
	assert.Equal(t, draft, u.lines())
}

func TestOnePressTakesAllOffers(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("cluster\nalter t retention.ms=1\nsleep 1s")
	u.click("Take all offers and run")
	assert.Equal(t, "cluster\ntopic t\nalter t retention.ms=1\nwait 1s", u.pictured())
}

func TestNotesFollowTheirLines(t *testing.T) {
	note := func(line int, offer string) lessonfile.Note {
		return lessonfile.Note{Line: line, Text: "wrong", Offer: offer}
	}
	for edited, want := range map[string]map[int][]lessonfile.Note{
		"a\nb\nc\n":  {2: {note(2, "B")}},
		"x\na\nb\nc": {3: {note(3, "B")}},
		"b\nc":       {1: {note(1, "B")}},
		"a\nbb\nc":   {2: {note(2, "")}},
		"a\nc":       {},
	} {
		found := notesByLine([]lessonfile.Note{note(2, "B")}, "a\nb\nc", edited)
		assert.Equal(t, want, found, edited)
	}
}

func TestADraftSurvivesAnExampleItsChangeAndARestart(t *testing.T) {
	o := Options{Lang: "en", SettingsFile: filepath.Join(t.TempDir(), "desktop.json")}
	u := launch(t, o)
	u.size.Y = 1400
	u.click(writeOwn)
	example := u.session.Status().History.Examples[2]
	u.press("Control+KeyE", "Control+KeyA")
	u.pasteText("# Mine\ncluster\ntopi")
	u.click("Examples…", example.Title)
	assert.Equal(t, example.Title, u.session.Status().Title)
	u.click("Back to your draft")
	assert.Equal(t, "# Mine\ncluster\ntopi", u.lines())

	u.click("Examples…", example.Title)
	u.press("Control+KeyE", "Control+End")
	u.enter("wait 1s")
	u.Close()
	u = launch(t, o)
	u.click("Menu", "File", writeOwn, "Back to your draft")
	assert.Equal(t, example.Text+"wait 1s\n", u.lines())
	u.click("Examples…", "Draft 1: Mine")
	assert.Equal(t, "# Mine\ncluster\ntopi", u.lines())
}

func TestARefusedFileRunsOnceItIsCorrected(t *testing.T) {
	path := tempFile(t, "history.txt", "cluster\nwiat 1s")
	u := launch(t, Options{Lang: "en", Args: []string{path}})
	assert.Regexp(t, `2 wiat 1s .*wiat.* the file history.txt`, u.text())
	require.NoError(t, os.WriteFile(path, []byte("# Saved"+oneRecord), 0o600))
	u.poll(time.Now())
	assert.Equal(t, "Saved", u.session.Status().Title)
	assert.NotContains(t, u.text(), "wiat")
}

func TestALongHistoryShowsItsProgressAndCanBeStopped(t *testing.T) {
	defer func(first, later time.Duration) { firstPiece, laterPiece = first, later }(
		firstPiece, laterPiece)
	firstPiece, laterPiece = 0, 0
	const long = "# Long" + oneRecord + "\nproduce p t count=400 every=1s"
	link := launch(t, Options{Lang: "en", Args: []string{tempFile(t, "h.txt", long)}}).link()
	for _, pasted := range []string{long, link} {
		u := launch(t, Options{Lang: "en"})
		u.os.clipboard = pasted
		u.Key("Control+KeyV")
		u.Tick(0)
		require.False(t, u.Idle())
		assert.Contains(t, u.history.ahead.progress, "Simulating")
		u.press("Escape")
		assert.Contains(t, u.text(), "Stopped")
		assert.Equal(t, long, u.lines())
		u.press("Control+Enter")
		assert.Equal(t, long, u.pictured())
	}
}

func TestTheLinesTakeThePointerAndTheKeys(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	long := "# " + strings.Repeat("word ", 20)
	u.pasteText(long + oneRecord)
	field := u.find(theLines)
	u.drag(draw.P(field.X+1, field.Y+1), draw.P(field.Right()-1, field.Bottom()-1))
	u.press("Control+KeyC")
	assert.Equal(t, u.lines(), u.os.clipboard)

	before := u.lines()
	u.press("Control+Home", "ArrowDown")
	assert.Less(t, u.history.lines.caret, len(long), "a wrapped line has several rows")
	for _, letter := range "new" {
		u.Type(string(letter))
	}
	u.press("Control+KeyZ")
	assert.Equal(t, before, u.lines(), "a word is undone as a whole")
	u.press("Control+Shift+KeyZ", "Shift+Tab", "Enter")
	assert.Contains(t, u.pictured(), "new")
}

func TestASmallWindowShowsTheLinesOrThePicture(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.size = draw.P(390, 640)
	u.pasteText("cluster\nwiat 1s")
	assert.Contains(t, u.text(), "2 wiat 1s")
	u.press("Control+KeyA")
	u.pasteText(oneRecord)
	u.click("Run")
	assert.False(t, u.panelVisible())
	u.click("Menu", "Lines")
	assert.Contains(t, u.text(), "3 topic t")
}

func TestTheTablesButtonLeadsBackToThePicture(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("# Mine" + oneRecord)
	u.click("All records")
	assert.NotNil(t, u.session.Status().Turn)
	u.click("Back to the picture")
	assert.Nil(t, u.session.Status().Turn)
}

func TestTheConsoleCompletesInAWhatIfThatIsLongerThanItsHistory(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.pasteText("# Mine" + oneRecord)
	u.click("Step by step")
	u.press("Home")
	for step := 1; u.session.Do("steps if=1") != nil; step++ {
		require.Less(t, step, 10, "no step offers a fault")
		require.NoError(t, u.session.Do("steps next"))
	}
	require.NoError(t, u.session.Do("steps to=1000"))
	require.Greater(t, u.session.Status().Step, u.session.History().Timeline.Len())
	assert.Contains(t, u.namesOnScreen().Brokers, "b1")
}
