package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var correctingPlan = testOutline +
	blockOf("section: retries", "refinement: use all", "instead: Use less.", "reason: Too slow.") +
	blockOf("section: five", "error: holds them … wait", "instead: It rejects them.",
		"claims: broker-buffers") +
	blockOf("section: five", "lesson: basics", "caption: No buffer.", "corrects: broker-buffers",
		"fold: Does it <wait>?")

func TestAWrongSentenceGetsANoteAndMarksItsCaption(t *testing.T) {
	d := planned(t, plainPost+"\nFive is the\nlimit. A broker holds\nthem. They wait. So what?\n",
		correctingPlan)
	require.NoError(t, d.Check(allLessons(t)))
	notes := d.Differences()
	require.Len(t, notes, 2)
	assert.Regexp(t, `^post.md:18: error; .*caption.*\nWritten: A broker holds them. They wait.\n`+
		`Instead: It rejects them.\nWhy: .*\nSee: Kafka`, notes[0])
	assert.Regexp(t, `^post.md:5: refinement.*\nWritten: Use --all on <name>.log.\n`, notes[1])
	assert.Regexp(t, `<details class="highwater-aside"><summary>Does it &#60;wait&#62;\?</summary>`+
		`<figure.*<figcaption><strong>A correction to the text.</strong> No buffer.*</details>`,
		string(d.Markdown("")))
	d.images = "png"
	assert.Contains(t, string(d.Markdown("")),
		"**A correction to the text.** *No buffer.*\n\n</details>")
}

func TestSentencesThatAreGoneShareOneNote(t *testing.T) {
	d := planned(t, strings.Replace(plainPost, "Use --all", "Use less", 1), correctingPlan)
	require.NoError(t, d.Check(allLessons(t)))
	assert.Equal(t, []string{"post.md: the sentences with these words are no longer in the text: " +
		`"holds them", "use all"`}, d.Differences())
	assert.Contains(t, string(d.Markdown("")), "<figcaption>No buffer.")
}

func TestRemovingTheLastClaimBringsNoOthers(t *testing.T) {
	d := planned(t, "## Five\n", strings.Replace(memoryBlock, "claims: broker-buffers\n", "", 1))
	require.NoError(t, d.Check(allLessons(t)))
	assert.Empty(t, d.Differences())
}
