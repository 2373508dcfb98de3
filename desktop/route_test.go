//go:build full

package desktop

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/course"
	"highwater/book/lessonsearch"
	"highwater/tests/support/released"
	"highwater/viz/draw"
)

func TestALessonLeadsBackToTheSectionThatDrawsIt(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "idempotence", At: "gap"})
	u.click("@toolbar/back")
	p := u.book.page
	assert.Equal(t, []string{"idempotence/order"}, p.outline.Sections[p.section()].Scenes)
}

func TestEverySceneAndAsideIsFoundByItsHeading(t *testing.T) {
	for _, s := range builtinBook().Sections {
		for _, lang := range languages {
			found, _ := builtinIndex().Search(s.Title.In(lang))
			assert.True(t, !s.HasFigure || slices.ContainsFunc(found[:min(len(found), 2)],
				func(p lessonsearch.Place) bool {
					return p.Section != nil && p.Section.Title == s.Title
				}), s.Title.In(lang))
		}
	}
}

func TestEveryResultShowsAClaimThatStandsAlone(t *testing.T) {
	const leans = `^(It|Yes|No|So|But|That|This|Да|Нет|Но|Это|Он|Она|Оно)[ .,:]|[${?]|` +
		`alice|bob|carol|billing|\bshop\b|(roker|рокер\pL*)\pZ\d|\pL [AB]\b`
	systems := map[string]string{"redpanda": "Redpanda",
		"kip-1279": "KIP-1279|MirrorMaker|asynchronous|асинхронно|second cluster|втором кластере"}
	names := map[string]string{}
	for _, l := range builtinLessons() {
		names[l.ID] = systems[l.Differs]
	}
	seen := map[string]bool{}
	for _, p := range builtinIndex().Places {
		for _, text := range []string{p.Summary.EN, p.Summary.RU} {
			if !seen[p.Lesson+text] {
				assert.Regexp(t, `\.$`, text, p.Key())
				assert.NotRegexp(t, leans, text)
				assert.Regexp(t, names[p.Lesson], text, "it would pass for a rule of Apache Kafka")
			}
			seen[p.Lesson+text] = true
		}
	}
	for _, query := range []string{"Does compaction keep the last value of each key?",
		"Does compaction remove old values of a key?"} {
		found, _ := builtinIndex().Search(query)
		assert.Regexp(t, "keeps at least the last value.*removes older", found[0].Summary.EN)
	}
}

func TestAQuestionTheContentsAndATermLeadIntoTheBook(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.enter("how do duplicates arise")
	assert.Equal(t, "producer", u.book.page.chapter.ID)
	u.showContents()
	u.click(builtinBook().Sections[0].Title.EN)
	assert.Equal(t, "basics", u.book.page.chapter.ID)
	u.showTerm("isr")
	u.click(builtinBook().Explains(u.texts, "isr").Title.EN + " →")
	assert.Equal(t, "replication", u.book.page.chapter.ID)
}

func TestTheStartScreenOpensWithTheHookAndLeadsOn(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	assert.Contains(t, u.text(), "The deleted key is back")
	u.press("ArrowLeft", "ArrowLeft", "ArrowLeft")
	assert.Contains(t, u.text(), "Broker 3 goes off")
	u.click("@page/figure/0/next-stop")
	assert.Contains(t, u.text(), "a day later")
	rail := u.find("@page/figure/0/timeline")
	u.drag(rail.Mid(), draw.P(rail.Right(), rail.Mid().Y))
	assert.Contains(t, u.text(), "The deleted key is back")
	assert.Same(t, u.look(), u.look(), "an idle window is not redrawn")

	u.press("Tab", "Tab", "Enter")
	assert.Equal(t, course.Builtin().Hook(), u.book.page.chapter)
}

func TestSavedProgressShowsOnTheRoutes(t *testing.T) {
	for saved, want := range map[string]string{
		fileText(t, released.Dir3425614a+"/desktop.json"):     "2 of 6 scenes read",
		`{"visited": 7, "completed": ["compaction", "gone"]}`: "1 of 6 scenes read",
		`{"completed": ["compa`:                               "Chapter 3",
	} {
		u := launch(t, Options{Lang: "en", SettingsFile: tempFile(t, "desktop.json", saved)})
		u.scrollTo("Storage")
		assert.Contains(t, u.text(), want)
	}
}

func TestTheStartScreenHasTheBookAndTheBoxAndOneButtonForTheRest(t *testing.T) {
	u := launch(t, Options{Lang: "ru"})
	for _, r := range course.Builtin().Chapters() {
		assert.Less(t, u.find(u.say(r.TitleKey())).Bottom(), u.find(u.say("desktop.box")).Y)
	}
	others := []string{u.say("front.cause"), "Читать главу 5", u.say("front.real"),
		u.say("route.start"), u.say("front.sandbox-open"), u.say("page.contents"),
		u.say("desktop.more")}
	assert.Len(t, u.controls.choices, len(course.Builtin().Chapters())+len(others))
	for _, label := range others {
		u.scrollTo(label)
		assert.Contains(t, u.text(), label)
	}
	for _, u.size = range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 760, Y: 460},
		{X: 390, Y: 844}} {
		u.showStart()
		assert.Contains(t, u.text(), "Как устроен лог Kafka")
		assert.LessOrEqual(t, u.find("Начать").Bottom(), u.size.Y)
		assert.Empty(t, draw.Check(u.look()))
		u.scrollTo(u.say("desktop.more"))
		u.click(u.say("desktop.more"))
		u.scrollTo("Записи идут не по порядку")
		u.click("Записи идут не по порядку")
		assert.Equal(t, "producer", u.book.page.chapter.ID)
		u.book.isLatest, u.settings.Place = false, place{}
	}
}
