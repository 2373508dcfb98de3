package lessonsearch

import (
	_ "embed" // for the vocabulary
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"highwater/core/errcode"
	"highwater/core/lesson"
)

//go:embed vocabulary.txt
var vocabulary string

// Place is a stop of a lesson, or the lesson as a whole if Stop is empty.
type Place struct {
	Lesson  string `json:"lesson"`
	Variant string `json:"variant,omitempty"` // empty for the default variant
	Stop    string `json:"stop,omitempty"`
}

// Index maps the words of both languages to the places that mention them.
type Index struct {
	Places []Place `json:"places"`
	// Words gives the weight of a word at each place, by position in Places.
	Words map[string]map[int]int `json:"words"`
	// Ignored are words too common to search for.
	Ignored []string `json:"ignored"`
}

// How much a mention counts, by where it is.
const (
	keywordWeight = 24
	titleWeight   = 16
	captionWeight = 6
	detailWeight  = 4
	commandWeight = 1
)

// Build indexes the lessons. It fails if the vocabulary names a stop that does not exist.
func Build(lessons []*lesson.Lesson) (*Index, error) {
	x := &Index{Words: map[string]map[int]int{}}
	for _, l := range lessons {
		if err := x.addLesson(l); err != nil {
			return nil, fmt.Errorf("indexing %s: %w", l.ID, err)
		}
	}
	if err := x.addVocabulary(); err != nil {
		return nil, err
	}
	for _, code := range errcode.All() {
		x.equate(splitWords(code.String() + " " + code.Exception()))
	}
	for word, weights := range x.Words {
		if slices.Contains(x.Ignored, word) {
			delete(x.Words, word)
		}
		rarity := math.Log2(1 + float64(len(x.Places))/float64(len(weights)))
		for place := range weights {
			weights[place] *= int(rarity)
		}
	}
	return x, nil
}

var placeholder = regexp.MustCompile(`\{[^}]*\}|\$[a-z-]+`)

func (x *Index) addLesson(l *lesson.Lesson) error {
	addText := func(weight int, texts ...lesson.Say) {
		for _, s := range texts {
			x.add(len(x.Places)-1, weight, placeholder.ReplaceAllString(s.RU+" "+s.EN, " "))
		}
	}
	x.Places = append(x.Places, Place{Lesson: l.ID})
	addText(titleWeight, l.Title, lesson.Say{EN: l.ID})
	addText(detailWeight, l.Claim)
	for _, p := range l.Params {
		addText(detailWeight, p.Title)
	}
	variants := []string{""}
	for i, v := range l.Variants {
		addText(detailWeight, v.Title)
		if i > 0 {
			variants = append(variants, v.ID)
		}
	}
	seen := map[lesson.Say]bool{}
	for _, variant := range variants {
		sections, err := l.Outline(variant)
		if err != nil {
			return err
		}
		for _, s := range sections {
			if seen[s.Texts.Say] {
				continue
			}
			seen[s.Texts.Say] = true
			x.Places = append(x.Places, Place{l.ID, variant, s.Stop})
			addText(captionWeight, s.Texts.Say)
			addText(detailWeight, s.Texts.Why, s.Texts.Because)
			x.addNames(commandWeight, configName, s.Commands)
			x.addNames(detailWeight, errorName, s.Output)
		}
	}
	return nil
}

var (
	configName = regexp.MustCompile(`[a-z]+(\.[a-z]+)+`)
	errorName  = regexp.MustCompile(`[A-Z]+(_[A-Z]+)+`)
)

func (x *Index) addNames(weight int, name *regexp.Regexp, lines []string) {
	x.add(len(x.Places)-1, weight,
		strings.Join(name.FindAllString(strings.Join(lines, " "), -1), " "))
}

// add indexes the words of a text. The parts of a name such as min.insync.replicas count half.
func (x *Index) add(place, weight int, text string) {
	for _, word := range splitWords(text) {
		x.raise(word, place, weight)
		for part := range strings.FieldsFuncSeq(word, isJoiner) {
			x.raise(part, place, weight/2)
		}
	}
}

func (x *Index) raise(word string, place, weight int) {
	if weight == 0 {
		return
	}
	if x.Words[word] == nil {
		x.Words[word] = map[int]int{}
	}
	x.Words[word][place] = max(x.Words[word][place], weight)
}

// equate makes each of the words find the places of the others.
func (x *Index) equate(words []string) {
	for _, from := range words {
		for place, weight := range x.Words[from] {
			for _, to := range words {
				x.raise(to, place, weight)
			}
		}
	}
}

func (x *Index) addVocabulary() error {
	for text := range strings.Lines(vocabulary) {
		head, words, _ := strings.Cut(strings.TrimSpace(text), ":")
		switch {
		case head == "" || head[0] == '#':
		case head == "ignore":
			x.Ignored = append(x.Ignored, splitWords(words)...)
		case head == "same":
			x.equate(splitWords(words))
		default:
			id, stop, _ := strings.Cut(head, " ")
			place := slices.IndexFunc(x.Places,
				func(p Place) bool { return p.Lesson == id && p.Stop == stop })
			if place < 0 {
				return fmt.Errorf("search vocabulary: there is no lesson or stop %q", head)
			}
			x.add(place, keywordWeight, words)
		}
	}
	return nil
}
