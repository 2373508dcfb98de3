package lessontest

import (
	"strings"
	"testing"

	"highwater/book/lesson"
	"highwater/sim/trace"
)

// Moment plays a journal and compares the world after a step with facts. Each line of them begins
// with whom they are about: `b1/events-0 leo=6 hw=6`, as lesson.Known prints it.
func Moment(t testing.TB, journal string, step int, facts string) {
	t.Helper()
	j, err := trace.ParseJournal(strings.TrimSpace(journal))
	if err != nil {
		t.Fatal(err)
	}
	timeline, err := trace.Play(j)
	if err != nil {
		t.Fatal(err)
	}
	if step < 0 || step > timeline.Len() {
		t.Fatalf("step %d: the history has the steps 0 to %d", step, timeline.Len())
	}
	w := timeline.World(step)
	compared := 0
	for line := range strings.Lines(facts) {
		words := strings.Fields(line)
		for i := 1; i < len(words); i++ {
			what, want, _ := strings.Cut(words[i], "=")
			got, err := lesson.Fact(w, words[0]+"."+what)
			if err != nil {
				t.Error(err)
			} else if got != want {
				t.Errorf("%s.%s is %s, and was %s", words[0], what, got, want)
			}
			compared++
		}
	}
	if compared == 0 {
		t.Error("no fact is compared")
	}
}
