//go:build full

package desktop

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestASliderTakesATypedValue(t *testing.T) {
	u := launch(t, Options{Lesson: "deleted-comes-back", Lang: "en"})
	u.do("seek stop=back")
	u.tabTo("slide share=")
	u.press("Enter")
	assert.Contains(t, u.text(), "Allowed values: 2h..90d")
	u.enter("1 year")
	assert.Contains(t, u.text(), "Expected outage=2h..90d")
	u.press("Control+KeyA")
	u.enter("20 hours")
	assert.Nil(t, u.sheet())
	assert.Equal(t, "alice stays deleted", u.session.Status().Outcome)
	u.click("Your own value…")
	u.enter("3 days")
	assert.Contains(t, u.session.Link(), "outage=3d")
}

func TestYourTopicByKeyboardAndByPasting(t *testing.T) {
	u := launch(t, Options{Lesson: "retention", Lang: "en"})
	u.do("seek stop=free")
	u.click("Try your own topic", "retention.ms")
	u.enter("4 days")
	assert.Contains(t, u.session.Link(), "topic=retention.ms%3A4d")
	assert.Contains(t, u.text(), "A record stays")

	u.pasteText("log.retention.hours=48\nlog.cleaner.threads=4\n")
	assert.Contains(t, u.session.Link(), "topic=retention.ms%3A2d")
	assert.Contains(t, u.text(), "log.cleaner.threads")
	u.click("cleanup.policy", "compact")
	assert.Contains(t, u.text(), "A broker may be away")
	assert.Equal(t, 1, strings.Count(u.text(), "Back to the lesson"))
	u.click("See it with your values", "← Back", "Back to the lesson")
	assert.True(t, u.session.Status().InTask)
}

func TestYourTopicAsksWhichValueWasMeant(t *testing.T) {
	u := launch(t, Options{Lesson: "retention", At: "free", Lang: "en"})
	u.click("Try your own topic", "@form/messages")
	u.enter("2.000")
	assert.Contains(t, u.text(), "Which did you mean?")
	u.press("Tab", "Tab", "Enter")
	assert.Contains(t, u.session.Link(), "messages%3A2000/s")
}

func TestYourTopicsChoicesAndButtonsTakeKeys(t *testing.T) {
	u := launch(t, Options{Lesson: "retention", At: "free", Lang: "en"})
	u.size = draw.P(800, 480)
	u.tabTo("forecast")
	u.press("Enter")
	u.press("Tab", "Tab", "Tab", "ArrowRight")
	assert.Contains(t, u.session.Link(), "cleanup.policy%3Acompact")
	before := len(u.form.stops)
	for range before {
		u.press("Tab")
		if u.form.at.id == "page.topic-advanced" {
			u.find("More settings")
			u.press("Space")
		}
	}
	assert.Greater(t, len(u.form.stops), before)
	u.press("Escape")
	assert.Nil(t, u.sheet())
}

func TestYourDrillByPastingAndClicking(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.do("variant drill")
	u.click("Your workload and config")
	u.pasteText("clusters=a,b\na->b.enabled=true\nsync.group.offsets.enabled=true\ntasks.max=4\n")
	assert.Contains(t, u.session.Link(), "sync.group.offsets.enabled%3Atrue")
	u.click("@form/rate")
	u.enter("1500")
	assert.Contains(t, u.session.Link(), "rate%3A1500")
	u.click("Back to the drill")
	goThereAndBack(t, u,
		"Take A down", "Move billing to B", "Move shop to B", "Wait 1 min", "Bring A back",
		"Copy B → A", "Wait 1 min", "Move billing to A", "Move shop to A", "Wait 1 min")
}

func TestYourDrillWithAMirrorByClicking(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.do("variant drill")
	u.click("Your workload and config")
	u.click("@form/tool", "KIP-1279", "Back to the drill")
	goThereAndBack(t, u,
		"Take A down", "Stop A → B", "Move billing to B", "Move shop to B", "Bring A back",
		"Wait 1 min", "Copy B → A", "Wait 1 min", "Move shop to A", "Stop B → A",
		"Move billing to A", "Wait 1 min")
	report := u.session.IncidentReport("")
	assert.Contains(t, report, "Mirror b-to-a was told to stop copying orders")
}

func goThereAndBack(t *testing.T, u *user, buttons ...string) {
	assert.LessOrEqual(t, len(buttons), 12)
	for _, label := range buttons {
		shown := map[string]string{}
		for _, button := range u.session.Status().TaskActions {
			shown[strings.ReplaceAll(button.Label, "\u00a0", " ")] = button.Label
		}
		require.Contains(t, shown, label)
		u.click(shown[label])
		u.do("wait 3s")
	}
	assert.Regexp(t, "(?s)From A to B.*From B to A", u.session.IncidentReport(""))
}

func TestAProducersFieldsStandBesideTheSandbox(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.click("select shop", "tune shop", "retries")
	u.enter("7")
	assert.Contains(t, u.session.IncidentReport(""), "retries=7")
	assert.Contains(t, u.text(), "use up the retries")
	u.find("select b1")
	u.click("Close the settings")
	assert.Nil(t, u.sheet())
}
