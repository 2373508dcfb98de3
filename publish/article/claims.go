package article

import (
	"slices"

	"highwater/publish/claims"
)

func (f *Figure) checkClaims() {
	for _, key := range []string{"claims", "corrects"} {
		for _, name := range listItems(f.value(key)) {
			if _, found := claims.Named(name); !found {
				f.problems.add(f.options[key].line, "%s: there is no claim %.40q; expected a "+
					"name from docs/reference/differences.md#articles", key, name)
			}
		}
	}
}

// Claims returns those that a block declares for its section.
func (f *Figure) Claims(lang string) (list []claims.Claim) {
	for _, name := range listItems(f.value("claims")) {
		if c, found := claims.Named(name); found {
			list = append(list, c.In(lang))
		}
	}
	return list
}

// ClaimsOf returns those that the blocks of a section declare, each once.
func (d *Document) ClaimsOf(section, lang string) (list []claims.Claim) {
	told := map[string]bool{}
	for _, f := range d.entries() {
		for _, c := range f.Claims(lang) {
			if f.Section() == section && !told[c.Name] {
				list, told[c.Name] = append(list, c), true
			}
		}
	}
	return list
}

// notesOnDeclaredClaims tells of those whose sentence no correction names.
func (d *Document) notesOnDeclaredClaims() (notes []string) {
	for _, f := range d.entries() {
		for _, c := range f.Claims(d.notesLang) {
			if d.hasCorrection(c.Name) {
				continue
			}
			notes = append(notes, d.note(f, "author.claim", "said", c.Said, "truth", c.Truth,
				"evidence", c.Evidence))
		}
	}
	return notes
}

// toldClaim is a claim that the author has been told of under one heading.
type toldClaim struct {
	name    string
	heading int
}

// notesOnLesson names the claims that a figure's lesson contradicts, once in each section.
func (d *Document) notesOnLesson(f *Figure, told map[toldClaim]bool) (notes []string) {
	if f.isOwn() {
		return nil
	}
	heading, _ := slices.BinarySearch(d.headingLines, f.line)
	for _, c := range claims.Contradicted(f.Lesson) {
		if key := (toldClaim{name: c.Name, heading: heading}); !told[key] {
			told[key] = true
			c = c.In(d.notesLang)
			notes = append(notes, d.note(f, "author.contradicts", "lesson", f.Lesson,
				"said", c.Said, "truth", c.Truth, "evidence", c.Evidence))
		}
	}
	return notes
}
