package course

import (
	"fmt"
	"strconv"

	"highwater/core/lesson"
	"highwater/viz/i18n"
)

// Sandbox is the lesson whose variants are the challenges.
const Sandbox = "sandbox"

// Review is the content of a route's end page in one language. Texts have `code` and *emphasis*.
type Review struct {
	Route     *Route
	Title     string
	Picture   Note // the stop that stands for the chapter, with its lesson's claim
	Takeaways []Note
	// Checklist merges the lessons' Advice into a few items.
	Checklist []Note
	Advice    []Note
	Questions []Quiz
	Challenge Note
	Next      *Route // the chapter to read next; nil after the last
}

// Note is a text and the place that it comes from.
type Note struct {
	Text        string
	Lesson      string
	LessonTitle string
	Link        string // "#lesson=…"
	Optional    bool
}

// Quiz is a question, with the stop that explains it.
type Quiz struct {
	Note
	Answers []Answer
}

// Answer is a choice, and what is said to the learner who makes it.
type Answer struct {
	Text, Reply string
	Right       bool
}

// Played is a lesson with the stops of its default variant.
type Played struct {
	*lesson.Lesson
	Stops []lesson.Stop
}

// Review collects a route's end page from its lessons and the sandbox, which play supplies.
func (rs Routes) Review(r *Route, texts *i18n.Texts, lang string,
	play func(id string) (Played, error)) (Review, error) {
	say := func(key string) string { return texts.Say(i18n.Lang(lang), key) }
	out := Review{Route: r, Title: say(r.TitleKey()), Next: rs.after(r)}
	lessons := map[string]Played{}
	note := func(id, stop, text string) Note {
		n := Note{Text: text, Lesson: id, LessonTitle: lessons[id].Title.In(lang), Link: r.Link(id),
			Optional: r.Lessons[r.Index(id)].Optional}
		if stop != "" {
			n.Link += "&at=" + stop
		}
		return n
	}
	for _, entry := range r.Lessons {
		l, err := play(entry.ID)
		if err != nil {
			return out, err
		}
		lessons[entry.ID] = l
		out.Takeaways = append(out.Takeaways, note(entry.ID, "", l.Claim.In(lang)))
		for _, stop := range l.Stops {
			if stop.Advice {
				out.Advice = append(out.Advice, note(entry.ID, stop.ID, stop.Say.In(lang)))
			}
		}
	}
	if p := r.Picture; p.Lesson != "" {
		out.Picture = note(p.Lesson, p.ID, lessons[p.Lesson].Claim.In(lang))
	}
	for _, a := range r.Advice {
		out.Checklist = append(out.Checklist, note(a.Lesson, "", say("advice."+a.ID)))
	}
	for _, q := range r.Questions {
		quiz := Quiz{Note: note(q.Lesson, q.Stop, say("review."+q.ID))}
		for n := 1; n <= Answers; n++ {
			key := "review." + q.ID + "-" + strconv.Itoa(n)
			quiz.Answers = append(quiz.Answers, Answer{say(key), say(key + "-reply"), n == q.Right})
		}
		out.Questions = append(out.Questions, quiz)
	}
	sandbox, err := play(Sandbox)
	if err != nil {
		return out, err
	}
	v, ok := sandbox.Variant(r.Challenge)
	if !ok || !v.Challenge {
		return out, fmt.Errorf("route %s: the sandbox has no challenge %q", r.ID, r.Challenge)
	}
	out.Challenge = Note{Text: v.Title.In(lang), Lesson: Sandbox,
		Link: "#lesson=" + Sandbox + "&variant=" + v.ID}
	return out, nil
}

// after is the next route in the file that follows an article.
func (rs Routes) after(r *Route) *Route {
	for i, next := range rs {
		if i > 0 && rs[i-1] == r && next.Article != "" {
			return next
		}
	}
	return nil
}
