package accident

import (
	"slices"

	"highwater/book/gameplay"
	"highwater/core/api"
)

// An accident is easy to follow with these pauses before its first move, and before the later ones.
const firstPause, laterPause = 1500 * api.Millisecond, 4 * api.Second

// forViewing lengthens the pauses of an accident where it still happens then, and shortens the wait
// for its first move. It adds the time until the harm is in view.
func (g *siege) forViewing(script gameplay.Script) ([]string, error) {
	for i := range script {
		for _, shift := range shiftsOf(script, i) {
			shifted := slices.Clone(script)
			for later := i; later < len(shifted); later++ {
				shifted[later].At += shift
			}
			_, breach, err := g.play(shifted)
			if err != nil {
				return nil, err
			}
			if breach != nil && breach.At >= shifted.End() {
				script = shifted
				break
			}
		}
	}
	course, breach, err := g.play(script)
	if err != nil {
		return nil, err
	}
	rest, err := course.RestAfter(breach)
	script = script.Until(rest)
	return append(script.Items(), (rest - script.End()).String()), err
}

// shiftsOf lists the times by which to put a press off, the best first. They are whole seconds, so
// that one of them keeps its place in the rhythm of the traffic.
func shiftsOf(script gameplay.Script, press int) (shifts []api.Span) {
	const rhythmMax = 3 * api.Second
	pause := script[press].At - script[:press].End()
	if press == 0 {
		first := firstPause + (pause+laterPause-firstPause)%api.Second
		for at := first; at < max(pause, firstPause+rhythmMax); at += api.Second {
			shifts = append(shifts, at-pause)
		}
		return shifts
	}
	for shift := api.Second; pause+shift <= laterPause; shift += api.Second {
		shifts = append(shifts, shift)
	}
	slices.Reverse(shifts)
	return shifts
}

func (g *siege) play(script gameplay.Script) (*gameplay.Course, *gameplay.Note, error) {
	course := g.newCourse()
	course.Follow(script)
	breach, err := course.AwaitBreach(g.promise)
	return course, breach, err
}
