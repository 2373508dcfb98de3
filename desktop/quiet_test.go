//go:build full

package desktop

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// visibleControls lists the controls on screen. The stops, the answers to the question, the
// options of a choice or of a scene's control, and the loupe's zoom count as one each.
// Objects in the picture do not count.
func (u *user) visibleControls() []string {
	choices := map[string]string{}
	for _, group := range u.session.Status().Choices {
		for _, option := range group.Options {
			choices[option.Line] = "choice " + group.Label
		}
	}
	var names []string
	for _, hit := range u.look().Hits {
		verb, _, _ := strings.Cut(hit.Line, " ")
		switch {
		case hit.Line == "", hit.Line == "@toolbar", verb == "select", verb == "menu" &&
			hit.Line != "menu *", strings.HasPrefix(hit.Line, "view replicas "):
		case choices[hit.Line] != "":
			names = append(names, choices[hit.Line])
		case verb == "seek", verb == "answer", verb == "zoom", verb == "slide":
			names = append(names, verb)
		default:
			names = append(names, hit.Line)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestToolsAppearWhenTheReaderAsksOrActs(t *testing.T) {
	tools := []string{"menu *", "toggle", "@toolbar/Undo", "@toolbar/Share"}
	u := launch(t, Options{Lesson: "deleted-comes-back", At: "hole"})
	for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 900, Y: 600}, {X: 760, Y: 460}} {
		u.size = size
		for _, tool := range tools {
			require.NotContains(t, u.visibleControls(), tool)
		}
		assert.Contains(t, u.visibleControls(), "@toolbar/Step by step", "it needs no experiment")
		assert.NotContains(t, u.visibleControls(), "experiment on")
		u.do("experiment on")
		assert.Subset(t, u.visibleControls(), tools, "%v", size)
		assert.Contains(t, u.text(), strings.Join(strings.Fields(u.session.Status().Clock), " "))
		u.click("experiment off")
	}
	u.press("KeyH")
	assert.Subset(t, u.visibleControls(), tools)
}

func TestQuestionReplacesTheCaptionAndAdviceHasAHeading(t *testing.T) {
	u := launch(t, Options{Lesson: "segments"})
	for _, u.size = range []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 390, Y: 844}} {
		u.do("seek stop=guess")
		status := u.session.Status()
		require.NotEmpty(t, status.Caption)
		assert.NotContains(t, u.text(), status.Caption)
		u.find(status.Question.Answers[0].Line)
		u.do("seek stop=production")
		assert.Contains(t, u.text(), "In production")
	}
}

func TestSandboxAfterAnOwnLesson(t *testing.T) {
	u := launch(t, Options{Lesson: russianLesson, Lang: "en"})
	u.click("Menu", "Console")
	u.enter("kill b2")
	assert.Contains(t, u.text(), "Broker 2")
	assert.NotContains(t, u.text(), "broker-killed")
	u.click("Trace")
	assert.Contains(t, u.text(), "broker-killed")

	u.enter("lesson sandbox")
	assert.NotContains(t, u.text(), "> kill b2")
	assert.NotContains(t, u.text(), "Next lesson")
	u.click("Menu", "Known differences")
	assert.NotNil(t, u.dialog)
}

func TestStartScreenPicturesFollowTheLanguage(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	assert.Contains(t, u.text(), "alice")
	assert.Contains(t, u.text(), "Broker 3")
	u.click("Русский")
	assert.Contains(t, u.text(), "Брокер 3")
	assert.Empty(t, u.os.terminal)
}

func TestAReaderSeesFewControls(t *testing.T) {
	u := launch(t, Options{Lesson: "segments"})
	limits := map[draw.Pt]int{{X: 1440, Y: 900}: 10, {X: 760, Y: 460}: 10, {X: 390, Y: 844}: 8}
	for _, l := range u.session.Status().Lessons {
		u.do(l.Line)
		for _, stop := range u.session.Status().Stops {
			u.do("seek stop=" + stop.ID)
			if status := u.session.Status(); status.Experimenting || status.InTask {
				continue
			}
			for size, limit := range limits {
				u.size = size
				controls := slices.DeleteFunc(u.visibleControls(), func(line string) bool {
					return line == "@toolbar/back" || strings.HasPrefix(line, "move ") // the book's
				})
				assert.LessOrEqual(t, len(controls), limit, "%s/%s %v: %q", l.ID, stop.ID, size,
					controls)
				assert.Subset(t, controls, []string{"prev", "next", "seek", "@toolbar/Menu"},
					"%s/%s %v", l.ID, stop.ID, size)
			}
		}
	}
}
