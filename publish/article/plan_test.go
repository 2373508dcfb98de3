package article

import (
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
)

func blockOf(lines ...string) string {
	return "```highwater\n" + strings.Join(lines, "\n") + "\n```\n"
}

var (
	memoryBlock = blockOf("section: five", "lesson: five-in-flight", "scene: five-slots",
		"claims: broker-buffers")
	retryBlock = blockOf("section: retries", "after: sent again", "lesson: reorder",
		"scene: late-retry")
)

func withPlan(t *testing.T, post, plan string) (*Document, error) {
	t.Helper()
	d, err := Parse("post.md", []byte(post))
	require.NoError(t, err)
	p, err := Parse("plan.md", []byte(plan))
	require.NoError(t, err)
	return d.With(p)
}

func planned(t *testing.T, post, plan string) *Document {
	t.Helper()
	d, err := withPlan(t, post, plan)
	require.NoError(t, err)
	return d
}

func allLessons(t testing.TB) Options {
	o := Options{Texts: assets.Texts}
	for _, id := range assets.LessonNames() {
		body, err := fs.ReadFile(assets.Lessons(), id+".lesson")
		require.NoError(t, err)
		o.Lessons = append(o.Lessons, app.Source{Name: id + ".lesson", Text: string(body)})
	}
	return o
}

func TestAPlanPutsEachBlockIntoItsSection(t *testing.T) {
	const post = "Retries\nIt is sent again.\nThat hurts.\n\nWhy five\n---\nA limit."
	want := "Retries\nIt is sent again.\n\n" + blockOf("lang: ru") + "\n" + retryBlock +
		"\nThat hurts.\n\nWhy five\n---\nA limit.\n\n" + memoryBlock
	plan := "A comment.\n" + blockOf("lang: ru") + memoryBlock + retryBlock
	for _, newline := range []string{"\n", "\r\n", "\r"} {
		saved := func(text string) string {
			return byteOrderMark + strings.ReplaceAll(text, "\n", newline)
		}
		assert.Equal(t, saved(want), string(planned(t, saved(post), saved(plan)).Source()))
	}
}

func TestAPlanKeepsEveryLineAndAddsNothingTwice(t *testing.T) {
	pieces := []string{"", "", "Text.", "It is sent again.", "Short line", "- item", "  more",
		"> quote", "```\n## Retries\n\n```", "<!--\n\nWhy five\n\n-->", "| a |\n|---|", "### Other"}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		post := ""
		for _, heading := range []string{"Retries", "Why five"} {
			post += "\n" + []string{"", "## "}[random.IntN(2)] + heading + "\n\n"
			for range random.IntN(8) {
				post += pieces[random.IntN(len(pieces))] + "\n"
			}
		}
		once := planned(t, post, retryBlock+memoryBlock)
		require.Len(t, once.Figures, 2, post)
		kept := ""
		for i, o := range once.origins {
			if o.file == "post.md" {
				kept += string(once.line(i + 1))
			}
		}
		require.Equal(t, post, kept)
		twice := planned(t, string(once.Source()), retryBlock+memoryBlock)
		require.Equal(t, string(once.Source()), string(twice.Source()))
	}
}

func TestAnEditedBlockIsNotAddedAgainButARemovedOneIs(t *testing.T) {
	edited := "## Renamed\n" +
		blockOf("lesson: five-in-flight", "scene: five-slots", "caption: Mine")
	d := planned(t, edited, memoryBlock)
	assert.Equal(t, edited, string(d.Source()))
	assert.Empty(t, d.misses)

	again := strings.Replace(memoryBlock, "section: five", "section: again", 1)
	d = planned(t, "## Five\n## Again\n"+again, memoryBlock+again)
	assert.Equal(t, "## Five\n\n"+memoryBlock+"\n## Again\n"+again, string(d.Source()))
}

func TestAMissingOrAmbiguousSectionIsNamedAndGetsNoFigure(t *testing.T) {
	absent := blockOf("section: absent", "lesson: basics")
	d := planned(t, "## Five a\n## Five b\n## Retries\nText.\n", memoryBlock+absent+retryBlock)
	require.NoError(t, d.Check(allLessons(t)))
	assert.Equal(t, []string{"reorder"}, d.Lessons())
	require.Len(t, d.Warnings(), 2)
	assert.Contains(t, d.Warnings()[0], `post.md:1: the section "five" is ambiguous (lines 1, 2)`)
	assert.Contains(t, d.Warnings()[1], `post.md: the section "absent" is missing`)
	assert.Contains(t, strings.Join(d.Differences(), "\n"), "post.md:3: this section has no para")

	_, err := withPlan(t, "Text.\n", absent)
	assert.ErrorContains(t, err, `section "absent" is missing`)
	_, err = withPlan(t, "## Five\n````\ncode\n", memoryBlock)
	assert.ErrorContains(t, err, "is not closed")
}

func TestNotesAndMistakesNameTheAuthorsOwnLines(t *testing.T) {
	const post = "## Retries\nIt is sent again.\n## Five\n"
	d := planned(t, post, blockOf("lang: ru")+retryBlock+memoryBlock)
	require.NoError(t, d.Check(allLessons(t)))
	require.Len(t, d.Differences(), 1, "only what the plan declares")
	assert.Regexp(t, `^post.md:3: .*придерживает.*отклоняет.*checkSequence`, d.Differences()[0])

	wrong := strings.Replace(retryBlock, "late-retry", "early", 1)
	d = planned(t, post+blockOf("lesson: none"), wrong)
	assert.Regexp(t, `^plan.md:5: .*\npost.md:5: `, d.Check(allLessons(t)).Error())
}

func TestALessonsClaimsAreToldInEachSection(t *testing.T) {
	figure := blockOf("lesson: five-in-flight", "scene: five-slots")
	d, err := Parse("post.md", []byte("## A\n"+figure+figure+"## B\n"+figure))
	require.NoError(t, err)
	require.NoError(t, d.Check(allLessons(t)))
	assert.Equal(t, 2, strings.Count(strings.Join(d.Differences(), "\n"), "the broker buffers"))
}

func TestABadPlanIsRefused(t *testing.T) {
	file := filepath.Join(t.TempDir(), "plan.md")
	_, err := ReadPlan(file)
	assert.ErrorContains(t, err, "expected storage, producer, compaction-bug, mirroring")
	for text, want := range map[string]string{
		"Only prose.":                                   "is not a plan",
		blockOf("lesson: basics"):                       "plan.md:1: a block of a plan needs",
		blockOf("section: a"):                           "needs `lesson",
		blockOf("section: a", "claims: flat-earth"):     `plan.md:3: claims: there is no claim`,
		"```outline\nlisting: a …\n```":                 "plan.md:2: ",
		blockOf("section: a", "error: b"):               "a correction needs `error",
		blockOf("error: b\ninstead: c\nclause: d"):      "one of `instead",
		blockOf("error: b\nclause: c\nchecksum: d"):     "eight characters",
		blockOf("error: b\ninstead: c\nlesson: d"):      "a block of its own",
		blockOf("corrects: idle-roll"):                  "marks the caption",
		blockOf("rename: shop"):                         "expected OLD=NEW",
		blockOf("rename: a=b") + blockOf("rename: c=d"): "already given on line 2",
	} {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		_, err := ReadPlan(file)
		assert.ErrorContains(t, err, want)
	}
}

func TestALessonFileIsFoundBesideItsPlan(t *testing.T) {
	post, err := Parse("posts/a.md", []byte("## One\n"))
	require.NoError(t, err)
	plan, err := Parse("plans/a.md", []byte(blockOf("section: one", "lesson: my.lesson")))
	require.NoError(t, err)
	d, err := post.With(plan)
	require.NoError(t, err)
	assert.Equal(t, []string{filepath.FromSlash("plans/my.lesson")}, d.LessonFiles())
}

func TestAFileInUTF16IsRead(t *testing.T) {
	file := filepath.Join(t.TempDir(), "post.md")
	require.NoError(t, os.WriteFile(file, []byte("\xff\xfe#\x00 \x00\x2f\x04"), 0o600))
	d, err := Read(file)
	require.NoError(t, err)
	assert.Equal(t, "# Я", string(d.Source()))
}
