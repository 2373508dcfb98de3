//go:build full

package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/internal/testutil/released"
	"highwater/viz/draw"
)

func TestSavedProgressShowsOnTheRoutes(t *testing.T) {
	for saved, want := range map[string]string{
		fileText(t, released.Dir3425614a+"/desktop.json"):     "2 of 5 completed",
		`{"visited": 7, "completed": ["compaction", "gone"]}`: "1 of 5 completed",
		`{"completed": ["compa`:                               "0 of 5 completed",
	} {
		u := launch(t, Options{Lang: "en", SettingsFile: tempFile(t, "desktop.json", saved)})
		u.scrollTo("Short tour")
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
