package app

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/viz/app/player"
	"highwater/viz/app/reasons"
	"highwater/viz/view"
)

func (s *Session) answer(l line.Line) error {
	id, choice := l.Value("question"), int(l.Number("choice", 0))
	for i, st := range s.run().Stops {
		if st.Ask != nil && st.ID == id {
			if choice > len(st.Ask.Answers) {
				return &line.Error{Key: line.ErrRange, Got: strconv.Itoa(choice),
					Want: fmt.Sprintf("0 to %d", len(st.Ask.Answers))}
			}
			s.reader.answers[id] = choice
			if _, play := l.Get("play"); play && s.playhead.StopNow() == i {
				s.changed() // the question counts as visited
				s.playhead.StopBy(1, s.lang)
			} else {
				s.announceAnswer(st.Ask, choice)
			}
			return nil
		}
	}
	return s.unknownStop(id)
}

// announceAnswer says to those who do not see the marks what was right.
func (s *Session) announceAnswer(q *lesson.Question, choice int) {
	s.announce("follow.said", "text", plain(s.judge(q, choice)+" "+q.Because.In(string(s.lang))))
}

// question is the prediction that is asked for at this moment, nil if there is none.
func (s *snapshot) question() *Question {
	r := s.run()
	i := r.StopAt(s.playhead.Beat)
	if i < 0 || r.Stops[i].Ask == nil || s.playhead.Shown() != r.Steps[i] || s.figure.IsBare() {
		return nil
	}
	q := r.Stops[i].Ask
	lang := string(s.lang)
	out := &Question{ID: r.Stops[i].ID, Text: q.Ask.In(lang), Skip: "answer " + r.Stops[i].ID +
		" 0"}
	chosen, answered := s.reader.answers[r.Stops[i].ID]
	if answered && !s.idle() { // its marks would come before the result
		return nil
	}
	out.Answered = answered
	for k, a := range q.Answers {
		x := Answer{Text: a.Say.In(lang),
			Line: "answer " + r.Stops[i].ID + " " + itoa(k+1) + " play"}
		if answered {
			x.Chosen, x.Right = chosen == k+1, a.Right
		}
		if x.Chosen {
			x.Reply = s.replyTo(q, chosen)
		}
		out.Answers = append(out.Answers, x)
	}
	if answered {
		out.Reveal = q.Because.In(lang)
	}
	return out
}

// prediction returns the latest answered question whose result the moment has not passed, the
// answer chosen, and whether the picture shows that result. The question is nil if there is none.
func (s *snapshot) prediction() (q *lesson.Question, choice int, shown bool) {
	r := s.run()
	if s.figure.IsBare() {
		return nil, 0, false
	}
	ahead := r.StopAhead(s.playhead.Beat)
	for i := ahead - 1; i >= 0; i-- {
		q, choice = r.Stops[i].Ask, s.reader.answers[r.Stops[i].ID]
		if q == nil || choice < 1 || choice > len(q.Answers) {
			continue
		}
		result := i + 1
		if q.Result != "" {
			result = r.FindStop(q.Result)
		}
		if ahead <= result && result < len(r.Stops) {
			return q, choice, r.StopAt(s.playhead.Beat) == result
		}
	}
	return nil, 0, false
}

// verdict repeats the chosen answer until the picture shows the result, and then judges it.
func (s *snapshot) verdict() string {
	q, choice, shown := s.prediction()
	switch {
	case q == nil:
		return ""
	case shown:
		return s.judge(q, choice)
	}
	return s.quoteAnswer(q, choice, s.say("answer.pending"))
}

// judge says whether an answer is right. The reply to a wrong one comes before the right one.
func (s *snapshot) judge(q *lesson.Question, choice int) string {
	i := slices.IndexFunc(q.Answers, func(a lesson.Answer) bool { return a.Right })
	right := q.Answers[i].Say.In(string(s.lang))
	if i+1 == choice {
		return s.say("answer.was-right", "right", right)
	}
	return s.say("answer.was-wrong", "chosen", s.replyTo(q, choice), "right", right)
}

// answerWhy offers the explanation of the question whose result this stop shows.
func (s *snapshot) answerWhy() []reasons.Answer {
	const key = "answer"
	q, _, shown := s.prediction()
	if !shown || q.Because == (lesson.Say{}) || !s.idle() {
		return nil
	}
	return []reasons.Answer{{Key: key, Title: s.say("answer.why"),
		Text: q.Because.In(string(s.lang)), Line: "why " + key, Open: s.reader.opened[key],
		Chain: []reasons.Link{}}}
}

// replyTo quotes a wrong answer, counted from 1, with the question's reply to it.
func (s *snapshot) replyTo(q *lesson.Question, choice int) string {
	if choice < 1 || q.Answers[choice-1].Right {
		return ""
	}
	return s.quoteAnswer(q, choice, q.Replies[choice-1].In(string(s.lang)))
}

func (s *snapshot) quoteAnswer(q *lesson.Question, choice int, reply string) string {
	chosen := q.Answers[choice-1].Say.In(string(s.lang))
	return strings.TrimSpace(s.say("answer.chosen", "chosen", chosen, "reply", reply))
}

// questionOpen reports that the moment is at a question without an answer, or on the way to it.
// Whatever judges the state is held back then.
func (s *snapshot) questionOpen() bool { return s.questionOpenAt(s.run(), s.playhead.Beat) }

func (s *snapshot) questionOpenAt(r *player.Run, beat float32) bool {
	i := r.StopAhead(beat)
	if i >= len(r.Stops) || r.Stops[i].Ask == nil || s.figure.IsBare() {
		return false
	}
	_, answered := s.reader.answers[r.Stops[i].ID]
	return !answered
}

func (s *snapshot) questionCard() *view.Question {
	q := s.question()
	if q == nil || s.menu.problem != "" { // an error needs the caption's place
		return nil
	}
	c := &view.Question{Text: q.Text, Answered: q.Answered, Because: q.Reveal}
	for _, a := range q.Answers {
		c.Answers = append(c.Answers, view.Button{Label: plain(a.Text), Line: a.Line, On: a.Chosen})
		c.Right = append(c.Right, a.Right)
		if a.Reply != "" {
			c.Because = a.Reply + "\n" + c.Because
		}
	}
	return c
}
