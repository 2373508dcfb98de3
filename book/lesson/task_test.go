package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// playWithTasks plays a three-broker lesson that ends with the given blocks.
func playWithTasks(blocks ...string) (*Run, error) {
	text := Say{RU: "Текст", EN: "Text"}
	lines := []Told{{"lesson id=x screen=replicas", text}, {Line: "cluster brokers=3"},
		{Line: "topic t replicas=3"}, {Line: "producer app"},
		{Line: "produce app t records=(k=1)"},
		{"sandbox at=free", text}}
	for _, block := range blocks {
		lines = append(lines, Told{block, text})
	}
	l, err := Parse("x.lesson", []byte(Write(lines)))
	if err != nil {
		return nil, err
	}
	return l.Play("", nil)
}

// completedAfter returns the number of completed tasks after each command.
func completedAfter(t *testing.T, commands string, blocks ...string) (counts []int) {
	run, err := playWithTasks(blocks...)
	require.NoError(t, err)
	tl, progress := run.Timeline, Progress{}
	for command := range strings.SplitSeq(commands, "; ") {
		tl, err = tl.With(tl.Len(), command)
		require.NoError(t, err, command)
		progress = progress.Advance(&run.Stops[0], tl)
		require.Equal(t, Progress{}.Advance(&run.Stops[0], tl).DoneAt, progress.DoneAt)
		counts = append(counts, len(progress.DoneAt))
	}
	require.Empty(t, progress.Advance(&run.Stops[0], run.Timeline).DoneAt, "after undoing all")
	return counts
}

func TestTaskConditions(t *testing.T) {
	for condition, commands := range map[string]string{
		"b1.leo >= start+2":     "produce app t; produce app t",
		"b2.leo<b1.leo":         "stop b2; produce app t",
		"b1.isr!=3":             "network cut b2; wait 1m",
		"clock>start+1h":        "wait 1h; wait 1s",
		"event down|paused b2":  "kill b3; suspend b2",
		"event leader b3":       "elect t preferred to=b2; elect t preferred to=b3",
		"event up b1, b1.leo=1": "outage begin; outage end",
		"broken same-table": "alter t cleanup.policy=compact segment.ms=1000 " +
			"min.cleanable.dirty.ratio=0; wait 1s; stop b3; " +
			"produce app t records=(k, a=1, b=1, c=1) every=2d; start b3; wait 1m",
	} {
		counts := completedAfter(t, commands, "task goal until=("+condition+")")
		assert.Equal(t, append(make([]int, len(counts)-1), 1), counts, condition)
	}
}

func TestTasksCompleteInOrderAndStayCompleted(t *testing.T) {
	assert.Equal(t, []int{0, 1, 1, 1, 2},
		completedAfter(t, "consume c t; stop b2; start b2; wait 5s; consume c t",
			"task shrink until=(b1.isr=2)", "task read until=(event read)"))
}

func TestInvalidTasksNameTheCause(t *testing.T) {
	for block, want := range map[string]string{
		"task a until=()":                       "expected a comparison",
		"task a until=(b1.leo==3)":              "expected a comparison",
		"task a until=(b1.leo>many)":            `"many"`,
		"task a until=(b1.leon>1)":              "b1.leon",
		"task a until=(event leadr)":            "did you mean leader",
		"task a until=(event leader elected-x)": "elected-x",
		"task a until=(broken same-tabel)":      "did you mean same-table",
		"task a until=(event up) if=(mode=1)":   `no param "mode"`,
		"say at=b\nhint ru: Да\nhint en: Yes":   "a hint belongs to a task",
	} {
		_, err := playWithTasks(block)
		assert.ErrorContains(t, err, want, block)
	}
	_, err := playWithTasks("say at=b", "task a until=(event up)")
	assert.ErrorContains(t, err, "must follow a sandbox stop")
	_, err = playWithTasks("task a until=(event up)", "task a until=(event up)")
	assert.ErrorContains(t, err, "duplicate task")
}

func TestProgressSurvivesAWaitWithinAWait(t *testing.T) {
	run, err := playWithTasks("task goal until=(b1.isr=2)")
	require.NoError(t, err)
	tl, progress := run.Timeline, Progress{}
	give := func(stepsBack int, command string) {
		tl, err = tl.With(tl.Len()-stepsBack, command)
		require.NoError(t, err)
		progress = progress.Advance(&run.Stops[0], tl)
	}
	give(0, "send app t")
	give(0, "wait until=quiet")
	give(2, "wait until=quiet")
	give(0, "stop b2")
	assert.Len(t, progress.DoneAt, 1)
}
