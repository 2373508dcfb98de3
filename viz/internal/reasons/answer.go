package reasons

import (
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/view"
)

// Moment is all that this package may read, and nothing here changes it.
type Moment struct {
	Texts *i18n.Texts
	Lang  i18n.Lang
	Run   *player.Run
	// Opened has the keys of the answers whose chains the reader has unfolded.
	Opened map[string]bool
}

func (m *Moment) say(key string, args ...any) string { return m.Texts.Say(m.Lang, key, args...) }

// Answer is a question such as "Why did the segment roll?", with the numbers that the core has
// compared. It and Link are converted to app.WhyItem and app.Because, which are released and so
// cannot move. Those describe the fields.
type Answer struct {
	Key, Title, Text, Source, Line string
	Open                           bool
	Chain                          []Link
	ChainLabel                     string
}

// Link is an earlier event, a setting or a command on which an Answer rests.
type Link struct {
	Step                                                   int
	Text, Line, Setting, Given, GivenLine, Command, Reason string
}

// Cards are some answers as the drawn panel has them.
func (m *Moment) Cards(answers []Answer) (cards []view.Why) {
	for _, a := range answers {
		card := view.Why{Title: a.Title, Text: a.Text, Source: a.Source, Line: a.Line, Open: a.Open,
			More: a.ChainLabel}
		if a.Open {
			card.Chain = m.rungs(a.Chain)
		}
		cards = append(cards, card)
	}
	return cards
}
