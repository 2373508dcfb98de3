//go:build full

package article

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestABlocksMomentsStandForItsFigureAndForItsImage(t *testing.T) {
	post := blockOf("lesson: idempotence", "scene: number", "caption: Both.", "prompt: Lose it",
		"moments: once idempotence=false, once") + "\n[](#cue=start)At first.\n"
	d, err := play(t, "post.md", post, Options{NoRecordings: true})
	require.NoError(t, err)
	page := string(d.Markdown(""))
	assert.Regexp(t, `(?s)data-highwater-stills="2"><figcaption>Both.</figcaption>.*`+
		`data-highwater-stop="once" data-choice="set idempotence=false">`+
		`<b>enable.idempotence: off</b>.*idempotence: on</b>.*data-task="">Lose it</button></span>`+
		`<highwater-figure.*</highwater-figure></figure>.*`+
		`At first.<span data-highwater-cue="start"[^>]*><.*remember`, page)
	assert.Equal(t, 1, strings.Count(page, "Lose it"), "no paragraph repeats the prompt")

	d, err = play(t, "post.md", post, Options{Images: "png"})
	require.NoError(t, err)
	assert.Regexp(t, `(?s)^!\[.*_01.png.*: off.*_02.png.*: on.*\*Both.\*\s+At first.*_03.png`,
		string(d.Markdown("")))
	assert.Len(t, d.Files(), 3)
}

// lightStills draws a post, and returns the text of each still in its first layout.
func lightStills(t *testing.T, post string) (d *Document, pictures []string) {
	d, err := play(t, "post.md", post, Options{NoRecordings: true, LightStills: true})
	require.NoError(t, err)
	for _, f := range d.Figures {
		for _, m := range f.DrawnMoments {
			pictures = append(pictures, string(f.Files[m.Stills[1].Name]))
		}
	}
	return d, pictures
}

func TestStillsSayANoteAndALineOnceAndHaveNoMoves(t *testing.T) {
	const note, move = "Idempotence is off", ">Lose"
	d, pictures := lightStills(t, blockOf("lesson: lost-response", "scene: duplicate",
		"show: moves", "moments: sent, retry delay=5s, retry delay=15s"))
	assert.Contains(t, pictures[0], note)
	assert.NotContains(t, pictures[1]+pictures[2], note)
	assert.NotContains(t, pictures[0], move)
	lines := regexp.MustCompile(`<small>(.*?)</small>`).
		FindAllStringSubmatch(string(d.Markdown("")), -1)
	assert.NotEmpty(t, lines[1][1])
	assert.Empty(t, lines[2][1], "it would be the same")
}

func TestAStoryInTwoBlocksHasOneNoteAndOneTask(t *testing.T) {
	part := func(stop string) string {
		return blockOf("lesson: lost-response", "scene: duplicate", "moments: "+stop)
	}
	d, pictures := lightStills(t, part("lost")+"\nThen.\n\n"+part("retry"))
	assert.Contains(t, pictures[0], "Idempotence is off")
	assert.NotContains(t, pictures[1], "Idempotence is off")
	before, after, _ := strings.Cut(string(d.Markdown("")), "Then.")
	assert.NotContains(t, before, "data-task")
	assert.Contains(t, after, `data-task="">Try it from here`)
}
