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
	link := &Link{Term: "request", Stop: "sent", Figure: 1}
	link.Object.Name = link.Term
	assert.Equal(t, []Span{{Text: "the ", Link: link}, {Text: "first", Emphasis: true, Link: link},
		{Text: " ", Link: link}, {Text: "try", Code: true, Link: link}, {Text: "."}},
		blocks[2].Spans)
	assert.Same(t, blocks[2].Spans[0].Link, blocks[2].Spans[3].Link)
	assert.Equal(t, 1, blocks[3].Figure)
	assert.Equal(t, "4.", blocks[6].Text)
}

func TestTheFrontMattersTitleHeadsTheText(t *testing.T) {
	for _, start := range []string{
		"---\ntitle: It's lost # a draft\n---\n",
		"---\r\ntitle: 'It''s lost'\r\nlang: en\r\n---\r\n",
		"---\nseo:\n  title: No\ntitle: >-\n  It's\n  lost\n---\n",
		"+++\ntitle = \"It's lost\"\n+++\n",
		"---\ntitle: It's lost\n---\n# It's lost\n",
	} {
		d, err := Parse("post.md", []byte(start+"\nText.\n"))
		require.NoError(t, err)
		require.Len(t, d.Blocks(), 2, start)
		assert.Equal(t, "It's lost", PlainText(d.Blocks()[0].Spans), start)
	}
}

func TestAHeadingKeepsItsFormerAnchor(t *testing.T) {
	d, err := Parse("post.md", []byte(`## Now {#new was="прежний"}`))
	require.NoError(t, err)
	assert.Equal(t, []string{"прежний"}, d.Blocks()[0].Aliases)
	html, err := d.HTML(nil)
	require.NoError(t, err)
	assert.Equal(t, `<h2 id="new"><span id="прежний"></span>Now</h2>`+"\n", html)
}

func TestAHeadingAdoptsTheFreeAnchorsOfItsTranslation(t *testing.T) {
	parse := func(text string) *Document {
		d, err := Parse("post.md", []byte(text))
		require.NoError(t, err)
		return d
	}
	d := parse("# One {was=\"first\"}\n\n## Two\n")
	assert.ErrorContains(t, d.AdoptAnchors(parse("# Раз\n")), "has 2 headings")
	require.NoError(t, d.AdoptAnchors(parse("# Раз {was=\"один\"}\n\n## Два {#one}\n")))
	assert.Equal(t, []string{"first", "один", "раз"}, d.Blocks()[0].Aliases)
	assert.Empty(t, d.Blocks()[1].Aliases)
	html, err := d.HTML(nil)
	require.NoError(t, err)
	assert.Contains(t, html, `<h1 id="one"><span id="раз">`)
}
