package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	testOutline = "```outline\ntitle: guide\nheading: retries\nlisting sh: run … done\n" +
		"subheading: five\n```\n"
	plainPost = "A \"short\" guide\n\nRetries\nIt is sent again.\nUse --all on <name>.log.\n\n" +
		"run --all {\n\n# done\n}\n\nWhy five\n\n• One.\n• Two.\n"
	markedPost = "---\ntitle: \"A \\\"short\\\" guide\"\n---\n\n## Retries\n\n" +
		"It is sent again.\n\n" +
		"Use `--all` on `<name>.log`.\n\n```sh\nrun --all {\n\n# done\n}\n```\n\n### Why five\n\n" +
		"- One.\n- Two.\n"
)

func TestAnOutlineMarksAPlainTextOnce(t *testing.T) {
	for _, newline := range []string{"\n", "\r\n", "\r"} {
		saved := func(text string) string {
			return byteOrderMark + strings.ReplaceAll(text, "\n", newline)
		}
		want := saved(markedPost + "\n" + memoryBlock)
		for _, post := range []string{saved(plainPost), want} {
			d := planned(t, post, saved(testOutline+memoryBlock))
			assert.Equal(t, want, string(d.Source()))
			assert.Empty(t, d.misses)
		}
	}
}

func TestAnOutlineLeavesMarkdownAloneAndNamesWhatItCouldNotMark(t *testing.T) {
	const post = "A guide\n\n## Retries\nUse --all.\n\nrun until done\n\n## Five\n"
	d := planned(t, post, testOutline+memoryBlock)
	assert.Equal(t, post+"\n"+memoryBlock, string(d.Source()))
	assert.Equal(t, []miss{{text: bareListing, words: "run … done", lines: []int{6}}}, d.misses)

	d = planned(t, strings.Replace(plainPost, "# done", "", 1)+"\nAll done.\n",
		testOutline+memoryBlock)
	assert.NotContains(t, string(d.Source()), "```sh", "a listing never crosses a heading")
	assert.Equal(t, []miss{{text: noPart, words: "run … done"}}, d.misses)

	d = planned(t, strings.Replace(plainPost, "# done", memoryBlock+"# done", 1),
		testOutline+memoryBlock)
	assert.NotContains(t, string(d.Source()), "```sh", "nor a figure")
}

func TestAFigureFollowsItsParagraphIntoASubsection(t *testing.T) {
	const before, after = "## On retries\n\n### Late retries\n\nIt is sent again.\n", "\n### More\n"
	assert.Equal(t, before+"\n"+retryBlock+after,
		string(planned(t, before+after, retryBlock).Source()))

	d := planned(t, "## Retries\n\n## Next\n\nIt is sent again.\n", retryBlock)
	require.Len(t, d.misses, 1, "the paragraph is in another section")
}

func TestAnOutlineAlignsTextArtThatLostItsSpaces(t *testing.T) {
	plan := "```outline\nheading: five\nlisting: offset … end\ncolumns: 1 [\n```\n" +
		"```highwater\nsection: five\nerror: paid\ninstead: [sent]\n```\n" + memoryBlock
	d := planned(t, "Five\n\noffset: 10 11\n[создан] [paid] end\n", plan)
	assert.Contains(t, string(d.Source()), "offset:  10        11\n         [создан]  [paid] end\n")
	require.NoError(t, d.Check(allLessons(t)))
	assert.Contains(t, strings.Join(d.Differences(), "\n"), "[создан] [paid] end",
		"a note quotes the line as the author's file has it")

	const own = "offset:   10 11\n[создан] [paid] end\n"
	assert.Contains(t, string(planned(t, "Five\n\n"+own, plan).Source()), own)
}

func TestAnOutlineFoldsAListingWhereverItIsPublished(t *testing.T) {
	plan := "```outline\nheading: five\nlisting sh: run\nfold: <How>?\n```\n" + memoryBlock
	for _, newline := range []string{"\n", "\r\n"} {
		d := planned(t, strings.ReplaceAll("Five\n\nrun\n\nText.\n", "\n", newline), plan)
		require.NoError(t, d.Check(allLessons(t)))
		d.Figures = nil
		const fence = "\\s+```sh\\s+run\\s+```\\s+"
		assert.Regexp(t, `How&#62;\?</summary>`+fence+`</details>\s+Text`, string(d.Markdown("/")))
		d.Habr = true
		assert.Regexp(t, `<spoiler .*>`+fence+`</spoiler>`, string(d.Markdown("/")))
		d.Habr = false
		html, err := d.HTML(func(*Figure) (string, error) { return "", nil })
		require.NoError(t, err)
		assert.Regexp(t, `</summary><pre>.*run\s+</code></pre>\s*</details>`, html)
	}
}

func TestAnOutlineFindsEveryHeadingThatASectionDoes(t *testing.T) {
	d := planned(t, "My post\nThe first part\nIt grows.\nThe second part\nRun it.\nmake all\n"+
		"The third part\nIt ends.\n",
		"```outline\ntitle: my post\nheading: first\nheading: second\nlisting: make\n"+
			"heading: third\n```\n"+blockOf("section: third", "claims: broker-buffers"))
	assert.Empty(t, d.misses)
	assert.Regexp(t, `(?s)## The first.*## The second.*## The third`, string(d.Source()))
}

func TestACommentOfAnUnfencedListingEndsNoSection(t *testing.T) {
	for _, listing := range []string{"consume foo\n# no output", "# Read\n# it\n./consume foo"} {
		for after, want := range map[string]string{"same topic": "topic.", "consume": listing} {
			d := planned(t, "## Try\n\n"+listing+"\n\nThe same topic.\n\n# Next\nText.\n",
				blockOf("section: try", "after: "+after, "lesson: basics"))
			assert.Contains(t, string(d.Source()), want+"\n\n```highwater")
		}
	}
	d := planned(t, "## Try\nText.\n# Next\nMore.\n", blockOf("section: try", "lesson: basics"))
	assert.Contains(t, string(d.Source()), "```\n\n# Next")
}

func TestAnOutlineLinksAListOfContentsToItsSections(t *testing.T) {
	post := strings.Replace(plainPost, "• One.", "• Retries\n• Retries hurt", 1)
	d := planned(t, post, testOutline+memoryBlock)
	assert.Contains(t, string(d.Source()), "\n- [Retries](#retries)\n- Retries hurt\n")
	require.NoError(t, d.Check(allLessons(t)))
	d.Habr, d.images = true, "png"
	assert.Contains(t, string(d.Markdown("")), "<anchor>retries</anchor>")
}
