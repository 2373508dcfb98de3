package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
)

const (
	styleSheet = `<link rel="stylesheet" href="/figure.css">`

	twoCopies = "```highwater\nid: copies\n\nlesson id=copies screen=replicas\nen: Copies\n\n" +
		"cluster brokers=2\ntopic orders replicas=2\nproducer shop\n" +
		"say at=empty\nen: Empty.\n\nproduce shop orders key=alice value=paid\nwait 1s\n" +
		"say at=written subject=(key:alice)\nen: Written.\n```\n"
	oneBroker = "```highwater\nlesson id=alone screen=replicas\nen: Alone\n\n" +
		"cluster brokers=1\ntopic orders\nsay at=only\nen: Only.\n```\n"
)

func checked(t *testing.T, text, images string) (*Document, error) {
	d, err := Parse("post.md", []byte(text))
	require.NoError(t, err)
	builtin := app.Source{Name: "any.lesson",
		Text: "lesson id=any screen=stage\nen: T\n\ncluster\nsay at=a\nen: A\n"}
	return d, d.Check(Options{Lessons: []app.Source{builtin}, Texts: assets.Texts, Images: images})
}

func TestATermNamesAnObjectOfItsFigure(t *testing.T) {
	for prose, want := range map[string]string{
		"[a](#object=key:alice) [b](#object=follower&at=written)\n\n" + twoCopies: "",
		twoCopies + "[it](#object=b2)\n\n## Next\n\n" + oneBroker:                 "",
		twoCopies + "\n[it](#object=b2&figure=copies)\n\n" + oneBroker:            "",

		"\n[x](#object=key:bob)\n\n" + twoCopies: `post.md:2: link "#object=key:bob": the ` +
			`figure on line 4 has no object "key:bob"; ` +
			"it has b1, b2, broker, follower, hw, key:alice, leader, log",
		"[x](#object=b1&at=never)\n\n" + twoCopies:        `no stop "never"; it has empty, written`,
		"[x](#object=b1&figure=other)\n\n" + twoCopies:    `no figure has the id "other"`,
		"[x](#object=b1&colour=red)\n\n" + twoCopies:      "a Markdown link to #object=NAME",
		`<a href="#object=b1">x</a>` + "\n\n" + twoCopies: "a Markdown link to #object=NAME",
		"[x](#object=b1)\n":                               "the article has no figure",
		twoCopies + "\n[it](#object=b2)\n\n" + oneBroker:  `has no object "b2"`,
	} {
		_, err := checked(t, prose, "")
		if want == "" {
			assert.NoError(t, err, prose)
		} else {
			assert.ErrorContains(t, err, want, prose)
		}
	}
}

func TestATermIsNoLink(t *testing.T) {
	const prose = "See [*her* order](#object=key:alice&at=written).\n\n"
	const start = `<span data-object="key:alice" data-kind="key" data-colour="0" data-at="written">`
	d, err := checked(t, prose+twoCopies, "")
	require.NoError(t, err)
	assert.Contains(t, string(d.Markdown("/")), "See "+start+styleSheet+"*her* order</span>.")
	html, err := d.HTML(func(*Figure) (string, error) { return "", nil })
	require.NoError(t, err)
	assert.Contains(t, html, "See "+start+"<em>her</em> order</span>.")

	d, err = checked(t, prose+twoCopies, "png")
	require.NoError(t, err)
	assert.Contains(t, string(d.Markdown("/")), "See *her* order.")
}

func TestTheStyleSheetComesBeforeAllThatItStyles(t *testing.T) {
	const term = "[Alice](#object=key:alice) pays [a broker](#object=b1).\n\n"
	const question = "> ```highwater\n> question: Q\n> answer1: A\n> reply1: R\n> answer2: B\n" +
		"> reply2: S\n> right: 1\n> ```\n\n"
	for _, c := range []struct {
		text, opens string
		sheets      int
	}{
		{term + question + twoCopies, `<span `, 2},
		{question + term + twoCopies, `> <details `, 2},
		{twoCopies + "\n" + term + question, `<figure `, 1},
	} {
		d, err := checked(t, c.text, "")
		require.NoError(t, err)
		out := string(d.Markdown("/"))
		assert.Regexp(t, "^"+c.opens+"[^>]*>"+styleSheet, out)
		assert.Equal(t, c.sheets, strings.Count(out, styleSheet), "the first figure keeps its own")
	}
}

func TestAPageHasRowsOfLinksAndFoldedSections(t *testing.T) {
	d, err := Parse("post.md", []byte("[a](x)\n[b](y)\n\nSee [c](z).\n\n"+
		"## Sources {#old .folded}\n\nHidden.\n\n## Next\n"))
	require.NoError(t, err)
	html, err := d.HTML(nil)
	require.NoError(t, err)
	assert.Regexp(t, `(?s)^<p class="links">.*<p>See .*<details class="folded"><summary>`+
		`<h2 id="old" class="folded">Sources</h2>\s*</summary>`+
		`<p>Hidden.</p>\s*</details>\s*<h2`, html)
}

func renamed(pairs string) string {
	return strings.Replace(twoCopies, "id: copies", "rename: "+pairs, 1)
}

func TestATermFollowsARename(t *testing.T) {
	for _, c := range []struct{ pairs, term, want, warning string }{
		{pairs: "broker:1=2, broker:2=1", term: "b2", want: `data-object="b1"`},
		{pairs: "broker:1=0, broker:2=1", term: "b0", want: `data-object="b1"`},
		{pairs: "broker:1=0, broker:2=1", term: "b2", want: `data-object="b2"`,
			warning: "write b1"},
		{pairs: "alice=#42", term: "key:#42", want: `data-colour="5" data-drawn-at="written"`},
		{pairs: "value:paid=due", term: "log", want: `data-drawn-at="written"`},
		{pairs: "value:paid=due\nto: empty", term: "log", want: `data-object="log"`,
			warning: "post.md:4: rename: this figure does not show value:paid"},
	} {
		d, err := checked(t, "[it](#object="+c.term+")\n\n"+renamed(c.pairs), "")
		require.NoError(t, err)
		assert.Contains(t, string(d.Markdown("/")), c.want)
		warnings := strings.Join(d.Warnings(), "\n")
		assert.Contains(t, warnings, c.warning)
		assert.Equal(t, c.warning == "", warnings == "", warnings)
	}
}

func TestANearMissOfATermIsWarnedOf(t *testing.T) {
	for text, warned := range map[string]bool{
		"[a](#obj=shop)": true, "[a](#object:shop)": true, "[a](#Object=shop)": true,
		"[a](object=shop)": true, "[*a*](#object=broker 1) b": true, "[a](#ojbect=shop)": true,
		"[a] (#object=shop)": true, "(a)[#object=shop]": true, "[a](#object = shop)": true,
		"[a](#at:lost)": true, "[a](#object=shop": true,

		"[a](#object=shop)": false, "[a](#objects)": false, "`[a](#object=b 1)`": false,
		"[a](https://example.org/#obj=1)": false, "[a](#fn:1)": false,
	} {
		d, err := Parse("post.md", []byte("One,\n"+text+"\nthree.\n"))
		require.NoError(t, err)
		if !warned {
			assert.Empty(t, d.Warnings(), text)
		} else if assert.Len(t, d.Warnings(), 1, text) {
			assert.Contains(t, d.Warnings()[0], "post.md:2: ")
		}
	}
}
