package article

import (
	"bytes"
	"html"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	goldmarkhtml "github.com/yuin/goldmark/v2/renderer/html"
)

// looksLikeMarkup are texts that Markdown or HTML would take for more than words.
var looksLikeMarkup = []string{"List<String> and <img src=x>", "[a](b) &amp; ~~c~~ \\ _d_",
	"Kafka in C #", "# of records", "1. First", "2) Second", "- one", "+ one", "> 5", "---"}

// shownText is what a reader sees of some Markdown on a site that allows its HTML.
func shownText(t *testing.T, markdown []byte) string {
	t.Helper()
	var page bytes.Buffer
	require.NoError(t, goldmarkhtml.New(goldmarkhtml.WithUnsafe(),
		goldmarkhtml.WithExtensions(extension.NewGFMHTMLRenderer())).Render(&page, markdown,
		parser.New(parser.WithExtensions(extension.NewGFMParser())).Parse(markdown)))
	return html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(page.String(), ""))
}

func TestATitleStaysTextOnHabr(t *testing.T) {
	heading := func(title string) []byte {
		d, err := Parse("post.md", []byte("---\ntitle: "+strconv.Quote(title)+"\n---\n"))
		require.NoError(t, err)
		d.Habr = true
		return d.Markdown("")
	}
	for _, title := range append(looksLikeMarkup, "*a* `b`") {
		assert.Equal(t, title+"\n", shownText(t, heading(title)))
	}
	const usual = "4.2: what's new in __a-b_c (part 1)?"
	assert.Equal(t, "# "+strings.Replace(usual, "__", "&#95;&#95;", 1)+"\n", string(heading(usual)),
		"the author moves this line by hand")
}

func TestTheTextsOfABlockStayTextForEveryTarget(t *testing.T) {
	for _, text := range looksLikeMarkup {
		source := blockOf("question: "+text, "answer1: "+text, "reply1: "+text, "answer2: B",
			"right: 2")
		for _, target := range []struct {
			images string
			isHabr bool
		}{{}, {images: "png"}, {images: "png", isHabr: true}} {
			d, err := Parse("post.md", []byte(source))
			require.NoError(t, err)
			o := allLessons(t)
			o.Images, d.Habr = target.images, target.isHabr
			require.NoError(t, d.Play(o))
			shown := shownText(t, d.Markdown(""))
			assert.Equal(t, 3, strings.Count(shown, text), "%+v: %s", target, shown)
		}
	}
}
