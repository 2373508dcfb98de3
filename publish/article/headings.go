package article

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// headings reads the attributes at the end of a heading, and gives it an id. Unlike goldmark, it
// accepts the colon of MkDocs and Jekyll, as in {: #id }, and every kind of space.
type headings struct{ parser.BlockParser }

// bracesAttribute holds the text.Segment from a heading's last word to its closing brace, if the
// braces have one of knownAttributes. Others may be meant as text, such as {acks=all}.
const bracesAttribute = "braces"

var knownAttributes = []string{"id", "class", "was", "claim"}

const (
	anySpace    = `[\s\pZ\p{Cf}]`
	quotedValue = `"(?:[^"\\]|\\.)*"`
)

var (
	// headingBraces finds the words, and the list between the braces.
	headingBraces = regexp.MustCompile(`^(|.*?[^\\])(?:[ \t]+#+)?` + anySpace +
		`*\{` + anySpace + `*:?((?:[^{}"]|` + quotedValue + `)*)\}[\t\pZ\p{Cf}]*$`)
	listItem = regexp.MustCompile(`(?:` + quotedValue + `|[^\s\pZ\p{Cf}])+`)
)

// Close is called when the heading has its lines, and before their words are parsed.
func (p headings) Close(n ast.Node, r text.Reader, c parser.Context) {
	p.BlockParser.Close(n, r, c)
	var words []byte
	if last := n.Lines().Len() - 1; last >= 0 {
		line := takeAttributes(n, n.Lines().At(last), r.Source())
		n.Lines().Set(last, line)
		words = line.Value(r.Source())
	}
	if id := attribute(n, "id"); id != "" {
		c.IDs().Put([]byte(id))
	} else {
		n.SetAttributeString("id", c.IDs().Generate(words, ast.KindHeading))
	}
}

// takeAttributes gives a heading the attributes at the end of its line, and returns the rest.
func takeAttributes(heading ast.Node, line text.Segment, source []byte) text.Segment {
	line = line.TrimRightSpace(source)
	m := headingBraces.FindSubmatch(source[line.Start:line.Stop])
	if m == nil {
		return line
	}
	list := bytes.Join(listItem.FindAll(m[2], -1), []byte(" "))
	attributes, ok := parser.ParseAttributes(
		text.NewReader(slices.Concat([]byte("{"), list, []byte("}"))))
	if !ok {
		return line
	}
	for _, a := range attributes {
		heading.SetAttribute(a.Name, a.Value)
	}
	words := line.WithStop(line.Start + len(m[1]))
	has := func(name string) bool { return attribute(heading, name) != "" }
	if slices.ContainsFunc(knownAttributes, has) {
		heading.SetAttributeString(bracesAttribute, text.NewSegment(words.Stop, line.Stop))
	}
	return words
}

func bracesOf(heading ast.Node) (braces text.Segment, found bool) {
	value, _ := heading.AttributeString(bracesAttribute)
	braces, found = value.(text.Segment)
	return braces, found
}
