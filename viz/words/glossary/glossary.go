package glossary

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/text/i18n"
)

// Entry is one term in one language.
type Entry struct {
	ID, Name, Definition string
	// Basic is set for a word that nearly every sentence has, such as broker.
	Basic     bool
	spellings [][]string // each is a sequence of words
}

// Glossary is the list of terms of one language.
type Glossary []Entry

// Match is an occurrence of a term: text[Start:End].
type Match struct {
	Entry      *Entry
	Start, End int
}

// Load reads the glossary from the interface texts.
func Load(texts *i18n.Texts, lang i18n.Lang) Glossary {
	var g Glossary
	basic := strings.Fields(texts.Say(lang, "term-basics"))
	for _, key := range texts.Keys() {
		id, ok := strings.CutPrefix(key, "term.")
		if !ok {
			continue
		}
		e := Entry{ID: id, Basic: slices.Contains(basic, id)}
		e.Name, e.Definition, _ = strings.Cut(texts.Say(lang, key), ": ")
		spellings := strings.Trim(texts.Say(lang, "term-match."+id), "`")
		for spelling := range strings.SplitSeq(spellings, ",") {
			e.spellings = append(e.spellings, strings.Fields(spelling))
		}
		g = append(g, e)
	}
	return g
}

// Find returns the terms in a text, in order. It prefers the longest spelling, and ignores code
// spans and parts of dotted names such as segment.bytes.
func (g Glossary) Find(text string) []Match {
	var found []Match
	for words := splitWords(text); len(words) > 0; {
		var best *Entry
		length := 0
		for i := range g {
			for _, spelling := range g[i].spellings {
				if len(spelling) > length && startsWith(words, spelling) {
					best, length = &g[i], len(spelling)
				}
			}
		}
		if best != nil {
			found = append(found, Match{best, words[0].start, words[length-1].end})
		}
		words = words[max(length, 1):]
	}
	return found
}

type word struct {
	lower      string
	start, end int
	continues  bool // only a space or a hyphen separates it from the previous word
}

func splitWords(text string) []word {
	var words []word
	start, previous, inCode := -1, 0, false
	for i, r := range text + " " {
		next, _ := utf8.DecodeRuneInString(text[min(i+1, len(text)):])
		joinsName := r == '_' || r == '.' && unicode.IsLetter(next)
		inWord := !inCode && (unicode.IsLetter(r) || unicode.IsDigit(r) || joinsName)
		if inWord && start < 0 {
			start = i
		} else if !inWord && start >= 0 {
			words = append(words, word{lower: strings.ToLower(text[start:i]), start: start, end: i,
				continues: strings.Trim(text[previous:start], " -\u00a0") == ""})
			start, previous = -1, i
		}
		isEscaped := !inCode && strings.HasSuffix(text[:i], `\`)
		inCode = inCode != (r == '`' && !isEscaped)
	}
	return words
}

// endingMax is how many letters a trailing ~ in a spelling stands for.
const endingMax = 3

func startsWith(words []word, spelling []string) bool {
	if len(words) < len(spelling) {
		return false
	}
	for i, pattern := range spelling {
		stem, inflected := strings.CutSuffix(pattern, "~")
		ending, ok := strings.CutPrefix(words[i].lower, stem)
		if !ok || i > 0 && !words[i].continues {
			return false
		}
		isEnding := utf8.RuneCountInString(ending) <= endingMax &&
			!strings.ContainsAny(ending, "._")
		if ending != "" && !inflected || !isEnding {
			return false
		}
	}
	return true
}
