package rank

import (
	_ "embed" // for the vocabulary
	"fmt"
	"slices"
	"strings"
)

// Vocabulary says how the words of Kafka's users are compared, and describes its own format.
//
//go:embed vocabulary.txt
var Vocabulary string

// readVocabulary fills in Ignored, Endings, Synonyms and the weak words.
func (x *Index) readVocabulary(text string) error {
	var synonyms [][]string
	for line := range strings.Lines(text) {
		head, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		words := Words(rest)
		switch {
		case head == "" || head[0] == '#':
		case head == "ignore":
			x.Ignored = append(x.Ignored, words...)
		case head == "endings":
			x.Endings = append(x.Endings, words...)
		case head == "weak":
			x.weak = append(x.weak, words...)
		case head == "same":
			synonyms = append(synonyms, words)
		default:
			return fmt.Errorf("vocabulary.txt: unknown kind of line %q", head)
		}
	}
	slices.SortStableFunc(x.Endings, func(a, b string) int { return len(b) - len(a) })
	x.Synonyms = map[string]string{}
	for _, words := range synonyms {
		x.equate(words)
	}
	return nil
}

// equate gives the words, and the synonyms that they already have, the term of the first.
func (x *Index) equate(words []string) {
	for _, word := range words {
		from, to := x.Term(word), x.Term(words[0])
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
