//go:build full

package desktop

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/stretchr/testify/assert"

	"highwater/docs"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/font"
)

func TestWheelAndScrollBarReachTheWholeContents(t *testing.T) {
	u := launch(t, Options{})
	u.click("Contents")
	seen := ""
	for range 30 {
		seen += u.text()
		u.Wheel(700, 500, 0, 120, false)
	}
	sections := builtinBook().Sections
	for _, s := range sections {
		require.True(t, !s.HasFigure || strings.Contains(seen, s.Title.EN), s.Title.EN)
	}
	assert.NotContains(t, u.text(), sections[0].Title.EN)
	u.drag(u.find("@dialog/scroll").Mid(), draw.P(0, 0))
	assert.Contains(t, u.text(), sections[0].Title.EN)
	u.press("Escape")
	u.click("Open the sandbox")
	assert.NotNil(t, u.session.Status().Sandbox)
	u.press("Space")
	assert.False(t, u.Idle())
	u.click("Menu", "Home")
	assert.True(t, u.Idle(), "a hidden sandbox does not run")
	assert.Same(t, u.look(), u.look(), "an idle window is not redrawn")
}

func TestTheContentsSearchFromALesson(t *testing.T) {
	u := launch(t, Options{Lesson: "lost-response"})
	u.click("Menu", "Contents…")
	u.enter("zzzz")
	assert.Contains(t, u.text(), "Nothing was found")
	u.press("Control+KeyA")
	u.enter("удалённый ключ вернулся")
	assert.Equal(t, "compaction-bug", u.book.page.chapter.ID)
}

func TestSearchOpensAScenario(t *testing.T) {
	u := launch(t, Options{Lesson: "failover"})
	u.press("KeyL")
	u.enter("rack awareness")
	assert.Equal(t, "sandbox", u.session.Status().Lesson)
	assert.Equal(t, "zones", u.session.Status().Variant)
	u.press("KeyL")
	u.enter("rolling restart")
	assert.Equal(t, "defaults", u.session.Status().Variant)
}

func TestSmallWindowOffersVariantsAndPanels(t *testing.T) {
	u := launch(t, Options{Lesson: "lost-response", Lang: "ru"})
	u.size = draw.P(320, 480)
	variant := u.session.Status().Variants[1]
	u.click("Меню", "Урок", font.Plain(variant.Label), "Меню", "Консоль")
	assert.Equal(t, variant.ID, u.session.Status().Variant)
	assert.Contains(t, u.text(), "Выполнить")
}

func TestConsole(t *testing.T) {
	u := launch(t, Options{Lesson: russianLesson, Lang: "en"})
	u.click("Menu", "Console")
	for typed, want := range map[string]string{
		"kil": "kill ", "prod": "produce", "produce s": "produce shop ", "cut b1 s": "cut b1 shop ",
		"produce shop ": "produce shop orders ", "seek stop=sec": "seek stop=second ",
		"alter orders clean": "alter orders cleanup.policy=", "lesson stu": "lesson stuck-lso ",
		"ъ ъ": "ъ ъ",
	} {
		u.Type(typed)
		u.press("Tab")
		assert.Equal(t, want, u.console.input.String())
		u.press("Control+KeyA", "Delete")
	}
	u.Type("produce shop orders key=ёжк value=x")
	u.press("KeyB", "Space", "Control+ArrowLeft", "ArrowLeft", "ArrowLeft")
	u.pasteText("и\r\n")
	u.click("Run")
	u.enter("kil b1")
	assert.Contains(t, u.console.exchanges[1].output, "kill")
	u.Type("draft")
	u.press("ArrowUp", "ArrowUp", "ArrowUp")
	assert.Equal(t, "produce shop orders key=ёжик value=x", u.console.input.String())
	u.press("ArrowDown", "ArrowDown")
	assert.Equal(t, "draft", u.console.input.String())

	u.pasteText("\ufeffwait 1s \r\nnonsense\r\nkill b1\r\n")
	assert.Contains(t, u.text(), "Line 2 failed")
	assert.NotContains(t, u.session.Status().Fork.Lines, "kill b1")
	u.pasteText(strings.Repeat("x", maxFieldLength))
	assert.Contains(t, u.text(), "too long")

	u.click("State")
	assert.Contains(t, u.text(), "1 value ёжик x")
	u.click("Step by step")
	assert.NotNil(t, u.session.Status().Turn)
}

func TestDifferencesShowTheLessonsSection(t *testing.T) {
	u := launch(t, Options{Lesson: "failover"})
	u.click("Menu", "Reference", "Known differences")
	assert.Contains(t, u.text(), "Known differences KIP-1279")
	doc, err := article.Parse("differences.md", docs.Differences)
	require.NoError(t, err)
	for anchor, title := range map[string]string{"apache-kafka": "Apache Kafka",
		"redpanda": "Redpanda", "": "Known differences"} {
		assert.Equal(t, title, article.PlainText(sectionOf(doc.Blocks(), anchor)[0].Spans))
	}
}

func TestPresentingByMouse(t *testing.T) {
	u := launch(t, Options{Lesson: russianLesson, Lang: "en"})
	height := u.find("next").H
	u.click("Menu", "View", "Larger text", "Menu", "View", "Present")
	assert.InDelta(t, 1.25*1440/slideWidth*height, u.find("next").H, 0.01)
	assert.True(t, u.os.fullscreen)
	assert.NotContains(t, u.text(), "Console")
	u.click("next")
	assert.Equal(t, "second", u.session.Status().Stop)
	u.drag(draw.P(700, 0), draw.P(700, 0))
	u.click("Menu", "View", "Blank the screen")
	assert.Empty(t, u.look().Ops)
	u.press("PageUp")
	assert.Equal(t, "second", u.session.Status().Stop, "the first key only restores the picture")
	u.press("Escape")
	assert.False(t, u.os.fullscreen)
}

// TestRandomInput also checks that every text is translated and has its glyphs.
func TestRandomInput(t *testing.T) {
	u, random := launch(t, Options{Lesson: "reorder"}), rand.New(rand.NewPCG(1, 1))
	keys := strings.Fields("Escape Enter Tab ArrowUp ArrowDown Shift+ArrowLeft Backspace PageDown " +
		"Control+KeyX Control+KeyV Control+Digit1 Control+Digit2 Control+Digit3 Control+Digit4")
	sizes := []draw.Pt{{X: 1440, Y: 900}, {X: 760, Y: 460}, {X: 390, Y: 844}, {X: 320, Y: 480}}
	for range 400 {
		switch hits, n := u.look().Hits, random.IntN(10); {
		case n == 0:
			u.size = sizes[random.IntN(len(sizes))]
		case n == 1:
			u.Type("c ")
		case n < 6 || len(hits) == 0:
			u.press(keys[random.IntN(len(keys))])
		default:
			at := hits[len(hits)-1-random.IntN(min(len(hits), 20))].Box.Mid()
			u.drag(at, at)
		}
		require.NotContains(t, u.text(), "desktop.")
		for _, fault := range draw.Check(u.look()) {
			require.NotContains(t, []draw.FaultKind{draw.Broken, draw.Missing}, fault.Kind, fault)
		}
	}
}
