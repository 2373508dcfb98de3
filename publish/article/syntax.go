package article

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// markdown is CommonMark with tables and footnotes, and the parsers of this package.
var markdown = goldmark.New(goldmark.WithParser(newParser()),
	goldmark.WithExtensions(extension.Strikethrough, extension.Footnote,
		extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignNone))))

func newParser() parser.Parser {
	const beforeParagraphs = 950
	blocks := append(parser.DefaultBlockParsers(),
		util.Prioritized(admonitions{}, beforeParagraphs))
	for i, p := range blocks {
		if p.Value == parser.NewHTMLBlockParser() {
			blocks[i].Value = htmlBlocks{parser.NewHTMLBlockParser()}
		}
		if block := p.Value.(parser.BlockParser); readsHeadings(block) {
			blocks[i].Value = headings{block}
		}
	}
	inlines := parser.DefaultInlineParsers()
	for i, p := range inlines {
		if p.Value == parser.NewLinkParser() {
			inlines[i].Value = linksWithTails{p.Value.(linkParser)}
		}
	}
	return parser.NewParser(parser.WithBlockParsers(blocks...),
		parser.WithInlineParsers(inlines...),
		parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...))
}

func readsHeadings(p parser.BlockParser) bool {
	return bytes.Equal(p.Trigger(), parser.NewATXHeadingParser().Trigger()) ||
		bytes.Equal(p.Trigger(), parser.NewSetextHeadingParser().Trigger())
}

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
	if holdsMarkup(n) && figureFence.Match(line) && n.Lines().Len() <= htmlLinesMax &&
		!verbatimHTML.Match(n.Lines().Value(r.Source())) {
		return parser.Close
	}
	return p.BlockParser.Continue(n, r, c)
}

// holdsMarkup is false for an HTML block that is a comment, a script or preformatted text.
func holdsMarkup(n ast.Node) bool { return n.(*ast.HTMLBlock).HTMLBlockType >= ast.HTMLBlockType6 }

type linkParser interface {
	parser.InlineParser
	parser.CloseBlocker
}

// linksWithTails notes where the part of a link after its words lies, such as "](#at=x)".
type linksWithTails struct{ linkParser }

// tailAttribute holds a text.Segment. The renderer leaves out attributes that HTML does not have.
const tailAttribute = "tail"

// Parse returns a link when it has read the link's end.
func (p linksWithTails) Parse(parent ast.Node, r text.Reader, c parser.Context) ast.Node {
	_, before := r.Position()
	n := p.linkParser.Parse(parent, r, c)
	if n != nil && (n.Kind() == ast.KindLink || n.Kind() == ast.KindImage) {
		_, after := r.Position()
		// The reader skips a line ending, and the marks of the quotes after it.
		end := before.Start + bytes.LastIndexAny(r.Source()[before.Start:after.Start], ")]") + 1
		n.SetAttributeString(tailAttribute, text.NewSegment(before.Start, end))
	}
	return n
}
