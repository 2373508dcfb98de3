//go:build full

package tests

import (
	"fmt"
	"testing"

	"highwater/tests/support/suite"
)

// checkOverlays requires that no text is spoiled by a question that is answered, a dialog, a
// selection, a second variant beside the first, or a future of one's own. Each gets one language
// and half of the sizes, and others at the next stop.
func checkOverlays(t *testing.T, l lessonSessions) {
	name, s := l.name, l.window
	compare, stops := len(s.Status().Variants) > 1, s.Status().Stops
	shots := geometry(smallest, forms[0], forms[1], forms[2])
	for n, lang := range languages {
		say(t, s, "lang "+lang)
		for i, stop := range stops {
			list := overlays(s, stop.ID, compare)
			if i == len(stops)-1 {
				list = append(list, dialogs...)
			}
			for j, lines := range list {
				if !suite.InSample(n+i+j, len(languages)) {
					continue
				}
				say(t, s, "lesson "+name, "motion none", "seek stop="+stop.ID)
				say(t, s, lines...)
				checkShots(t, s, fmt.Sprint(name, "/", stop.ID, lines), lang,
					suite.Sample(shots, (i+j)/len(languages), 2), nil)
			}
		}
	}
}
