package lessonsearch

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/text/i18n"
	"highwater/text/rank"
)

// Book is what the chapters say, and where they draw the lessons.
type Book struct {
	Sections []*Section
	// Repairs are the cards of the page of procedures.
	Repairs []*Section
	// Drawn is keyed by LESSON/VARIANT/STOP. The variant may be empty, and then the stop too.
	Drawn map[string]*Section
	// Taught has the scenes that the levels' accidents refer to, by LESSON/SCENE.
	Taught map[string]*Section
}

// Section is a section of a chapter, or an aside. Without a Chapter, it is a repair's card.
type Section struct {
	Chapter       string
	Anchor, Title lesson.Say
	Paragraphs    []lesson.Say
	// Claim is what a result shows: that of its heading, or else of its figure. A paragraph would
	// not do, as it leans on those before it.
	Claim lesson.Say
	// Terms are the words that it introduces in emphasis, one to a line.
	Terms              lesson.Say
	IsAside, HasFigure bool
}

// IsRepair reports whether it is a card, whose Anchor is the procedure's name.
func (s *Section) IsRepair() bool { return s.Chapter == "" }

// Address leads there from the directory of a language.
func (s *Section) Address(lang string) string {
	if s.IsRepair() {
		return "procedures/#" + s.Anchor.In(lang)
	}
	return "articles/" + s.Chapter + "/#" + s.Anchor.In(lang)
}

// Key names a place in Book.Drawn.
func (p Place) Key() string { return p.Lesson + "/" + p.Variant + "/" + p.Stop }

// Heading names a result. It needs the lesson's title for a place that the book does not draw.
func (p Place) Heading(texts *i18n.Texts, lang, title string) string {
	if s := p.Section; s != nil {
		if s.IsRepair() {
			return texts.Say(i18n.Lang(lang), "front.procedures") + " › " + s.Title.In(lang)
		}
		chapter := course.Builtin().Find(s.Chapter)
		return texts.Say(i18n.Lang(lang), chapter.TitleKey()) + " › " + s.Title.In(lang)
	}
	if p.Lesson == course.Sandbox {
		return cmp.Or(p.Scenario.In(lang), title)
	}
	return texts.Say(i18n.Lang(lang), "search.scene") + " › " + title
}

// Find returns the section that draws a stop or, without one, the lesson. It may be nil.
// web/js/book.js reads the same table.
func (b Book) Find(p Place) *Section {
	return cmp.Or(b.Drawn[p.Key()], b.Drawn[Place{Lesson: p.Lesson, Stop: p.Stop}.Key()])
}

// addSections makes a document of each that has prose or a figure, and returns their
// first places.
func (x *Index) addSections(sections []*Section) (map[*Section]int, error) {
	heads := map[*Section]int{}
	for i, s := range sections {
		if s.Paragraphs == nil && !s.HasFigure {
			continue
		}
		if s.Claim.EN == "" || s.Claim.RU == "" {
			return nil, fmt.Errorf(`%s: the heading %q needs {claim="…"} in both languages`,
				s.Chapter, s.Title.EN)
		}
		heads[s] = len(x.Places)
		x.addPlace(Place{Section: s, Summary: s.Claim}, heads[s])
		weight := rank.TitleWeight
		if !s.IsRepair() && (i == 0 || sections[i-1].Chapter != s.Chapter) {
			weight = chapterWeight
		}
		x.addHeading(weight, s.Title)
		x.addHeading(rank.QuestionWeight, s.Terms)
		for _, paragraph := range s.Paragraphs {
			x.addPlace(Place{Section: s, Summary: s.Claim}, heads[s])
			x.addTexts(proseWeight, paragraph)
		}
	}
	return heads, nil
}

// moveInto gives each section the places that it draws. The rest of a lesson stays one document.
func (x *Index) moveInto(book Book, heads map[*Section]int) {
	rest := map[int]int{}
	for i := range x.Places {
		place, owner := &x.Places[i], x.Owners[i]
		if s := book.Find(*place); s != nil {
			place.Section, x.Owners[i] = s, heads[s]
			if !place.hasAnswer {
				place.Summary = s.Claim
			}
			continue
		}
		if _, begun := rest[owner]; !begun {
			rest[owner] = i
		}
		x.Owners[i] = rest[owner]
	}
}

const (
	proseWeight = 2 * rank.CaptionWeight
	// A chapter's title outweighs the sections that repeat its words.
	chapterWeight = 3 * rank.TitleWeight / 2
	// What the book does not draw comes first only if it fits much better.
	fullPercent, outsidePercent = 100, 65
)

func (x *Index) bookFirst(place int) (percent int) {
	if s := x.Places[place].Section; s == nil || s.IsRepair() {
		return outsidePercent
	}
	return fullPercent
}

// Explains returns the first section that introduces a term of the glossary, or else has it in its
// title, or else mentions it. It may be nil.
func (b Book) Explains(texts *i18n.Texts, id string) *Section {
	name, _, _ := strings.Cut(texts.Say(i18n.EN, "term."+id), ":")
	short, long, _ := strings.Cut(strings.TrimSuffix(name, ")"), " (")
	term := "(?i:" + regexp.QuoteMeta(short) + "|" + regexp.QuoteMeta(cmp.Or(long, short)) + ")s?"
	term = strings.NewReplacer(" ", `\pZ`, "\u00a0", `\pZ`).Replace(term)
	whole, word := regexp.MustCompile("(?m)^"+term+"$"), regexp.MustCompile(`\b`+term+`\b`)
	mentions := func(text lesson.Say) bool { return word.MatchString(text.EN) }
	for _, fits := range []func(*Section) bool{
		func(s *Section) bool { return s.HasFigure && whole.MatchString(s.Terms.EN) },
		func(s *Section) bool { return !s.IsAside && mentions(s.Title) },
		func(s *Section) bool { return s.HasFigure && slices.ContainsFunc(s.Paragraphs, mentions) },
	} {
		if i := slices.IndexFunc(b.Sections, fits); i >= 0 {
			return b.Sections[i]
		}
	}
	return nil
}
