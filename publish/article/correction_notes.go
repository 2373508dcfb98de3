package article

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/publish/sections"
)

// notesOnSentences has the errors, the refinements, the sentences that the author has reworded, and
// one note on all that are gone.
func (d *Document) notesOnSentences() (notes []string) {
	var reworded, gone []string
	for _, kind := range correctionKinds {
		for _, f := range d.declarations {
			if f.value(kind) == "" || d.hasMade(f) {
				continue
			}
			switch quote, found := d.wrongSentence(f); {
			case !found:
				words, _ := sections.Ends(f.wrongWords())
				gone = append(gone, `"`+words+`"`)
			case f.isAnnotated(quote):
			case f.isReworded(quote):
				reworded = append(reworded, d.tellCorrection(f, d.say("author.reworded"), quote))
			default:
				notes = append(notes, d.tellCorrection(f, d.verdictOn(f, kind), quote))
			}
		}
	}
	notes = append(notes, reworded...)
	if gone == nil {
		return notes
	}
	return append(notes, d.Name+": "+d.say("author.gone", "phrases", strings.Join(gone, ", ")))
}

// verdictOn names the kind of a correction, and says whether readers see it too.
func (d *Document) verdictOn(f *Figure, kind string) string {
	for _, claim := range listItems(f.value("claims")) {
		corrects := func(figure *Figure) bool { return figure.lists("corrects", claim) }
		if slices.ContainsFunc(d.Figures, corrects) {
			return d.say("author.contradicted", "kind", d.say("author."+kind))
		}
	}
	return d.say("author." + kind)
}

// tellCorrection has a line for each thing, so that a sentence can be copied whole. The lines that
// replace a passage come last, after a blank one.
func (d *Document) tellCorrection(f *Figure, verdict string, quote sections.Quote) string {
	lines := []string{verdict, d.say("author.written", "text", quote.Abridged())}
	if why, isLeft := d.obstacles[f.subject()]; isLeft {
		lines = append(lines, d.say(string(why)))
	}
	if sentence, fits := d.correctedSentence(f, quote); fits {
		lines = append(lines, d.say("author.instead", "text", sentence))
	}
	if reason := f.value("reason"); reason != "" {
		lines = append(lines, d.say("author.reason", "text", reason))
	}
	for _, c := range f.Claims(d.notesLang) {
		lines = append(lines, d.say("author.refuted", "said", c.Said, "truth", c.Truth),
			d.say("author.evidence", "text", c.Evidence))
	}
	if f.value("checksum") == "" {
		lines = append(lines, d.say("author.checksum", "sum", quote.Checksum()))
	}
	if f.replacesPassage() {
		number := func(line int) string { return strconv.Itoa(d.originOf(line + 1).line) }
		lines = append(lines, d.say("author.instead-of-lines", "first", number(quote.Line),
			"last", number(quote.Last)), "", f.value("instead"), "")
	}
	return d.at(quote.Line+1, "%s", strings.Join(lines, "\n"))
}

// correctedSentence is what the author can paste in place of the quote, if that is one line.
func (d *Document) correctedSentence(f *Figure, quote sections.Quote) (string, bool) {
	if note := f.value("translator"); note != "" {
		return fmt.Sprintf("%s *(%s: %s)*", quote.Text, translatorLabels[d.notesLang], note), true
	}
	if clause := f.value("clause"); clause != "" {
		return quote.WithClause(f.wrongWords(), clause)
	}
	return f.value("instead"), !f.replacesPassage()
}
