package app

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// drawnTexts lists the texts of a frame.
func drawnTexts(s *Session, w, h float32) (texts []string) {
	for _, op := range s.Frame(w, h).Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op.Text)
		}
	}
	return texts
}

func TestAWrongAnswerGetsItsOwnReply(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson compaction", "seek stop=guess")
	assert.Empty(t, s.Status().Question.Answers[1].Reply)
	do(t, s, "answer guess 2")
	q := s.Status().Question
	assert.Contains(t, q.Answers[1].Reply, "never appends")
	assert.Empty(t, q.Answers[0].Reply)
	assert.Equal(t, q.Answers[1].Reply+"\n"+q.Reveal, s.questionCard().Because)
	assert.Contains(t, s.Status().Said, "never appends")
	do(t, s, "answer guess 3")
	assert.Equal(t, q.Reveal, s.questionCard().Because)
}

const lessonWithHints = `lesson id=hints screen=stage
en: Hints

cluster
topic visits segment.ms=1800000
producer app linger.ms=0
produce app visits

sandbox at=free until=(event roll segment-old)
en: Make the broker roll the active segment.
hint en: You need an old segment.
hint en: Let an hour pass, then send a record.
hint en: ` + "`jump 1h`, then `produce app visits`" + `.
because en: The write has opened a new segment.

feedback task=(free) given=(clock>=start+1h)
en: The broker checks a segment's age only on a write.
`

func TestHintsOpenOneByOneAndTheResultReplacesTheCaption(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	require.NoError(t, s.OpenLesson(Source{Name: "hints.lesson", Text: lessonWithHints}))
	do(t, s, "seek stop=free")
	for _, label := range []string{"Hint", "Hint 2 of 3", "Hint 3 of 3"} {
		goal := s.Status().Goals[0]
		require.Equal(t, label, goal.HintLabel)
		require.Empty(t, s.Status().Commands)
		click(s, hitOf(t, s, goal.HintLine))
	}
	require.Equal(t, []string{"jump 1h", "produce app visits"}, s.Status().Commands)
	click(s, hitOf(t, s, "do jump 1h"))
	assert.Contains(t, s.Status().Goals[0].Feedback, "only on a write")
	click(s, hitOf(t, s, "do produce app visits"))
	result := s.Status().Goals[0].Result
	assert.Contains(t, result, "opened a new segment")
	assert.Equal(t, result, s.Status().Caption)

	do(t, s, "wait 10s")
	assert.NotEqual(t, result, s.Status().Caption)
	assert.Equal(t, result, s.drawnGoals()[0].Text)
	do(t, s, "undo", "undo")
	assert.Empty(t, s.Status().Goals[0].Result)
	do(t, s, s.Status().Goals[0].HintLine)
	assert.Empty(t, s.Status().Goals[0].Hint)
	do(t, s, s.Status().Goals[0].HintLine)
	assert.Equal(t, "Hint 2 of 3", s.Status().Goals[0].HintLabel)
}

func TestCureShowsBothOutcomesAndTheStoryGoesOn(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson rolling")
	require.Error(t, s.Do("cure"))
	do(t, s, "seek stop=cure")
	click(s, hitOf(t, s, "cure"))
	st := s.Status()
	assert.Contains(t, st.Caption, "the roll comes on time")
	assert.False(t, st.Experimenting)
	assert.Equal(t, st.Caption, reopenLink(t, s).caption())
	do(t, s, "next")
	assert.Equal(t, "free", s.Status().Stop)
	assert.Nil(t, s.Status().Cure)
	assert.NotContains(t, s.Link(), "cure")
	assert.NotContains(t, s.Link(), "type")
	do(t, s, "prev", "cure")
	assert.Contains(t, s.caption(), "switch to `LogAppendTime`")
}

// TestCuresAreDrawnWhole opens the comparison of each built-in cure at the usual sizes.
func TestCuresAreDrawnWhole(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	for _, l := range sampleLessons(t, s) {
		t.Run(l.ID, func(t *testing.T) {
			do(t, s, "lesson "+l.ID)
			for _, stop := range s.run().Stops {
				if stop.Cure != nil {
					do(t, s, "seek stop="+stop.ID, "cure")
					checkCure(t, s)
				}
			}
		})
	}
}

func checkCure(t *testing.T, s *Session) {
	for _, lang := range []string{"ru", "en"} {
		do(t, s, "lang "+lang)
		for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 760, Y: 460},
			{X: 390, Y: 844}} {
			where := fmt.Sprint(lang, size)
			assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), where)
			texts := drawnTexts(s, size.X, size.Y)
			before, after := s.sideNames()
			assert.True(t, slices.Contains(texts, before) && slices.Contains(texts, after),
				"%s: %q and %q are not both drawn", where, before, after)
		}
	}
}

func TestVerdictsWaitForTheAnswer(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	require.NoError(t, s.OpenLesson(Source{"quiz.lesson", `lesson id=quiz screen=cluster
en: Quiz

cluster brokers=2
topic orders replicas=2
producer app acks=1
cut b1 b2
produce app orders
kill b1
wait 20s

ask at=guess note=b2
en: What became of the record?
note en: it is gone
* en: Lost
- en: Kept
`}))
	lost := func() bool {
		tables := s.Status().Tables
		return tables[len(tables)-1].Rows[0].Cells[1] != "0"
	}
	before := drawnTexts(s, 1440, 900)
	assert.NotContains(t, before, "it is gone")
	assert.NotContains(t, before, "Lost 1")
	assert.False(t, lost())
	assert.Empty(t, s.Status().Alert)
	do(t, s, "answer guess 0")
	assert.Subset(t, drawnTexts(s, 1440, 900), []string{"it is gone", "Lost 1"})
	assert.True(t, lost())
}
