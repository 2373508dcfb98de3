package desktop

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestALevelIsSavedAndEndsTheBook(t *testing.T) {
	const outdated = `{"siteAsked": true, "levels": {"level-orders": "round=gone&tries=%&ui=x"}}`
	options := Options{Args: []string{defaultSite + "en/articles/design/"},
		SettingsFile: tempFile(t, "desktop.json", outdated)}
	u := launch(t, options)
	reach := func(label string) {
		u.tabToPage(label)
		u.press("Enter")
		u.look()
	}
	assert.Contains(t, u.book.page.shop.summaries[0].Configs[0].Text, "min.insync.replicas=2")
	assert.False(t, u.chapterCard(u.book.page.chapter).done, "it has no scenes, and is unread")
	reach("acks: all")
	reach("Let the ghost try")
	assert.Equal(t, u.say("level.attack-again"), u.book.page.hand.focus.label)
	inView := u.text()
	reach(u.say("embed.more"))
	for _, label := range []string{"Hint", "Attack it myself", "Reset the level",
		"Share my design"} {
		assert.NotContains(t, inView, label)
		assert.Contains(t, u.text(), label)
	}
	u.press("Escape")
	assert.Contains(t, u.text(), "Step by step")
	u.click("Replication › “All” can be a single broker\u00a0→")
	assert.Equal(t, "replication", u.book.page.chapter.ID)
	u.Close()

	u = launch(t, options)
	saved := u.settings.Levels["level-orders"]
	require.Contains(t, saved, "tries=stops~all~3~1~false")
	assert.Contains(t, u.player(0).Level().Progress, saved)
	u.press("F5", "PageDown", "PageDown", "PageDown", "Escape")
	reach("Copy the topic's config")
	assert.Contains(t, u.os.clipboard, "min.insync.replicas=1")
	assert.NotContains(t, u.os.clipboard, "\nacks=")
	reach("Copy the consumer's config")
	assert.Contains(t, u.os.clipboard, "\nenable.auto.commit=false\n")
	reach("Copy the topic's config")
	assert.Contains(t, u.os.clipboard, "\ncleanup.policy=compact\n")
	reach("Share my shop")
	reach("3 → one crash stops the shop")
	assert.Contains(t, u.session.Link(), "accident=stopped_all_3_3_false")
	assert.Equal(t, saved, u.settings.Levels["level-orders"], "after a talk and an accident")

	u = launch(t, Options{Args: []string{u.os.clipboard}})
	assert.Contains(t, u.text(), "A shared design")
	assert.Contains(t, u.text(), "min.insync.replicas : 1")
	assert.Empty(t, u.settings.Levels)
}

func TestALevelIsLowAndLegibleInALowWindow(t *testing.T) {
	u := launch(t, Options{Args: []string{defaultSite + "en/articles/design/"}})
	u.size = draw.P(760, 460)
	u.look()
	u.tabToPage("Let the ghost try")
	assert.Empty(t, draw.Check(u.look()))
	assert.Less(t, u.book.page.figures[0].box.H, u.size.Y)
}

func TestEveryAccidentsSceneIsInTheBook(t *testing.T) {
	require.NotEmpty(t, builtinBook().Taught)
	for _, l := range builtinLessons() {
		for _, b := range l.Blocks {
			if _, rest, refers := strings.Cut(b.Text, " see="); refers {
				assert.NotNil(t, builtinBook().Taught[strings.Fields(rest)[0]], b.Text)
			}
		}
	}
}

func TestAQuestionOfDesignLeadsToTheLastChapter(t *testing.T) {
	u := launch(t, Options{})
	for query, anchor := range map[string]string{
		"How do I never lose a message?":                   "lose-no-order",
		"Как никогда не терять сообщения?":                 "lose-no-order",
		"which settings does a new payments topic need":    "lose-no-order",
		"Какие настройки нужны новому топику с платежами?": "lose-no-order",
		"Is auto commit safe?":                             "auto-commit",
		"Безопасен ли автокоммит?":                         "auto-commit",
	} {
		found, _ := builtinIndex().Search(query)
		require.NotEmpty(t, found, query)
		require.NotNil(t, found[0].Section, query)
		assert.Equal(t, "articles/design/#"+anchor, found[0].Section.Address("en"), query)
		u.showStart()
		u.catalog.query.set("")
		u.pasteText(query)
		assert.Contains(t, u.text(), found[0].Section.Title.In(string(u.lang())), "the box")
	}
}

func TestAChaptersGameLeavesTheColumn(t *testing.T) {
	u := openChapter(t, "en/articles/design/")
	u.look()
	box := u.book.page.figures[0].box
	assert.Greater(t, box.W, float32(pageWidth))
	assert.GreaterOrEqual(t, box.X, float32(contentsWidth))
	assert.LessOrEqual(t, box.Right(), u.layout.window.W)
	assert.LessOrEqual(t, box.H, u.book.page.scroller.Box.H)
}
