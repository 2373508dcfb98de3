package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const quiz = `lesson id=quiz screen=replicas
en: Quiz

param n is=1 values=(1, 2)
en: Records

variant one n=1
en: One

variant two n=2
en: Two

cluster brokers=1
topic t
producer app

ask at=guess
en: How many records will the log have
  when the producer is done?
* en: One
reply en: It sends $n.
holds: b1.leo=start+1, c.records=1
- en: Two
reply en: There is one record, and the rule
  holds: one offset each.
holds: b1.leo=2
- en: None
reply en: Look again.
because en: One offset each.
when n=2
right: 2
reply 3 en: Both arrive.
holds 2: b1.leo=$n, event append b1

produce app t count=$n
consume c t

say at=cure cure=two if=(n=1)
en: One record.
cured en: Now {b1.leo} records.

sandbox at=free until=(b1.leo>start)
en: Grow the log.
hint en: Write.
hint en: Click the producer.
because en: The log ends at {b1.leo}.
when n=2
hint en: Write again.
`

// playQuiz plays the quiz with some of its text replaced.
func playQuiz(variant string, oldNew ...string) (*Run, error) {
	l, err := Load("quiz.lesson", []byte(strings.NewReplacer(oldNew...).Replace(quiz)))
	if err != nil {
		return nil, err
	}
	return l.Play(variant, nil)
}

func english(texts []Say) (out []string) {
	for _, s := range texts {
		out = append(out, s.EN)
	}
	return out
}

func TestRepliesHintsAndResults(t *testing.T) {
	r, err := playQuiz("one")
	require.NoError(t, err)
	assert.Empty(t, r.Failed)
	q, task := r.Stops[0].Ask, r.Stops[2].Tasks[0]
	assert.Equal(t, "How many records will the log have when the producer is done?", q.Ask.EN)
	assert.Equal(t, []string{"", "There is one record, and the rule holds: one offset each.",
		"Look again."}, english(q.Replies))
	assert.Equal(t, []string{"Write.", "Click the producer."}, english(task.Hints))
	assert.Equal(t, "Write.", task.Hints[0].RU)
	tl, err := r.Timeline.With(r.Timeline.Len(), "produce app t count=4")
	require.NoError(t, err)
	assert.Equal(t, "The log ends at 5.", task.Result(tl, tl.Len()).EN)

	r, err = playQuiz("two")
	require.NoError(t, err)
	assert.Empty(t, r.Failed)
	assert.Equal(t, []string{"It sends 2.", "", "Both arrive."}, english(r.Stops[0].Ask.Replies))
	assert.Equal(t, []string{"Write again."}, english(r.Stops[1].Tasks[0].Hints))
}

func TestHoldsIsCheckedAtTheOutcome(t *testing.T) {
	r, err := playQuiz("two", "right: 2\n", "")
	require.NoError(t, err)
	require.Len(t, r.Failed, 2)
	assert.ErrorContains(t, r.Failed[0], "answer 1 is right, but its conditions do not hold")
	assert.ErrorContains(t, r.Failed[1], "answer 2 is wrong, but its conditions hold")

	r, err = playQuiz("one", "at=guess", "at=guess outcome=free",
		"\nsandbox", "\nproduce app t\n\nsandbox")
	require.NoError(t, err)
	assert.Len(t, r.Failed, 2)
}

func TestCure(t *testing.T) {
	for cure, want := range map[string]Cure{
		"cure=two":   {Variant: "two"},
		"cure=(n=2)": {Variant: "one", Set: []Setting{{"n", "2"}}},
	} {
		r, err := playQuiz("one", "cure=two", cure)
		require.NoError(t, err)
		require.Equal(t, &want, r.Stops[1].Cure)
		assert.Empty(t, r.Cured)
		r, err = r.Lesson.Play(want.Variant, want.Set)
		require.NoError(t, err)
		assert.Equal(t, "Now 2 records.", r.Cured[0].Say.EN)
	}
}

func TestProseMayBeginWithANewKeyword(t *testing.T) {
	for _, prose := range []string{"holds: b1.leo=2", "holds 2: a and b", "reply to it: no",
		"cured en: no"} {
		r, err := playQuiz("one", "because en: One offset each.", "because en: So\n"+prose)
		require.NoError(t, err)
		assert.Equal(t, "So "+prose, r.Stops[0].Ask.Because.EN)
	}
	r, err := playQuiz("two", "when n=2", "  when n=2")
	require.NoError(t, err)
	assert.True(t, r.Stops[0].Ask.Answers[1].Right, "an indented condition is still one")
}

func TestInvalidQuestionsHintsAndCures(t *testing.T) {
	for _, c := range [][3]string{
		{"reply 3 en:", "reply en:", "put it right after its answer"},
		{"reply 3 en:", "reply 4 en:", "1 to 3"},
		{"reply 3 en:", "reply 0 en:", "the number of an answer"},
		{"reply en: Look again.", "reply en: A\nreply en: B", "appears twice"},
		{"holds: b1.leo=2", "holds: many", "expected a comparison"},
		{"holds: b1.leo=2", "holds: b1.leon=2", "b1.leon"},
		{"at=guess", "at=guess outcome=nowhere", `no stop "nowhere"`},
		{"en: One record.", "reply en: No.", "belongs to an answer"},
		{"en: Grow the log.", "cured en: No.", "belongs to a say stop with cure="},
		{"cure=two", "cure=three", `no variant "three"`},
		{"cure=two", "cure=(n=3)", "not among the values="},
		{"cure=two", "cure=(m=1)", `no param "m"`},
		{"cure=two", "cure=(one, two)", "expected a variant"},
		{"hint en: Write.", "hint en: Write.\nhint ru: Пишите.", "lines differ"},
		{"hint en: Write.\n", strings.Repeat("hint en: Write.\n", 9), "at most 9 hints"},
		{"ends at {b1.leo}", "ends at {b1.leon}", "b1.leon"},
	} {
		_, err := playQuiz("one", c[0], c[1])
		assert.ErrorContains(t, err, c[2], c[1])
	}
}
