package article

import (
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/viz/app"
)

// warnOfSettings warns of each pair of set without which the figure is the same at its stops,
// whichever of the control's choices is made. The control's own pair says where it starts, and in a
// task or a machine a value may matter only after a move.
func (f *Figure) warnOfSettings(name string, s *app.Session, choices []string) error {
	pairs := settingPairs(f.value("set"))
	if len(pairs) == 0 || f.task != nil || f.machine {
		return nil
	}
	if err := f.open(s); err != nil {
		return err
	}
	run, control := s.History(), s.FigureReport().Control
	for _, pair := range pairs {
		param, _, _ := strings.Cut(pair, "=")
		isWarnedOf := run.Lesson.Ignores(run.Variant.ID, param)
		if isWarnedOf || control != nil && control.Name == param {
			continue
		}
		without := f.link.Without(settingPrefix + param)
		differs := func(choice string) bool { return !f.looksTheSame(s, without, choice) }
		if !differs("") && !slices.ContainsFunc(choices, differs) {
			f.warnAt(name, "set", "set: %.80s changes nothing at this figure's stops; remove it",
				pair)
		}
	}
	return nil
}

// looksTheSame reports whether another link has the figure's stops, pictures and lines, after a
// command that may be empty.
func (f *Figure) looksTheSame(s *app.Session, other link.Link, command string) bool {
	var looks [2][]string
	for i, l := range []link.Link{f.link, other} {
		pictures, err := f.picturesOfStops(s, l, command)
		if err != nil {
			return false // it lacks a stop
		}
		run, stops := s.History(), s.FigureReport().StopIDs()
		looks[i] = append(pictures, stops...)
		for n := range run.Stops {
			if slices.Contains(stops, run.Stops[n].ID) {
				looks[i] = append(looks[i], f.shownLine(run, &run.Stops[n]))
			}
		}
	}
	return slices.Equal(looks[0], looks[1])
}
