package article

import (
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
