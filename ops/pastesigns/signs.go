package pastesigns

import (
	"regexp"
	"slices"

	"highwater/ops/pasted"
)

// Signs matches what a plain question lacks. The page downloads the box only for a line with
// such a sign or one of the Phrases, or for a longer text.
const Signs = `[=:{\[]|\s--\w|[a-z](Exception|Error)\b|[A-Z]_[A-Z]|` +
	`", ?["\d]|\b(ERROR|WARN|FATAL)\b|` +
	`\.[a-z]+\W* (is |was )?(set )?(to|with|as|at|is|of) \W?\d|` +
	`([Rr]eplication factor|[Фф]актор\S* репликации) \d`

// ReportLengthMin is the length from which an entered line may be a report, and goes to the box.
// It counts characters, because Russian says the same in fewer words.
const ReportLengthMin = 100

// Lookup matches a lower-case line that asks for a subject and reports no trouble: a single word,
// or a question about what something is or how it works.
const Lookup = `^\S+$|^(what( is|'s| are| does| do| if| happens)|` +
	`how (do|does|to|can|is|are|long|many|much)|` +
	`when (do|does|is|are)|(is|are|can|does|do|should|which|explain)|` +
	`что (такое|значит|делает|будет)|как|како[йв]|какие|чем|зачем|сколько|\S+ ли) `

// Phrases has, for each known log message that can come without Signs, pieces that it contains.
func Phrases() (phrases [][]string) {
	const telling = 28 // bytes that suffice alone
	signs, gaps := regexp.MustCompile(Signs), regexp.MustCompile(`\{[^}]*\}|\*| & `)
	for _, kind := range pasted.Kinds() {
		for _, pattern := range kind.Patterns {
			pieces := gaps.Split(pattern, -1)
			if slices.ContainsFunc(pieces, signs.MatchString) {
				continue
			}
			i := slices.IndexFunc(pieces, func(p string) bool { return len(p) >= telling })
			if i >= 0 {
				pieces = []string{pieces[i][:telling]}
			}
			phrases = append(phrases, pieces)
		}
	}
	return phrases
}
