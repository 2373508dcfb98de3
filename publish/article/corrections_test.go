package article

import (
	"regexp"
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

// corrected applies one correction, which a caption repeats, to the text of a section.
func corrected(t *testing.T, text string, keys ...string) (notes string, isMarked bool) {
	d := planned(t, "## Five\n\n"+text+"\n",
		blockOf(append(keys, "section: five", "claims: broker-buffers")...)+
			blockOf("section: five", "lesson: basics", "caption: No.", "corrects: broker-buffers"))
	require.NoError(t, d.Check(allLessons(t)))
	return strings.Join(d.Differences(), "\n"),
		strings.Contains(string(d.Markdown("")), "A correction to the text.")
}

func TestOnlyAnUnchangedSentenceMarksACaption(t *testing.T) {
	notes, _ := corrected(t, "It holds them, for order.", "error: for order", "instead: No.")
	checksum := regexp.MustCompile(`checksum: \w+`).FindString(notes)
	for text, isSame := range map[string]bool{
		"It holds them, for order.":                         true,
		"New. It **holds**\n[them](a.md) for `order`. New.": true,
		"It rejects them, for order.":                       false,
		"It holds them, for order, some say.":               false,
	} {
		notes, isMarked := corrected(t, text, "error: for order", "instead: No.", checksum)
		assert.Equal(t, isSame, isMarked, text)
		assert.Equal(t, isSame, strings.Contains(notes, ": error"), text)
		assert.Equal(t, !isSame, strings.Contains(notes, "has changed"), text)
	}
}

func TestAClauseKeepsTheRestOfItsSentence(t *testing.T) {
	for text, want := range map[string]string{
		"Yes. It (Holds them in memory), see `x`. No.": "It (rejects them), see `x`.",
		"[It](holds.md) holds&nbsp;them in\nmemory.":   "[It](holds.md) rejects them.",
		"It **holds** them in `memory`, see `x`.":      "It rejects them, see `x`.",
		"```\nsend() // holds memory\n```":             "send() // rejects them",
	} {
		notes, _ := corrected(t, text, "error: holds … memory", "clause: rejects them")
		assert.Contains(t, notes, "\nInstead: "+want+"\n")
	}
	notes, _ := corrected(t, "It holds them.", "error: holds … memory", "clause: rejects them")
	assert.NotContains(t, notes, "Instead")
}

func TestATranslatorsNoteSettlesASentenceWithoutChangingIt(t *testing.T) {
	const annotated = "It holds them. *(Translator's note: it does not.)*"
	keys := []string{"error: holds", "translator: it does not."}
	notes, isMarked := corrected(t, "It holds them. More. (Translator's note: other.)", keys...)
	assert.Contains(t, notes, "\nInstead: "+annotated+"\n")
	assert.True(t, isMarked)
	for _, text := range []string{annotated + " More.", "It holds them. (Прим. пер.: нет.)"} {
		notes, isMarked = corrected(t, text, keys...)
		assert.Empty(t, notes)
		assert.False(t, isMarked)
	}
}

func TestAPassageIsOfferedOnceWithItsFences(t *testing.T) {
	notes, isMarked := corrected(t, "It holds them. See:\n\n```text\none\ntwo\n```\n\nMore.",
		"error: holds … two", "instead: It rejects them:", "instead:", "instead: - all")
	assert.Regexp(t, `(?s)^post.md:3: error.*\nWritten: It holds them. … two\nWhy.*`+
		`lines 3–8:\n\nIt rejects them:\n\n- all\n$`, notes)
	assert.True(t, isMarked)
}
