package premise

import (
	"regexp"
	"slices"
	"strings"
)

// Rule is one way to state a premise. A wrong premise would hide the right answer, so a rule has a
// veto. All patterns are for lower-case text.
type Rule struct {
	// Key names the premise. A link holds it, so it stays.
	Key    string `json:"key"`
	Stated string `json:"stated"`
	// Beside is what else the text must have. It is usually empty.
	Beside string `json:"beside"`
	// Veto is matched after each statement has been replaced by a mark.
	Veto string `json:"veto"`
	// Denies is set if the statement names what the question is not about.
	Denies bool `json:"denies"`
}

// mark stands for a statement while its veto is matched.
const mark = "§"

// Reading is a text, divided into its premises and its question.
type Reading struct {
	Keys []string
	// Rest is in lower case. It lacks the denials, whose words would find just what they deny.
	Rest string
}

// compiledRule saves the box from compiling each pattern at each key press.
type compiledRule struct {
	Rule
	stated, beside, veto *regexp.Regexp
}

// Reader finds premises. It takes a few milliseconds to make one.
type Reader struct{ rules []compiledRule }

// NewReader compiles the Rules.
func NewReader() *Reader {
	r := &Reader{}
	for _, rule := range Rules() {
		r.rules = append(r.rules, compiledRule{Rule: rule, stated: regexp.MustCompile(rule.Stated),
			beside: regexp.MustCompile(rule.Beside), veto: regexp.MustCompile(rule.Veto)})
	}
	return r
}

// Read applies each rule in turn.
func (r *Reader) Read(text string) Reading {
	found := Reading{Rest: strings.ToLower(text)}
	for _, rule := range r.rules {
		marked := rule.stated.ReplaceAllString(found.Rest, "${1}"+mark)
		if marked == found.Rest || !rule.beside.MatchString(marked) ||
			rule.veto.MatchString(marked) {
			continue
		}
		if !slices.Contains(found.Keys, rule.Key) {
			found.Keys = append(found.Keys, rule.Key)
		}
		if rule.Denies {
			found.Rest = strings.ReplaceAll(marked, mark, " ")
		}
	}
	return found
}

// Exists reports whether Read can return a key.
func Exists(key string) bool {
	return slices.ContainsFunc(Rules(), func(rule Rule) bool { return rule.Key == key })
}
