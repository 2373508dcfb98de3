package tests

import (
	"fmt"
	"strings"
	"testing"

	"highwater/viz/app"
)

// TestFiguresAndCanvases checks the layout of the stage alone, as the page shows it between its own
// controls, and of the bare figure in an article.
func TestFiguresAndCanvases(t *testing.T) {
	eachLesson(t, func(t *testing.T, name string) {
		t.Run("canvas", func(t *testing.T) {
			checkStops(t, name, app.Options{Chrome: app.Canvas},
				[]size{{1440, 644}, {760, 320}, {390, 420}, {320, 300}})
		})
		t.Run("figure", func(t *testing.T) {
			checkStops(t, name, app.Options{UI: "figure"},
				[]size{{760, 460}, {390, 520}, {320, 480}})
		})
	})
}

// checkStops checks the layout of every stop of a lesson in the given sizes.
func checkStops(t *testing.T, name string, o app.Options, sizes []size) {
	s := session(t, o)
	everyStop(t, s, name, func(m moment) {
		for _, l := range looks(light, night) {
			l.apply(t, s)
			for _, z := range sizes {
				checkFrame(t, m.String(), l, s, s.Frame(z.w, z.h))
			}
		}
	})
}

// TestWhatLiesOverThePicture: questions that are answered, dialogs, things that are selected, a
// second variant beside the first, a future of one's own: none of them spoils a text.
func TestWhatLiesOverThePicture(t *testing.T) {
	eachLesson(t, func(t *testing.T, name string) {
		for _, l := range looks(light) {
			t.Run(l.String(), func(t *testing.T) {
				t.Parallel()
				s := session(t, l.options())
				say(t, s, "lesson "+name)
				compare := len(s.Status().Variants) > 1
				for _, st := range s.Status().Stops {
					for _, lines := range overlays(s, st.ID, compare) {
						say(t, s, "lesson "+name, "motion none", "seek stop="+st.ID)
						say(t, s, lines...)
						where := fmt.Sprint(name, "/", st.ID, lines)
						for _, z := range append(forms[:], smallest) {
							checkFrame(t, where, l, s, s.Frame(z.w, z.h))
						}
					}
				}
			})
		}
	})
}

// overlays are lines after which something more is to be seen at a stop.
func overlays(s *app.Session, stop string, compare bool) [][]string {
	_ = s.Do("seek stop=" + stop)
	st := s.Status()
	list := [][]string{{"panel lessons"}, {"panel keys"}, {"panel link"}, {"zoom in", "zoom in"},
		{"wait 3s"}}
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
