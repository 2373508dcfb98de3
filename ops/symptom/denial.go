package symptom

import (
	"regexp"
	"slices"
	"strings"

	"highwater/text/rank"
)

var (
	contraction = regexp.MustCompile(`(?i)n['’]t\b|\b(cannot|dont|doesnt|isnt|cant|wont)\b`)
	hyphenated  = regexp.MustCompile(`(?i)\b(re)-`) // as in re-balance
	clauseEnd   = regexp.MustCompile(`[,;:!?]|\. `)
	// readsNothing matches a clause whose denial has no word after it, as in "it gets nothing new".
	readsNothing = regexp.MustCompile(`(?i)\b(nothing|no (new )?(messages?|msgs?|records?|data))\b`)
	denials      = strings.Fields("not no never nothing unable не нет ничего никогда")
	// passedOver stand between a denial and what it denies, as in "no messages are deleted".
	passedOver = strings.Fields("record data new able")
)

// denied begins the term of a denied word. No word of either language begins so.
const denied = "notx"

func isDenial(word string) bool { return strings.HasPrefix(word, denied) }

// markDenials returns the words of a text. A denied one becomes a term of its own, because "old
// records are deleted" and "old records are not deleted" are different symptoms.
func (x *namedIndex) markDenials(text string) (words []string) {
	text = hyphenated.ReplaceAllString(text, "$1")
	for _, clause := range clauseEnd.Split(contraction.ReplaceAllString(text, " not"), -1) {
		isDenied := false
		for _, word := range rank.Words(clause) {
			switch {
			case slices.Contains(denials, word):
				isDenied = true
			case word == "still" || word == "еще": // the search ignores them
				words = append(words, "stay")
			case x.Ignores(word), rank.IsNumber(x.Term(word)):
			case isDenied && !slices.Contains(passedOver, x.Term(word)):
				words = append(words, denied+x.Term(word))
				isDenied = false
			default:
				words = append(words, word)
			}
		}
		if isDenied && readsNothing.MatchString(clause) {
			words = append(words, denied+"read")
		}
	}
	return words
}
