package article

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/text/stems"
)

// warnOfRenames warns of each pair that renames something of the lesson which the figure lacks.
func (d *Document) warnOfRenames(f *Figure) {
	if f.task != nil { // a name may appear only after a move
		return
	}
	from, to := splitRenames(f.value("rename"))
	shown := slices.Clone(f.list.Names) // as they are called before the rename
	for i, name := range shown {
		if at := slices.Index(to, name); at >= 0 {
			shown[i] = from[at]
		}
	}
	for _, name := range from {
		isTaken := slices.Contains(f.list.Names, name) // the pair frees it for another
		if !isTaken && !slices.Contains(shown, name) && !strings.HasPrefix(name, stems.Prefix) {
			f.warnAt(d.Name, "rename", "rename: this figure does not show %s; it shows %s", name,
				listed(shown))
		}
	}
}

// splitRenames returns the old and the new names of a rename, both with the prefix of their kind.
func splitRenames(pairs string) (from, to []string) {
	for _, pair := range listItems(pairs) {
		if before, after, isPair := strings.Cut(pair, "="); isPair {
			kind := renameKind.FindString(before)
			from = append(from, before)
			to = append(to, kind+strings.TrimPrefix(after, kind))
		}
	}
	return from, to
}

var renameKind = regexp.MustCompile(`^(?:value|broker|word):`)

// warnOfFormerNumbers warns of a term that calls a broker by a number that is not shown.
func (d *Document) warnOfFormerNumbers(f *Figure) {
	for _, l := range d.links {
		term := l.query().Get("object")
		object, found := f.list.Find(term)
		if shown := f.list.Term(object); found && shown != term && d.figureOf(l) == f {
			f.warnings = append(f.warnings, d.at(l.line, "link %.80q: a term calls a broker by "+
				"the number in the picture; write %s, and check this figure's other terms",
				l.fragment, shown))
		}
	}
}

var (
	// nearTerm matches an address that was probably meant to point into a figure. An ordinary
	// anchor has no equals sign.
	nearTerm = regexp.MustCompile(`(?i)^(?:#[^=:/]*=|[#?]?(?:obj\w*|at|term|key|cues?)[=:])`)
	// brokenTerm matches what is left of such a link if Markdown does not read it as one.
	brokenTerm = regexp.MustCompile(
		`(?i)[\])] ?[(\[] *#? *(?:obj\w*|at|cues?) *[=:][^)\]]*[)\]]?|` +
			`.?[(\[{]#cues?\b[^)\]}]*[)\]}]?`)
)

// warnOfNearTerms warns of a link, or of text in a node, that is almost a term or a cue.
func (d *Document) warnOfNearTerms(n ast.Node) {
	const advice = "%.80q does not point into a figure; write [words](#object=NAME), " +
		"[words](#at=STOP) or [](#cue=STOP), without spaces in the address"
	address := destinationOf(n).Bytes(d.body)
	if n.Kind() == ast.KindLink && !stopFragment.Match(address) {
		// Only a cue is a link without words.
		if nearTerm.Match(address) || !n.HasChildren() {
			d.warn(d.lineAt(n.Pos()), advice, address)
		}
	}
	var words []byte // the parser cuts a line's text at brackets
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		piece, isText := child.(*ast.Text)
		if !isText {
			continue
		}
		words = append(words, piece.Value.Bytes(d.body)...)
		if _, goesOn := child.NextSibling().(*ast.Text); goesOn && !piece.SoftLineBreak() {
			continue
		}
		for _, broken := range brokenTerm.FindAll(words, -1) {
			d.warn(d.lineAt(piece.Value.Index().Start), advice,
				broken[bytes.IndexAny(broken, "([{"):])
		}
		words = nil
	}
}
