package desktop

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/desktop/prose"
	"highwater/publish/article"
	"highwater/viz/draw"
)

var (
	laptop, phone = draw.P(1366, 650), draw.P(390, 664)
	lowWindow     = draw.P(760, 460)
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

// read turns the wheel until a paragraph has just come up to the middle of the view.
func (u *user) read(beginning string) {
	const step = 40
	view := &u.book.page.scroller.Box
	isReached := func() bool { return u.paragraph(beginning).Y <= view.Mid().Y }
	for i := 0; i < 500 && isReached(); i++ {
		u.scrollBy(-step)
	}
	u.scrollBy(u.paragraph(beginning).Y - view.Mid().Y + 2)
	require.True(u.t, isReached())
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
	for name, heading := range map[string]string{"section": "# Title",
		"aside": "# Title\n\n### Why? {#why .folded}"} {
		t.Run(name, func(t *testing.T) {
			u := openSizedPost(t, cuedSection(heading), laptop)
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
				picture, text := p.figures[0].box, u.paragraph(cue[0])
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

// askingPost has a scene with a question, and one cue that answers it.
func askingPost(t *testing.T) string {
	stops := openBlock(t, "lesson: blocked-consumer\nscene: on-call").player(0).Report.StopIDs()
	return "# Title\n\nInvitation.\n\n```highwater\nlesson: blocked-consumer\nscene: on-call\n" +
		"ask: guess\nlines: titles\n```\n\n[](#cue=" + stops[len(stops)-1] + ")Early. " + filler
}

func TestNoCueComesWhileTheInvitationOrAQuestionIsRead(t *testing.T) {
	post := askingPost(t)
	for _, size := range []draw.Pt{laptop, {X: 1920, Y: 1200}} {
		u := openSizedPost(t, post, size)
		p, answers := u.book.page, u.player(0).Quiz.Answers
		assert.False(t, u.player(0).IsCued(), size)
		u.read("Early")
		require.True(t, u.player(0).IsCued(), "the last paragraph of a page is reached at %v", size)
		lastAnswer := u.paragraph(answers[len(answers)-1].Text)
		assert.Less(t, lastAnswer.Y, p.scroller.Box.Y+size.Y/10, size)
		assert.NotContains(t, u.player(0).Quiz.Shown, true)
	}
}

// inkOf is the colour of the text on screen that begins with a word.
func (u *user) inkOf(word string) draw.RGBA {
	u.t.Helper()
	for _, op := range u.look().Ops {
		if strings.HasPrefix(op.Text, word) {
			return op.Fill
		}
	}
	u.t.Fatalf("no %q in: %s", word, u.text())
	return draw.RGBA{}
}

func TestTheTextOfACueStaysUntilTheNextReplacesIt(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	u.read("Early")
	u.scrollBy(320)
	held := u.paragraph("Early")
	u.scrollBy(100)
	assert.Equal(t, held, u.paragraph("Early"))
	assert.Equal(t, u.kit.T.Ink, u.inkOf("Early"))
	assert.Equal(t, u.kit.T.Mute, u.inkOf("Middle"))
	u.read("Middle")
	assert.Equal(t, u.kit.T.Mute, u.inkOf("Early"))
	assert.Equal(t, u.kit.T.Ink, u.inkOf("Middle"))
}

func TestASceneStaysWholeUntilItsLastParagraphHasGone(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	p, f := u.book.page, &u.book.page.figures[0]
	u.read("Late")
	for pinned := f.box; u.paragraph("Elsewhere").Bottom() > p.scroller.Box.Y; u.scrollBy(30) {
		require.InDelta(t, pinned.Y, f.box.Y, 1)
	}
	u.scrollBy(100)
	assert.Less(t, f.box.Y, p.scroller.Box.Y)
}

// pageThrough presses PgDn from an offset to the end of the page, and visits each pause.
func (u *user) pageThrough(start float32, visit func()) {
	area := &u.book.page.scroller
	u.press("Home")
	u.scrollBy(start)
	for offset := float32(-1); offset < area.Offset; u.press("PageDown") {
		offset = area.Offset
		visit()
	}
}

// textOf is the box of a cue's paragraph, in view or not.
func (u *user) textOf(cue *article.Cue) (box draw.Box) {
	p := u.book.page
	eachBlock(p.blocks, func(b *article.Block) {
		for _, text := range p.selection.paragraphs {
			if b.Cue == cue && text.Text == p.layouts[&b.Spans[0]].Text {
				box = draw.B(text.corner.X, text.corner.Y, text.Pieces[0].Box.W, text.Height)
			}
		}
	})
	require.False(u.t, box.Empty())
	return box
}

// assertPagingShowsEveryMoment wants a pause at which the picture and its paragraph are both whole.
func (u *user) assertPagingShowsEveryMoment(start float32) {
	p, seen := u.book.page, map[*article.Cue]bool{}
	u.pageThrough(start, func() {
		for _, c := range p.cues {
			f, view := &p.figures[c.cue.Figure], p.scroller.Box
			isShown := f.player.IsCued() && f.player.Report.Stop == c.cue.Stop &&
				f.player.Cue().Moment == c.cue.Moment && f.player.Refusal == "" &&
				(c.cue.Choice == "" || c.cue.Choice == f.player.Report.Control.Choice)
			if isShown && view.Holds(f.box, 1) && view.Holds(u.textOf(c.cue), 1) {
				seen[c.cue] = u.textOf(c.cue).Right() < f.box.X
			}
		}
	})
	require.NotEmpty(u.t, p.cues)
	for _, c := range p.cues {
		assert.True(u.t, seen[c.cue], "from %v: %s %+v", start,
			p.figures[c.cue.Figure].player.Scene, *c.cue)
	}
}

func TestNoPageDownSkipsAMoment(t *testing.T) {
	section := cuedSection("# Title")
	for name, post := range map[string]string{
		"paragraphs":  section,
		"a long text": strings.Replace(section, "Early. ", "Early. "+strings.Repeat(filler, 4), 1),
		"more than fits": strings.Replace(section, "[](#cue=back)",
			strings.Repeat(filler+"\n\n", 8)+"[](#cue=back)", 1),
		"a list":  strings.ReplaceAll(section, "[](#cue", "- [](#cue"),
		"a quote": strings.ReplaceAll(section, "\n[](#cue", ">\n> [](#cue"),
	} {
		t.Run(name, func(t *testing.T) {
			u := openSizedPost(t, post, laptop)
			u.do("motion none")
			for start := float32(0); start < laptop.Y; start += 50 {
				u.assertPagingShowsEveryMoment(start)
			}
		})
	}
}

func TestTheTermsOfTheParagraphLightUpAndMeanItsValue(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	u.read("Early")
	assert.Zero(t, u.countEdges(prose.Cued))
	u.scrollBy(u.paragraph("Middle").Bottom() - laptop.Y)
	require.Equal(t, "forgotten, set outage=2d", u.shown())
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

func TestSearchShowsTheTextOfAnotherMoment(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	u.read("Late")
	u.press("Control+KeyF")
	u.enter("Early")
	assert.True(t, u.book.page.scroller.Box.Holds(u.paragraph("Early"), 1))
}

func TestATalkBeginsWithTheSceneThatIsBeingRead(t *testing.T) {
	for _, size := range []draw.Pt{laptop, phone} {
		u := openSizedPost(t, cuedSection("# Title")+cuedSection("## Again"), size)
		u.read("Late")
		u.press("F5")
		assert.Zero(t, u.currentSlide().Figure, size)
		assert.Len(t, u.book.talk.slides, 2, size)
		assert.False(t, u.player(0).IsCued(), size)
	}
}

func TestTheContentsYieldToTheTextBesideAScene(t *testing.T) {
	u := openChapter(t, "en/articles/storage/")
	assert.True(t, u.hasContents())
	u.size = laptop
	u.find("Contents")
	assert.True(t, u.book.page.figures[0].pin.isBeside)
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
