package lesson

import (
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
)

// triedMax bounds the runs of TrySliders.
const triedMax = 4 * sliderValuesMax

// TrySliders plays a run again with the listed values of each slider. It returns a warning for each
// value that cannot be played, or has no outcome at the slider's stop.
func (r *Run) TrySliders() (warnings []*Error) {
	l, runs := r.Lesson, map[Setting]*Run{}
	for _, stop := range r.Stops {
		if stop.Slider == "" {
			continue
		}
		at := l.stopLine(stop.ID)
		for _, value := range l.param(stop.Slider).Values {
			own := Setting{Name: stop.Slider, Value: value}
			other, tried := runs[own]
			if !tried && len(runs) < triedMax {
				var err error
				other, err = l.Play(r.Variant.ID, []Setting{own})
				runs[own] = other
				if err != nil {
					first, _, _ := strings.Cut(err.Error(), "\n")
					warnings = append(warnings, &Error{l.Name, at, fmt.Errorf(
						"the slider's %s=%s cannot be played: %s", own.Name, value, first)})
				}
			}
			if other != nil && stop.Outcome != "" && other.toneAt(stop.ID) == noOutcome {
				warnings = append(warnings, &Error{l.Name, at, fmt.Errorf(
					"the slider's %s=%s has no outcome here: no case of outcome %s holds",
					own.Name, value, stop.Outcome)})
			}
		}
	}
	return warnings
}

// stopLine is the number of the line that declares a stop, or 0.
func (l *Lesson) stopLine(name string) int {
	i := slices.IndexFunc(l.Blocks, func(b Block) bool {
		if !b.isStop() {
			return false
		}
		ln, err := line.Parse(b.Text)
		return err == nil && ln.Value("at") == name
	})
	if i < 0 {
		return 0
	}
	return l.Blocks[i].At
}
