package article

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// asPage returns the body of a post's finished page, and its warnings.
func asPage(t *testing.T, post string) (body, warnings string) {
	t.Helper()
	d, err := Parse("post.md", []byte(post))
	require.NoError(t, err, post)
	d.IsPage = true
	require.NoError(t, d.Check(Options{Texts: allLessons(t).Texts, Lang: "en"}), post)
	warnings = strings.Join(d.Warnings(), "\n")
	body, err = d.HTML(func(*Figure) (string, error) { return "", nil })
	require.NoError(t, err, post)
	return body, warnings
}

func TestAPageKeepsTheWordsOfRawHTMLAndNamesItsLines(t *testing.T) {
	body, warnings := asPage(t, "A List<String>, one<br>two.\n\nPress <kbd>Tab</kbd>.\n\n"+
		"<table>\n<tr><td>left</td><td>right</td></tr></table>\n\n<!-- a remark -->\n\n"+
		"<script>alert(1)</script>\n")
	assert.Equal(t, "A List<String>, one two. Press Tab. left right",
		strings.Join(strings.Fields(wordsOfPage(body)), " "))
	assert.NotRegexp(t, "<(?:kbd|table|script|String)", body)
	assert.Regexp(t, `^post.md:3: .*HTML.*\npost.md:5: .*\npost.md:6: .*\npost.md:10: .*$`, warnings)
}

func TestACommentThatIsNeverClosedIsNamed(t *testing.T) {
	_, warnings := asPage(t, "<!-- a\nremark -->\n\nOne.\n\n<!-- to do ->\n\nTwo.\n")
	assert.Regexp(t, `^post.md:6: this comment is not closed.*$`, warnings)
}

func TestALinksDefinitionIsLostOnlyIfNothingUsesIt(t *testing.T) {
	_, warnings := asPage(t, "See [one][a] and [two][b].\n\n[a]:\n  https://a.example/\n"+
		"[b]: https://b.example/\n  \"A title\"\n[c]: https://c.example/\n")
	assert.Regexp(t, `^post.md:7: .*c https c example.*$`, warnings)
}

func TestATagThatHTMLLetsStayOpenIsNoWord(t *testing.T) {
	body, warnings := asPage(t, "<ul>\n<li>one\n<li>two\n</ul>\n")
	assert.Equal(t, []string{"one", "two"}, strings.Fields(wordsOfPage(body)))
	assert.Contains(t, warnings, "post.md:3:")
}

func TestADiagramThatCannotBeDrawnIsNamed(t *testing.T) {
	body, warnings := asPage(t, "```mermaid\ngraph LR\n```\n\n"+
		"```mermaid {fold=\"A map\"}\ngraph TD\n```\n")
	assert.Contains(t, body, "graph LR")
	assert.NotContains(t, body, "graph TD", "its fold would promise a picture")
	assert.NotContains(t, body, "A map")
	assert.Regexp(t, `^post.md:1: .*readers get its source.*\npost.md:5: .*is left out.*$`, warnings)
}

func TestAMistypedCueIsNamed(t *testing.T) {
	for _, cue := range []string{"[](#cue:lost)", "[](cue=lost)", "[](#cues=lost)",
		"[] (#cue=lost)", "[](#cue = lost)", "(#cue=lost)", "[](#lost)", "[]{#cue=lost}"} {
		_, warnings := asPage(t, "One.\n\n"+cue+"Two.\n")
		assert.Regexp(t, `^post.md:3: .*#cue=STOP`, warnings, cue)
	}
}

// typedPieces are parts of posts as people type them. Each W becomes a word of its own.
var typedPieces = []string{
	"W *W* `W` **W** ~~W~~", "W\nW  \nW", "# W", "## Status W", "### W {#menu}", "## W {.folded}",
	"W\n===", "- W\n  - W\n- [ ] W", "1. W\n2) W", "> W\n> > W", "> [!NOTE]\n> W", "    W",
	"```go\nW\n```", "```mermaid\nW\n```", "[W](https://example.org/a)", "[W][nowhere]",
	"<https://example.org/W>", "https://example.org/W", "![W](https://example.org/a.png)",
	"[label]: https://example.org/W", "W[^a]\n\n[^a]: W", "[^unused]: W",
	"| W | W |\n|---|---|\n| W | W |", "| W |\n|---|\n| W | W |", "| W | W |\n|---|\n| W |",
	"W <b>W</b> W", "W<br>W", "Map<W, W> W", "W <W> W", "W &lt;W&gt; &amp;W", "<div>W\nW</div>",
	"<details><summary>W</summary>\n\nW\n\n</details>", `<img src="a.png" alt="W">`,
	"<p align=\"center\">\n<a\nhref=\"W\">W</a>\n</p>", "<style>\n.W {}\n</style>",
	"<pre>\nW\n\nW</pre>",
	"!!! note \"W\"\n    W", ":::tip W\nW\n:::", "$$W$$", "{{< W >}}", "W [](#cue:W) W", "***",
}

func TestEveryWordIsOnThePageOrHasAWarning(t *testing.T) {
	for seed := range uint64(300) {
		random, post, count := rand.New(rand.NewPCG(seed, 0)), "Opening.\n\n", 0
		for range 1 + random.IntN(6) {
			post += typedPieces[random.IntN(len(typedPieces))] + "\n\n"[random.IntN(2):]
		}
		for ; strings.Contains(post, "W"); count++ {
			post = strings.Replace(post, "W", fmt.Sprintf("w%dx", count), 1)
		}
		body, warnings := asPage(t, post)
		shown := wordsOfPage(body)
		for i := range count {
			word := fmt.Sprintf("w%dx", i)
			before, _, _ := strings.Cut(post, word)
			place := fmt.Sprintf("post.md:%d:", strings.Count(before, "\n")+1)
			assert.True(t, strings.Contains(shown, word) || strings.Contains(warnings, place),
				"seed %d loses %s:\n%s\n%s\n%s", seed, word, post, body, warnings)
		}
	}
}

var (
	shownAttribute = regexp.MustCompile(`<(?:a href|img src="[^"]*" alt)="([^"]*)"[^>]*>`)
	anyTag         = regexp.MustCompile(`<[^>]*>`)
)

// wordsOfPage is the text of a page's body, with that of its images and its links' addresses.
func wordsOfPage(body string) string {
	body = strings.ReplaceAll(shownAttribute.ReplaceAllString(body, "$1 "), "<br>", " ")
	return html.UnescapeString(anyTag.ReplaceAllString(body, ""))
}
