package article

import (
	"cmp"
	"slices"
	"strings"

	"highwater/internal/publish/sections"
	"highwater/viz/i18n"
)

// A correction is a declaration that names a sentence of the post by a few of its words, and offers
// another. It holds for as long as those words are in the text.

// correctionKinds are the keys that name the sentence, in the order of their notes.
var correctionKinds = []string{"error", "refinement"}

var correctionKeys = slices.Concat(correctionKinds, []string{"instead", "reason"})

// wrongWords are empty unless the block is a correction.
func (f *Figure) wrongWords() string { return cmp.Or(f.value("error"), f.value("refinement")) }

func (f *Figure) checkCorrection() {
	if o := f.options["corrects"]; o.value != "" && f.value("caption") == "" {
		f.problems.add(o.line, "corrects marks the caption, and the block has none")
	}
	switch {
	case !slices.ContainsFunc(correctionKeys, func(key string) bool { return f.value(key) != "" }):
	case !sections.HasWords(f.wrongWords()) || f.value("instead") == "":
		f.problems.add(f.line, "a correction needs `error: WORDS` or `refinement: WORDS`, and "+
			"`instead: SENTENCE`")
	case f.value("error") != "" && f.value("refinement") != "":
		f.problems.add(f.line, "a correction is either an error or a refinement")
	case !f.hasOnly(slices.Concat(correctionKeys, []string{"section", "after", "claims"})...):
		f.problems.add(f.line, "a correction needs a block of its own, without a figure's keys")
	}
}

// wrongSentence finds what a correction would replace, preferably in its section.
func (d *Document) wrongSentence(f *Figure) (sections.Quote, bool) {
	from := 0
	if headings := d.sections().Find(f.Section()); len(headings) == 1 {
		from = headings[0]
	}
	return d.sections().Quote(f.wrongWords(), from)
}

func (f *Figure) lists(key, claim string) bool {
	return slices.Contains(listItems(f.value(key)), claim)
}

// makesClaim reports whether the post still says what a claim does. A claim that is declared
// without a sentence holds until its line is removed.
func (d *Document) makesClaim(name string) bool {
	return slices.ContainsFunc(d.blocks(), func(f *Figure) bool {
		if !f.lists("claims", name) {
			return false
		}
		if f.wrongWords() == "" {
			return !d.hasCorrection(name)
		}
		_, stands := d.wrongSentence(f)
		return stands
	})
}

func (d *Document) hasCorrection(claim string) bool {
	return slices.ContainsFunc(d.declarations,
		func(f *Figure) bool { return f.wrongWords() != "" && f.lists("claims", claim) })
}

// captionLabel tells the reader that the caption contradicts the text, and is otherwise empty.
func (f *Figure) captionLabel() string {
	if !f.contradicts {
		return ""
	}
	return f.texts.Say(i18n.Lang(f.lang), "author.caption-corrects")
}

// notesOnSentences has the errors, the refinements, and one note on all sentences that are gone.
func (d *Document) notesOnSentences() (notes []string) {
	var gone []string
	for _, kind := range correctionKinds {
		for _, f := range d.declarations {
			if f.value(kind) == "" {
				continue
			}
			if quote, stands := d.wrongSentence(f); stands {
				note := d.tellCorrection(f, kind, quote.Text)
				notes = append(notes, d.at(quote.Line+1, "%s", note))
			} else {
				words, _ := sections.Ends(f.wrongWords())
				gone = append(gone, `"`+words+`"`)
			}
		}
	}
	if gone == nil {
		return notes
	}
	return append(notes, d.Name+": "+d.say("author.gone", "phrases", strings.Join(gone, ", ")))
}

// tellCorrection has a line for each thing, so that a sentence can be copied whole.
func (d *Document) tellCorrection(f *Figure, kind, sentence string) string {
	lines := []string{d.say("author." + kind), d.say("author.written", "text", sentence),
		d.say("author.instead", "text", f.value("instead"))}
	if reason := f.value("reason"); reason != "" {
		lines = append(lines, d.say("author.reason", "text", reason))
	}
	for _, c := range f.Claims(d.notesLang) {
		lines = append(lines, d.say("author.refuted", "said", c.Said, "truth", c.Truth),
			d.say("author.evidence", "text", c.Evidence))
		corrects := func(figure *Figure) bool { return figure.lists("corrects", c.Name) }
		if slices.ContainsFunc(d.Figures, corrects) {
			lines[0] = d.say("author.contradicted", "kind", d.say("author."+kind))
		}
	}
	return strings.Join(lines, "\n")
}
