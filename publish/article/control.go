package article

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/viz/app"
)

// controlledRuns are the runs between which a figure's reader can choose, and the commands that
// choose them. The session is at the figure's link.
func (f *Figure) controlledRuns(s *app.Session) (runs []*lesson.Run, choices []string) {
	control := s.FigureReport().Control
	if control == nil {
		return []*lesson.Run{s.History()}, nil
	}
	for _, position := range control.Positions {
		if s.Do(position.Line) != nil {
			continue // the recording reports a value that cannot be played
		}
		runs, choices = append(runs, s.History()), append(choices, position.Line)
	}
	return runs, choices
}

// warnOfControl warns of a control that changes nothing that the figure is about, and names the
// stops at which it does.
func (f *Figure) warnOfControl(name string, s *app.Session, runs []*lesson.Run,
	choices []string) {
	control := s.FigureReport().Control.Name
	decided, hasOutcome := decidedStops(runs, control), false
	for _, stop := range runs[0].Stops {
		hasOutcome = hasOutcome || stop.Outcome != "" && slices.Contains(f.stops, stop.ID)
	}
	decides := slices.ContainsFunc(decided,
		func(id string) bool { return slices.Contains(f.stops, id) })
	advice := "remove it"
	if f.isOwn() && len(runs[0].Warnings) > 0 {
		advice = "the lesson's own warnings may say why"
	}
	if len(decided) > 0 && !decides {
		advice = "it decides the outcome at " + strings.Join(decided, ", ")
	}
	switch {
	case !f.controlMoves(s, choices):
		f.warnAt(name, "control", "control: %s changes nothing at this figure's stops; %s", control,
			advice)
	case hasOutcome && len(decided) > 0 && !decides:
		f.warnAt(name, "control", "control: %s does not change this figure's outcome; %s", control,
			advice)
	}
}

// decidedStops are those whose outcome differs between runs, or that have the parameter's slider.
func decidedStops(runs []*lesson.Run, param string) (ids []string) {
	tones := map[string]string{}
	for _, run := range runs {
		for _, stop := range run.Stops {
			tones[stop.ID] = cmp.Or(tones[stop.ID], stop.Tone())
			isDecided := tones[stop.ID] != stop.Tone() ||
				stop.Slider == param && stop.Outcome != "" && stop.Cure == nil
			if isDecided && !stop.Sandbox && !slices.Contains(ids, stop.ID) {
				ids = append(ids, stop.ID)
			}
		}
	}
	return ids
}

// controlMoves reports whether two values draw different pictures, apart from the slider itself.
func (f *Figure) controlMoves(s *app.Session, choices []string) bool {
	var first []string
	for _, choice := range choices {
		pictures, err := f.picturesOfStops(s, f.link.With("control", "none"), choice)
		if err != nil || first != nil && !slices.Equal(first, pictures) {
			return true // a value that removes a stop changes the figure too
		}
		first = pictures
	}
	return false
}
