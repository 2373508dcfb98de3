package article

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
)

// markdown is CommonMark with tables and footnotes, and the parsers of this package. The priorities
// are those of parser.NewCommonMark.
var markdown = parser.New(parser.WithDefaultParsers(false), parser.WithIDGenerator(headingIDs{}),
	parser.WithBlockParsers([]util.PrioritizedValue[parser.BlockParser]{
		{Value: headings{parser.NewSetextHeadingParser()}, Priority: 100},
		{Value: parser.NewThematicBreakParser(), Priority: 200},
		{Value: parser.NewListParser(), Priority: 300},
		{Value: parser.NewListItemParser(), Priority: 400},
		{Value: parser.NewCodeBlockParser(), Priority: 500},
		{Value: headings{parser.NewATXHeadingParser()}, Priority: 600},
		{Value: parser.NewFencedCodeBlockParser(), Priority: 700},
		{Value: parser.NewBlockquoteParser(), Priority: 800},
		{Value: htmlBlocks{parser.NewHTMLBlockParser()}, Priority: 900},
		{Value: admonitions{}, Priority: 950},
		{Value: parser.NewParagraphParser(), Priority: 1000}}...),
	parser.WithInlineParsers([]util.PrioritizedValue[parser.InlineParser]{
		{Value: parser.NewCodeSpanParser(), Priority: 100},
		{Value: linksWithTails{parser.NewLinkParser().(linkParser)}, Priority: 200},
		{Value: parser.NewAutoLinkParser(), Priority: 300},
		{Value: parser.NewRawHTMLParser(), Priority: 400},
		{Value: parser.NewEmphasisParser(), Priority: 500}}...),
	parser.WithParagraphTransformers(
		util.Prioritized(parser.LinkReferenceParagraphTransformer, 100)),
	parser.WithExtensions(extension.NewStrikethroughParser(), extension.NewFootnoteParser(),
		extension.NewTableParser()))

var pageRenderer = html.New(html.WithNodeRenderer(kindMarkup, html.NodeRendererFunc(writeMarkup)),
	html.WithExtensions(extension.NewStrikethroughHTMLRenderer(),
		extension.NewFootnoteHTMLRenderer(), extension.NewTableHTMLRenderer(
			extension.WithTableCellAlignMethod(extension.TableCellAlignNone))))

// admonitions reads an admonition or a tab of MkDocs as a quote. CommonMark would take its body for
// indented code.
type admonitions struct{}

const admonitionIndent = 4

var admonitionHead = regexp.MustCompile(`^ {0,3}(?:(?:!!!|\?\?\?\+?) ?[\w"]|===[!+]* +")`)

// Trigger returns the characters that can begin the block.
func (admonitions) Trigger() []byte { return []byte("!?=") }

// Open reads the block's first line.
func (admonitions) Open(_ ast.Node, r text.Reader, _ parser.Context) (ast.Node, parser.State) {
	if line, _ := r.PeekLine(); !admonitionHead.Match(line) {
		return nil, parser.NoChildren
	}
	r.AdvanceToEOL()
	return ast.NewBlockquote(), parser.HasChildren
}

// Continue accepts blank and indented lines.
func (admonitions) Continue(_ ast.Node, r text.Reader, _ parser.Context) parser.State {
	line, _ := r.PeekLine()
	position, padding := util.IndentPosition(line, r.LineOffset(), admonitionIndent)
	switch {
	case util.IsBlank(line):
		r.AdvanceToEOL()
	case position < 0:
		return parser.Close
	default:
		r.AdvanceAndSetPadding(position, padding)
	}
	return parser.Continue | parser.HasChildren
}

// Close does nothing.
func (admonitions) Close(ast.Node, text.Reader, parser.Context) {}

// CanInterruptParagraph is true, as in MkDocs.
func (admonitions) CanInterruptParagraph() bool { return true }

// CanAcceptIndentedLine is false: such a line is code.
func (admonitions) CanAcceptIndentedLine() bool { return false }

// htmlBlocks ends a block of HTML, such as <details><summary>, at a highwater fence. In CommonMark
// only a blank line does.
type htmlBlocks struct{ parser.BlockParser }

// htmlLinesMax bounds the search for verbatimHTML. A fence after more lines gets a warning.
const htmlLinesMax = 20

var (
	figureFence = regexp.MustCompile("(?i)^ {0,3}(?:```+|~~~+)[ \t]*highwater\\s*$")
	// verbatimHTML may be what quotes a fence after it.
	verbatimHTML = regexp.MustCompile(`(?i)<(?:!--|(?:pre|code|script|style|textarea)\b)`)
)

// Continue closes the block before a figure.
func (p htmlBlocks) Continue(n ast.Node, r text.Reader, c parser.Context) parser.State {
	line, _ := r.PeekLine()
	if holdsMarkup(n) && figureFence.Match(line) && len(linesOf(n)) <= htmlLinesMax &&
		!verbatimHTML.Match(n.(*ast.HTMLBlock).Value.Bytes(r.Source())) {
		return parser.Close
	}
	return p.BlockParser.Continue(n, r, c)
}

// holdsMarkup is false for an HTML block that is a comment, a script or preformatted text.
func holdsMarkup(n ast.Node) bool { return n.(*ast.HTMLBlock).HTMLBlockKind >= ast.HTMLBlockKind6 }

type linkParser interface {
	parser.InlineParser
	parser.CloseBlocker
}

// linksWithTails notes where the part of a link after its words lies, such as "](#at=x)".
type linksWithTails struct{ linkParser }

// tailAttribute holds a place. No author can write a name with a space, and HTML has none.
const tailAttribute = "link tail"

// Parse returns a link when it has read the link's end.
func (p linksWithTails) Parse(parent ast.Node, r text.Reader, c parser.Context) ast.Node {
	_, before := r.Position()
	n := p.linkParser.Parse(parent, r, c)
	if n != nil && (n.Kind() == ast.KindLink || n.Kind() == ast.KindImage) {
		_, after := r.Position()
		start := before.Start
		// A link with plain words is read in one call, and has a text even without words.
		if words, isText := n.FirstChild().(*ast.Text); isText {
			start = max(start, words.Value.Index().Stop)
			if words.Value.IsEmpty() && n.ChildCount() == 1 {
				n.RemoveChild(words)
			}
		}
		// The reader skips a line ending, and the marks of the quotes after it.
		end := start + bytes.LastIndexAny(r.Source()[start:after.Start], ")]") + 1
		setPlace(n, tailAttribute, start, end)
	}
	return n
}
