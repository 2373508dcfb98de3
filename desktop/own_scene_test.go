package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lessonsearch"
	"highwater/viz/draw"
)

func TestALinkToALessonLeadsIntoTheBookOrToItsScene(t *testing.T) {
	u := openChapter(t, "en/retention/")
	assert.Equal(t, "storage", u.book.page.chapter.ID)
	for address, want := range map[string]string{
		"en/take-a-rule-away/":                        "",
		"en/scene/#lesson=basics":                     "",
		"en/lost-response/retry/":                     "retry",
		"en/scene/#lesson=idempotence&scene=&at=once": "once",
		"#lesson=compaction&at=production":            "", // its figure leaves the advice out
	} {
		require.NoError(t, u.openLink(defaultSite+address))
		require.NotNil(t, u.book.page.scene, address)
		u.look()
		player := u.player(0)
		require.NotNil(t, player, "%s: %v", address, u.book.page.figures[0].problem)
		assert.NotEmpty(t, player.Scene, address)
		if want != "" {
			assert.Equal(t, want, player.Report.Stop, address)
		}
		assert.False(t, u.started, address)
	}
	require.NoError(t, u.openLink(defaultSite+"en/compaction/#at=pass&ui=player"))
	assert.Equal(t, lessonScreen, u.screen)
	require.NoError(t, u.openLink(defaultSite+"en/sandbox/"))
	assert.NotNil(t, u.session.Status().History)
}

func TestASceneOutsideTheBookIsFoundAndLeadsToTheNext(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	u.resultCard(lessonsearch.Place{Lesson: "take-a-rule-away"}).open()
	u.look()
	first := u.player(0).Scene
	u.click("Next scene →")
	assert.NotEqual(t, first, u.player(0).Scene)
	u.press("Control+KeyC")
	assert.Contains(t, u.os.clipboard, defaultSite+"en/scene/#lesson=take-a-rule-away")
	u.click("Русский")
	assert.Contains(t, u.text(), "Брокер")
	u.press("Escape")
	assert.Equal(t, first, u.player(0).Scene)
}

func TestFullScreenIsNeverSmallerAndKeepsTheReadersValue(t *testing.T) {
	for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 390, Y: 664}} {
		u := openBlock(t, "lesson: deleted-comes-back\nscene: key-returns")
		u.size = size
		u.player(0).Choose(0)
		u.dirty = true
		u.scrollTo("More")
		choice, inText := u.player(0).Report.Control.Choice, u.book.page.figures[0].box
		u.click("More", "Full screen")
		assert.Equal(t, choice, u.player(0).Report.Control.Choice)
		full := u.book.page.figures[0].box
		assert.GreaterOrEqual(t, full.W, inText.W, size)
		assert.Same(t, u.look(), u.look(), "its size has settled")
	}
}

func TestATryGoesIntoFullScreenAndItsLinkOpensIt(t *testing.T) {
	u := openBlock(t, "lesson: idempotence\nscene: number")
	u.click("@page/figure/0/try")
	require.True(t, u.player(0).Try(u.player(0).Panel().Settings[0].Values[0].Line))
	u.dirty = true
	want := u.player(0).Report.Try.Result.Verdict
	u.click("More", "Full screen")
	require.True(t, u.player(0).HasTry())
	u.press("Control+KeyC")
	u = launch(t, Options{Link: u.os.clipboard})
	require.True(t, u.player(0).HasTry())
	assert.Equal(t, want, u.player(0).Panel().Result.Verdict)
}
