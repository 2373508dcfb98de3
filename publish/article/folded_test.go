package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	asideHeading = "### Why `one`? {#why .folded}\n"
	withAsides   = "# Title\n\n" + twoCopies + "\n" + asideHeading +
		"[It](#object=b1) is alone.\n\n" +
		oneBroker + "### And? {#and .folded}\nNo.\n## Next\n\n[Two](#object=b2)\n"
)

func TestAnAsideIsFoldedWhereverItIsPublished(t *testing.T) {
	const folded = `(?s)<details class="highwater-aside"[^>]*>\s*<summary><h\d id="why"[^>]*>` +
		`Why <code>one</code>\?</h\d>\s*</summary>.* is alone.*</details>\s*<details .*No\..*` +
		`</details>\s*(## |<h2 id="next">)Next`
	d, err := checked(t, withAsides, "")
	require.NoError(t, err, "the last term passes over the aside's figure")
	assert.Regexp(t, folded, string(d.Markdown("/")))
	html, err := d.HTML(func(*Figure) (string, error) { return "", nil })
	require.NoError(t, err)
	assert.Regexp(t, folded, html)

	d, err = checked(t, withAsides, "png")
	require.NoError(t, err)
	assert.Contains(t, string(d.Markdown("/")), "\n### Why `one`?\nIt is alone.")
}

func TestAnAsideTakesNoReadingTime(t *testing.T) {
	d, err := Parse("post.md", []byte(withAsides))
	require.NoError(t, err)
	o := d.Outline()
	assert.Equal(t, 3, o.Words)
	assert.Equal(t, 1, o.Minutes)
	assert.Len(t, o.Sections[0].Asides, 2)
}

func TestEveryWayToWriteTheBracesFolds(t *testing.T) {
	for _, heading := range []string{
		"### Why {: #why .folded }", "### Why {:.folded #why}", "### Why{#why .Folded}",
		"### Why\u00a0{#why\u00a0.folded\u202f}\u00a0", "### Why {#why .wide .folded .x}",
		`### Why {id=why class="wide folded"}`, "### Why ### {#why .folded}",
		"### Why {#why .folded} ###", "### Why {#why .folded}\r", "## Why {.folded}",
		"Why {.folded}\n---",
	} {
		d, err := checked(t, heading+"\nBecause.\n", "")
		require.NoError(t, err)
		assert.Regexp(t, `^\s*<details .*\n<summary><h\d id="why"[^>]*>Why</h\d></summary>\s+`+
			`Because.\s+</details>`, string(d.Markdown("")), heading)
		assert.Empty(t, d.Warnings(), heading)
	}
}

func TestBracesThatFoldNothingAreNamed(t *testing.T) {
	for _, source := range []string{
		"\n### Why {#why folded}", "\n### Why {#why.folded}", "\n### Why {#why .folded",
		"\n### Why {.fold}", "\n### {.folded} Why", "\n###\u00a0Why {.folded}",
		"### Why\n{: .folded}", "\n> ### Why {.folded}", "\n### Why \\{#why .folded\\}",
	} {
		d, err := checked(t, source, "")
		require.NoError(t, err)
		assert.Contains(t, strings.Join(d.Warnings(), ""), "post.md:2: nothing is folded", source)
	}
	d, err := checked(t, "## A {id=5}\n\nWrite `{#why .folded}`.\n\n    ### Why {.folded}\n", "")
	require.NoError(t, err)
	assert.Empty(t, d.Warnings())
}
