package pasted

import (
	_ "embed" // for the lessons
	"strings"
	"sync"
)

//go:embed lessons.txt
var lessonsFile string

// taught is the stop of a lesson that shows a kind of message.
type taught struct{ lesson, variant, stop string }

// lessons are keyed by KIND or KIND:DETAIL.
var lessons = sync.OnceValue(func() map[string]taught {
	all := map[string]taught{}
	for line := range strings.Lines(lessonsFile) {
		if row, _, ok := strings.Cut(line, " | "); ok && line[0] != '#' {
			fields := strings.Fields(row)
			lesson, variant, _ := strings.Cut(fields[0], "/")
			for _, name := range fields[2:] {
				all[name] = taught{lesson: lesson, variant: variant, stop: fields[1]}
			}
		}
	}
	return all
})

// linkAs gives the kind the link that lessons.txt declares under a name, or none.
func (k *Kind) linkAs(name string) {
	at := lessons()[name]
	k.Lesson, k.Variant, k.Stop = at.lesson, at.variant, at.stop
}
