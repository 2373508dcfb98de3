package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAReplyFollowsTheAnswerThatItRefutes(t *testing.T) {
	for lang, quote := range map[string]string{"en": "”", "ru": "»"} {
		s := open(t, Options{Lang: lang, Motion: "none"})
		do(t, s, "lesson basics", "seek stop=guess", "answer guess 1")
		q := s.run().Stops[s.playhead.StopNow()].Ask
		refuted := q.Answers[0].Say.In(lang) + quote + ". " + q.Replies[0].In(lang)
		assert.Contains(t, s.Status().Said, plain(refuted))
		assert.Contains(t, s.questionCard().Because, refuted)
		do(t, s, "next")
		assert.Contains(t, s.Status().Verdict, refuted)
		assert.Contains(t, s.panelOf().Verdict, refuted)
	}
}

func TestTheVerdictWaitsForItsPicture(t *testing.T) {
	s := open(t, Options{Lang: "en", Motion: "full"})
	for id, result := range map[string]string{
		"basics":            "appended",
		"why-not-compacted": "pass",   // two stops after the question
		"consumer-groups":   "reread", // outcome= names the advice, which Next passes by
	} {
		do(t, s, "lesson "+id, "seek stop=guess", "answer guess 1 play")
		for s.run().StopAt(s.playhead.Beat) < s.run().FindStop(result) {
			st := s.Status()
			require.NotRegexp(t, "Correct|right answer", st.Verdict+st.Said, id)
			require.Nil(t, st.Question, id)
			require.Empty(t, s.answerWhy(), id)
			if s.Idle() {
				require.Contains(t, st.Verdict, "Your answer", id)
				do(t, s, "next")
			}
			s.Tick(100 * time.Millisecond)
		}
		assert.Regexp(t, "Correct|right answer", s.Status().Verdict, id)
	}
}
