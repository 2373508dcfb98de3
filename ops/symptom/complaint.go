package symptom

import (
	_ "embed" // for the complaints and their vocabulary
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"

	"highwater/text/rank"
)

var (
	//go:embed complaints.txt
	complaintsFile string
	//go:embed vocabulary.txt
	vocabulary string
)

// Complaint is how well a reader's words fit each symptom. It keeps none of them.
type Complaint struct {
	symptoms map[string]int
	// opening scores the first half of the first sentence, where most people name what they see.
	opening map[string]int
	// NamesSymptom is set if the words have a key term of some symptom.
	NamesSymptom bool
}

// Hear scores the sentences of a complaint. A symptom counts by the sentence that fits it best, and
// a little by the others. The first, which is often a title, counts more.
func Hear(sentences []string) Complaint {
	const firstShare, othersShare = 120, 30 // percent
	c := Complaint{symptoms: map[string]int{}}
	best := map[string]int{}
	for i, sentence := range sentences {
		x := symptomIndex()
		words := x.complaints.words(sentence)
		scores, namesSymptom := x.scores(words)
		c.NamesSymptom = c.NamesSymptom || namesSymptom
		if i == 0 {
			c.opening, _ = x.scores(words[:(len(words)+1)/2])
		}
		for key, score := range scores {
			score = int(float64(score) / lengthOf(words))
			if i == 0 {
				score = score * firstShare / 100
			}
			c.symptoms[key] += score * othersShare / 100
			best[key] = max(best[key], score)
		}
	}
	for key, score := range best {
		c.symptoms[key] += score * (100 - othersShare) / 100
	}
	return c
}

// SharesWords reports whether any symptom is described with any of the words.
func (c Complaint) SharesWords() bool { return len(c.symptoms) > 0 }

// lengthOf is what a sentence's score is divided by, because many words match much by chance.
func lengthOf(words []string) float64 {
	const short = 4
	return math.Sqrt(float64(max(len(words), short)) / short)
}

// namedIndex has the key of a symptom for each of its places.
type namedIndex struct {
	*rank.Index
	keys []string
}

func newIndex(moreVocabulary string) *namedIndex {
	return &namedIndex{Index: builtIn(rank.New(rank.Vocabulary + vocabulary + moreVocabulary))}
}

func (x *namedIndex) addPlace(key string) {
	x.keys = append(x.keys, key)
	x.AddPlace(slices.Index(x.keys, key))
}

func (x *namedIndex) scores(words []string) map[string]int {
	const wordsMax = 80
	const finished = "." // after the last word, which the search would otherwise complete
	scores := map[string]int{}
	words = append(slices.Clone(words[:min(len(words), wordsMax)]), finished)
	for _, match := range x.Rank(words) {
		scores[x.keys[match.Place]] = match.Score
	}
	return scores
}

// symptomIndexes score the symptoms by their complaints, and by their key terms alone.
type symptomIndexes struct{ complaints, terms *namedIndex }

func (x symptomIndexes) scores(words []string) (scores map[string]int, hasKeyTerm bool) {
	scores = x.complaints.scores(words)
	for key, score := range x.terms.scores(words) {
		scores[key] += score
		hasKeyTerm = true
	}
	return scores, hasKeyTerm
}

var weakLine = regexp.MustCompile(`(?m)^weak:.*\n`)

var symptomIndex = sync.OnceValue(func() symptomIndexes {
	weakWords := strings.Join(weakLine.FindAllString(complaintsFile, -1), "")
	x := symptomIndexes{complaints: newIndex(weakWords), terms: newIndex("")}
	symptom := ""
	for line := range strings.SplitSeq(weakLine.ReplaceAllString(complaintsFile, ""), "\n") {
		if complaint, isIndented := strings.CutPrefix(line, "  "); isIndented {
			x.complaints.addPlace(symptom)
			x.complaints.AddHeading(rank.QuestionWeight, complaint)
		} else if line != "" && line[0] != '#' {
			var terms string
			symptom, terms, _ = strings.Cut(line, ": ")
			x.terms.addPlace(symptom)
			x.terms.Add(rank.QuestionWeight, terms)
		}
	}
	x.complaints.Finish()
	x.terms.Finish()
	return x
})

// words are those of a text that can count.
func (x *namedIndex) words(text string) []string {
	return slices.DeleteFunc(rank.Words(text),
		func(word string) bool { return x.Ignores(word) || rank.IsNumber(word) })
}
