package rank

import (
	"maps"
	"slices"
	"strings"
)

// Index maps the words of both languages to the places that mention them.
type Index struct {
	// Owners gives, for each place, the position of the first place of its document.
	Owners []int `json:"owners"`
	// Documents gives the score of a term in each document, and Words its score at each place. Both
	// are keyed by position in Owners.
	Documents map[string]map[int]int `json:"lessons"`
	Words     map[string]map[int]int `json:"words"`
	// Synonyms gives the term under which a stem is indexed, if that is not the stem itself.
	Synonyms map[string]string `json:"synonyms"`
	// Ignored are words too common to search for, and Endings what a stem lacks, longest first.
	Ignored []string `json:"ignored"`
	Endings []string `json:"endings"`

	weak []string
}

// How much a mention counts, by where it is.
const (
	SubjectWeight  = 72 // the one word before the colon of a title
	TitleWeight    = 36
	QuestionWeight = 24
	CaptionWeight  = 6
	DetailWeight   = 4
	CommandWeight  = 1
	pairWeight     = 4
)

// New returns an empty index. The vocabulary has the format of Vocabulary, and usually includes it.
func New(vocabulary string) (*Index, error) {
	x := &Index{Words: map[string]map[int]int{}, Documents: map[string]map[int]int{}}
	return x, x.readVocabulary(vocabulary)
}

// AddPlace appends a place, to which the following words belong. A place that is its own owner
// begins a document.
func (x *Index) AddPlace(owner int) { x.Owners = append(x.Owners, owner) }

// Add indexes the words of a text for the latest place; a repeated one counts once. The parts of a
// name such as min.insync.replicas count half. A number counts only together with the name that it
// is attached to, as in KIP-1279 or acks=1.
func (x *Index) Add(weight int, text string) {
	for _, numbered := range numberedName.FindAllString(text, -1) {
		words := Words(numbered)
		x.raise(weight, x.Term(words[0])+" "+x.Term(words[len(words)-1]))
	}
	for _, word := range Words(text) {
		x.addWord(weight, word)
		for part := range strings.FieldsFuncSeq(word, isJoiner) {
			x.addWord(weight/2, part)
		}
	}
}

// AddHeading indexes a title, a symptom or a question, where word order counts too.
func (x *Index) AddHeading(weight int, text string) {
	x.Add(weight, text)
	var terms []string
	for _, word := range Words(text) {
		if !x.Ignores(word) {
			terms = append(terms, x.Term(word))
		}
	}
	for _, pair := range pairs(terms) {
		if !slices.ContainsFunc(strings.Fields(pair), IsNumber) {
			x.raise(pairWeight, pair)
		}
	}
}

// Ignores reports whether a word is too common to search for.
func (x *Index) Ignores(word string) bool { return slices.Contains(x.Ignored, word) }

func (x *Index) addWord(weight int, word string) {
	if weight > 0 && !x.Ignores(word) && !IsNumber(x.Term(word)) {
		x.raise(weight, x.Term(word))
	}
}

func (x *Index) raise(weight int, term string) {
	if x.Words[term] == nil {
		x.Words[term] = map[int]int{}
	}
	place := len(x.Owners) - 1
	x.Words[term][place] = max(x.Words[term][place], weight)
}

// Finish computes the scores. Call it once, after the last text and before the first search.
func (x *Index) Finish() {
	maps.DeleteFunc(x.Synonyms, func(_, term string) bool { return x.Words[term] == nil })
	x.score()
	x.weaken(x.weak)
}
