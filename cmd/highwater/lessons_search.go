package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/book/migrate"
	"highwater/ops/inspect"
	"highwater/ops/logscan"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/text/secret"
	"highwater/viz/app"
)

// findLessons prints the contact sheet of the lesson that a query names, and then the matches.
// Without a language, it answers in that of the query.
func findLessons(out io.Writer, query, lang string) (int, error) {
	isCyrillic := func(r rune) bool { return unicode.Is(unicode.Cyrillic, r) }
	isFile := strings.HasSuffix(strings.ToLower(query), ".lesson")
	if lang == "" && !isFile && strings.ContainsFunc(query, isCyrillic) {
		lang = "ru"
	}
	lang = cmp.Or(lang, "en")
	query = migrate.Successor(query)
	if !isFile && !slices.Contains(assets.LessonNames(), query) {
		return searchMessages(out, query, lang)
	}
	if err := printSheet(out, query, lang); err != nil {
		return exitUsage, err
	}
	if isFile {
		return exitOK, nil
	}
	fmt.Fprintln(out)
	return searchLessons(out, query, lang)
}

// searchMessages answers a message that `highwater explain` knows with its meaning, and with the
// lesson that shows it, if one does. Any other query is searched for in the lessons.
func searchMessages(out io.Writer, query, lang string) (int, error) {
	report, err := logscan.ScanText(query)
	if err != nil || len(report.Findings) == 0 { // a text that is no log is still a query
		return searchLessons(out, query, lang)
	}
	texts, err := i18n.Parse(assets.Explained)
	if err != nil {
		return exitUsage, err
	}
	found := report.Findings[0]
	words, _ := logscan.Noted(texts, amount.Lang(lang), found)
	fmt.Fprintln(out, found.Key)
	for _, line := range inspect.Fold("    ", words.OfKind(found.Kind, found)+" "+words("more")) {
		fmt.Fprintln(out, line)
	}
	if found.Lesson == "" {
		return exitOK, nil
	}
	l, err := openLesson(found.Lesson)
	if err != nil {
		return exitUsage, err
	}
	printMatch(out, l, lessonsearch.Place{Variant: found.Variant, Stop: found.Stop,
		Summary: l.Claim}, lang)
	return exitOK, nil
}

// searchLessons prints the lessons that match a query, best first. It leaves out the one that the
// query names.
func searchLessons(out io.Writer, query, lang string) (int, error) {
	names := assets.LessonNames()
	sources, err := app.BuiltinSources()
	if err != nil {
		return exitUsage, err
	}
	lessons := make([]*lesson.Lesson, len(sources))
	for i, src := range sources {
		lessons[i], err = lesson.Parse(src.Name, []byte(src.Text))
		if err != nil {
			return exitUsage, err
		}
	}
	index, err := lessonsearch.Build(lessons, lessonsearch.Book{})
	if err != nil {
		return exitUsage, err
	}
	places, ok := index.Search(query)
	if !ok {
		return exitUsage, fmt.Errorf("the query has more than %d words; for a log line, use "+
			"highwater explain", lessonsearch.WordsMax)
	}
	places = slices.DeleteFunc(places, func(p lessonsearch.Place) bool { return p.Lesson == query })
	if len(places) == 0 && !slices.Contains(names, query) {
		texts, err := i18n.Parse(assets.Texts)
		if err != nil {
			return exitUsage, err
		}
		quoted := fmt.Sprintf("%.80q", secret.Remove(query))
		fmt.Fprintln(out, texts.Say(i18n.Lang(lang), "sheet.no-match", "query", quoted))
		return exitFailed, nil
	}
	for _, place := range places {
		l := lessons[slices.Index(names, place.Lesson)]
		printMatch(out, l, place, lang)
	}
	return exitOK, nil
}

func printMatch(out io.Writer, l *lesson.Lesson, place lessonsearch.Place, lang string) {
	command := "highwater run " + l.ID
	if place.Variant != "" {
		command += " -variant " + place.Variant
	}
	if place.Stop != "" {
		command += " -until " + place.Stop
	}
	if lang != "en" {
		command += " -lang " + lang
	}
	fmt.Fprintf(out, "%-26s %s\n", l.ID, cmp.Or(place.Scenario, l.Title).In(lang))
	for _, line := range inspect.Fold("    ", place.Summary.In(lang)) {
		fmt.Fprintln(out, line)
	}
	fmt.Fprintf(out, "    $ %s\n", command)
}
