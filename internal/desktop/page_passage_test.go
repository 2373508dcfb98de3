package desktop

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/desktop/prose"
	"highwater/viz/app"
	"highwater/viz/draw"
)

var (
	laptop, phone = draw.P(1366, 650), draw.P(390, 750)
	filler        = strings.Repeat("These words only take room. ", 8)
)

// cuedSection has a scene whose three cues name two values, and then a paragraph without a cue.
func cuedSection(heading string) string {
	return heading + "\n\nInvitation. " + filler + "\n\n" +
		"```highwater\nlesson: deleted-comes-back\nscene: key-returns\nfrom: first-pass\n" +
		"set: outage=6h\nshow: moves\nlines: titles\n```\n\n" +
		"[](#cue=forgotten&set.outage=2d)Early. " + filler + "\n\n" +
		"[](#cue=back&set.outage=2d)Middle, of [that broker](#object=b3&at=hole). " +
		filler + "\n\n" +
		"[](#cue=back)Late. " + filler + "\n\n" +
		"Elsewhere. " + filler + "\n\n## Next\n\n" + strings.Repeat(filler+"\n\n", 12)
}

func openSizedPost(t *testing.T, text string, size draw.Pt) *user {
	u := launch(t, Options{Lang: "en", Args: []string{tempFile(t, "post.md", text)}})
	u.size = size
	u.do("motion full")
	u.rereadPage()
	u.look()
	require.NoError(t, u.book.page.problems)
	return u
}

// paragraph is the box of the one that begins with some words, in view or not.
func (u *user) paragraph(beginning string) draw.Box {
	u.t.Helper()
	u.look()
	for _, p := range u.book.page.selection.paragraphs {
		if strings.HasPrefix(p.Plain, beginning) {
			return draw.B(p.corner.X, p.corner.Y, p.Pieces[0].Box.W, p.Height)
		}
	}
	u.t.Fatalf("no paragraph begins with %q", beginning)
	return draw.Box{}
}

func (u *user) scrollBy(distance float32) {
	u.Wheel(u.size.X/2, u.size.Y/2, 0, distance/2, false)
	u.look()
}

// read brings a paragraph just over the reading line of the first figure.
func (u *user) read(beginning string) {
	p := u.book.page
	u.scrollBy(u.paragraph(beginning).Y - p.readingLine(&p.figures[0]) + 2)
}

// shown names the first figure's moment.
func (u *user) shown() string {
	r := u.player(0).Report
	return r.Stop + ", " + r.Control.Choice
}

func (u *user) countEdges(style draw.Style) (count int) {
	for _, op := range u.look().Ops {
		if op.Edge == style.Edge && op.Stroke == style.Stroke {
			count++
		}
	}
	return count
}

func TestAParagraphMovesItsPinnedFigureAndScrollingBackRestoresIt(t *testing.T) {
	for name, c := range map[string]struct {
		size    draw.Pt
		heading string
	}{"wide": {laptop, "# Title"}, "narrow": {phone, "# Title"},
		"wide aside": {laptop, "# Title\n\n### Why? {#why .folded}"}} {
		t.Run(name, func(t *testing.T) {
			u := openSizedPost(t, cuedSection(c.heading), c.size)
			p := u.book.page
			p.goToAnchor("why")
			u.dirty = true
			u.scrollBy(u.paragraph("Invitation").Bottom() - toolbarHeight)
			u.click(u.player(0).Report.Control.Label)
			own, height := u.shown(), p.scroller.Height
			for _, cue := range [][2]string{{"Middle", "back, set outage=2d"},
				{"Early", "forgotten, set outage=2d"}, {"Late", "back, set outage=6h"},
				{"Early", "forgotten, set outage=2d"}} {
				u.read(cue[0])
				assert.Equal(t, cue[1], u.shown(), cue[0])
				picture, text := p.figures[0].pin.picture, u.paragraph(cue[0])
				assert.True(t, p.scroller.Box.Holds(picture, 1), cue[0])
				assert.True(t, picture.Meet(text).Empty(), cue[0])
				assert.Empty(t, draw.Check(u.look()), cue[0])
			}
			assert.InDelta(t, height, p.scroller.Height, 1, "nothing has jumped")
			u.press("Home")
			assert.Equal(t, own, u.shown())
			assert.Same(t, u.look(), u.look(), "an idle page is not redrawn")
		})
	}
}

func TestNoCueComesWhileTheInvitationOrAQuestionIsRead(t *testing.T) {
	post := "# Title\n\nInvitation.\n\n```highwater\nlesson: blocked-consumer\nscene: on-call\n" +
		"ask: guess\nlines: titles\n```\n\n[](#cue=%s)Early. " + filler
	last := openBlock(t, "lesson: blocked-consumer\nscene: on-call").player(0).Report.StopIDs()
	for _, size := range []draw.Pt{laptop, {X: 1920, Y: 1200}, {X: 900, Y: 1100}} {
		u := openSizedPost(t, strings.Replace(post, "%s", last[len(last)-1], 1), size)
		p, answers := u.book.page, u.player(0).Quiz.Answers
		assert.False(t, u.player(0).IsCued(), size)
		u.read("Early")
		require.True(t, u.player(0).IsCued(), "the last paragraph of a page is reached at %v", size)
		lastAnswer := u.paragraph(answers[len(answers)-1].Text)
		assert.Less(t, lastAnswer.Y, p.scroller.Box.Y+size.Y/10, size)
		assert.NotContains(t, u.player(0).Quiz.Shown, true)
	}
}

func TestAWideSceneOutstaysItsLastCueAndDimsBesideOtherText(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	p, f := u.book.page, &u.book.page.figures[0]
	isVeiled := func() bool {
		return slices.ContainsFunc(u.look().Ops, func(op draw.Op) bool {
			return op.Fill.A < 255 && op.Fill.A > 0 && op.Box().Holds(f.box, 0)
		})
	}
	u.read("Late")
	pinnedAt := f.box.Y
	assert.False(t, isVeiled())
	u.scrollBy(u.paragraph("Late").Bottom() - p.scroller.Box.Mid().Y)
	assert.InDelta(t, pinnedAt, f.box.Y, 1)
	u.read("Elsewhere")
	assert.True(t, isVeiled())
	u.Pointer(f.box.X+1, f.box.Y+1, app.PointerMove)
	assert.False(t, isVeiled())
}

func TestTheTermsOfTheParagraphLightUpAndMeanItsValue(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	u.read("Early")
	assert.Zero(t, u.countEdges(prose.Cued))
	u.click("that broker")
	assert.Equal(t, "hole, set outage=2d", u.shown())
	u.read("Middle")
	assert.Equal(t, 2, u.countEdges(prose.Cued), "the term and its object")
}

func TestAPressHoldsUntilAnotherParagraphComes(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	u.read("Middle")
	u.click(u.say("embed.previous-stop"))
	u.scrollBy(20)
	assert.Equal(t, "hole, set outage=2d", u.shown())
	u.click("Step by step")
	u.read("Late")
	require.True(t, u.player(0).HasOpenedSteps())
	u.press("Escape")
	assert.Equal(t, "back, set outage=6h", u.shown())
}

func TestWhereNeitherLayoutFitsCuesAreOff(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), draw.P(800, 500))
	own, place := u.shown(), u.book.page.figures[0].box.Y
	u.read("Early")
	assert.Equal(t, own, u.shown())
	assert.InDelta(t, place-u.book.page.scroller.Offset, u.book.page.figures[0].box.Y, 1)
}

func TestKeysAndSearchShowWhatAPinnedPictureWouldHide(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), phone)
	p, f := u.book.page, &u.book.page.figures[0]
	u.read("Early")
	unread := p.scroller.Offset + p.scroller.Box.H
	u.press("PageDown")
	assert.Less(t, p.scroller.Offset+f.cover(), unread, "a page skips no text")

	u.read("Late")
	u.press("Control+KeyF")
	u.enter("Early")
	assert.Greater(t, u.paragraph("Early").Y, f.pin.picture.Bottom())
	u.press("Escape")

	u.read("Late")
	for _, label := range []string{u.say("embed.timeline"), "that broker"} {
		u.tabToPage(label)
		assert.InDelta(t, p.hand.focus.box.H, u.find(label).H, 1, "%s is whole", label)
	}
}

func TestATalkBeginsWithTheSceneThatIsPinned(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title")+cuedSection("## Again"), laptop)
	u.read("Late")
	u.press("F5")
	assert.Zero(t, u.currentSlide().Figure)
	assert.False(t, u.player(0).IsCued())
}

func TestTheContentsYieldToTheTextBesideAScene(t *testing.T) {
	u := openChapter(t, "en/articles/storage/")
	assert.True(t, u.hasContents())
	u.size = laptop
	u.find("Contents")
	assert.Equal(t, pinnedBeside, u.book.page.figures[0].pin.place)
}

func TestAPressOutlastsALittleScrolling(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	u.read("Late")
	u.scrollBy(-60)
	require.Equal(t, "back, set outage=2d", u.shown(), "the paragraph before")
	u.click(u.say("embed.previous-stop"))
	u.scrollBy(70)
	assert.Equal(t, "hole, set outage=2d", u.shown())
	u.scrollBy(90)
	assert.Equal(t, "back, set outage=6h", u.shown())
}
