//go:build full

package tests

import (
	"fmt"
	"testing"

	"highwater/viz/app"
)

// TestWhatLiesOverThePicture: questions that are answered, dialogs, things that are selected, a
// second variant beside the first, a future of one's own: none of them spoils a text.
func TestWhatLiesOverThePicture(t *testing.T) {
	eachLesson(t, func(t *testing.T, name string) {
		s := session(t, app.Options{Start: name})
		say(t, s, "lesson "+name)
		compare, stops := len(s.Status().Variants) > 1, s.Status().Stops
		shots := geometry(smallest, forms[0], forms[1], forms[2])
		for _, lang := range languages {
			say(t, s, "lang "+lang)
			for i, stop := range stops {
				list := overlays(s, stop.ID, compare)
				if i == len(stops)-1 {
					list = append(list, dialogs...)
				}
				for _, lines := range list {
					say(t, s, "lesson "+name, "motion none", "seek stop="+stop.ID)
					say(t, s, lines...)
					checkShots(t, s, fmt.Sprint(name, "/", stop.ID, lines), lang, shots, nil)
				}
			}
		}
	})
}
