//go:build full

package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const lessonWithExercises = `lesson id=mine screen=stage
en: Mine

cluster
topic orders
producer shop
say at=empty
en: The log is empty.

ask at=guess
en: Which <offset> comes first?
* en: 0
- en: 1
reply en: Offsets count from zero.
because en: A log starts at zero.

produce shop orders
say at=written
en: It is at offset 0.

sandbox at=free until=(b1.leo>start)
en: Your turn. Add a record.

move write do=(produce shop orders)
en: Write <one>
`

const questionBlock = "question: Is `a<b`?\nanswer1: No\nreply1: {{ no }}\nanswer2: Yes\nright: 2\n"

func TestAFigureWithAQuestionWaitsBeforeItsAnswer(t *testing.T) {
	page := convert(t, fenced("ask: guess\n"+lessonWithExercises), Options{})
	assert.Contains(t, page, ` hold="empty"`)
	assert.Contains(t, page, ` alt="It is at offset 0."`, "the still shows the outcome")
	assert.Contains(t, page, "Which &#60;offset&#62; comes first?")
	assert.Contains(t, page, "<summary>0</summary><p><b>Correct.</b> A log starts at zero.")
	assert.Contains(t, page, "<summary>1</summary><p><b>Not quite.</b> Offsets count from zero.")
}

func TestATaskHasItsGoalAndItsMoves(t *testing.T) {
	page := convert(t, fenced("task: free\n"+lessonWithExercises), Options{})
	assert.Contains(t, page, ` from="free" at="free"`)
	assert.Contains(t, page, "<legend>Add a record.</legend>")
	assert.Contains(t, page, `value="write">Write &#60;one&#62;</button>`)
}

func TestAQuestionNeedsNoFigure(t *testing.T) {
	page := convert(t, fenced(questionBlock), Options{Lang: "ru"})
	assert.Contains(t, page, "<summary>Is <code>a&#60;b</code>?</summary>")
	assert.Contains(t, page, "<b>Неверно.</b> &#123;&#123; no &#125;&#125;")
	assert.Contains(t, page, `<details data-right="true"><summary>Yes`)
	assert.Contains(t, convert(t, fenced(questionBlock), Options{Images: "png"}),
		"- Yes — *Correct.*")
}

func TestMistakesInExercises(t *testing.T) {
	edited := func(old, to string) string { return strings.Replace(questionBlock, old, to, 1) }
	for _, c := range [][2]string{
		{edited("right: 2", "right: 3"), "post.md:6: right: expected the number"},
		{edited("answer2", "answer3"), "post.md:5: answer3 does not belong"},
		{edited("question", "# question"), "post.md:1: a question needs"},
		{questionBlock + "lesson: basics\n", "post.md:7: lesson does not belong"},
		{"ask: gues\n" + lessonWithExercises, "between the figure's stops; it has guess"},
		{"ask: guess\nto: empty\n" + lessonWithExercises, "it has none"},
		{"task: written\n" + lessonWithExercises,
			"post.md:2: task \"written\": expected a sandbox"},
		{"task: free\nask: guess\n" + lessonWithExercises, "post.md:3: a task has no ask"},
	} {
		_, err := play(t, "post.md", fenced(c[0]), Options{})
		require.ErrorContains(t, err, c[1])
	}
}
