package article

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withCorrection makes one correction, which a caption repeats, in the text of a section.
func withCorrection(t *testing.T, text string, keys ...string) *Document {
	t.Helper()
	d, err := planned(t, "## Five\n\n"+text+"\n",
		blockOf(append(keys, "section: five", "claims: broker-buffers")...)+
			blockOf("section: five", "lesson: basics", "caption: No.", "corrects: broker-buffers"),
	).Corrected("")
	require.NoError(t, err)
	require.NoError(t, d.Check(allLessons(t)))
	return d
}

func TestACorrectionChangesItsSentenceAndNothingElse(t *testing.T) {
	for text, want := range map[string]string{
		"Yes. It holds them. No.":             "Yes. It rejects them. No.",
		"Yes. It holds\nthem. No.":            "Yes. It rejects them. No.",
		"> Yes. It holds\n> them. No.":        "> Yes. It rejects them. No.",
		"- One.\n- It **holds** them.\n- Two": "- One.\n- It rejects them.\n- Two",
	} {
		d := withCorrection(t, text, "error: holds", "instead: It rejects them.")
		assert.Contains(t, string(d.Source()), "## Five\n\n"+want+"\n", text)
		page := string(d.Markdown(""))
		assert.Contains(t, page, want)
		assert.NotContains(t, page, "A correction to the text", "nothing is left to correct")
		notes := d.Differences()
		require.Len(t, notes, 1, text)
		assert.Regexp(t, `^post.md:\d: an error is corrected\nWas: It .*holds.* them.\n`+
			`Now: It rejects them.$`, notes[0])
	}
}

func TestASentenceThatHasBeenEditedIsLeftAloneAndReported(t *testing.T) {
	notes, _ := corrected(t, "It holds them, for order.", "error: for order", "instead: No.")
	checksum := regexp.MustCompile(`checksum: \w+`).FindString(notes)
	const edited = "It holds them, for order, some say."
	d := withCorrection(t, edited, "error: for order", "instead: No.", checksum)
	assert.Contains(t, string(d.Source()), edited)
	assert.Contains(t, strings.Join(d.Differences(), "\n"), "has changed")
}

func TestWordsThatAreNotSurelyTheWrongSentenceAreLeftAloneAndReported(t *testing.T) {
	for text, why := range map[string]string{
		"It drops them.\n\n## Six\n\nThe log holds records.": "another section",
		"| a | b |\n|---|---|\n| x | It holds them |":        "would break",
		"Yes.\n\n### What it holds\n\nNothing.":              "would break",
		"**Note. It holds them.** More.":                     "would break",
	} {
		d := withCorrection(t, text, "error: holds", "instead: It rejects them.")
		for line := range strings.SplitSeq(text, "\n") {
			assert.Contains(t, string(d.Source()), line)
		}
		notes := strings.Join(d.Differences(), "\n")
		assert.Contains(t, notes, "It rejects them.", text)
		assert.Regexp(t, "Left alone: .*"+why, notes, text)
		assert.NotContains(t, notes, "is corrected", text)
	}
}

func TestAQuotedSentenceCannotCommandTheTerminal(t *testing.T) {
	d := withCorrection(t, "It \x1b[31m holds them.", "error: holds", "instead: It rejects them.")
	notes := strings.Join(d.Differences(), "\n")
	assert.Contains(t, notes, "[31m holds them.")
	assert.NotContains(t, notes, "\x1b")
}

func TestEveryFormOfCorrectionIsMadeOnce(t *testing.T) {
	for _, c := range []struct {
		text, want string
		keys       []string
	}{
		{"Yes. It (holds them in memory), see `x`.", "Yes. It (rejects them), see `x`.",
			[]string{"error: holds … memory", "clause: rejects them"}},
		{"It holds them. More.", "It holds them. *(Translator's note: it does not.)* More.",
			[]string{"refinement: holds", "translator: it does not."}},
		{"It holds them. See:\n\n```text\none\ntwo\n```\n\nMore.", "It rejects:\n\n- all\n",
			[]string{"error: holds … two", "instead: It rejects:", "instead:", "instead: - all"}},
	} {
		once := withCorrection(t, c.text, c.keys...).Source()
		assert.Contains(t, string(once), "## Five\n\n"+c.want+"\n")
		assert.Equal(t, strings.Count(c.text, "More."), strings.Count(string(once), "More."))
		d, err := Parse("post.md", once)
		require.NoError(t, err)
		d, err = d.Corrected("")
		require.NoError(t, err)
		assert.Equal(t, string(once), string(d.Source()), "a second run changes nothing")
	}
}

func TestMessagesNameTheAuthorsLinesAfterACorrectionHasJoinedTwo(t *testing.T) {
	d := withCorrection(t, "It holds\nthem.\n\nSee [this](#objekt=log).", "error: holds",
		"instead: It rejects them.")
	assert.Regexp(t, `^post.md:6: .*objekt`, strings.Join(d.Warnings(), "\n"))
}
