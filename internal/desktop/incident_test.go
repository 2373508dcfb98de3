package desktop

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// loseRecords opens the sandbox after an isolated leader has taken writes and crashed.
func loseRecords(t *testing.T, lang string) *user {
	u := launch(t, Options{Lesson: "sandbox", Lang: lang})
	for _, command := range []string{"variant challenge-loss", "cut b1 b2", "cut b1 b3", "wait 10s",
		"kill b1", "wait 20s", "heal b1 b2", "heal b1 b3", "start b1", "wait 20s", "kill b2"} {
		require.NoError(t, u.session.Do(command))
	}
	return u
}

func TestIncidentPanelByMouse(t *testing.T) {
	u := loseRecords(t, "en")
	u.size = draw.P(1366, 650)
	u.find("Skip there")
	assert.Contains(t, u.text(), "Run again with…")
	u.size = draw.P(1366, 900)
	assert.Contains(t, u.text(), "Writes stood", "the time strip")
	assert.NotContains(t, u.text(), "Events")
	damage := u.session.Status().Incident.Damage[0]

	// The button still counts when the clock has moved it since the press.
	skip := u.find("Skip there").Mid()
	u.Pointer(skip.X, skip.Y, app.PointerDown)
	for range 15 {
		u.Tick(100 * time.Millisecond)
		u.look()
	}
	u.Pointer(skip.X, skip.Y, app.PointerUp)
	assert.Contains(t, u.text(), "Broker 2 was fenced", "the entries follow the clock")

	u.click("Why?")
	assert.Contains(t, u.text(), "kill b2")
	assert.True(t, u.session.Status().Playing)

	u.click("Show the records")
	record := u.session.Status().Incident.Damage[0].Records[0]
	u.find(record.Text)
	u.click("Hide the records", "Copy report")
	assert.Contains(t, u.os.clipboard, damage.Cause)
	assert.Contains(t, u.os.clipboard, u.link())
	assert.NotContains(t, u.os.clipboard, "motion=")

	first := u.session.Status().Incident.Entries[0]
	u.Wheel(skip.X, skip.Y-60, 0, -4000, false)
	u.click(first.Text)
	assert.Equal(t, first.Text, u.session.Status().Caption)
	assert.Empty(t, u.session.Status().Incident.Damage)
	rewinds := func(hit draw.Hit) bool { return hit.Say == first.Text }
	u.click("↓ Down")
	assert.False(t, slices.ContainsFunc(u.look().Hits, rewinds))
	u.click("↑ Up", "↑ Up")
	assert.True(t, slices.ContainsFunc(u.look().Hits, rewinds))
}

func TestIncidentPanelInASmallWindow(t *testing.T) {
	u := loseRecords(t, "en")
	u.size = draw.P(760, 460)
	assert.NotContains(t, u.text(), "Copy report")
	u.click("What happened", "Back to the picture")
	assert.NotContains(t, u.text(), "Copy report")
	damage := u.session.Status().Incident.Damage[0]
	for range 2 { // the second time, the list is open already
		u.click(damage.ListLine)
		u.find(u.session.Status().Incident.Damage[0].Records[0].Text)
		u.click("Back to the picture")
	}
	u.press("Control+Digit3")
	assert.Contains(t, u.text(), "Copy report")
	entries := u.session.Status().Incident.Entries
	u.click(entries[len(entries)-1].Text)
	assert.NotContains(t, u.text(), "Copy report", "rewinding shows the picture")
	assert.False(t, u.session.Status().Playing)
}

func TestIncidentPanelIsLegible(t *testing.T) {
	for lang, theme := range map[string]string{"en": "light", "ru": "dark"} {
		u := loseRecords(t, lang)
		u.do("theme " + theme)
		model := u.session.Status().Incident
		for _, command := range []string{"panel incident", model.Damage[0].ListLine,
			model.Damage[0].ListLine, model.Entries[len(model.Entries)-2].Why.Line} {
			u.do(command)
			for _, u.size = range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 1024, Y: 600},
				{X: 760, Y: 460}, {X: 390, Y: 844}, {X: 320, Y: 480}} {
				assert.Empty(t, draw.Check(u.look()), "%s, %v after %s", lang, u.size, command)
			}
		}
	}
}

func TestRunAgainByMouse(t *testing.T) {
	for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 390, Y: 844}} {
		u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
		u.size = size
		require.NoError(t, u.session.Do("incident min-isr"))
		require.NoError(t, u.session.Do("pause"))
		for !u.Idle() {
			u.Tick(time.Second / 60)
		}
		if size.X < 1024 {
			u.click("What happened")
		}
		assert.Contains(t, u.text(), "Writes stopped for")
		u.click("again min.insync.replicas=1")
		assert.Regexp(t, `Failed \d\d 0 `, u.text())
		assert.Empty(t, draw.Check(u.look()))
		u.click("Hide the result")
		assert.Regexp(t, `Failed \d\d \? `, u.text())
		u.click("Show the result", "Another setting")
		assert.Nil(t, u.session.Status().Incident.Table)
	}
}
