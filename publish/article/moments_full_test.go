//go:build full

package article

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAStillNamesNoChoiceThatIsYetToBeMade(t *testing.T) {
	d, err := play(t, "post.md", "```highwater\nlesson: blocked-consumer\nscene: on-call\n```\n\n"+
		"[](#cue=stuck)Before.\n\n[](#cue=tried)After.\n", Options{NoRecordings: true})
	require.NoError(t, err)
	moments := d.Figures[0].moments
	assert.Empty(t, moments[0].value)
	assert.Equal(t, "Remedy: New leader", moments[1].value)
}

func TestABlocksMomentsStandAboveItsFigureOrInPlaceOfItsImage(t *testing.T) {
	post := blockOf("lesson: idempotence", "scene: number", "caption: Both.",
		"moments: once idempotence=false, once") + "\n[](#cue=start)At first.\n"
	d, err := play(t, "post.md", post, Options{NoRecordings: true})
	require.NoError(t, err)
	assert.Regexp(t, `(?s)class="highwater-moments">.*idempotence: off</b>.*idempotence: on</b>.*`+
		`</div><highwater-figure.*At first.<span data-highwater-cue="start"[^>]*><.*remember`,
		string(d.Markdown("")))
	assert.Contains(t, string(d.Markdown("")), `"highwater"><figcaption>Both.</figcaption>`)
	assert.NotContains(t, string(d.Markdown("")), "</figcaption></figure>")

	d, err = play(t, "post.md", post, Options{Images: "png"})
	require.NoError(t, err)
	assert.Regexp(t, `(?s)^!\[.*_01.png.*: off.*_02.png.*: on.*\*Both.\*\s+At first.*_03.png`,
		string(d.Markdown("")))
	assert.Len(t, d.Files(), 3)
}
