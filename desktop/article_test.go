package desktop

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/desktop/prose"
	"highwater/viz/app"
	"highwater/viz/draw"
)

const post = "# My post\n\nThe [shop](#object=shop) retries.\n\n" +
	"```highwater\nlesson: lost-response\nscene: duplicate\nlines: titles\n" +
	"line retry: Mine.\n```\n"

func openPost(t *testing.T, text string) (u *user, save func(text string)) {
	path := tempFile(t, "post.md", text)
	u = launch(t, Options{Args: []string{path}})
	saves := 0
	return u, func(text string) {
		saves++
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		later := time.Now().Add(time.Duration(saves) * time.Second)
		require.NoError(t, os.Chtimes(path, later, later))
		u.poll(later)
	}
}

func TestAnArticleReloadsAndShowsItsMistakesByLine(t *testing.T) {
	u, save := openPost(t, post)
	assert.Contains(t, u.text(), "Mine.")
	assert.Equal(t, "My post · Highwater", u.Title())
	assert.Empty(t, u.os.terminal)

	save(strings.Replace(post, "scene: duplicate", "scene: double", 1))
	assert.Contains(t, u.text(), "post.md:7:")
	save(strings.Replace(post, "object=shop", "object=store", 1))
	assert.Contains(t, u.text(), `post.md:3: link "#object=store"`)
	u.find("Response delay")
	save("\xcf\xf0\xe8")
	assert.Contains(t, u.text(), "post.md:1: the text is not UTF-8")
	assert.Contains(t, u.text(), "retries.", "the last text stays")
	save(strings.Replace(post, "Mine.", "Yours.", 1))
	assert.Contains(t, u.text(), "Yours.")
	assert.NotContains(t, u.text(), "post.md:")
}

func TestAnArticleReloadsWithItsLessonFile(t *testing.T) {
	u, _ := openPost(t, "```highwater\nlesson: own.lesson\n```\n")
	assert.Contains(t, u.text(), "post.md:2:")
	lesson := filepath.Join(filepath.Dir(u.book.page.path), "own.lesson")
	require.NoError(t, os.WriteFile(lesson, []byte(fileText(t, russianLesson)), 0o600))
	u.poll(time.Now())
	u.click("More", "Full screen")
	assert.Equal(t, "orders", u.session.Status().Lesson)
}

func TestAnArticleLooksTheSameAsEditorsSaveIt(t *testing.T) {
	clean, _ := openPost(t, post)
	for name, text := range map[string]string{
		"CRLF and a byte order mark": "\ufeff" + strings.ReplaceAll(post, "\n", "\r\n"),
		"CR":                         strings.ReplaceAll(post, "\n", "\r"),
		"no last newline":            strings.TrimSpace(post),
	} {
		u, _ := openPost(t, text)
		assert.Equal(t, clean.text(), u.text(), name)
	}
}

func TestWhatTheWindowCannotDrawIsPlainText(t *testing.T) {
	u, _ := openPost(t, "---\nlang: ru\n---\n<script>alert(1)</script>\n\n<!-- draft -->\n\n"+
		"A <b>tag</b>, ![a cat](cat.png) and a note[^1].\n\n| a | b |\n| - | - |\n| 1 | 2 |\n\n"+
		strings.Repeat("> - ", 40)+"deep\n\n"+strings.Repeat("long", 200)+"\n\n[^1]: Its text.\n")
	u.size = draw.P(390, 4000)
	for _, want := range []string{"<script>alert(1)</script>", "A <b>tag</b>, [a cat: cat.png]",
		"note[1].", "a b 1 2", "deep", "1. Its text."} {
		assert.Contains(t, u.text(), want)
	}
	assert.NotContains(t, u.text(), "draft")
	assert.Empty(t, draw.Check(u.look()))
	assert.Equal(t, "ru", u.session.Status().Lang)
}

func TestATaskOfAnArticleExplainsAWrongMoveAndStartsAgain(t *testing.T) {
	u, _ := openPost(t, "```highwater\nlesson: lost-response\ntask: free\n```\n")
	task, solved := u.player(0), 0
	for _, move := range task.Task.Moves {
		u.click(move.Title.In("en"))
		if goal := task.Report.Goal; goal.Done {
			solved++
			assert.Contains(t, u.text(), "That worked.")
		} else {
			assert.NotEmpty(t, goal.Feedback, move.ID)
		}
		u.click("Try again")
		assert.False(t, task.Report.Own)
	}
	assert.Positive(t, solved)
	assert.Less(t, solved, len(task.Task.Moves))
}

func TestAnArticleThatCannotBeReadIsExplained(t *testing.T) {
	for text, want := range map[string]string{"": "is empty",
		strings.Repeat("word ", 1<<18): "is larger than"} {
		u, _ := openPost(t, text)
		assert.Contains(t, u.text(), want)
	}
}

func TestTextCanBeSelectedCopiedAndFound(t *testing.T) {
	u, _ := openPost(t, "Set `acks=all` first.\n\n"+strings.Repeat("Filler.\n\n", 60)+
		"Then check ACKS again.\n\n    kafka-topics.sh \\\n      --list\n")
	boxOf := func(text string) draw.Box {
		ops := u.look().Ops
		i := slices.IndexFunc(ops, func(op draw.Op) bool { return op.Text == text })
		require.GreaterOrEqual(t, i, 0, text)
		return ops[i].Box()
	}
	code := boxOf("acks=all")
	u.drag(draw.P(code.X, code.Mid().Y), draw.P(code.Right(), code.Mid().Y))
	u.press("Control+KeyC")
	assert.Equal(t, "acks=all", u.os.clipboard)

	u.press("Control+KeyF")
	u.Type("acks")
	assert.Contains(t, u.text(), "1 of 2")
	u.press("Enter")
	assert.Contains(t, u.text(), "Then check ACKS again.")
	u.press("Escape", "Control+KeyC")
	assert.Equal(t, "ACKS", u.os.clipboard)

	u.press("End")
	first := boxOf("Then check ACKS again.")
	u.drag(draw.P(u.size.X/2, u.size.Y-1), draw.P(first.X-5, first.Mid().Y))
	u.press("Control+KeyC")
	assert.Equal(t, "Then check ACKS again.\n\nkafka-topics.sh \\\n  --list", u.os.clipboard)
}

func TestTheFrontMattersTitleHeadsThePageAndTheTalk(t *testing.T) {
	u, _ := openPost(t, "---\ntitle: Billed twice\n---\n\n#"+post)
	assert.Equal(t, "Billed twice · Highwater", u.Title())
	assert.Contains(t, u.text(), "Billed twice")
	u.press("F5")
	assert.Contains(t, u.text(), "Billed twice")
	assert.Contains(t, u.text(), "1 / 2")
	u.press("PageDown")
	assert.Contains(t, u.text(), "My post")
}

func TestATermLeadsToItsObjectUnderANewName(t *testing.T) {
	u, _ := openPost(t, "[Marker](#object=marker) [zero](#object=b0)\n\n```highwater\n"+
		"lesson: transactions\nscene: atomic\nrename: broker:1=0\n```\n")
	p := u.book.page
	assert.Equal(t, []string{"marker", "b1"}, p.figures[0].spoken)
	require.NoError(t, u.player(0).Begin())
	require.False(t, p.figures[0].draws("marker"))
	u.click("Marker")
	assert.True(t, p.figures[0].draws("marker"))
}

func TestATermShowsTheSameAfterAnotherButLeavesAReaderAlone(t *testing.T) {
	u, _ := openPost(t, "[Common](#object=part:match) [Reverse](#object=mirror)\n\n"+
		"```highwater\nlesson: failback\nscene: homecoming\n```\n")
	u.click("Common")
	u.click("Reverse")
	assert.Equal(t, "matched", u.player(0).Report.Stop)
	u.player(0).GoTo("two-histories")
	u.click("Reverse")
	assert.Equal(t, "two-histories", u.player(0).Report.Stop)
}

func TestATermOfAMachineLightsTheMoveThatBringsItsObject(t *testing.T) {
	u, _ := openPost(t,
		"[Grave](#object=tombstone)\n\n```highwater\nlesson: machine-storage\n```\n")
	ops := u.look().Ops
	label := slices.IndexFunc(ops, func(op draw.Op) bool { return op.Text == "Delete alice" })
	require.Positive(t, label)
	button := ops[label].Box().Mid()
	word := u.find("Grave").Mid()
	u.Pointer(word.X, word.Y, app.PointerMove)
	assert.True(t, slices.ContainsFunc(u.look().Ops,
		func(op draw.Op) bool { return op.Edge == prose.Lit.Edge && op.Box().Has(button) }))
}
