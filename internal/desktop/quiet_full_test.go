//go:build full

package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestAReaderSeesFewControls(t *testing.T) {
	u := launch(t, Options{Lesson: "segments"})
	limits := map[draw.Pt]int{{X: 1440, Y: 900}: 10, {X: 760, Y: 460}: 10, {X: 390, Y: 844}: 8}
	for _, l := range u.session.Status().Lessons {
		u.do(l.Line)
		for _, stop := range u.session.Status().Stops {
			u.do("seek stop=" + stop.ID)
			if status := u.session.Status(); status.Experimenting || status.InTask {
				continue
			}
			for size, limit := range limits {
				u.size = size
				controls := u.visibleControls()
				assert.LessOrEqual(t, len(controls), limit, "%s/%s %v: %q", l.ID, stop.ID, size,
					controls)
				assert.Subset(t, controls, []string{"prev", "next", "seek", "experiment on",
					"@toolbar/Menu"}, "%s/%s %v", l.ID, stop.ID, size)
			}
		}
	}
}
