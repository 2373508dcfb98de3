//go:build full

package desktop

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/ending"
	"highwater/book/migrate"
	"highwater/tests/support/released"
)

func TestReleasedSettingsAreUsedAndKept(t *testing.T) {
	checkSettings(t, released.Dir3425614a, "Продолжить", "compaction", "pass", "ru", "dark", "hour")
	checkSettings(t, released.DirBc47ebae, "Continue", "idempotence", "once", "en", "light")
}

func TestReleasedPlaceInsideAMoveIsKept(t *testing.T) {
	u := checkSettings(t, released.Dir26caff11, "Продолжить",
		"deleted-comes-back", "first-pass", "ru", "light", "kafka")
	assert.Equal(t, 51, u.session.Status().Step)
	assert.Equal(t, []string{"start b3", "wait 10s"}, u.session.Status().Fork.Lines)
	assert.Contains(t, u.session.Link(), "&move=bring-back/start&")
}

func TestReleasedPlaceInAChapterIsKept(t *testing.T) {
	u := launchWithReleasedSettings(t, released.Dir8989d5c7)
	u.click("Продолжить")
	require.NotNil(t, u.book.page)
	assert.Equal(t, "Чего стоит ответ OK", u.book.page.title())
	assert.Positive(t, u.book.page.scroller.Offset, "the place is a section")
}

func TestReleasedProgressWithAsidesIsKept(t *testing.T) {
	u := launchWithReleasedSettings(t, released.Dir67625bfe)
	u.click("Продолжить")
	require.NotNil(t, u.book.page)
	assert.Equal(t, "producer", u.book.page.chapter.ID)
	assert.Positive(t, u.book.page.scroller.Offset, "the place is a section")
}

func TestReleasedLevelAndShopAreKept(t *testing.T) {
	shop := released.ReadBrowser(t, released.Dir7b9989c3).Shop
	u := launchWithReleasedSettings(t, released.Dir7b9989c3, defaultSite+"en/articles/design/")
	saved := u.settings.Levels["level-orders"]
	require.NotEmpty(t, saved)
	assert.Contains(t, u.player(0).Level().Progress, saved)
	assert.Contains(t, u.player(0).Level().Progress, fmt.Sprint("&v=", migrate.Version))

	u = launch(t, Options{Args: []string{defaultSite + shop}})
	shown := u.book.page.shop
	assert.Equal(t, shop, ending.Share(shown.summaries).On("en/articles/design/").String())
	for _, part := range shown.parts {
		assert.NotNil(t, part.Choose(shown.tries), "%s shows its example", part.Lesson.ID)
	}
}

func TestReleasedGameIsKept(t *testing.T) {
	u := launchWithReleasedSettings(t, released.DirA8dde53f, defaultSite+deletedKeyMachine)
	assert.Regexp(t, "off.*b2.*delete", u.moves())
}

func TestReleasedGameOfAnAuthorsMachineIsKept(t *testing.T) {
	post := tempFile(t, "post.md", "```highwater\nlesson: machine-acks\n```\n")
	saved := fmt.Sprintf(`{"games": {%q: "v=14&at=free&moves=2s_off~b2_12s"}}`,
		post+"#ui=bare&lesson=machine-acks&v=14")
	u := launch(t, Options{Args: []string{post}, SettingsFile: tempFile(t, "desktop.json", saved)})
	assert.Contains(t, u.moves(), "off~b2")
}

func TestASavedPlaceInARetiredLessonOpens(t *testing.T) {
	const saved = `{"lang": "en", "place": {"title": "A", "link": "#lesson=machine-tombstone"}}`
	u := launch(t, Options{SettingsFile: tempFile(t, "desktop.json", saved)})
	u.click("Continue")
	assert.Nil(t, u.dialog)
	assert.Equal(t, "machine-deleted-key", migrate.Successor(u.session.Status().Lesson))
}

func TestReleasedDraftsAreKept(t *testing.T) {
	u := launchWithReleasedSettings(t, released.Dir3ed2c29a)
	u.click("Open the sandbox", "Back to your draft")
	assert.Contains(t, u.history.lines.String(), `alice={"a": 1, "b": 2}`)
	assert.Len(t, u.settings.Drafts, 2)
}

func TestAReleasedDraftWithTrafficIsKept(t *testing.T) {
	u := launchWithReleasedSettings(t, released.Dir63d0f311)
	u.click("Открыть песочницу", "К черновику")
	assert.Contains(t, u.history.lines.String(), "kill b1\nclock 20s")
	assert.Contains(t, u.settings.Games["replication/machine-acks"], "moves=2s_off~b2_12s")
}

// checkSettings wants the lesson, stop, language, theme and, if given, variant behind a button.
func checkSettings(t *testing.T, dir, button string, want ...string) *user {
	u := launchWithReleasedSettings(t, dir)
	u.click(button)
	got := u.session.Status()
	if u.screen == pageScreen { // a place in a lesson of the library is now one in its scene
		got = u.player(0).Session.Status()
	}
	shown := []string{got.Lesson, got.Stop, got.Lang, got.Theme, got.Variant}
	assert.Equal(t, want, shown[:len(want)])
	return u
}

// launchWithReleasedSettings first checks that saving the settings again loses nothing.
func launchWithReleasedSettings(t *testing.T, dir string, args ...string) *user {
	text := fileText(t, dir+"/desktop.json")
	file := tempFile(t, "desktop.json", text+"\n\n")
	a, err := New(&fakeSystem{}, Options{SettingsFile: file})
	require.NoError(t, err)
	a.Close()
	assert.NotContains(t, fileText(t, file), "\n\n", "the file is saved again")
	var was, now map[string]any
	require.NoError(t, json.Unmarshal([]byte(text), &was))
	require.NoError(t, json.Unmarshal([]byte(fileText(t, file)), &now))
	if drafts, hasDrafts := was["drafts"].([]any); hasDrafts {
		for i, draft := range drafts {
			drafts[i] = migrate.History(draft.(string))
		}
		was["historyDrafts"] = drafts
		delete(was, "drafts")
	}
	assert.Subset(t, now, was)
	return launch(t, Options{SettingsFile: file, Args: args})
}

func TestEveryReleasedLinkOpensWhereverItLeads(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	for _, l := range released.Links(t) {
		if l.File == "" { // the others are to an author's own lesson
			assert.NoError(t, u.openLink(defaultSite+l.Link), l.Link)
		}
	}
}
