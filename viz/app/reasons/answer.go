package reasons

import (
	"highwater/text/i18n"
	"highwater/viz/app/player"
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
// compared.
type Answer struct {
	Key    string `json:"key"`
	Title  string `json:"title"`  // the question
	Text   string `json:"text"`   // the answer
	Source string `json:"source"` // config, class or KIP that the rule comes from
	Line   string `json:"line"`   // opens or closes the chain
	Open   bool   `json:"open"`
	// Chain is what the answer rests on, the nearest first, down to a setting or a command, and
	// ChainLabel what opens it is called; both are empty if nothing is behind it.
	Chain      []Link `json:"chain"`
	ChainLabel string `json:"chainLabel"`
}

// Link is one link of the chain behind a "why?". A link has a text, a setting, a command, or
// several of them.
type Link struct {
	Step      int    `json:"step"`
	Text      string `json:"text"`             // the reason of an earlier event
	Line      string `json:"line"`             // goes to that event
	Setting   string `json:"setting"`          // what the reason compares with, "key = value"
	Given     string `json:"given"`            // where the setting comes from, in words
	GivenLine string `json:"givenLine"`        // goes to the line that gave it, "" if none
	Command   string `json:"command"`          // the line that did it
	Reason    string `json:"reason,omitempty"` // key of the reason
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
