package markup

import (
	"cmp"
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// examples map a text to its pieces, with <emphasis> and [code]; "" if it stays as typed.
var examples = map[string]string{
	"*.log and *.index; 2*3*4":   "",
	"orders.* and payments.*":    "",
	"*-topic, topic-*":           "",
	"2 * 3 * 4, **x**, *open":    "",
	"*tmp and 2*3":               "",
	"a *batch*, (*один пакет*).": "a <batch>, (<один пакет>).",
	"*Takeaway.* Text":           "<Takeaway.> Text",
	"*see `a*b` now*":            "<see ><[a*b]>< now>",
	"`*a*` and `b":               "[*a*] and `b",
	"\\*a\\* \\`b\\`":            "*a* `b`",
}

func shown(pieces []Piece) (out string) {
	for _, p := range pieces {
		if p.Code {
			p.Text = "[" + p.Text + "]"
		}
		if p.Emphasis {
			p.Text = "<" + p.Text + ">"
		}
		out += p.Text
	}
	return out
}

func TestPieces(t *testing.T) {
	for text, want := range examples {
		assert.Equal(t, cmp.Or(want, text), shown(Pieces(text)))
	}
}

func TestCodeKeepsEveryCharacter(t *testing.T) {
	for _, text := range []string{"a", "a`b", "`a", "a`", "``", `a\` + "`*b*"} {
		assert.Equal(t, text, Plain(Code(text)))
	}
	assert.Equal(t, "`` a`b ``", Markdown(Code("a`b")))
}

func TestBuiltInEmphasisFollowsTheRule(t *testing.T) {
	text := assets.Texts
	for _, name := range assets.LessonNames() {
		src, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(t, err)
		text += string(src)
	}
	for _, p := range Pieces(strings.ReplaceAll(text, "\n* ", "\n")) {
		if !p.Code {
			assert.NotRegexp(t, `\*\pL|\pL\*`, p.Text)
		}
	}
}

func TestMarkdownKeepsWhatForumsWouldRewriteAsText(t *testing.T) {
	for text, want := range map[string]string{
		"Where did order #1 go?": "Where did order `#1` go?",
		"a/b#12 or GH-3":         "`a/b#12` or `GH-3`",
		"ask @bob :smile:":       "ask `@bob` `:smile:`",
		"C# at 0:00:30":          `C\# at 0:00:30`,
		"<b> [a](b)":             `\<b\> \[a\](b)`,
		"1. first":               `1\. first`,
		"- item":                 `\- item`,
		"1.5 s":                  "1.5 s",
	} {
		assert.Equal(t, want, Markdown(text))
	}
}
