package brokerids

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Prefix marks a broker's pair in a rename.
const Prefix = "broker:"

// Shown lists the numbers that brokers 1 to 9 are shown with, separated by spaces. Empty changes
// nothing.
type Shown string

const unchanged = "1 2 3 4 5 6 7 8 9"

var (
	digits    = regexp.MustCompile(`\b\d+\b`)
	shortName = regexp.MustCompile(`^(\d?b)(\d)$`)
	// The words that a broker's number follows.
	one     = `broker|брокер(?:а|у|е|ом)?|leader:|лидер:`
	several = `brokers|брокер(?:ы|ов|ам|ах|ами)`
	stems   = []string{"broker", "брокер", "leader:", "лидер:"}
	endsIn  = regexp.MustCompile(`(?i)(?:` + one + `|` + several + `)\s$`)
	item    = regexp.MustCompile(`\d+|\{[^{}]+\}`)
	mention = regexp.MustCompile(strings.NewReplacer("N", `(?:`+item.String()+`)`, "_", `\s+`).
		Replace(`(?i)(?:` + several + `)_N(?:(?:,|_and|_or|_to|_и|_или)_N)*|` +
			`(?:` + one + `)_N(?:_(?:or|или)_N)*`))
)

// Of lists the numbers that a function gives to brokers 1 to 9.
func Of(number func(broker int) int) Shown {
	list := Shown("").List()
	for i := range list {
		list[i] = strconv.Itoa(number(i + 1))
	}
	if text := strings.Join(list, " "); text != unchanged {
		return Shown(text)
	}
	return ""
}

// After applies the brokers' pairs of one rename, all at once.
func (s Shown) After(rename string) Shown {
	if !strings.Contains(rename, Prefix) {
		return s
	}
	before, after := s.List(), s.List()
	separates := func(r rune) bool { return r == ',' || unicode.IsSpace(r) }
	for pair := range strings.FieldsFuncSeq(rename, separates) {
		from, to, _ := strings.Cut(pair, "=")
		for i, number := range before {
			if Prefix+number == from {
				after[i] = strings.TrimPrefix(to, Prefix)
			}
		}
	}
	return Shown(strings.Join(after, " "))
}

// List returns the numbers of brokers 1 to 9.
func (s Shown) List() []string {
	s = cmp.Or(s, unchanged)
	return strings.Fields(string(s))
}

// Numbers renames in a text whose numbers are all brokers, such as "1, 3".
func (s Shown) Numbers(text string) string {
	if s == "" {
		return text
	}
	list := s.List()
	return digits.ReplaceAllStringFunc(text, func(number string) string {
		if n, err := strconv.Atoi(number); err == nil && n >= 1 && n <= len(list) {
			return list[n-1]
		}
		return number
	})
}

// Node renames a broker's short name, such as b1, and leaves the names of other nodes.
func (s Shown) Node(name string) string {
	if m := shortName.FindStringSubmatch(name); m != nil {
		return m[1] + s.Numbers(m[2])
	}
	return name
}

// Follow reports whether a number after this text is a broker's.
func Follow(text string) bool {
	// The pattern is slow, and most texts have none of its stems in their last word.
	word := strings.ToLower(text[strings.LastIndexByte(text[:max(len(text)-1, 0)], ' ')+1:])
	hasStem := func(stem string) bool { return strings.Contains(word, stem) }
	return slices.ContainsFunc(stems, hasStem) && endsIn.MatchString(word)
}

// factMark joins a fact's name and the numbers to show it with.
const factMark = " among "

// Prose renames the numbers after the word "broker" in a lesson's text. A fact in that place is
// marked for CutFact, because its value is not known yet.
func (s Shown) Prose(text string) string {
	if s == "" || !strings.ContainsAny(text, "0123456789{") {
		return text
	}
	return mention.ReplaceAllStringFunc(text, func(words string) string {
		return item.ReplaceAllStringFunc(words, func(number string) string {
			if fact, isFact := strings.CutSuffix(number, "}"); isFact {
				return fact + factMark + string(s) + "}"
			}
			return s.Numbers(number)
		})
	})
}

// CutFact separates a fact's name from the mark that Prose may have added.
func CutFact(marked string) (name string, s Shown) {
	name, numbers, _ := strings.Cut(marked, factMark)
	return name, Shown(numbers)
}
