package lessonsearch

import (
	_ "embed" // for the questions
	"fmt"
	"strings"

	"highwater/book/lesson"
	"highwater/text/i18n"
	"highwater/text/rank"
)

//go:embed questions.txt
var questions string

// questionsFor leaves out the last part of the file if there are no repairs to lead to.
func questionsFor(book Book) string {
	if book.Repairs != nil {
		return questions
	}
	others, _, _ := strings.Cut(questions, "\nprocedures/#")
	return others
}

// addQuestions makes each question a place of its own, so that the words of a query count most
// when they meet in one question.
func (x *Index) addQuestions(text string, texts *i18n.Texts) error {
	lines := strings.Split(text, "\n")
	target := -1
	for i := 0; i < len(lines); i++ {
		line := strings.TrimSpace(lines[i])
		if line == "" || line[0] == '#' {
			continue
		}
		name, isAnswer := strings.CutPrefix(line, "answer: ")
		if key := "search.answer." + name; isAnswer && texts.Has(key) {
			x.Places[len(x.Places)-1].hasAnswer = true
			x.Places[len(x.Places)-1].Summary = lesson.Say{RU: texts.Say(i18n.RU, key),
				EN: texts.Say(i18n.EN, key)}
			continue
		}
		english, isQuestion := strings.CutPrefix(line, "en: ")
		if !isQuestion {
			target = x.find(line)
			if target < 0 {
				return fmt.Errorf("questions.txt:%d: there is no lesson, stop or scenario %q",
					i+1, line)
			}
			continue
		}
		i++
		if target < 0 || i == len(lines) || !strings.HasPrefix(lines[i], "ru: ") {
			return fmt.Errorf("questions.txt:%d: a question needs a place above and ru: below", i)
		}
		russian := strings.TrimSpace(strings.TrimPrefix(lines[i], "ru: "))
		x.addQuestion(target, lesson.Say{RU: russian, EN: english})
	}
	return nil
}

func (x *Index) addQuestion(target int, question lesson.Say) {
	place := x.Places[target]
	place.Question = question
	x.addPlace(place, x.Owners[target])
	x.addHeading(rank.QuestionWeight, question)
}

// find returns the position of "LESSON", "LESSON STOP", "LESSON/VARIANT" or an address, or -1.
func (x *Index) find(name string) int {
	name, stop, _ := strings.Cut(name, " ")
	id, variant, _ := strings.Cut(name, "/")
	for i, place := range x.Places {
		if place.Section != nil && place.Section.Address("en") == name {
			return i
		}
		owner := x.Places[x.Owners[i]]
		if owner.Lesson == id && owner.Variant == variant && place.Stop == stop {
			return i
		}
	}
	return -1
}
