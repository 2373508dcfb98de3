//go:build full

package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/course"
	"highwater/internal/testutil/released"
	"highwater/viz/draw"
)

func (u *user) readToTheEnd() {
	for !u.session.Status().AtEnd {
		u.click("next")
	}
}

func TestTheLessonsOfTheBasicsLeadToThoseOfTheNextChapter(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "basics"})
	for _, place := range []string{"1 of 3", "2 of 3", "3 of 3"} {
		assert.Contains(t, u.text(), "Basics "+place)
		u.readToTheEnd()
		u.click(u.session.Status().Route.Next.Line)
	}
	assert.Contains(t, u.text(), "Replication 1 of 4")
	assert.Len(t, u.settings.Completed, 3)
}

func TestProgressSurvivesARestartAndIsNotEarnedBySkipping(t *testing.T) {
	o := Options{Lang: "en", SettingsFile: tempFile(t, "desktop.json", "{}")}
	u := launch(t, o)
	u.enter("segments")
	u.click("next")
	u.press("End")
	u.Close()
	assert.Empty(t, u.settings.Completed)

	u = launch(t, o)
	u.click("Continue")
	require.Equal(t, "storage", u.session.Status().Route.ID)
	for u.session.Status().StopIndex > 2 {
		u.click("prev")
	}
	u.readToTheEnd()
	assert.Equal(t, []string{"segments"}, u.settings.Completed, "both visits count")
	u.click("@place")
	assert.Equal(t, 1, u.book.page.section(), "it opens after the completed lesson's scene")
}

func TestOptionalLessonsAreOfferedAtTheEnd(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "segments"})
	u.press("End")
	u.click("Go deeper", u.session.Status().Route.Optional[1].Label)
	assert.Equal(t, "index", u.session.Status().Lesson)
}

func TestTheStartScreenOpensWithTheHookAndItsSlider(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	assert.Contains(t, u.text(), "The deleted key is back")
	u.press("ArrowLeft", "ArrowLeft")
	assert.Contains(t, u.text(), "alice stays deleted")
	rail := u.find("@page/figure/0/handle")
	u.drag(rail.Mid(), draw.P(rail.Right(), rail.Mid().Y))
	assert.Contains(t, u.text(), "The deleted key is back")
	assert.Same(t, u.look(), u.look(), "an idle window is not redrawn")

	u.press("Tab", "Tab", "Enter")
	assert.Equal(t, course.Builtin().Hook(), u.book.page.chapter)
}

func TestSavedProgressShowsOnTheRoutes(t *testing.T) {
	for saved, want := range map[string]string{
		fileText(t, released.Dir3425614a+"/desktop.json"):     "2 of 7 scenes read",
		`{"visited": 7, "completed": ["compaction", "gone"]}`: "1 of 7 scenes read",
		`{"completed": ["compa`:                               "Chapter 3",
	} {
		u := launch(t, Options{Lang: "en", SettingsFile: tempFile(t, "desktop.json", saved)})
		u.scrollTo("Storage")
		assert.Contains(t, u.text(), want)
	}
}

func TestTheStartScreenHasTheBookAndTheBoxAndOneButtonForTheRest(t *testing.T) {
	u := launch(t, Options{Lang: "ru"})
	for _, r := range course.Builtin().Chapters() {
		assert.Less(t, u.find(u.say(r.TitleKey())).Bottom(), u.find(u.say("desktop.box")).Y)
	}
	assert.LessOrEqual(t, len(u.controls.choices), 9)
	for _, u.size = range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 760, Y: 460},
		{X: 390, Y: 844}} {
		u.showStart()
		assert.Contains(t, u.text(), "Как устроен лог Kafka")
		assert.LessOrEqual(t, u.find("Начать").Bottom(), u.size.Y)
		assert.Empty(t, draw.Check(u.look()))
		u.scrollTo(u.say("desktop.more"))
		u.click(u.say("desktop.more"))
		u.scrollTo("Записи идут не по порядку")
		u.click("Записи идут не по порядку")
		assert.Equal(t, "reorder", u.session.Status().Lesson)
		u.started, u.settings.Place = false, place{}
	}
}
