package secret

import (
	"regexp"
	"strings"
)

// quotable finds a string, a value with what introduces it, or a word between signs.
var quotable = regexp.MustCompile(
	`"[^"]*"?|\B'[^']*'?|(= *|\bInvalid value )(\[hidden\]|[^\s,\])]+)|` +
		`[^\s"=,;()\[\]{}<>]+`)

// Quote is what a message may repeat of a text that was not understood: its plain words and its
// numbers, up to the name of a credential. Strings and values become an ellipsis.
func Quote(text string) string {
	var quoted strings.Builder
	copied := 0
	for _, at := range quotable.FindAllStringSubmatchIndex(text, -1) {
		isValue := at[2] >= 0
		from := max(at[0], at[3])
		word := text[from:at[1]]
		quoted.WriteString(text[copied:from])
		copied = at[1]
		name, _, _ := strings.Cut(word, ":")
		switch {
		case numberOrSwitch.MatchString(word):
		case isValue, word[0] == '\'', Remove(word) != word,
			!isPlain(strings.ReplaceAll(word, "$", ".")): // Java names an inner class with $
			word = "…"
		case suggestsCredential(name) && !strings.HasSuffix(name, "Exception") &&
			from+len(name) < len(text):
			return quoted.String() + name + "…"
		}
		quoted.WriteString(word)
	}
	return quoted.String() + text[copied:]
}
