package accident

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/explain/search"
	"highwater/sim/check"
)

func TestWhatIsFoundPlaysAsALessonAndStopsAtItsFault(t *testing.T) {
	faults, err := search.ParseFaults("kill=1,cut=1")
	require.NoError(t, err)
	setup, err := search.SetupFor(check.AcknowledgedKept).Without(search.AcksAll)
	require.NoError(t, err)
	s, err := search.New(setup, search.Options{Invariants: []string{check.AcknowledgedKept},
		Faults: faults, AnyAck: true})
	require.NoError(t, err)
	for !s.Work(100) {
	}
	require.NotNil(t, s.Schedule())

	say := lesson.Say{RU: "Найдено", EN: "Found"}
	text := Lesson(s.Schedule(), Words{Title: say, Fault: say, Broken: say})
	found, err := lesson.Parse("found.lesson", []byte(text))
	require.NoError(t, err)
	run, err := found.Play("", nil)
	require.NoError(t, err, text)
	assert.Equal(t, "fault", run.Stops[0].ID)
}
