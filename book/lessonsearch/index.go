package lessonsearch

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/text/i18n"
	"highwater/text/rank"
)

// Place is where a result leads: a lesson or a scenario, at a stop unless Stop is empty.
type Place struct {
	Lesson  string `json:"lesson"`
	Variant string `json:"variant,omitempty"` // empty for the default variant
	Stop    string `json:"stop,omitempty"`
	// Scenario is the title of a scenario or a challenge, and empty for a lesson.
	Scenario lesson.Say `json:"-"`
	// Question is one that the place answers.
	Question lesson.Say `json:"-"`
	// Section, unless it is nil, shows the place in the book. The result then leads there.
	Section *Section `json:"-"`
	// Summary stands under the title: the question's own answer, or else the claim of the section
	// or the lesson.
	Summary   lesson.Say `json:"-"`
	hasAnswer bool
}

// Index maps the words of both languages to the places that mention them.
type Index struct {
	Places []Place `json:"places"`
	*rank.Index
	// Subjects has the lists of subjects.txt, as terms. Products are words.
	Subjects map[string][]string `json:"subjects"`
}

const (
	// WordsMax is how many words a query may have.
	WordsMax = 50
	// ResultsMax is how many lessons a search returns.
	ResultsMax = 10
	// weakestShare leaves out lessons with less than that fraction of the best score.
	weakestShare = 3
)

// Search returns the best place in each matching lesson or scenario, best first. It finds nothing
// for a query on another subject. ok is false if the query is too long.
func (x *Index) Search(query string) (places []Place, ok bool) {
	if len(rank.Words(query)) > WordsMax {
		return nil, false
	}
	if !x.Covers(query) {
		return nil, true
	}
	best := x.Rank(rank.Words(query))
	for _, match := range best[:min(len(best), ResultsMax)] {
		if weakestShare*match.Score >= best[0].Score {
			places = append(places, x.Places[match.Place])
		}
	}
	return places, true
}

// Build indexes the lessons and the book, which may be empty. It fails if a question names a place
// that does not exist, or if a section has no claim.
func Build(lessons []*lesson.Lesson, book Book) (*Index, error) {
	scores, err := rank.New(errorSynonyms() + rank.Vocabulary)
	if err != nil {
		return nil, err
	}
	x := &Index{Index: scores}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return nil, err
	}
	heads, err := x.addSections(slices.Concat(book.Sections, book.Repairs))
	if err != nil {
		return nil, err
	}
	for _, l := range lessons {
		if err := x.addLesson(l, texts); err != nil {
			return nil, fmt.Errorf("indexing %s: %w", l.ID, err)
		}
	}
	if err := x.addQuestions(questionsFor(book), texts); err != nil {
		return nil, err
	}
	x.moveInto(book, heads)
	x.Finish()
	if len(heads) > 0 {
		x.Scale(x.bookFirst)
	}
	x.addSubjects()
	return x, nil
}

var placeholder = regexp.MustCompile(`\{[^}]*\}|\$[a-z-]+`)

// addPlace appends a place, to which the following words belong.
func (x *Index) addPlace(place Place, owner int) {
	x.Places = append(x.Places, place)
	x.AddPlace(owner)
}

func (x *Index) addTexts(weight int, texts ...lesson.Say) {
	for _, s := range texts {
		x.Add(weight, placeholder.ReplaceAllString(s.RU+" "+s.EN, " "))
	}
}

func (x *Index) addLesson(l *lesson.Lesson, texts *i18n.Texts) error {
	owner := len(x.Places)
	x.addPlace(Place{Lesson: l.ID, Summary: l.Claim}, owner)
	x.Add(rank.TitleWeight, l.ID)
	x.addHeading(rank.TitleWeight, l.Title)
	for _, title := range []string{l.Title.RU, l.Title.EN} {
		subject, _, _ := strings.Cut(title, ":")
		if len(rank.Words(subject)) == 1 {
			x.Add(rank.SubjectWeight, subject)
		}
	}
	if key := "front.symptom-" + l.ID; texts.Has(key) {
		x.addHeading(rank.TitleWeight,
			lesson.Say{RU: texts.Say(i18n.RU, key), EN: texts.Say(i18n.EN, key)})
	}
	x.addTexts(rank.DetailWeight, l.Claim)
	if l.ClockRuns {
		return x.addScenarios(l, texts)
	}
	for _, p := range l.Params {
		x.addTexts(rank.DetailWeight, p.Title)
	}
	variants := []string{""}
	for i, v := range l.Variants {
		if v.Unlisted { // the site has no page for its stops
			continue
		}
		x.addTexts(rank.DetailWeight, v.Title)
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
			place := Place{Lesson: l.ID, Variant: variant, Stop: s.Stop, Summary: l.Claim}
			x.addPlace(place, owner)
			x.addTexts(rank.CaptionWeight, s.Texts.Say)
			x.addTexts(rank.DetailWeight, s.Texts.Why, s.Texts.Because)
			x.Add(rank.CommandWeight, configNames(s.Commands))
			x.Add(rank.DetailWeight, errorCodesAt(place))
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
		if i > 0 && !l.IsLevel() { // its rounds are one result
			key := "search.scenario"
			if v.Challenge {
				key = "search.challenge"
			}
			title := lesson.Say{RU: texts.Say(i18n.RU, key, "title", v.Title.RU),
				EN: texts.Say(i18n.EN, key, "title", v.Title.EN)}
			x.addPlace(Place{Lesson: l.ID, Variant: v.ID, Scenario: title, Summary: l.Claim},
				len(x.Places))
			x.addTexts(rank.DetailWeight, title)
			x.addHeading(rank.QuestionWeight, v.Title)
		}
		sections, err := l.Outline(v.ID)
		if err != nil {
			return err
		}
		for _, s := range sections {
			x.addTexts(rank.CaptionWeight, s.Texts.Say)
		}
	}
	return nil
}

var configName = regexp.MustCompile(`[a-z]+(\.[a-z]+)+`)

func configNames(commands []string) string {
	return strings.Join(configName.FindAllString(strings.Join(commands, " "), -1), " ")
}

func (x *Index) addHeading(weight int, heading lesson.Say) {
	x.AddHeading(weight, heading.RU)
	x.AddHeading(weight, heading.EN)
}
