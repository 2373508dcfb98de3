package tests

import (
	"strings"

	"highwater/viz/app"
)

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
