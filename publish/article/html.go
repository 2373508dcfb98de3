package article

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/text"
)

// HTML renders the document without the tags of its raw HTML. The result of figure replaces each
// figure's block; a block with mistakes stays a code block. Call it once.
func (d *Document) HTML(figure func(*Figure) (string, error)) (string, error) {
	for _, f := range d.blocks() {
		isUndrawn := f.number > 0 && f.Stills == nil // Play has numbered it
		if f.texts == nil || len(f.problems) > 0 || isUndrawn {
			continue
		}
		var markup string
		var err error
		if f.isQuestion() {
			markup = f.questionMarkup()
		} else if !f.isDeclaration() {
			markup, err = figure(f)
		}
		if err != nil {
			return "", err
		}
		element := rawHTML(markup + "\n")
		f.node.Parent().ReplaceChild(f.node, element)
		f.node = element
	}
	if d.IsPage {
		d.replaceRawHTML()
	}
	passages := d.passages()
	d.replaceTerms()
	if err := d.replaceCues(); err != nil {
		return "", err
	}
	d.markRowsOfLinks()
	d.markAliases()
	d.foldSections()
	for _, p := range passages {
		p.wrap()
	}
	d.foldListings()
	d.spellOutAltTexts()
	var out bytes.Buffer
	err := pageRenderer.Render(&out, d.body, d.root)
	return out.String(), err
}

// spellOutAltTexts turns the code in an image's words into text, or the renderer would drop it.
func (d *Document) spellOutAltTexts() {
	var spans []*ast.CodeSpan
	d.eachNode(func(n ast.Node) {
		for above := n; above != nil && n.Kind() == ast.KindCodeSpan; above = above.Parent() {
			if above.Kind() == ast.KindImage {
				spans = append(spans, n.(*ast.CodeSpan))
				return
			}
		}
	})
	for _, n := range spans {
		words := text.NewSingleLineValueFromString(n.Value.Value(d.body), text.IdentityDecoder)
		n.Parent().ReplaceChild(n, ast.NewText(words))
	}
}

// markRowsOfLinks gives the class "links" to each paragraph that has nothing else.
func (d *Document) markRowsOfLinks() {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if d.isRowOfLinks(n) {
			setAttribute(n, "class", "links")
		}
	}
}

func (d *Document) isRowOfLinks(n ast.Node) bool {
	isRow := n.Kind() == ast.KindParagraph
	for part := n.FirstChild(); part != nil && isRow; part = part.NextSibling() {
		words, isText := part.(*ast.Text)
		isRow = part.Kind() == ast.KindLink && !d.isCue(part) ||
			isText && len(bytes.TrimSpace(words.Value.Bytes(d.body))) == 0
	}
	return isRow
}

// Address is where a link or an image of the author leads.
type Address struct {
	Address string
	Place   string // the file and the line that name it
	IsImage bool
}

// Addresses returns all those that are written in Markdown.
func (d *Document) Addresses() (list []Address) {
	d.eachNode(func(n ast.Node) {
		if address := destinationOf(n); !address.IsEmpty() {
			o := d.originOf(d.lineAt(n.Pos()))
			list = append(list, Address{Address: address.Value(d.body),
				Place: fmt.Sprintf("%s:%d", o.file, o.line), IsImage: n.Kind() == ast.KindImage})
		}
	})
	return list
}

// headingIDs makes ids as goldmark does, but keeps the letters of every alphabet.
type headingIDs struct{}

// Generate returns the id of a heading, which the parser numbers if it is in use.
func (headingIDs) Generate(heading []byte, _ ast.NodeKind) []byte {
	return []byte(cmp.Or(strings.Map(func(r rune) rune {
		switch {
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		case r == ' ' || r == '\t' || r == '-' || r == '_':
			return '-'
		}
		return -1
	}, string(bytes.TrimSpace(heading))), "heading"))
}
