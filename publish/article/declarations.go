package article

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/text/brokerids"
	"highwater/text/stems"
	"highwater/viz/app"
)

// A declaration is a block that is not published. It has the language and the names for all
// figures, the claims of a section that has no figure, or a correction.

func (f *Figure) isDeclaration() bool {
	return f.isDefaults() || f.wrongWords() != "" ||
		f.value("claims") != "" && f.hasOnly("section", "after", "claims")
}

func (f *Figure) isDefaults() bool { return f.hasOnly("lang", "rename") }

func (f *Figure) hasOnly(keys ...string) bool {
	for key := range f.options {
		if !slices.Contains(keys, key) {
			return false
		}
	}
	return len(f.options) > 0 && f.inline == ""
}

func (d *Document) addDeclaration(f *Figure) {
	for _, earlier := range d.declarations {
		for _, key := range []string{"lang", "rename"} {
			if f.value(key) != "" && earlier.value(key) != "" {
				f.problems.add(f.options[key].line, "%s for all figures is already given on %s",
					key, d.lineName(earlier.options[key].line))
			}
		}
	}
	d.declarations = append(d.declarations, f)
	d.lang = cmp.Or(d.lang, f.value("lang"))
	d.names = cmp.Or(d.names, f.options["rename"])
	for _, pair := range listItems(f.value("rename")) {
		if from, to, _ := strings.Cut(pair, "="); from == "" || to == "" {
			f.problems.add(f.options["rename"].line, "rename %.40q: expected OLD=NEW", pair)
		}
	}
}

// Alone returns a figure's block, after one with the document's names if it has any.
func (d *Document) Alone(f *Figure) string {
	if d.names.value == "" {
		return f.Source
	}
	return "```highwater\nrename: " + d.names.value + "\n```\n\n" + f.Source
}

// listItems splits a value at commas and spaces.
func listItems(value string) []string { return strings.Fields(strings.ReplaceAll(value, ",", " ")) }

// checkWithNames is Figure.check, with the document's names.
func (d *Document) checkWithNames(f *Figure, s *app.Session, o Options) (link.Link, error) {
	own := f.check(s)
	if len(f.problems) > 0 || d.names.value == "" || len(f.sharedNames) > 0 {
		return own, nil
	}
	if err := d.shareNames(f, s, own, o); err != nil {
		return link.Link{}, err
	}
	return f.check(s), nil
}

// shareNames adds to a figure's rename those of the document's names that it shows. Its own pairs
// win, and brokers that already have other numbers keep them. The session is at the figure's link.
func (d *Document) shareNames(f *Figure, s *app.Session, l link.Link, o Options) error {
	own := f.options["rename"]
	isSettled := func(name string) bool {
		if strings.HasPrefix(name, brokerids.Prefix) {
			return renumbersBrokers(s)
		}
		_, given := splitRenames(own.value)
		return slices.Contains(given, name)
	}
	among := func(names []string) []string {
		return slices.DeleteFunc(listItems(d.names.value), func(pair string) bool {
			from, _, _ := strings.Cut(pair, "=")
			isShown := slices.Contains(names, from) || strings.HasPrefix(from, stems.Prefix)
			return !isShown || isSettled(from)
		})
	}
	if len(among(s.History().Names())) == 0 {
		return nil
	}
	list, err := f.inventoryOf(s, l, o)
	if err != nil {
		return err
	}
	f.sharedNames = among(list.Names)
	if len(f.sharedNames) > 0 {
		f.options["rename"] = option{line: cmp.Or(own.line, f.line),
			value: strings.Join(append(listItems(own.value), f.sharedNames...), " ")}
	}
	return nil
}

func renumbersBrokers(s *app.Session) bool {
	return slices.ContainsFunc(s.History().Set,
		func(set lesson.Setting) bool { return strings.Contains(set.Value, brokerids.Prefix) })
}

// unusedNames warns of each of the document's names that no figure has taken.
func (d *Document) unusedNames() (warnings []string) {
	if len(d.tellMisses(noSection, manySections)) > 0 || d.err() != nil {
		return nil // a figure that is left out may have it
	}
	for _, pair := range listItems(d.names.value) {
		takes := func(f *Figure) bool { return slices.Contains(f.sharedNames, pair) }
		if !slices.ContainsFunc(d.Figures, takes) {
			warnings = append(warnings, d.at(d.names.line, "rename: %.80s changes no figure", pair))
		}
	}
	return warnings
}
