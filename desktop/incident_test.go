//go:build full

package desktop

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
	u.size = draw.P(1366, 1200)
	u.click("More")
	assert.Contains(t, u.text(), "Repair now")
	damage := u.session.Status().Incident.Damage[0]
	u.click("Show the records")
	record := u.session.Status().Incident.Damage[0].Records[0]
	u.find(record.Text)
	u.click("Hide the records")
	u.wheelTo("Copy report")
	u.click("Copy report")
	assert.Contains(t, u.os.clipboard, damage.Cause)
	assert.Contains(t, u.os.clipboard, u.link())
	assert.NotContains(t, u.os.clipboard, "motion=")
}

func TestTheIncidentsCardIsFolded(t *testing.T) {
	u := loseRecords(t, "en")
	totals := plainWords(u.session.Status().Incident.Outcome.Totals)
	require.NotEmpty(t, totals)
	u.click("More")
	assert.NotContains(t, plainWords(u.text()), totals)
	u.click("Details")
	assert.Contains(t, plainWords(u.text()), totals)
}

func TestIncidentPanelInASmallWindow(t *testing.T) {
	u := loseRecords(t, "en")
	u.size = draw.P(760, 460)
	assert.NotContains(t, u.text(), "10 records lost")
	u.wheelTo("More")
	u.click("More", "Back to the picture")
	assert.NotContains(t, u.text(), "10 records lost")
	damage := u.session.Status().Incident.Damage[0]
	u.do("picture full")
	for range 2 { // the second time, the list is open already
		u.click(damage.ListLine)
		u.find(u.session.Status().Incident.Damage[0].Records[0].Text)
		u.click("Back to the picture")
	}
	u.wheelTo("More")
	u.click("More")
	assert.Contains(t, u.text(), "10 records lost")
}

func TestIncidentPanelIsLegible(t *testing.T) {
	for lang, theme := range map[string]string{"en": "light", "ru": "dark"} {
		u := loseRecords(t, lang)
		u.do("theme " + theme)
		model := u.session.Status().Incident
		for _, command := range []string{"panel incident", model.Damage[0].ListLine,
			model.Damage[0].ListLine, "panel incident"} {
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
		u.wheelTo("More") // on a phone, it is under the answer
		u.click("More")
		assert.Contains(t, u.text(), "Writes stopped for")
		u.click("More suggestions", "again min.insync.replicas=1")
		assert.Regexp(t, `In your run, by [\d:]+: \d\d sends failed.*replay: no send failed`,
			u.text())
		assert.Empty(t, draw.Check(u.look()))
		require.NoError(t, u.session.Do("guess on"))
		assert.NotContains(t, u.text(), "no send failed")
		u.click("Show the result", "Close the comparison")
		assert.Nil(t, u.session.Status().Incident.Table)
		require.NoError(t, u.session.Do("again min.insync.replicas=1"))
		u.press("Escape")
		assert.Nil(t, u.session.Status().Incident.Table)
		assert.Equal(t, lessonScreen, u.screen, "Escape closes only the comparison")
	}
}
