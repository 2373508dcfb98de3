package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestHabrGetsItsOwnTagsAndNoFrontMatter(t *testing.T) {
	d, err := Parse("post.md", []byte("---\ntitle: Logs\n---\n[a](#why)\n### Why? {#why .folded}\n"+
		"Because.\n## Next {#next}\n"+blockOf("lesson: basics", "alt: A log", `fold: A "log"?`)))
	require.NoError(t, err)
	o := allLessons(t)
	o.Images, d.Habr = "png", true
	require.NoError(t, d.Play(o))
	assert.Regexp(t, `^# Logs\n\[a\]\(#why\)\s+<anchor>why</anchor>\s+<spoiler title="Why\?">\s+`+
		`Because.\s+</spoiler>\s+<anchor>next</anchor>\s+## Next\s+`+
		`<spoiler title="A &#34;log&#34;\?">`+
		`\s+<img src="01-basics.png" alt="A log" width="360">\s+</spoiler>\s*$`,
		string(d.Markdown("")))
}

func TestHabrGetsAnAnchorForALinkedHeadingAndWarnsOfOtherForms(t *testing.T) {
	d, err := Parse("post.md", []byte("[a](#the-log)[^1]\n\n## The log\n\n#### Deep\n\n"+
		"[^1]: A note.\n\n#### Aside {#aside .folded}\n\n`[^2]`\n"+blockOf("lesson: basics")))
	require.NoError(t, err)
	o := allLessons(t)
	o.Images = "png"
	require.NoError(t, d.Play(o))
	others := len(d.Warnings())
	d.Habr = true
	assert.Regexp(t, `<anchor>the-log</anchor>\s+## The log\s+#### Deep`, string(d.Markdown("")))
	require.Len(t, d.Warnings(), others+2)
	assert.Regexp(t, `post.md:5: .*third level.*post.md:7: .*footnote`, d.Warnings())
}

func TestHabrsReaderIsToldOnceThatTheImagesAreLinks(t *testing.T) {
	d, err := Parse("post.md", []byte(blockOf("lesson: basics", "fold: Why?")+
		blockOf("lesson: basics", "caption: In view.")+blockOf("lesson: basics")))
	require.NoError(t, err)
	o := allLessons(t)
	o.Images, d.Habr = "png", true
	require.NoError(t, d.Play(o))
	assert.NotContains(t, string(d.Markdown("")), "Press any", "without a site they are none")
	d.Site = "https://your.host/"
	assert.Regexp(t, `\*In view.\*\s+\*Press any picture`, string(d.Markdown("")))
	assert.Equal(t, 1, strings.Count(string(d.Markdown("")), "Press any"))
}

func TestAValueUnderAnImageEndsWithOneMark(t *testing.T) {
	assert.Equal(t, "acks: all. Safe.", momentAlt("acks: all", "Safe."))
	assert.Equal(t, "Idempotence: вкл. Safe.", momentAlt("Idempotence: вкл.", "Safe."))
	assert.Equal(t, "Sixth: what if? Safe.", momentAlt("Sixth: what if?", "Safe."))
}
