package app

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/lesson"
	"highwater/core/line"
	"highwater/viz/internal/player"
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
			s.announceAnswer(st.Ask, choice)
			if _, play := l.Get("play"); play && s.playhead.StopNow() == i {
				s.changed() // the question counts as visited
				s.playhead.StopBy(1, s.lang)
			}
			return nil
		}
	}
	return s.unknownStop(id)
}

// announceAnswer says to those who do not see the marks what was right.
func (s *Session) announceAnswer(q *lesson.Question, choice int) {
	lang, right := string(s.lang), ""
	for i, a := range q.Answers {
		if a.Right {
			right = plain(a.Say.In(lang))
			if i+1 == choice {
				s.announce("answer.right", "text", plain(q.Because.In(lang)))
				return
			}
		}
	}
	s.announce("answer.wrong", "right", right, "text",
		plain(strings.TrimSpace(replyTo(q, choice, lang)+" "+q.Because.In(lang))))
}

// question is the prediction that is asked for at this moment, nil if there is none.
func (s *Session) question() *Question {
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
	out.Answered = answered
	for k, a := range q.Answers {
		x := Answer{Text: a.Say.In(lang),
			Line: "answer " + r.Stops[i].ID + " " + itoa(k+1) + " play"}
		if answered {
			x.Chosen, x.Right = chosen == k+1, a.Right
		}
		if x.Chosen {
			x.Reply = replyTo(q, chosen, lang)
		}
		out.Answers = append(out.Answers, x)
	}
	if answered {
		out.Reveal = q.Because.In(lang)
	}
	return out
}

// answeredBefore returns the question that the moment's transition or stop follows, and the answer
// chosen. The question is nil if there is none, or if it was skipped.
func (s *Session) answeredBefore() (*lesson.Question, int) {
	r := s.run()
	i := r.StopAhead(s.playhead.Beat) - 1
	if i < 0 || i+1 >= len(r.Stops) || r.Stops[i].Ask == nil || s.figure.IsBare() {
		return nil, 0
	}
	choice := s.reader.answers[r.Stops[i].ID]
	if choice < 1 || choice > len(r.Stops[i].Ask.Answers) {
		return nil, 0
	}
	return r.Stops[i].Ask, choice
}

// verdict says whether the answer was right, and replies to a wrong one.
func (s *Session) verdict() string {
	q, choice := s.answeredBefore()
	if q == nil {
		return ""
	}
	lang := string(s.lang)
	right := slices.IndexFunc(q.Answers, func(a lesson.Answer) bool { return a.Right })
	if right+1 == choice {
		return s.say("answer.was-right", "right", q.Answers[right].Say.In(lang))
	}
	return strings.TrimSpace(s.say("answer.was-wrong", "right", q.Answers[right].Say.In(lang),
		"reply", replyTo(q, choice, lang)))
}

// answerWhy offers the explanation of the question before this stop.
func (s *Session) answerWhy() []WhyItem {
	const key = "answer"
	q, _ := s.answeredBefore()
	if q == nil || q.Because == (lesson.Say{}) || !s.Idle() {
		return nil
	}
	return []WhyItem{{Key: key, Title: s.say("answer.why"), Text: q.Because.In(string(s.lang)),
		Line: "why " + key, Open: s.reader.opened[key], Chain: []Because{}}}
}

// replyTo is what a question says to the learner who chose an answer, counted from 1.
func replyTo(q *lesson.Question, choice int, lang string) string {
	if choice < 1 || choice > len(q.Replies) {
		return ""
	}
	return q.Replies[choice-1].In(lang)
}

// questionOpen reports that the moment is at a question without an answer, or on the way to it.
// Whatever judges the state is held back then.
func (s *Session) questionOpen() bool { return s.questionOpenAt(s.run(), s.playhead.Beat) }

func (s *Session) questionOpenAt(r *player.Run, beat float32) bool {
	i := r.StopAhead(beat)
	if i >= len(r.Stops) || r.Stops[i].Ask == nil || s.figure.IsBare() {
		return false
	}
	_, answered := s.reader.answers[r.Stops[i].ID]
	return !answered
}

func (s *Session) questionCard() *view.Question {
	q := s.question()
	if q == nil || s.menu.problem != "" { // an error needs the caption's place
		return nil
	}
	c := &view.Question{Text: q.Text, Answered: q.Answered, Because: q.Reveal,
		Skip: view.Button{Label: s.say("ui.skip"), Line: q.Skip}}
	for _, a := range q.Answers {
		c.Answers = append(c.Answers, view.Button{Label: plain(a.Text), Line: a.Line, On: a.Chosen})
		if c.Right = append(c.Right, a.Right); a.Reply != "" {
			c.Because = a.Reply + "\n" + c.Because
		}
	}
	return c
}
