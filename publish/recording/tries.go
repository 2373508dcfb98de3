package recording

import (
	"fmt"
	"slices"

	"highwater/viz/app"
	"highwater/viz/bare"
)

// Tries is the panel "Try it yourself" of a figure, so that it opens and answers without the
// simulator. Only a try's picture needs that. It is the same in every width.
type Tries struct {
	Version int `json:"version"`
	// Panels has one for each value of the control, by its command, or else one under "".
	Panels map[string]*Panel `json:"panels"`
}

// Panel is what a scene offers with one value of its control.
type Panel struct {
	bare.Try
	// FaultsAt has the faults of each stop.
	FaultsAt map[string][]bare.Change `json:"faultsAt"`
	// Results has those of its suggestions and settings by their commands, if they were recorded.
	Results map[string]*bare.TryResult `json:"results,omitempty"`
}

// RecordTries returns the name of the Tries of the figure that a session has open, or "" if it has
// no scene to try. It has the results for the author's value, and for those in Options.StepsWith.
func RecordTries(s *app.Session, o Options) (string, error) {
	if !s.CanBeTried() {
		return "", nil
	}
	if err := s.Do(app.TryOffersLine); err != nil {
		return "", err
	}
	own, choices := "", []string{""}
	if control := s.FigureReport().Control; control != nil {
		own, choices = control.Choice, nil
		for _, position := range control.Positions {
			choices = append(choices, position.Line)
		}
	}
	tries := Tries{Version: Version, Panels: map[string]*Panel{}}
	for _, choice := range choices {
		panel, err := recordPanel(s, choice, choice == own || slices.Contains(o.StepsWith, choice))
		if err != nil {
			return "", err
		}
		tries.Panels[choice] = panel
	}
	return (&recorder{Options: o}).store(tries)
}

func recordPanel(s *app.Session, choice string, withResults bool) (*Panel, error) {
	if err := s.Do(choice); err != nil {
		return nil, fmt.Errorf("%s: %w", choice, err)
	}
	report := s.FigureReport()
	panel := &Panel{FaultsAt: map[string][]bare.Change{}, Results: map[string]*bare.TryResult{}}
	if report.Try == nil { // with this value, the range has no stop
		return panel, nil
	}
	panel.Suggestions, panel.Settings = report.Try.Suggestions, report.Try.Settings
	for _, stop := range report.Stops {
		if err := s.Do("seek stop=" + stop.ID); err != nil {
			return nil, err
		}
		panel.FaultsAt[stop.ID] = s.FigureReport().Try.Faults
	}
	for _, change := range panel.Changes() {
		// One that is refused gets no result. The simulator tells its reader why.
		if withResults && s.Do(change.Line) == nil {
			for s.Study(1) {
			}
			panel.Results[change.Line] = s.FigureReport().Try.Result
		}
	}
	return panel, s.Do(app.TryCloseLine)
}
