//go:build full

package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASetThatChangesNothingIsAWarning(t *testing.T) {
	assert.Contains(t, warningsOf(t, "set: name=b"), "set: name=b changes nothing")
	both := warningsOf(t, "set: brokers=2 name=b")
	assert.Contains(t, both, "name=b")
	assert.NotContains(t, both, "brokers=2")
	assert.Empty(t, warningsOf(t, "set: name=b\nline written: Written by $name"))
	assert.Empty(t, warningsOf(t, "set: brokers=1\ncontrol: brokers"), "the control starts there")
}

func TestNotesAreInTheLanguageOfThePost(t *testing.T) {
	post := "---\nlanguage: ru\n---\n\n" + fenced("lesson: epoch-ratchet\nlang: en") + "\n" +
		fenced("lesson: unclean-source\nat: decided")
	notes := played(t, post, Options{Images: "png"}).Differences()
	for _, note := range notes {
		assert.NotRegexp(t, `\b(the|is|of)\b`, note)
	}
	for _, kind := range []string{"опровергает", "изменено намеренно", "ограничения модели"} {
		assert.Contains(t, strings.Join(notes, "\n"), kind)
	}
}

func TestAHostedSiteAndAnOwnLessonGetANoteWithTheChoice(t *testing.T) {
	d := played(t, fenced(race), Options{})
	d.Site = "https://example.org/"
	assert.Empty(t, d.Warnings())
	assert.Contains(t, strings.Join(d.Differences(), "\n"), "leave out `-site`")
	d.Site = "/highwater/"
	assert.Empty(t, d.Differences(), "the origin is the same")
}

func TestTheSceneOfATaskIsAWarning(t *testing.T) {
	d := played(t, fenced("lesson: lost-response\nscene: task"), Options{Images: "png"})
	assert.Regexp(t, "write `task: \\S+` instead", strings.Join(d.Warnings(), "\n"))
}
