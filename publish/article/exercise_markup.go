package article

import (
	"fmt"
	"slices"
	"strings"

	"highwater/text/i18n"
	"highwater/text/markup"
)

// The markup of questions and tasks. figure.css styles it, and web/embed/exercise.js ties it to its
// figure. A question also works without either.

func (f *Figure) say(key string) string { return f.texts.Say(i18n.Lang(f.lang), key) }

// asksFirst reports whether the figure's first press leads to the answer of its question.
func (f *Figure) asksFirst() bool {
	return f.question != nil && len(f.waits) > 0 && f.waits[0] == f.hold
}

// exerciseMarkup stands under a figure's picture, unless it asks first.
func (f *Figure) exerciseMarkup() string {
	switch {
	case f.task != nil:
		return f.taskMarkup()
	case f.question != nil:
		timing := ""
		if len(f.waits) > 0 && slices.Index(f.stops, f.waits[0]) < slices.Index(f.stops, f.hold) {
			timing = ` data-later=""` // hiding it from a script would move the page
		}
		if stop := f.question.JudgedAt; stop != "" {
			timing += ` data-judged-at="` + escapeAttribute(stop) + `"`
		}
		return fmt.Sprintf(`<fieldset data-highwater="ask"%s><legend><small>%s</small> %s</legend>`+
			`%s<button type="button" hidden>%s</button></fieldset>`, timing,
			f.say("exercise.predict"),
			rich(f.question.Text), f.answersMarkup(), f.say("exercise.show"))
	}
	return ""
}

// questionMarkup replaces a block that holds a question.
func (f *Figure) questionMarkup() string {
	id := ""
	if f.question.ID != "" {
		id = fmt.Sprintf(` id="%s"`, escapeAttribute(f.question.ID))
	}
	return fmt.Sprintf(`<details data-highwater="question"%s><summary>%s</summary>%s</details>`, id,
		rich(f.question.Text), f.answersMarkup())
}

func (f *Figure) answersMarkup() string {
	var b strings.Builder
	for _, answer := range f.question.Answers {
		fmt.Fprintf(&b,
			`<details data-right="%t"><summary>%s</summary><p><b>%s</b> %s</p></details>`,
			answer.Right, rich(answer.Text), f.verdict(answer), rich(answer.Reply))
	}
	return b.String()
}

func (f *Figure) verdict(answer Answer) string {
	if answer.Right {
		return f.say("exercise.right")
	}
	return f.say("exercise.wrong")
}

func (f *Figure) goal() string {
	return strings.TrimPrefix(f.task.Text.In(f.lang), f.say("task.opening")+" ")
}

func (f *Figure) taskMarkup() string {
	var b strings.Builder
	fmt.Fprintf(&b, `<fieldset data-highwater="task"><legend>%s</legend><div>`, rich(f.goal()))
	for _, move := range f.task.Moves {
		fmt.Fprintf(&b, `<button type="button" value="%s">%s</button>`, escapeAttribute(move.ID),
			rich(move.Title.In(f.lang)))
	}
	fmt.Fprintf(&b,
		`</div><p role="status"></p><button type="button" hidden>%s</button></fieldset>`,
		f.say("page.try-again"))
	return b.String()
}

// plainExercise is a block's question or task as paragraphs, for a page without HTML.
func (f *Figure) plainExercise() (paragraphs []string) {
	if f.task != nil {
		return []string{escapeLine(markup.Plain(f.goal()))}
	}
	if f.question == nil {
		return nil
	}
	paragraphs = append(paragraphs, "**"+escape(markup.Plain(f.question.Text))+"**")
	for _, answer := range f.question.Answers {
		paragraphs = append(paragraphs, fmt.Sprintf("- %s — *%s* %s",
			escapeLine(markup.Plain(answer.Text)), f.verdict(answer),
			escape(markup.Plain(answer.Reply))))
	}
	return paragraphs
}

// rich turns `code` and *emphasis* into elements; everything else stays text.
func rich(text string) string {
	var b strings.Builder
	for _, piece := range markup.Pieces(text) {
		html := escape(piece.Text)
		if piece.Code {
			html = "<code>" + html + "</code>"
		}
		if piece.Emphasis {
			html = "<b>" + html + "</b>"
		}
		b.WriteString(html)
	}
	return b.String()
}
