package lessonsearch

import (
	_ "embed" // for the vocabulary
	"fmt"
	"slices"
	"strings"

	"highwater/core/errcode"
)

//go:embed vocabulary.txt
var vocabulary string

// readVocabulary fills in Ignored, Endings and Synonyms, and returns the weak words.
func (x *Index) readVocabulary(text string) (weak []string, err error) {
	var synonyms [][]string
	for line := range strings.Lines(text) {
		head, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		switch words := splitWords(rest); {
		case head == "" || head[0] == '#':
		case head == "ignore":
			x.Ignored = append(x.Ignored, words...)
		case head == "endings":
			x.Endings = append(x.Endings, words...)
		case head == "weak":
			weak = append(weak, words...)
		case head == "same":
			synonyms = append(synonyms, words)
		default:
			return nil, fmt.Errorf("vocabulary.txt: unknown kind of line %q", head)
		}
	}
	slices.SortStableFunc(x.Endings, func(a, b string) int { return len(b) - len(a) })
	x.Synonyms = map[string]string{}
	for _, code := range errcode.All() {
		x.equate(splitWords(code.String() + " " + code.Exception()))
	}
	for _, words := range synonyms {
		x.equate(words)
	}
	return weak, nil
}

// equate gives the words, and the synonyms that they already have, the term of the first.
func (x *Index) equate(words []string) {
	for _, word := range words {
		from, to := x.term(word), x.term(words[0])
		if from == to {
			continue
		}
		for stem, term := range x.Synonyms {
			if term == from {
				x.Synonyms[stem] = to
			}
		}
		x.Synonyms[from] = to
	}
}
