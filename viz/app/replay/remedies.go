package replay

import (
	_ "embed" // for the standard remedies
	"slices"
	"sync"

	"highwater/book/lesson"
	"highwater/sim/trace"
	"highwater/sim/world"
)

//go:embed standard.txt
var standardLesson []byte

// standard returns the remedies for a lesson that declares none.
var standard = sync.OnceValue(func() []lesson.Remedy {
	l, err := lesson.Parse("standard.txt", standardLesson)
	if err != nil {
		panic(err)
	}
	_, stops, err := l.Run("")
	if err != nil {
		panic(err)
	}
	return stops[0].Remedies
})

// Remedy returns what would have prevented the damage in w, the world after a step of a timeline,
// or nil. Remedies that the stop's tasks name come first.
func Remedy(stop *lesson.Stop, w *world.World, tl *trace.Timeline, step int) *lesson.Remedy {
	remedies := stop.Remedies
	if len(remedies) == 0 {
		remedies = standard()
	}
	for _, preferred := range []bool{true, false} {
		for i := range remedies {
			m := &remedies[i]
			named := func(t lesson.Task) bool { return t.Remedy == m.ID }
			if slices.ContainsFunc(stop.Tasks, named) == preferred &&
				m.Damaged(w, tl, stop.Step, step) {
				return m
			}
		}
	}
	return nil
}
