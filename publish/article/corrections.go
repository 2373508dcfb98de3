package article

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/publish/sections"
	"highwater/text/i18n"
)

// A correction is a declaration that names a sentence of the post by a few of its words, and offers
// another. It holds while those words are in the text, and the sentence has the block's checksum.

// correctionKinds are the keys that name the sentence, in the order of their notes.
var correctionKinds = []string{"error", "refinement"}

// remedies are the keys that say what to write: other sentences, other words in the same sentence,
// or a translator's note after it. A correction has one of them.
var remedies = []string{"instead", "clause", "translator"}

var correctionKeys = slices.Concat(correctionKinds, remedies, []string{"checksum", "reason"})

var checksumForm = regexp.MustCompile(`^(?:[0-9a-f]{8})?$`)

// wrongWords are empty unless the block is a correction.
func (f *Figure) wrongWords() string { return cmp.Or(f.value("error"), f.value("refinement")) }

func (f *Figure) checkCorrection() {
	if o := f.options["corrects"]; o.value != "" && f.value("caption") == "" {
		f.problems.add(o.line, "corrects marks the caption, and the block has none")
	}
	offered := slices.DeleteFunc(slices.Clone(remedies),
		func(key string) bool { return f.value(key) == "" })
	switch {
	case !slices.ContainsFunc(correctionKeys, func(key string) bool { return f.value(key) != "" }):
	case !sections.HasWords(f.wrongWords()) || len(offered) != 1:
		f.problems.add(f.line, "a correction needs `error: WORDS` or `refinement: WORDS`, and "+
			"one of `instead: SENTENCE`, `clause: WORDS` and `translator: NOTE`")
	case !checksumForm.MatchString(f.value("checksum")):
		f.problems.add(f.options["checksum"].line, "checksum %.40q: expected the eight characters "+
			"that the note prints when the block has none", f.value("checksum"))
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
	if f.replacesPassage() {
		return d.sections().Passage(f.wrongWords(), from)
	}
	return d.sections().Quote(f.wrongWords(), from)
}

func (f *Figure) replacesPassage() bool { return strings.Contains(f.value("instead"), "\n") }

// isReworded reports whether the author has changed the sentence, but kept the words that name it.
func (f *Figure) isReworded(quote sections.Quote) bool {
	return f.value("checksum") != "" && f.value("checksum") != quote.Checksum()
}

// translatorLabels begin a translator's note. They are read from the post as well as offered.
var translatorLabels = map[string]string{"en": "Translator's note", "ru": "Прим. пер."}

// isAnnotated reports whether the sentence has the translator's note that it needs, in any words.
func (f *Figure) isAnnotated(quote sections.Quote) bool {
	return f.value("translator") != "" &&
		slices.ContainsFunc(slices.Collect(maps.Values(translatorLabels)), quote.IsFollowedBy)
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
		quote, found := d.wrongSentence(f)
		return found && !f.isReworded(quote) && !f.isAnnotated(quote) && !d.hasMade(f)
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
