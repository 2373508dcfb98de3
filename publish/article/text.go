package article

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	extended "github.com/yuin/goldmark/v2/extension/ast"

	"highwater/publish/inventory"
	"highwater/text/markup"
)

// BlockKind says which fields of a Block are set.
type BlockKind int

// The kinds of blocks.
const (
	Paragraph     BlockKind = iota // Spans
	RowOfLinks                     // Spans
	Heading                        // Spans, Level, ID and Folded
	Quote                          // Blocks
	ListItem                       // Text, its bullet or number, and Blocks
	Verbatim                       // Text: code, HTML, or a question with mistakes
	Table                          // Rows, of which the first is the header
	Rule                           // a line across the page
	FigureBlock                    // Figure
	QuestionBlock                  // Question and ID
	Ending                         // ID: the place of the reader's designs
)

// Block is a paragraph, a heading, a list or another such part of a document, for the window, which
// sets the text itself. For example, a quote is a Block whose Blocks are its paragraphs.
//
// Its Kind says which of the other fields are set. It is not the fenced block that declares a
// figure, which is a Figure.
type Block struct {
	Kind   BlockKind
	Spans  []Span
	Text   string
	Blocks []Block
	Rows   [][]Cell

	Level   int
	ID      string
	Aliases []string // a heading's other anchors
	Claim   string   // and its attribute "claim"
	Folded  bool     // the heading hides the text under it

	Cue      *Cue // of a paragraph that has one
	Figure   int  // an index of Document.Figures
	Question *Question
}

// Cell is the text of one cell of a table.
type Cell = []Span

// AllSpans returns the block's own, or those of a table's cells.
func (b *Block) AllSpans() []Span {
	return slices.Concat(append(slices.Concat(b.Rows...), b.Spans)...)
}

// Span is a stretch of plain text in one style. A newline in it ends the line.
type Span struct {
	Text                   string
	Code, Emphasis, Struck bool
	Link                   *Link // shared by the spans of one link

	isImage bool // its text stands for one
}

// Link leads to an address, or points into a figure: at an object, a stop, or both.
type Link struct {
	Address    string
	Term, Stop string
	// Object is that of Term. Live.Tie completes it.
	Object inventory.Object
	// Figure is the index of the one that is named or stands nearest, or -1.
	Figure int
}

// PlainText joins the texts of spans.
func PlainText(spans []Span) string {
	var text strings.Builder
	for _, span := range spans {
		text.WriteString(span.Text)
	}
	return text.String()
}

// Blocks returns the text. What has no kind of its own, such as HTML or an image, is plain text,
// and comments are left out. It must be called before HTML.
func (d *Document) Blocks() []Block {
	r := blockReader{Document: d, fences: map[ast.Node]*Figure{}, pointers: map[ast.Node]stopLink{}}
	for _, f := range d.blocks() {
		r.fences[f.node] = f
	}
	for _, l := range d.links {
		r.pointers[l.node] = l
	}
	blocks := r.children(d.root)
	if d.title == "" || len(blocks) > 0 && blocks[0].Level == 1 &&
		PlainText(blocks[0].Spans) == d.title {
		return blocks
	}
	return slices.Insert(blocks, 0, Block{Kind: Heading, Level: 1, Spans: []Span{{Text: d.title}}})
}

type blockReader struct {
	*Document
	fences   map[ast.Node]*Figure
	pointers map[ast.Node]stopLink
}

func (r blockReader) children(parent ast.Node) (blocks []Block) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		blocks = append(blocks, r.blocksOf(n)...)
	}
	return blocks
}

func (r blockReader) blocksOf(node ast.Node) []Block {
	var b Block
	switch n := node.(type) {
	case *ast.Paragraph:
		b.Spans = r.spans(n, Span{})
		if b.Spans == nil { // it held only link definitions
			return nil
		}
		b.Cue = r.cueIn(n)
		if n.Parent() == r.root && r.isRowOfLinks(n) {
			b.Kind = RowOfLinks
		}
	case *ast.Heading:
		b = Block{Kind: Heading, Spans: r.spans(n, Span{}), Level: n.Level,
			ID: attribute(n, "id"), Aliases: aliasesOf(n), Folded: isFolded(n),
			Claim: attribute(n, "claim")}
	case *ast.Blockquote:
		b = Block{Kind: Quote, Blocks: r.children(n)}
	case *ast.List:
		return r.items(n, n.IsOrdered(), n.Start)
	case *ownNode: // before HTML is called, only the footnotes
		return append([]Block{{Kind: Rule}}, r.items(n, true, 1)...)
	case *ast.ThematicBreak:
		b.Kind = Rule
	case *extended.Table:
		b = r.table(n)
	case *ast.CodeBlock, *ast.HTMLBlock:
		return r.verbatim(n)
	default:
		return r.children(n)
	}
	return []Block{b}
}

func (r blockReader) items(list ast.Node, numbered bool, number int) (items []Block) {
	for n := list.FirstChild(); n != nil; n = n.NextSibling() {
		item := Block{Kind: ListItem, Text: "•", Blocks: r.children(n)}
		if numbered {
			item.Text = strconv.Itoa(number+len(items)) + "."
		}
		items = append(items, item)
	}
	return items
}

func (r blockReader) table(table ast.Node) Block {
	b, rows := Block{Kind: Table}, []ast.Node{table.FirstChild()}
	if body := table.FirstChild().NextSibling(); body != nil {
		rows = slices.AppendSeq(rows, body.Children())
	}
	for _, row := range rows {
		var cells []Cell
		for cell := row.FirstChild(); cell != nil; cell = cell.NextSibling() {
			cells = append(cells, r.spans(cell, Span{}))
		}
		b.Rows = append(b.Rows, cells)
	}
	return b
}

func (r blockReader) verbatim(n ast.Node) []Block {
	switch f := r.fences[n]; {
	case f == nil:
	case f.isDeclaration():
		return nil
	case !f.isQuestion():
		return append(f.promptBlocks(),
			Block{Kind: FigureBlock, Figure: slices.Index(r.Figures, f), ID: f.value("id")})
	case len(f.problems) == 0:
		return []Block{{Kind: QuestionBlock, Question: f.question, ID: f.question.ID}}
	}
	if r.isEnding(n) {
		return []Block{{Kind: Ending, ID: EndingID}}
	}
	text := r.sourceOf(n)
	if html, isHTML := n.(*ast.HTMLBlock); isHTML && html.HTMLBlockKind == ast.HTMLBlockKind2 {
		_, text, _ = strings.Cut(text, "-->")
	}
	text = strings.NewReplacer("\r", "", "\t", "    ").Replace(strings.TrimRight(text, " \r\n"))
	if text == "" {
		return nil
	}
	return []Block{{Kind: Verbatim, Text: text}}
}

func (f *Figure) promptBlocks() []Block {
	if f.value("prompt") == "" {
		return nil
	}
	var spans []Span
	for _, piece := range markup.Pieces(f.value("prompt")) {
		spans = append(spans, Span{Text: piece.Text, Code: piece.Code, Emphasis: piece.Emphasis})
	}
	return []Block{{Kind: Paragraph, Spans: spans}}
}

// spans reads the children of a node, which inherit a style.
func (r blockReader) spans(parent ast.Node, style Span) (spans []Span) {
	for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
		span := style
		switch n := node.(type) {
		case *ast.Text:
			span.Text = r.words(n)
		case *ast.CodeSpan:
			span.Text, span.Code = n.Value.Value(r.body), true
		case *ast.Emphasis, *ast.Strong:
			span.Emphasis = true
		case *extended.Strikethrough:
			span.Struck = true
		case *ast.Link:
			span.Link = r.link(n)
		case *ast.AutoLink:
			span.Text = n.Label.Value(r.body)
			span.Link = &Link{Address: n.Destination.Value(r.body), Figure: -1}
		case *ast.Image:
			span.Text = fmt.Sprintf("[%s: %s]", PlainText(r.spans(n, style)),
				n.Destination.Value(r.body))
			span.isImage = true
		case *extended.FootnoteReference:
			span.Text = fmt.Sprintf("[%d]", n.Index)
		case *ast.RawHTML:
			if html := n.Value.Str(r.body); !strings.HasPrefix(html, "<!--") {
				span.Text = strings.Join(strings.Fields(html), " ")
			}
		}
		if span.Text != "" {
			spans = append(spans, span)
		} else {
			spans = append(spans, r.spans(node, span)...)
		}
	}
	return spans
}

func (r blockReader) words(n *ast.Text) string {
	value := n.Value.Value(r.body)
	switch {
	case n.HardLineBreak():
		return value + "\n"
	case n.SoftLineBreak():
		return value + " "
	}
	return value
}

func (r blockReader) link(n *ast.Link) *Link {
	if r.isCue(n) {
		return nil
	}
	l, points := r.pointers[n]
	if !points {
		return &Link{Address: n.Destination.Value(r.body), Figure: -1}
	}
	term, f := l.query().Get("object"), r.figureOf(l)
	stop := l.query().Get("at")
	if f != nil { // it may not have been checked yet
		stop, _ = f.story.Stop(stop)
	}
	return &Link{Term: term, Object: f.object(term), Stop: stop, Figure: slices.Index(r.Figures, f)}
}
