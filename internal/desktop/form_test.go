//go:build full

package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"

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
	assert.Nil(t, u.dialog)
	assert.Equal(t, "alice stays deleted", u.session.Status().Outcome)
}

func TestYourTopicByKeyboardAndByPasting(t *testing.T) {
	u := launch(t, Options{Lesson: "retention", Lang: "en"})
	u.do("seek stop=free")
	u.click("Try your own topic", "Edit the topic…")
	u.press("Tab", "Tab", "Tab", "Tab")
	u.enter("4 days")
	assert.Contains(t, u.session.Link(), "topic=retention.ms%3A4d")
	assert.Contains(t, u.text(), "decided by segment.ms")

	u.click("Edit the topic…")
	u.pasteText("log.retention.hours=48\nlog.cleaner.threads=4\n")
	assert.Contains(t, u.session.Link(), "topic=retention.ms%3A2d")
	assert.Contains(t, u.text(), "log.cleaner.threads=4")
	u.click("@cleanup.policy/compact", "Show")
	assert.Contains(t, u.text(), "Tombstone is gone")
	u.click("Back to the lesson")
	assert.True(t, u.session.Status().InTask)
}

func TestYourTopicAsksWhichValueWasMeant(t *testing.T) {
	u := launch(t, Options{Lesson: "retention", At: "free", Lang: "en"})
	u.click("Try your own topic", "Edit the topic…")
	u.enter("2.000")
	assert.Contains(t, u.text(), "Which did you mean?")
	u.press("Tab", "Enter", "Enter")
	assert.Nil(t, u.dialog)
	assert.Contains(t, u.session.Link(), "messages%3A2000/s")
}

func TestYourTopicsChoicesAndButtonsTakeKeys(t *testing.T) {
	u := launch(t, Options{Lesson: "retention", At: "free", Lang: "en"})
	u.size = draw.P(800, 480)
	u.tabTo("forecast")
	u.press("Enter")
	u.tabTo("panel form")
	u.press("Enter", "Shift+Tab", "ArrowRight")
	assert.Contains(t, u.session.Link(), "cleanup.policy%3Acompact")
	assert.NotContains(t, u.text(), "file.delete.delay.ms 1 min")
	u.press("Shift+Tab", "Space")
	assert.Contains(t, u.text(), "file.delete.delay.ms 1 min")
	u.find("More settings")
	u.press("Shift+Tab", "Shift+Tab", "Enter")
	assert.Nil(t, u.dialog)
}

func TestYourDrillByPastingAndClicking(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.do("variant drill")
	u.click("Your workload and tool…")
	u.pasteText("clusters=a,b\na->b.enabled=true\nsync.group.offsets.enabled=true\ntasks.max=4\n")
	assert.Contains(t, u.session.Link(), "sync.group.offsets.enabled%3Atrue")
	u.enter("1500")
	assert.Nil(t, u.dialog)
	assert.Contains(t, u.session.Link(), "rate%3A1500")
	const site, wait, shop, billing, back = 2, 3, 4, 5, 7
	for _, button := range []int{site, billing, shop, wait, site, back, wait, billing, shop, wait} {
		u.click(u.session.Status().TaskActions[button].Label)
	}
	assert.Regexp(t, "(?s)From A to B.*From B to A", u.session.IncidentReport(""))
}
