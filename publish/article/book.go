package article

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/lessonsearch"
)

// ReadBook lists the sections and asides of some chapters, and the stops that each draws. It plays
// nothing.
func ReadBook(chapters []string, parse func(chapter, lang string) (*Document, error),
	lessons []*lesson.Lesson) (lessonsearch.Book, error) {
	r := bookReader{lessons: lessons, referred: referredScenes(lessons)}
	r.Repairs = repairs()
	r.Taught = map[string]*lessonsearch.Section{}
	r.Drawn = map[string]*lessonsearch.Section{}
	for _, chapter := range chapters {
		english, englishErr := parse(chapter, "en")
		russian, russianErr := parse(chapter, "ru")
		if err := cmp.Or(englishErr, russianErr); err != nil {
			return r.Book, err
		}
		if err := r.readChapter(chapter, english, russian); err != nil {
			return r.Book, fmt.Errorf("%s: %w", english.Name, err)
		}
	}
	return r.Book, nil
}

type bookReader struct {
	lessonsearch.Book
	lessons  []*lesson.Lesson
	referred []string
}

// referredScenes are those that teach the accidents of levels.
func referredScenes(lessons []*lesson.Lesson) (scenes []string) {
	for _, l := range lessons {
		for _, b := range l.Blocks {
			if _, rest, refers := strings.Cut(b.Text, " see="); refers && b.Verb == "outcome" {
				scene, _, _ := strings.Cut(rest, " ")
				scenes = append(scenes, scene)
			}
		}
	}
	return scenes
}

// leaves replaces quotes and the items of lists with their contents.
func leaves(blocks []Block) (list []Block) {
	for _, b := range blocks {
		if b.Blocks == nil {
			list = append(list, b)
		}
		list = append(list, leaves(b.Blocks)...)
	}
	return list
}

func emphasised(spans []Span) (words string) {
	for _, span := range spans {
		if span.Emphasis {
			words += span.Text
		} else {
			words += "\n"
		}
	}
	return words + "\n"
}

func (r *bookReader) readChapter(chapter string, english, russian *Document) error {
	en, ru := leaves(english.Blocks()), leaves(russian.Blocks())
	if !slices.EqualFunc(en, ru, func(a, b Block) bool { return a.Kind == b.Kind }) {
		return fmt.Errorf("%s has other headings, paragraphs or figures", russian.Name)
	}
	s := &lessonsearch.Section{}
	for i, b := range en {
		text := (lesson.Say{EN: PlainText(b.Spans), RU: PlainText(ru[i].Spans)})
		switch b.Kind {
		case Heading:
			s = &lessonsearch.Section{Chapter: chapter, Title: text, IsAside: b.IsAside(),
				Anchor: lesson.Say{EN: b.ID, RU: ru[i].ID},
				Claim:  lesson.Say{EN: b.Claim, RU: ru[i].Claim}}
			r.Sections = append(r.Sections, s)
		case Paragraph:
			s.Paragraphs = append(s.Paragraphs, text)
			s.Terms.EN += emphasised(b.Spans)
			s.Terms.RU += emphasised(ru[i].Spans)
		case FigureBlock:
			s.HasFigure = true
			if err := r.readFigure(english.Figures[b.Figure], s); err != nil {
				return err
			}
		}
	}
	return nil
}

// readFigure gives a section the claim and the stops of its figure. If several draw a stop, the
// first has it, and an aside comes last.
func (r *bookReader) readFigure(f *Figure, s *lessonsearch.Section) error {
	id, variant := f.value("lesson"), f.value("variant")
	at := slices.IndexFunc(r.lessons, func(l *lesson.Lesson) bool { return l.ID == id })
	if at < 0 {
		return fmt.Errorf("line %d: there is no lesson %q", f.line, id)
	}
	stops, err := r.lessons[at].Outline(variant)
	if err != nil {
		return err
	}
	take := func(variant, stop string) {
		key := lessonsearch.Place{Lesson: id, Variant: variant, Stop: stop}.Key()
		if other := r.Drawn[key]; other == nil || other.IsAside && !s.IsAside {
			r.Drawn[key] = s
		}
	}
	take("", "")
	if slices.Contains(r.referred, f.Scene()) {
		r.Taught[f.Scene()] = cmp.Or(r.Taught[f.Scene()], s)
	}
	first := slices.IndexFunc(stops,
		func(s lesson.Section) bool { return s.Stop == f.value("from") })
	for _, stop := range stops[max(first, 0):] {
		if f.Scene() == "" || stop.Scene == f.value("scene") {
			take(variant, stop.Stop)
			take("", stop.Stop)
			s.Claim = cmp.Or(s.Claim, stop.Claim, r.lessons[at].Claim)
		}
		if stop.Stop == f.value("to") {
			break
		}
	}
	return nil
}
