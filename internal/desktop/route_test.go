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

// scrollTo turns the wheel until a control is in the middle of the window or the list ends.
func (u *user) scrollTo(label string) {
	for range 100 {
		for _, hit := range u.look().Hits {
			if hit.Say == label && hit.Box.Mid().Y > 150 && hit.Box.Mid().Y < u.size.Y-120 {
				return
			}
		}
		u.Wheel(700, 500, 0, 100, false)
	}
}

func TestTheBasicsFromTheStartScreenToTheNextChapter(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.click("Learn")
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
	u.scrollTo("Storage")
	u.click("Storage", "Start", "next")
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
	u.click("@place", "Continue")
	assert.Equal(t, "retention", u.session.Status().Lesson)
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
	rail := u.find("@hook")
	u.drag(rail.Mid(), draw.P(rail.Right(), rail.Mid().Y))
	assert.Contains(t, u.text(), "The deleted key is back")
	assert.Same(t, u.look(), u.look(), "an idle window is not redrawn")

	u.press("Tab", "Enter")
	assert.Equal(t, course.Builtin().Hook().Picture.Lesson, u.session.Status().Lesson)
	assert.Equal(t, 0, u.session.Status().StopIndex)
}

func TestEveryChapterHasAPicture(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.size = draw.P(1440, 2000)
	u.look()
	for _, r := range course.Builtin().Chapters() {
		assert.NotNil(t, u.stills.sessions[stillKey{stop: r.Picture}], r.ID)
	}
	assert.Empty(t, u.os.terminal)
}

func TestSavedProgressShowsOnTheRoutes(t *testing.T) {
	for saved, want := range map[string]string{
		fileText(t, released.Dir3425614a+"/desktop.json"):     "2 of 7 completed",
		`{"visited": 7, "completed": ["compaction", "gone"]}`: "1 of 7 completed",
		`{"completed": ["compa`:                               "0 of 7 completed",
	} {
		u := launch(t, Options{Lang: "en", SettingsFile: tempFile(t, "desktop.json", saved)})
		u.scrollTo("Storage")
		assert.Contains(t, u.text(), want)
	}
}

func TestTheStartScreenOffersThreeWaysAtEverySize(t *testing.T) {
	for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 760, Y: 460},
		{X: 390, Y: 844}} {
		u := launch(t, Options{Lang: "ru"})
		u.size = size
		for _, way := range []string{"Учиться", "Открыть песочницу", "Найти по симптому"} {
			assert.LessOrEqual(t, u.find(way).Bottom(), size.Y, "%s at %v", way, size)
		}
		u.click("Найти по симптому", "Записи идут не по порядку")
		assert.Equal(t, "reorder", u.session.Status().Lesson)
	}
}
