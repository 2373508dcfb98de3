package proofread

import (
	"fmt"
	"strings"

	"highwater/text/amount"
)

// Text is whole sentences in both languages. The core has no other access to translations.
type Text struct{ EN, RU string }

// In picks a language.
func (t Text) In(lang amount.Lang) string {
	if lang == amount.RU {
		return t.RU
	}
	return t.EN
}

// And appends further sentences, unless the text already contains them.
func (t Text) And(next Text) Text {
	if strings.Contains(t.EN, next.EN) {
		return t
	}
	return Text{EN: strings.TrimSpace(t.EN + " " + next.EN),
		RU: strings.TrimSpace(t.RU + " " + next.RU)}
}

// say fills the same arguments into both languages.
func say(en, ru string, args ...any) Text {
	return Text{EN: fmt.Sprintf(en, args...), RU: fmt.Sprintf(ru, args...)}
}

// quoted shortens a piece of the user's text, and keeps it from ending its span of code.
func quoted(text string) string {
	const lengthMax = 40
	if letters := []rune(text); len(letters) > lengthMax {
		text = string(letters[:lengthMax]) + "…"
	}
	return "`" + strings.ReplaceAll(text, "`", "'") + "`"
}

// Remark is what a line's author is told: an error with its remedy, or how the line was read. It
// has a Cause, a Text or both.
type Remark struct {
	Cause error
	Text  Text
	// Offer are commands that can stand in the line's place.
	Offer []string
	// IsOfEnd says that it holds only while no line follows.
	IsOfEnd bool
	// More counts the lines under that one which the offer replaces too.
	More int
}

// Error is the whole remark in English, on one line.
func (r *Remark) Error() string {
	return Join(r.Cause, error.Error, r.Text.And(Try(r.Offer)).EN)
}

// Join puts the words of a cause, which may be nil, before a remark's text.
func Join(cause error, words func(error) string, text string) string {
	if cause == nil {
		return text
	}
	first := words(cause)
	if text != "" && strings.TrimRight(first, ".?…") == first {
		first += "."
	}
	return strings.TrimSpace(first + " " + text)
}

// Unwrap returns the Cause.
func (r *Remark) Unwrap() error { return r.Cause }

// Try puts an offer into a sentence, for places that cannot show the offer apart from the text.
func Try(offer []string) Text {
	if len(offer) == 0 {
		return Text{}
	}
	return Text{EN: "Try `" + strings.Join(offer, "`, then `") + "`",
		RU: "Попробуйте `" + strings.Join(offer, "`, затем `") + "`"}
}

// NeededBy returns the remark for a line that works, but has to change for the sake of the given
// later line.
func NeededBy(line int) Text {
	return say("Line %d needs a change here.", "Для строки %d здесь нужно изменение.", line)
}

// SeeLine returns the counterpart of NeededBy: the remark for the later line, which points to the
// line that has to change.
func SeeLine(line int) Text {
	return say("Change line %d for it.", "Для этого измените строку %d.", line)
}

// SecretRemoved explains the mark that stands in the place of a password or a key.
var SecretRemoved = Text{
	EN: "A possible secret has been removed from this line, so that no link, draft or picture " +
		"carries it.",
	RU: "Из этой строки удалён возможный секрет, чтобы он не попал в ссылку, черновик или " +
		"картинку."}
