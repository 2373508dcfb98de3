package forecast

import (
	"slices"
	"sync"

	"highwater/assets"
	"highwater/text/amount"
	"highwater/text/i18n"
)

// Text is a phrase of a forecast, such as the name of a field, in English and in Russian. Both say
// the same, so a forecast is computed once for either language.
type Text struct{ EN, RU string }

// In returns the phrase in a language.
func (t Text) In(lang amount.Lang) string {
	if lang == amount.RU {
		return t.RU
	}
	return t.EN
}

var texts = sync.OnceValue(func() *i18n.Texts {
	parsed, err := i18n.Parse(assets.Texts)
	if err != nil {
		panic(err) // they ship with the program, and its tests parse them
	}
	return parsed
})

// Say fills in a text of assets/texts. Arguments are pairs of a name and a value, such as a Text.
func Say(key string, args ...any) Text {
	return inBoth(func(lang amount.Lang) string {
		local := slices.Clone(args)
		for i, arg := range local {
			if text, ok := arg.(Text); ok {
				local[i] = text.In(lang)
			}
		}
		return texts().Say(i18n.Lang(lang), key, local...)
	})
}

// HasText reports whether Say knows a key.
func HasText(key string) bool { return texts().Has(key) }

func inBoth(words func(amount.Lang) string) Text {
	return Text{words(amount.EN), words(amount.RU)}
}

func verbatim(s string) Text { return Text{s, s} }

// Error is a refused value, or a topic that cannot be simulated.
type Error struct {
	// Field is the name of the field to change.
	Field string
	Text  Text
}

// Error returns the English text.
func (e *Error) Error() string { return e.Text.EN }
