//go:build full

package desktop

import (
	"strings"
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
	assert.Contains(t, u.text(), "Repair now")
	u.wheelTo("Skip there")
	u.size = draw.P(1366, 1200)
	assert.Contains(t, u.text(), "Writes stood", "the time strip")
	damage := u.session.Status().Incident.Damage[0]

	// The button still counts when the clock has moved it since the press.
	skip := u.find("Skip there").Mid()
	u.Pointer(skip.X, skip.Y, app.PointerDown)
	for range 15 {
		u.Tick(100 * time.Millisecond)
		u.look()
	}
	u.Pointer(skip.X, skip.Y, app.PointerUp)

	why := u.whyOf("Broker 2 was fenced")
	u.wheelTo(why)
	u.click(why)
	u.wheelTo(u.whyOf("Broker 2 crashed"))
	assert.Contains(t, u.text(), "kill b2")
	assert.True(t, u.session.Status().Playing)

	u.Wheel(skip.X, skip.Y, 0, -4000, false)
	u.click("Show the records")
	record := u.session.Status().Incident.Damage[0].Records[0]
	u.find(record.Text)
	u.click("Hide the records")
	u.wheelTo("Copy report")
	u.click("Copy report")
	assert.Contains(t, u.os.clipboard, damage.Cause)
	assert.Contains(t, u.os.clipboard, u.link())
	assert.NotContains(t, u.os.clipboard, "motion=")

	first := u.session.Status().Incident.Entries[0]
	u.wheelTo(first.Text)
	u.click(first.Text)
	assert.Equal(t, first.Text, u.session.Status().Caption)
	assert.Empty(t, u.session.Status().Incident.Damage)
}

// whyOf is the command of "Why?" at the event that starts with a text.
func (u *user) whyOf(text string) string {
	for _, entry := range u.session.Status().Incident.Entries {
		if strings.HasPrefix(entry.Text, text) {
			return entry.Why.Line
		}
	}
	u.t.Fatalf("no event %q", text)
	return ""
}

func TestTheIncidentsCardIsFolded(t *testing.T) {
	u := loseRecords(t, "en")
	totals := plainWords(u.session.Status().Incident.Outcome.Totals)
	require.NotEmpty(t, totals)
	assert.NotContains(t, plainWords(u.text()), totals)
	u.click("Details")
	assert.Contains(t, plainWords(u.text()), totals)
}

func TestIncidentPanelInASmallWindow(t *testing.T) {
	u := loseRecords(t, "en")
	u.size = draw.P(760, 460)
	assert.NotContains(t, u.text(), "10 records lost")
	u.click("What happened", "Back to the picture")
	assert.NotContains(t, u.text(), "10 records lost")
	damage := u.session.Status().Incident.Damage[0]
	u.do("picture full")
	for range 2 { // the second time, the list is open already
		u.click(damage.ListLine)
		u.find(u.session.Status().Incident.Damage[0].Records[0].Text)
		u.click("Back to the picture")
	}
	u.click("What happened")
	assert.Contains(t, u.text(), "10 records lost")
	entries := u.session.Status().Incident.Entries
	u.wheelTo(entries[len(entries)-1].Text)
	u.click(entries[len(entries)-1].Text)
	u.find("select b1") // rewinding shows the picture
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
		u.click("More suggestions", "again min.insync.replicas=1")
		assert.Regexp(t, `Failed \d\d 0 `, u.text())
		assert.Empty(t, draw.Check(u.look()))
		u.click("Hide the result")
		assert.Regexp(t, `Failed \d\d \? `, u.text())
		u.click("Show the result", "Another setting")
		assert.Nil(t, u.session.Status().Incident.Table)
	}
}
