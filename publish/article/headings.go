package article

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// headings reads the attributes at the end of a heading, and gives it an id. Unlike goldmark, it
// accepts the colon of MkDocs and Jekyll, as in {: #id }, and every kind of space.
type headings struct{ parser.BlockParser }

// bracesAttribute holds the place from a heading's last word to its closing brace, if the
// braces have one of knownAttributes. Others may be meant as text, such as {acks=all}.
const bracesAttribute = "heading braces"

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
	// attributeItem is #id, .class or name=value.
	attributeItem = regexp.MustCompile(
		`^(?:([#.])|([\w:.-]+)=)([\pL\d_:.-]+|` + quotedValue + `),?$`)
)

// Close is called when the heading has its lines, and before their words are parsed.
func (p headings) Close(n ast.Node, r text.Reader, c parser.Context) {
	p.BlockParser.Close(n, r, c)
	var words []byte
	if lines := linesOf(n); len(lines) > 0 {
		last := &lines[len(lines)-1]
		*last = takeAttributes(n, *last, r.Source())
		words = last.Bytes(r.Source())
	}
	if id := attribute(n, "id"); id != "" {
		c.IDs().Put([]byte(id))
	} else {
		setAttribute(n, "id", string(c.IDs().Generate(words, ast.KindHeading)))
	}
}

// takeAttributes gives a heading the attributes at the end of its line, and returns the rest.
func takeAttributes(heading ast.Node, line text.Segment, source []byte) text.Segment {
	line = line.TrimRightSpace(source)
	m := headingBraces.FindSubmatch(source[line.Start:line.Stop])
	if m == nil {
		return line
	}
	var items [][]string
	for _, item := range listItem.FindAllString(string(m[2]), -1) {
		items = append(items, attributeItem.FindStringSubmatch(item))
	}
	if slices.ContainsFunc(items, func(item []string) bool { return item == nil }) {
		return line // the braces are text, as in "Reading {topic}"
	}
	for _, item := range items {
		name, value := map[string]string{"#": "id", ".": "class"}[item[1]]+item[2], item[3]
		if unquoted, err := strconv.Unquote(value); err == nil {
			value = unquoted
		} else {
			value = strings.Trim(value, `"`)
		}
		if name == "class" {
			value = strings.TrimSpace(attribute(heading, name) + " " + value)
		}
		setAttribute(heading, name, value)
	}
	words := line.WithStop(line.Start + len(m[1]))
	has := func(name string) bool { return attribute(heading, name) != "" }
	if slices.ContainsFunc(knownAttributes, has) {
		setPlace(heading, bracesAttribute, words.Stop, line.Stop)
	}
	return words
}
