package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

const draftLesson = `lesson id=draft screen=stage
ru: Черновик
en: Draft
----

claim
ru: Вывод
en: Offsets grow.
----

param count is=2 values=(2, 5)
ru: Записи
en: Records
----

cluster
----

topic t
----

producer app
----

say at=setting
ru: Начало
en: The HW is 0.
----

produce app t count=$count size=10
----

wait 1s
----

say at=written
ru: Записано
en: Written. Try ` + "`kill b1`, not `kill`" + `.
watch ru: Смотрите
watch en: Watch the log.
why ru: Почему?
why en: Why did it grow?
because ru: Потому что
because en: It got {b1.leo} records.
----

say at=many if=(count=5)
ru: Много
en: Many.
----
`

// openDraft opens the draft lesson after replacing parts of it.
func openDraft(t *testing.T, edits ...string) *Session {
	s, err := New(Options{Texts: assets.Texts, Motion: "none", Lessons: []Source{
		{Name: "draft", Text: strings.NewReplacer(edits...).Replace(draftLesson)}}})
	require.NoError(t, err)
	return s
}

// reopen follows a session's link after the lesson got a new command, size and stop name.
func reopen(t *testing.T, s *Session) *Session {
	edited := openDraft(t, "topic t\n", "wait 5s\n----\n\ntopic t\n", "size=10", "size=99",
		"at=written", "at=appended was=(written)")
	require.NoError(t, edited.OpenLink(s.Link()))
	return edited
}

func TestParameterLinkFollowsTheEditedLesson(t *testing.T) {
	s := openDraft(t)
	do(t, s, "set count=5", "seek stop=written")
	assert.Equal(t, "#lesson=draft&set.count=5&at=written&lang=en&motion=none", s.Link())
	got := reopen(t, s).Status()
	assert.Nil(t, got.Fork)
	assert.Equal(t, "appended", got.Stop)
	assert.Len(t, got.Tables[0].Rows, 5)
}

func TestLinkBetweenStopsFollowsTheEditedLesson(t *testing.T) {
	s := openDraft(t)
	do(t, s, "step")
	assert.Equal(t, s.Status().Step+1, reopen(t, s).Status().Step)
}

func TestOwnHistorySurvivesALessonEdit(t *testing.T) {
	for _, move := range []string{"end", "back", "seek stop=written"} {
		s := openDraft(t)
		do(t, s, "end", "produce app t size=1", "produce app t size=2", move)
		edited := reopen(t, s)
		assert.Equal(t, s.Status().Tables, edited.Status().Tables, move)
		assert.Equal(t, s.Status().Fork, edited.Status().Fork, move)
		do(t, s, "undo")
		do(t, edited, "undo")
		assert.Equal(t, s.Status().Tables, edited.Status().Tables, move)
		do(t, edited, "future")
		assert.Nil(t, edited.Status().Fork)
	}
}

func TestStoryTextsAppearAtTheirMoments(t *testing.T) {
	s := openDraft(t)
	assert.Empty(t, s.Status().Takeaway)
	assert.True(t, s.Status().Navigation[0].Off)
	assert.Equal(t, "HW", s.Status().Terms[0].Spelling)
	do(t, s, "step")
	assert.Equal(t, "Watch the log.", s.Status().Caption)
	do(t, s, "seek stop=many")
	got := s.Status()
	assert.Equal(t, "written", got.Stop, "a skipped stop leads to the one before it")
	assert.Equal(t, "It got 2 records.", got.Why[0].Text)
	assert.Equal(t, []string{"kill b1"}, got.Commands)
	assert.Contains(t, got.Takeaway, "Offsets grow.")
}

func TestHoveringADrawnTermDefinesIt(t *testing.T) {
	s := openDraft(t, "The HW is 0.", "MTRO")
	for _, op := range s.Frame(1440, 900).Ops {
		if op.Text == "MTRO" {
			s.Pointer(op.Box().Mid().X, op.Box().Mid().Y, PointerMove)
		}
	}
	assert.Contains(t, s.hovered.tip, "tombstone removal offset")
}

func TestInvalidStopsAreRejected(t *testing.T) {
	for cause, edit := range map[string][2]string{
		"duplicate stop":  {"at=many", "at=many was=(setting)"},
		"valid stop name": {"at=many", "at=many was=(../x)"},
		"no param":        {"count=5)", "size=5)"},
	} {
		_, err := New(Options{Texts: assets.Texts, Lessons: []Source{
			{Name: "draft", Text: strings.Replace(draftLesson, edit[0], edit[1], 1)}}})
		assert.ErrorContains(t, err, cause)
	}
}

const exerciseLesson = `lesson id=exercise screen=stage
en: Exercise

cluster

topic t

producer app

produce app t count=2

sandbox at=free until=(b1.leo>=3)
en: Write one more record.
`

func TestOnlyStopStandsWhereTheLearnerBegins(t *testing.T) {
	openExercise := func(from, to string) *Session {
		s, err := New(Options{Texts: assets.Texts, Motion: "none", Lessons: []Source{
			{Name: "exercise", Text: strings.Replace(exerciseLesson, from, to, 1)}}})
		require.NoError(t, err)
		return s
	}
	for _, start := range []string{"end", "seek 3"} {
		s := openExercise("", "")
		do(t, s, start, "produce app t count=3", "end")
		require.True(t, s.solved(), start)
		for _, edit := range [][2]string{{"", ""}, {"topic t", "topic t retention.ms=60000"},
			{"produce app t count=2", ""}, {"sandbox at", "wait 5s\n\nsandbox at"}} {
			edited := openExercise(edit[0], edit[1])
			require.NoError(t, edited.OpenLink(s.Link()))
			assert.Equal(t, s.run().Steps, edited.run().Steps, "%s, %q", start, edit)
			assert.Equal(t, s.Status().Goals, edited.Status().Goals, "%s, %q", start, edit)
		}
	}
}
