package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachFigureTakesThoseOfThePostsNamesThatItShows(t *testing.T) {
	post := blockOf("rename: shop=Orders, payments=events, broker:1=7, nobody=x") +
		blockOf("lesson: lost-response", "scene: one-attempt") +
		blockOf("lesson: lost-response", "scene: duplicate", "rename: shop=Till") +
		blockOf("lesson: lost-response", "scene: duplicate", "variant: article")
	d, err := Parse("post.md", []byte(post))
	require.NoError(t, err)
	require.NoError(t, d.Check(allLessons(t)))
	for i, want := range []string{"shop=Orders payments=events broker:1=7", "shop=Till broker:1=7",
		"shop=Orders"} {
		assert.Equal(t, want, d.Figures[i].value("rename"))
	}
	assert.Equal(t, []string{"post.md:2: rename: nobody=x changes no figure"}, d.Warnings())
	assert.NotContains(t, string(d.Markdown("x/")), "nobody")
	assert.Len(t, d.Blocks(), len(d.Figures))
}

func TestAPromptIsTextAndIsLeftOutOfImages(t *testing.T) {
	post := blockOf("lesson: five-in-flight", "scene: five-slots", "prompt: Call `send` <now>.")
	published := func(images string) string {
		d, err := Parse("post.md", []byte(post))
		require.NoError(t, err)
		o := allLessons(t)
		o.Images = images
		require.NoError(t, d.Check(o))
		assert.Equal(t, "Call send <now>.", PlainText(d.Blocks()[0].Spans))
		return string(d.Markdown("x/"))
	}
	assert.Contains(t, published(""), "<p>Call <code>send</code> &#60;now&#62;.</p>")
	assert.NotContains(t, published("gif"), "Call")
}
