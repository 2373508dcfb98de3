package lessonsearch

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/viz/i18n"
)

// Place is where a result leads: a lesson or a scenario, at a stop unless Stop is empty.
type Place struct {
	Lesson  string `json:"lesson"`
	Variant string `json:"variant,omitempty"` // empty for the default variant
	Stop    string `json:"stop,omitempty"`
	// Scenario is the title of a scenario or a challenge, and empty for a lesson.
	Scenario lesson.Say `json:"-"`
	// Question is one that the place answers. A scenario always has one.
	Question lesson.Say `json:"-"`
}

// Index maps the words of both languages to the places that mention them.
type Index struct {
	Places []Place `json:"places"`
	// Owners gives, for each place, the position of its lesson or scenario as a whole.
	Owners []int `json:"owners"`
	// Lessons gives the score of a term in each lesson or scenario, and Words its score at each
	// place. Both are keyed by position in Places.
	Lessons map[string]map[int]int `json:"lessons"`
	Words   map[string]map[int]int `json:"words"`
	// Synonyms gives the term under which a stem is indexed, if that is not the stem itself.
	Synonyms map[string]string `json:"synonyms"`
	// Ignored are words too common to search for, and Endings what a stem lacks, longest first.
	Ignored []string `json:"ignored"`
	Endings []string `json:"endings"`
}

// How much a mention counts, by where it is.
const (
	subjectWeight  = 72 // the one word before the colon of a title
	titleWeight    = 36
	questionWeight = 24
	captionWeight  = 6
	detailWeight   = 4
	pairWeight     = 4
	commandWeight  = 1
)

// Build indexes the lessons. It fails if a question names a place that does not exist.
func Build(lessons []*lesson.Lesson) (*Index, error) {
	x := &Index{Words: map[string]map[int]int{}, Lessons: map[string]map[int]int{}}
	weak, err := x.readVocabulary(vocabulary)
	if err != nil {
		return nil, err
	}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	for _, l := range lessons {
		if err := x.addLesson(l, texts); err != nil {
			return nil, fmt.Errorf("indexing %s: %w", l.ID, err)
		}
	}
	if err := x.addQuestions(questions); err != nil {
		return nil, err
	}
	maps.DeleteFunc(x.Synonyms, func(_, term string) bool { return x.Words[term] == nil })
	x.score()
	x.weaken(weak)
	return x, nil
}

var placeholder = regexp.MustCompile(`\{[^}]*\}|\$[a-z-]+`)

// addPlace appends a place, to which the following words belong.
func (x *Index) addPlace(place Place, owner int) {
	x.Places = append(x.Places, place)
	x.Owners = append(x.Owners, owner)
}

func (x *Index) addTexts(weight int, texts ...lesson.Say) {
	for _, s := range texts {
		x.add(weight, placeholder.ReplaceAllString(s.RU+" "+s.EN, " "))
	}
}

func (x *Index) addLesson(l *lesson.Lesson, texts *i18n.Texts) error {
	owner := len(x.Places)
	x.addPlace(Place{Lesson: l.ID}, owner)
	x.add(titleWeight, l.ID)
	x.addHeading(titleWeight, l.Title)
	for _, title := range []string{l.Title.RU, l.Title.EN} {
		subject, _, _ := strings.Cut(title, ":")
		if len(splitWords(subject)) == 1 {
			x.add(subjectWeight, subject)
		}
	}
	if key := "front.symptom-" + l.ID; texts.Has(key) {
		x.addHeading(titleWeight,
			lesson.Say{RU: texts.Say(i18n.RU, key), EN: texts.Say(i18n.EN, key)})
	}
	x.addTexts(detailWeight, l.Claim)
	if l.ClockRuns {
		return x.addScenarios(l, texts)
	}
	for _, p := range l.Params {
		x.addTexts(detailWeight, p.Title)
	}
	variants := []string{""}
	for i, v := range l.Variants {
		if v.Unlisted { // the site has no page for its stops
			continue
		}
		x.addTexts(detailWeight, v.Title)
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
			place := Place{Lesson: l.ID, Variant: variant, Stop: s.Stop}
			x.addPlace(place, owner)
			x.addTexts(captionWeight, s.Texts.Say)
			x.addTexts(detailWeight, s.Texts.Why, s.Texts.Because)
			x.add(commandWeight, configNames(s.Commands))
			x.add(detailWeight, errorCodesAt(place))
		}
	}
	return nil
}

// addScenarios makes each listed variant of a live lesson a result of its own; the first is the
// lesson itself. Variants that agree in their first setting are one scenario.
func (x *Index) addScenarios(l *lesson.Lesson, texts *i18n.Texts) error {
	seen := map[lesson.Setting]bool{}
	for i, v := range l.Variants {
		if v.Unlisted || len(v.Set) > 0 && seen[v.Set[0]] {
			continue
		}
		if len(v.Set) > 0 {
			seen[v.Set[0]] = true
		}
		if i > 0 {
			key := "search.scenario"
			if v.Challenge {
				key = "search.challenge"
			}
			title := lesson.Say{RU: texts.Say(i18n.RU, key, "title", v.Title.RU),
				EN: texts.Say(i18n.EN, key, "title", v.Title.EN)}
			x.addPlace(Place{Lesson: l.ID, Variant: v.ID, Scenario: title}, len(x.Places))
			x.addTexts(detailWeight, title)
			x.addHeading(questionWeight, v.Title)
		}
		sections, err := l.Outline(v.ID)
		if err != nil {
			return err
		}
		for _, s := range sections {
			x.addTexts(captionWeight, s.Texts.Say)
		}
	}
	return nil
}

var configName = regexp.MustCompile(`[a-z]+(\.[a-z]+)+`)

func configNames(commands []string) string {
	return strings.Join(configName.FindAllString(strings.Join(commands, " "), -1), " ")
}

// add indexes the words of a text for the latest place; a repeated one counts once. The parts of a
// name such as min.insync.replicas count half.
func (x *Index) add(weight int, text string) {
	for _, word := range splitWords(text) {
		x.addWord(weight, word)
		for part := range strings.FieldsFuncSeq(word, isJoiner) {
			x.addWord(weight/2, part)
		}
	}
}

// addHeading indexes a title, a symptom or a question, where word order counts too.
func (x *Index) addHeading(weight int, heading lesson.Say) {
	for _, text := range []string{heading.RU, heading.EN} {
		x.add(weight, text)
		var terms []string
		for _, word := range splitWords(text) {
			if !slices.Contains(x.Ignored, word) {
				terms = append(terms, x.term(word))
			}
		}
		for _, pair := range pairs(terms) {
			x.raise(pairWeight, pair)
		}
	}
}

func (x *Index) addWord(weight int, word string) {
	if weight > 0 && !slices.Contains(x.Ignored, word) {
		x.raise(weight, x.term(word))
	}
}

func (x *Index) raise(weight int, term string) {
	if x.Words[term] == nil {
		x.Words[term] = map[int]int{}
	}
	place := len(x.Places) - 1
	x.Words[term][place] = max(x.Words[term][place], weight)
}
