package tests

import (
	"fmt"
	"strings"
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

// dialogs cover the picture, so they are laid out alike at every stop.
var dialogs = [][]string{{"panel lessons"}, {"panel keys"}, {"panel link"}}

// overlays are lines after which something more is to be seen at a stop.
func overlays(s *app.Session, stop string, compare bool) [][]string {
	_ = s.Do("seek stop=" + stop)
	st := s.Status()
	list := [][]string{{"zoom in", "zoom in"}, {"wait 3s"}}
	if compare {
		list = append(list, []string{"compare"})
	}
	if st.Question != nil {
		for _, a := range st.Question.Answers {
			list = append(list, []string{a.Line})
		}
		list = append(list, []string{st.Question.Skip})
	}
	for _, w := range st.Why {
		list = append(list, []string{w.Line})
	}
	for i, tab := range st.Tables {
		for j, row := range tab.Rows {
			if i < 2 && (j == 0 || j == len(tab.Rows)-1) && strings.HasPrefix(row.Line, "select") {
				list = append(list, []string{row.Line})
			}
		}
		for j, file := range tab.Files {
			if i == 0 && j == 0 {
				list = append(list, []string{file.Line})
			}
		}
	}
	return append(list, []string{"select b1"})
}
