//go:build full

package article

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/plans"
	"highwater/publish/sections"
	"highwater/tests/support/released"
)

// standIn is a short text with the sections and paragraphs that a plan names. Its sentences are not
// the article's, so the plan comes without their checksums.
func standIn(t *testing.T, name string) (post, plan *Document) {
	source, _ := plans.Text(name)
	plan, err := Parse(name, regexp.MustCompile(`checksum: .*\n`).ReplaceAll(source, nil))
	require.NoError(t, err)
	text, section := plan.Outline().Sections[0].Title+"\n\n", ""
	for _, f := range plan.entries() {
		if f.Section() != section {
			section = f.Section()
			text += "## " + strings.Trim(section, `"`) + "\n\n"
		}
		text += fmt.Sprintf("Абзац со словами %s.\n\n", cmp.Or(f.wrongWords(), f.placeWords()))
	}
	post, err = Parse("post.md", []byte(text))
	require.NoError(t, err)
	return post, plan
}

func TestEveryBuiltInPlanIllustratesItsArticle(t *testing.T) {
	for _, name := range plans.Names {
		t.Run(name, func(t *testing.T) {
			post, plan := standIn(t, name)
			d, err := post.With(plan)
			require.NoError(t, err)
			require.NoError(t, d.Check(allLessons(t)))
			assert.Empty(t, d.Warnings())
			require.Len(t, d.Figures, len(plan.Figures))
			for i, f := range d.Figures {
				assert.Equal(t, plan.Figures[i].Source, f.Source)
				assert.Equal(t, f.value("corrects") != "", f.contradicts, f.Source)
				assert.Equal(t, f.goesOn, f.value("prompt") == "", f.Source)
				assert.Equal(t, i == len(d.Figures)-1, f.machine, f.Source)
				assert.Equal(t, !f.machine && !f.IsStepped(), f.sleeps(), f.Source)
			}
			require.NotEmpty(t, d.Differences())
			for _, note := range d.Differences() {
				assert.Regexp(t, `^post.md:\d+: (ошибка|уточнение)`, note)
				assert.NotRegexp(t, `уточнение.*помечена`, note, "only an error marks a caption")
			}
		})
	}
}

func TestNoTwoStillsOfAPlansFigureShareALine(t *testing.T) {
	for _, name := range plans.Names {
		plan, err := ReadPlan(name)
		require.NoError(t, err)
		for i, f := range plan.Figures {
			live, err := plan.Open(i, allLessons(t))
			require.NoError(t, err)
			var lines []string
			for _, m := range f.ownMoments {
				require.NoError(t, openAt(live.Session, f.drawnLink(), m))
				line := momentLine(live.Session, m, f.shownLine)
				assert.NotContains(t, lines, line, f.Source)
				lines = append(lines, line)
			}
		}
	}
}

func TestEveryBuiltInPlanHasStepsAndKnowsItsSentences(t *testing.T) {
	for _, name := range plans.Names {
		plan, err := ReadPlan(name)
		require.NoError(t, err)
		assert.True(t, slices.ContainsFunc(plan.Figures, (*Figure).IsStepped), name)
		for _, f := range plan.declarations {
			if words, _ := sections.Ends(f.wrongWords()); words != "" {
				assert.NotEmpty(t, f.value("checksum"), f.Source)
				assert.NotContains(t, f.value("instead")+f.value("clause"), words,
					"the note would outlive its correction")
			}
		}
	}
}

// Steps rest before their first message, so they show nothing until the reader presses. In a fold,
// the reader has asked for them.
func TestTheStepsOfABuiltInPlanAreFolded(t *testing.T) {
	for _, name := range plans.Names {
		plan, err := ReadPlan(name)
		require.NoError(t, err)
		for _, f := range plan.Figures {
			assert.True(t, !f.IsStepped() || f.value("fold") != "", f.Source)
		}
	}
}

// A plan may change, but -source has copied these blocks into posts.
func TestReleasedBlocksOfPlansBuild(t *testing.T) {
	for _, dir := range []string{released.Dir7b9989c3, released.Dir8a5aeb5a,
		released.DirA8dde53f, released.Dir63d0f311} {
		checkBlocksOfPlans(t, released.Read[map[string]string](t, "plans.json", dir))
	}
}

func checkBlocksOfPlans(t *testing.T, blocks []map[string]string) {
	posts := map[string]string{}
	for _, block := range blocks {
		var lines []string
		if block["corrects"] != "" { // it needs a caption, and the file has no sentences
			block["caption"] = "A correction."
		}
		for _, key := range slices.Sorted(maps.Keys(block)) {
			if !slices.Contains([]string{"plan", "section", "after"}, key) {
				lines = append(lines, key+": "+block[key])
			}
		}
		posts[block["plan"]] += fenced(strings.Join(lines, "\n"))
	}
	for plan, post := range posts {
		d, err := Parse("post.md", []byte(post))
		require.NoError(t, err)
		o := allLessons(t)
		o.Lang, o.NoWarnings = "en", true
		assert.NoError(t, d.Check(o), plan)
		assert.Len(t, d.Figures, strings.Count(post, "\nlesson: "), plan)
	}
}
