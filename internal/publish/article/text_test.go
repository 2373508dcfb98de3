package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func blocksOfText(t *testing.T, text string) []Block {
	d, err := Parse("post.md", []byte(text))
	require.NoError(t, err)
	return d.Blocks()
}

func TestSpansAreTheTextAsItIsRead(t *testing.T) {
	for source, want := range map[string]string{
		"a\nb":                     "a b",
		"a  \nb":                   "a\nb",
		`\*a\* &amp; &#1103;`:      "*a* & я",
		"`\\* &amp;`":              `\* &amp;`,
		"a <!-- note --><br> b":    "a <br> b",
		"![a *cat*](cat.png)":      "[a cat: cat.png]",
		"<https://example.org/>":   "https://example.org/",
		"[a][x]\n\n[x]: /far/away": "a",
	} {
		blocks := blocksOfText(t, source)
		require.Len(t, blocks, 1, source)
		assert.Equal(t, want, PlainText(blocks[0].Spans), source)
	}
}

func TestALinkIsSharedByItsSpansAndKnowsItsFigure(t *testing.T) {
	const figure = "```highwater\nlesson: reorder\n```\n\n"
	blocks := blocksOfText(t, figure+"# Next {#next .folded}\n\n"+
		"[the *first* `try`](#object=request&at=sent).\n\n"+figure+"[a](a/) [b](b/)\n\n3. c\n4. d")
	var kinds []BlockKind
	for _, b := range blocks {
		kinds = append(kinds, b.Kind)
	}
	require.Equal(t, []BlockKind{FigureBlock, Heading, Paragraph, FigureBlock, RowOfLinks, ListItem,
		ListItem}, kinds)
	assert.Equal(t, Block{Kind: Heading, Spans: []Span{{Text: "Next"}}, Level: 1, ID: "next",
		Folded: true}, blocks[1])
	link := &Link{Object: "request", Stop: "sent", Figure: 1}
	assert.Equal(t, []Span{{Text: "the ", Link: link}, {Text: "first", Emphasis: true, Link: link},
		{Text: " ", Link: link}, {Text: "try", Code: true, Link: link}, {Text: "."}},
		blocks[2].Spans)
	assert.Same(t, blocks[2].Spans[0].Link, blocks[2].Spans[3].Link)
	assert.Equal(t, 1, blocks[3].Figure)
	assert.Equal(t, "4.", blocks[6].Text)
}
