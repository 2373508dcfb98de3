package desktop

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/desktop/figure"
	"highwater/desktop/prose"
	"highwater/viz/app"
	"highwater/viz/draw"
)

func openChapter(t *testing.T, address string) *user {
	return launch(t, Options{Args: []string{"https://example.org/kafka/" + address}})
}

// scrollTo turns the wheel until a control is in the middle of the window or the list ends.
func (u *user) scrollTo(label string) {
	const step, margin = 50, 150
	inView := func(hit draw.Hit) bool {
		return hit.Say == label && hit.Box.Y > toolbarHeight && hit.Box.Bottom() < u.size.Y-margin
	}
	for i := 0; i < 400 && !slices.ContainsFunc(u.look().Hits, inView); i++ {
		u.Wheel(u.size.X/2, u.size.Y/2, 0, step, false)
	}
}

// tabToPage presses Tab until a control of the page has the focus.
func (u *user) tabToPage(label string) {
	u.t.Helper()
	for range 200 {
		u.press("Tab")
		if u.book.page.hand.focus.label == label {
			return
		}
	}
	u.t.Fatalf("Tab does not reach %q", label)
}

func (u *user) player(index int) *figure.Player { return u.book.page.figures[index].player }

func TestAChaptersTextDoesNotWaitForItsFigures(t *testing.T) {
	a, err := New(&fakeSystem{}, Options{Args: []string{"https://x.org/ru/articles/producer/"}})
	require.NoError(t, err)
	isTitle := func(op draw.Op) bool { // or its first line
		return op.Px > proseSize && strings.HasPrefix(a.book.page.title(), op.Text)
	}
	assert.True(t, slices.ContainsFunc(a.Frame(1440, 900).Ops, isTitle))
	assert.Equal(t, "ru", a.session.Status().Lang)
	assert.False(t, slices.ContainsFunc(a.book.page.figures,
		func(f pageFigure) bool { return f.isOpen() }))
}

func TestAnAnchorStaysInPlaceWhileTheFiguresAboveItArrive(t *testing.T) {
	a, err := New(&fakeSystem{},
		Options{Args: []string{"https://x.org/en/articles/producer/#test-yourself"}})
	require.NoError(t, err)
	headingY := func() float32 {
		ops := a.Frame(800, 600).Ops
		isHeading := func(op draw.Op) bool { return op.Text == "Test yourself" }
		return ops[slices.IndexFunc(ops, isHeading)].Y
	}
	before, offset := headingY(), a.book.page.scroller.Offset
	assert.Less(t, before, float32(150))
	a.Wait()
	assert.InDelta(t, before, headingY(), 1)
	assert.NotEqual(t, offset, a.book.page.scroller.Offset, "the figures have other heights")
}

func TestReleasedAddressesOfChaptersOpen(t *testing.T) {
	for address, title := range map[string]string{
		"en/routes/tour/":                        "Storage", // which has its first lesson
		"en/routes/storage/":                     "Storage",
		"en/articles/storage/index.html#unknown": "Storage",
		"en/articles/basics/#follower-away":      "Replication",
		"ru/articles/basics/#%D0%BE%D0%B4%D0%BD%D0%B0-копия-подменяет-другая-догоняет": "Репликация",
	} {
		u := openChapter(t, address)
		assert.Equal(t, title, u.say(u.book.page.chapter.TitleKey()), address)
	}
	assert.Contains(t, openChapter(t, "en/articles/nothing/").text(), `no chapter "nothing"`)
}

func TestASceneWaitsForTheReaderInViewAndNowhereElse(t *testing.T) {
	u := openChapter(t, "en/articles/producer/")
	u.do("motion full")
	u.rereadPage()
	assert.Contains(t, u.text(), "Lose it")
	next := 1 + len(u.book.page.outline.Sections[0].Asides)
	assert.Zero(t, u.player(next).Position(), "the next figure is out of view")
	assert.Same(t, u.look(), u.look(), "an idle page is not redrawn")

	u.click("The response: Lose it")
	assert.Equal(t, float32(1), u.player(0).Share())
	assert.Contains(t, u.text(), u.player(0).Line())
	u.click("Undo")
	u.find("The response: Lose it")
}

func TestAHandleFollowsThePointerTheKeysAndATypedValue(t *testing.T) {
	u := openChapter(t, "en/articles/producer/")
	control := func() (value string, listed bool) {
		c := u.player(0).Report.Control
		return strings.Join(strings.Fields(c.Value), " "), c.At >= 0
	}
	rail := u.find("Response delay")
	u.drag(rail.Mid(), draw.P(rail.X+rail.W*0.2, rail.Mid().Y))
	_, listed := control()
	assert.False(t, listed)
	u.press("ArrowLeft")
	value, _ := control()
	assert.Equal(t, "5 s", value)

	u.press("Enter")
	u.enter("a while")
	assert.Contains(t, u.text(), "Enter a value from")
	u.press("Control+KeyA")
	u.enter("42 s")
	value, _ = control()
	assert.Equal(t, "42 s", value)
	assert.Nil(t, u.dialog)
}

func TestAnObjectCanBeDraggedToItsTarget(t *testing.T) {
	u := openChapter(t, "en/articles/basics/")
	u.book.page.goToAnchor(u.book.page.outline.Sections[1].ID)
	u.look()
	reading := u.player(1)
	reading.Scrub(1)
	reading.TakeBack()
	u.dirty = true
	start, grip := reading.Position(), u.find("@figure/1/grip/1").Mid()
	target := u.find(reading.Report.Offer.Moves[0].Name).Mid()
	u.drag(grip, draw.P(grip.X+20, grip.Y))
	assert.Equal(t, start, reading.Position(), "it was dropped where it had been")
	u.drag(grip, target)
	assert.Greater(t, reading.Position(), start)
}

func TestAMachineByKeyboardAlone(t *testing.T) {
	u := openChapter(t, "en/articles/storage/#your-turn")
	machine := u.player(len(u.book.page.figures) - 1)
	before := machine.Report.Offer.Machine.State
	u.tabToPage("shop: + alice")
	u.press("Enter")
	u.tabToPage("Wait 3 days")
	u.press("Space")
	assert.Regexp(t, "moves=.*alice.*wait", machine.Report.Link)
	u.tabToPage("Start again")
	u.press("Enter")
	assert.Equal(t, before, machine.Report.Offer.Machine.State)
}

func TestBothWorldsOfAMachineByKeyboardAlone(t *testing.T) {
	u := openChapter(t, "en/articles/replication/#your-turn")
	machine := u.player(len(u.book.page.figures) - 1)
	for _, label := range []string{"Show me", "acks=all: Replay the moves"} {
		u.tabToPage(label)
		u.press("Enter")
	}
	assert.Regexp(t, "lost: 2.*acks=all: Orders lost: 0", machine.Report.Offer.Machine.State)
	second := machine.Game().Second
	u.tabToPage("Timeline")
	u.press("ArrowLeft")
	assert.Equal(t, "Move 2: Slow down 3.", machine.Game().Speech.Move)
	u.press("ArrowRight")
	assert.Equal(t, second, machine.Game().Second)
	u.tabToPage("Share my accident")
	assert.Contains(t, machine.TourLink().String(), "tour=on")
}

func TestPointingAtATermOrItsObjectLightsBoth(t *testing.T) {
	u := openChapter(t, "en/articles/producer/")
	rings := func(at draw.Pt) (boxes []draw.Box) {
		u.Pointer(at.X, at.Y, app.PointerMove)
		for _, op := range u.look().Ops {
			if op.Edge == prose.Lit.Edge {
				boxes = append(boxes, op.Box())
			}
		}
		return boxes
	}
	assert.Empty(t, rings(draw.P(5, 500)))
	lit := rings(u.find("shop").Mid())
	require.Len(t, lit, 2)
	assert.Equal(t, lit, rings(draw.P(lit[1].Right()-20, lit[1].Mid().Y)))
}

func TestBackReturnsFromALinkToTheSamePlace(t *testing.T) {
	u := openChapter(t, "en/articles/replication/")
	u.scrollTo("More")
	page, before := u.book.page, u.text()
	u.click("More", "Full screen")
	assert.NotNil(t, u.book.page.scene)
	u.click("← Back to the text")
	assert.Equal(t, before, u.text())

	u.click("Storage")
	assert.NotSame(t, page, u.book.page)
	u.press("Alt+ArrowLeft")
	assert.Equal(t, before, u.text())
	u.press("Escape")
	assert.Equal(t, before, u.text(), "Esc does not leave a chapter")
	u.click("← Back")
	assert.Equal(t, startScreen, u.screen)
}

func TestALessonLeadsToItsChapterAndBack(t *testing.T) {
	u := launch(t, Options{Lang: "en", Lesson: "retention"})
	u.click("← Back to the text")
	u.press("Control+KeyC")
	assert.Equal(t, defaultSite+"en/articles/storage/#retention-deletes-whole-files",
		u.os.clipboard)
	u.click("← Back")
	assert.Equal(t, lessonScreen, u.screen)
	assert.False(t, u.canGoBack())
}

func TestANarrowWindowHasTheContentsBehindAButton(t *testing.T) {
	u := openChapter(t, "en/articles/producer/")
	u.size = draw.P(800, 600)
	u.click("Contents", "A number stops the duplicate")
	assert.Nil(t, u.dialog)
	assert.Contains(t, u.text(), "Producer · 3 of 7")
}

func TestTermsAndProceduresOpenInTheWindowAndOtherSitesDoNot(t *testing.T) {
	u := openChapter(t, "en/articles/compaction-bug/#production-checklist")
	u.click("Rebuild that broker's replicas")
	assert.Contains(t, u.text(), "Tried on 4.2.0")
	u.press("Escape")
	assert.Equal(t, pageScreen, u.screen)

	u = openChapter(t, "en/articles/replication/")
	u.scrollTo("partition")
	word := u.find("partition").Mid()
	u.Pointer(word.X, word.Y, app.PointerMove)
	term, _ := u.linkedTerm("/glossary/#partition")
	assert.Contains(t, u.text(), term.Name+": ")
	u.click("partition")
	assert.Equal(t, term.Name, u.dialog.title)

	post := "[elsewhere](https://example.org/en/blog/)"
	u = launch(t, Options{Args: []string{tempFile(t, "post.md", post)}})
	u.click("elsewhere")
	assert.Equal(t, "https://example.org/en/blog/", u.os.clipboard)
	assert.Nil(t, u.dialog)
}

func TestTabReachesTheButtonsAtTheEndOfAChapter(t *testing.T) {
	u := openChapter(t, "en/articles/basics/")
	u.tabToPage(u.say("front.terms"))
	u.find(u.say("front.terms"))
	require.Nil(t, u.dialog)
	u.press("Enter")
	assert.NotNil(t, u.dialog)
}

func TestReadingCountsAsProgressAndContinues(t *testing.T) {
	o := Options{Lang: "en", SettingsFile: tempFile(t, "desktop.json", "{}")}
	u := launch(t, o)
	u.click("Storage")
	second := u.book.page.outline.Sections[1]
	u.click(u.book.page.headingText(second))
	now := time.Now()
	u.poll(now)
	u.poll(now.Add(time.Second))
	assert.Empty(t, u.settings.Scenes, "a glance is no reading")
	u.poll(now.Add(3 * time.Second))
	assert.Equal(t, second.Scenes, u.settings.Scenes)
	u.click("Русский")
	assert.Equal(t, 1, u.book.page.section())
	u.Close()

	o.Lang = ""
	u = launch(t, o)
	assert.Contains(t, u.text(), u.say("route.scenes-read", "n", 1, "of", 6))
	u.click("Продолжить")
	assert.Equal(t, 1, u.book.page.section())
}
