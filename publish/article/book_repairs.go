package article

import (
	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/ops/advice"
	"highwater/text/amount"
)

// repairs lists the procedures for the search. A result shows a warning, because some readers will
// act without opening the card.
func repairs() (cards []*lessonsearch.Section) {
	both := func(text func(amount.Lang) string) lesson.Say {
		return lesson.Say{EN: text(amount.EN), RU: text(amount.RU)}
	}
	for _, p := range advice.Procedures {
		when := both(func(lang amount.Lang) string { return p.In(lang).When })
		cards = append(cards, &lessonsearch.Section{Anchor: lesson.Say{EN: p.Name, RU: p.Name},
			Title: both(p.Title), Claim: both(p.Warning), Paragraphs: []lesson.Say{when}})
	}
	return cards
}
