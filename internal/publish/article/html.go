package article

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
)

// HTML renders the document without its raw HTML. The result of figure replaces each figure's
// block; a block with mistakes stays a code block. Call it once.
func (d *Document) HTML(figure func(*Figure) (string, error)) (string, error) {
	for _, f := range d.blocks() {
		isUndrawn := f.number > 0 && f.stills == nil // Play has numbered it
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
		f.node.Parent().ReplaceChild(f.node.Parent(), f.node, element)
		f.node = element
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
	var out bytes.Buffer
	err := markdown.Renderer().Render(&out, d.body, d.root)
	return out.String(), err
}

// rawHTML is a node that is written as it is.
func rawHTML(html string) ast.Node {
	n := ast.NewString([]byte(html))
	n.SetCode(true)
	return n
}

// markRowsOfLinks gives the class "links" to each paragraph that has nothing else.
func (d *Document) markRowsOfLinks() {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if d.isRowOfLinks(n) {
			n.SetAttributeString("class", []byte("links"))
		}
	}
}

func (d *Document) isRowOfLinks(n ast.Node) bool {
	isRow := n.Kind() == ast.KindParagraph
	for part := n.FirstChild(); part != nil && isRow; part = part.NextSibling() {
		words, isText := part.(*ast.Text)
		isRow = part.Kind() == ast.KindLink && !d.isCue(part) ||
			isText && len(bytes.TrimSpace(words.Value(d.body))) == 0
	}
	return isRow
}

func attribute(n ast.Node, name string) string {
	value, _ := n.AttributeString(name)
	text, _ := value.([]byte)
	return string(text)
}

// Images returns the addresses of the document's own images.
func (d *Document) Images() (addresses []string) {
	_ = ast.Walk(d.root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if image, ok := n.(*ast.Image); ok && entering {
			addresses = append(addresses, string(image.Destination))
		}
		return ast.WalkContinue, nil
	})
	return addresses
}

// headingIDs makes ids as goldmark does, but keeps the letters of every alphabet. It counts the
// uses of each id.
type headingIDs map[string]int

// Generate returns an unused id for a heading.
func (used headingIDs) Generate(heading []byte, _ ast.NodeKind) []byte {
	base := cmp.Or(strings.Map(func(r rune) rune {
		switch {
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		case r == ' ' || r == '\t' || r == '-' || r == '_':
			return '-'
		}
		return -1
	}, string(bytes.TrimSpace(heading))), "heading")
	id := base
	for ; used[id] > 0; used[base]++ {
		id = fmt.Sprint(base, "-", used[base])
	}
	used[id] = 1
	return []byte(id)
}

// Put reserves an id.
func (used headingIDs) Put(id []byte) { used[string(id)]++ }
