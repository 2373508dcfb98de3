package suite

import (
	"highwater/assets"
	_ "highwater/tests/support/lessgc"
)

// OnePerScreen has a lesson for each screen.
var OnePerScreen = []string{"basics", "compaction", "retention", "why-not-compacted", "index",
	"configs", "recovery", "lost-response", "high-watermark", "failback"}

// Lessons returns the lessons that a test of every stop covers.
func Lessons() []string {
	if Full {
		return assets.LessonNames()
	}
	return OnePerScreen
}
