//go:build full

package desktop

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLinks(t *testing.T) {
	u := launch(t, Options{Link: "https://example.org/kafka/en/lost-response/retry/#ui=player"})
	assert.Equal(t, "retry", u.session.Status().Stop)
	u.click("Menu", "Console")
	u.enter("kill b1")
	u.click("Console", "Share")
	u.press("Control+KeyA")
	u.Type("https://example.org/kafka")
	u.click("Copy link", "Close")
	link, moment := u.os.clipboard, u.session.Link()
	assert.Contains(t, link, "https://example.org/kafka/#lesson=lost-response")
	assert.Equal(t, moment, launch(t, Options{Args: []string{link}}).session.Link())

	for text, want := range map[string]string{"hello": "not a link",
		"https://example.org/": "not a link", "#lesson=nope": `no lesson "nope"`} {
		u.pasteText(text)
		assert.Contains(t, u.text(), want)
		assert.Equal(t, moment, u.session.Link(), "the user's work is kept")
		u.press("Escape")
	}
}

func TestALinkOpensWhatCanBeReadAndNamesTheRest(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	err := u.openLink("#lesson=compaction&amp;variant=100%&at=pass")
	assert.ErrorContains(t, err, "variant=100%")
	u.look()
	assert.Equal(t, "pass", u.player(0).Report.Stop)
}

func TestLessonFileIsReloadedAndItsErrorsAreShown(t *testing.T) {
	text := fileText(t, russianLesson)
	u := launch(t, Options{})
	u.os.chosen = tempFile(t, "Мой урок.LESSON", "\ufeff"+strings.ReplaceAll(text, "\n", " \r\n"))
	u.click(u.say("desktop.more"), "Open a file", "next")
	assert.Contains(t, u.text(), "Пришёл второй заказ")
	edit := func(old, new string) {
		require.NoError(t, os.WriteFile(u.os.chosen, []byte(strings.Replace(text, old, new, 1)), 0))
		u.poll(time.Now())
	}
	edit("topic orders", "topik orders")
	assert.Contains(t, u.text(), "topik")
	assert.Contains(t, u.os.terminal, "LESSON:5:")
	edit("второй", "новый")
	assert.Nil(t, u.dialog)
	assert.Contains(t, u.text(), "Пришёл новый заказ")

	u.Open("absent")
	assert.Contains(t, u.text(), "Нет такого файла или каталога: absent")
	u.Open(t.TempDir())
	assert.Contains(t, u.text(), "no segments found")
}

func TestWithoutSystemTools(t *testing.T) {
	u := launch(t, Options{})
	u.os.err = ErrNoTool
	u.click(u.say("desktop.more"), "Open a file")
	assert.Contains(t, u.text(), "zenity")
	u.click("testdata"+separator, "orders.lesson", "Меню", "Вид", "English")
	u.click("Menu", "File", "Copy link")
	assert.Contains(t, u.text(), "xclip")
	assert.Contains(t, u.os.terminal, "#lesson=orders")

	path := tempFile(t, "figure.svg", "precious")
	u.click("Menu", "File", "Save as SVG…")
	u.enter(strings.TrimSuffix(path, ".svg"))
	assert.Equal(t, "precious", fileText(t, path))
	u.click("Replace the file")
	assert.Contains(t, fileText(t, path), "Заказы на двух брокерах")
	u.press("Control+KeyS")
	u.enter(filepath.Join(path, "below-a-file.svg"))
	assert.Contains(t, u.text(), "Could not save")
}

func TestSettingsAreRememberedAndFlagsWin(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new", "desktop.json")
	u := launch(t, Options{SettingsFile: file, Lesson: "lost-response", At: "retry"})
	u.click("Menu", "View", "Dark theme", "Menu", "View", "Larger text", "Menu", "View", "Русский")
	u.Close()

	u = launch(t, Options{SettingsFile: file, SystemLang: "en"})
	assert.Contains(t, u.session.Link(), "lang=ru&theme=dark")
	assert.Equal(t, 125, u.settings.TextSize)
	u.Close() // without opening a lesson

	u = launch(t, Options{SettingsFile: file, Lang: "en", Theme: "light", TextSize: 100})
	u.click("Continue")
	assert.Contains(t, u.session.Link(), "at=retry&lang=en&theme=light")
	assert.Equal(t, 100, u.settings.TextSize)
}

func TestDamagedSettings(t *testing.T) {
	for text, want := range map[string]string{
		`{"lang": "r`:                                       "settings file is damaged",
		`{"lang": "ru", "textSize": "big"}`:                 "Файл настроек повреждён",
		"\ufeff{\"lang\": \"ru\"} \r\n":                     "Начать",
		`{"lang": "fr", "theme": "pink", "textSize": -100}`: "New to Kafka?",
	} {
		u := launch(t, Options{SettingsFile: tempFile(t, "desktop.json", text)})
		assert.Contains(t, u.text(), want)
	}
	u := launch(t, Options{SettingsFile: t.TempDir()})
	u.Close()
	assert.Contains(t, u.text(), "Could not save the settings")
}

func TestBadFlagsAreNamed(t *testing.T) {
	for flag, o := range map[string]Options{"-lang": {Lang: "fr"}, "-text-size": {TextSize: 5},
		"-site": {Site: "example.org"}, "-lesson": {Lesson: "nope"}, "-link": {Link: "nope"}} {
		_, err := New(&fakeSystem{}, o)
		assert.ErrorContains(t, err, flag)
	}
	_, err := New(&fakeSystem{}, Options{Site: "https://app:hunter2@example.org"})
	assert.ErrorContains(t, err, "-site https://[hidden]@example.org")
}
