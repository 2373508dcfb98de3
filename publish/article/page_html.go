package article

import (
	"bytes"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/text"
)

// A finished page runs none of its author's HTML, but keeps the words in it. What only looks like a
// tag, as in List<String>, stays text.

var (
	htmlComment = regexp.MustCompile(`(?s)<!--.*?(?:-->|\z)`)
	// htmlPiece matches what is not words: a comment, a script, styles, or a tag.
	htmlPiece = regexp.MustCompile(htmlComment.String() +
		`|(?is:<(?:script|style)\b.*?(?:</(?:script|style)>|\z))|<[!?/]?[a-zA-Z][^<>]*>|<\?.*?\?>`)
	lineBreakTag = regexp.MustCompile(`(?i)^<br\s*/?>$`)
	endTag       = regexp.MustCompile(`</([a-zA-Z][\w-]*)>`)
	bareTag      = regexp.MustCompile(`^<([a-zA-Z][\w-]*)>$`)
)

// rawSegments are the source of a node that is raw HTML, and otherwise nil.
func rawSegments(n ast.Node) []text.Segment {
	switch n := n.(type) {
	case *ast.RawHTML:
		return segmentsOf(n.Value)
	case *ast.HTMLBlock:
		return linesOf(n)
	}
	return nil
}

// readTagNames returns those that the text closes, and those that HTML lets stay open.
func (d *Document) readTagNames() map[string]bool {
	names := map[string]bool{"hr": true, "p": true, "li": true, "tr": true, "td": true, "th": true}
	for _, m := range endTag.FindAllSubmatch(d.body, -1) {
		names[strings.ToLower(string(m[1]))] = true
	}
	return names
}

// isNoTag reports whether a name in angle brackets is never closed, and so is the author's word.
func (d *Document) isNoTag(piece []byte) bool {
	m := bareTag.FindSubmatch(piece)
	return m != nil && !d.tagNames()[strings.ToLower(string(m[1]))]
}

// wordsOfHTML returns the markup that shows a node's words, and the lines on which it drops a tag.
func (d *Document) wordsOfHTML(n ast.Node) (string, []int) {
	var markup strings.Builder
	var dropping []int
	segments := rawSegments(n)
	var source []byte
	for _, segment := range segments {
		source = append(source, segment.Bytes(d.body)...)
	}
	words := func(raw []byte) string { return html.EscapeString(html.UnescapeString(string(raw))) }
	copied, linesAbove := 0, 0
	for _, at := range htmlPiece.FindAllIndex(source, -1) {
		markup.WriteString(words(source[copied:at[0]]))
		linesAbove += bytes.Count(source[copied:at[0]], []byte("\n"))
		first := d.lineAt(segments[0].Start) + linesAbove
		linesAbove += bytes.Count(source[at[0]:at[1]], []byte("\n"))
		copied = at[1]
		switch piece := source[at[0]:at[1]]; {
		case bytes.HasPrefix(piece, []byte("<!--")):
		case lineBreakTag.Match(piece):
			markup.WriteString("<br>")
		case d.isNoTag(piece):
			markup.WriteString(words(piece))
		default:
			if isBlock(n) {
				markup.WriteString(" ") // two cells or items are not one word
			}
			for i := range bytes.Count(bytes.TrimSpace(piece), []byte("\n")) + 1 {
				dropping = append(dropping, first+i)
			}
		}
	}
	return markup.String() + words(source[copied:]), dropping
}

// unclosedComment returns the line of a comment that a node opens and never closes, or else 0.
func (d *Document) unclosedComment(n ast.Node) (line int) {
	for _, segment := range rawSegments(n) {
		source := segment.Bytes(d.body)
		opens := bytes.LastIndex(source, []byte("<!--"))
		closes := bytes.LastIndex(source, []byte("-->"))
		if closes > opens {
			line = 0
		} else if opens >= 0 && line == 0 {
			line = d.lineAt(segment.Start)
		}
	}
	return line
}

// replaceRawHTML puts the words of each such node into the document's tree.
func (d *Document) replaceRawHTML() {
	var nodes []ast.Node
	d.eachNode(func(n ast.Node) {
		if rawSegments(n) != nil {
			nodes = append(nodes, n)
		}
	})
	for _, n := range nodes {
		markup, _ := d.wordsOfHTML(n)
		markup = strings.TrimSpace(markup)
		if markup != "" && isBlock(n) {
			markup = "<p>" + markup + "</p>\n"
		}
		n.Parent().ReplaceChild(n, rawHTML(markup))
	}
}
