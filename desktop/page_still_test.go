package desktop

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/desktop/prose"
	"highwater/viz/app"
	"highwater/viz/draw"
)

func (u *user) still(cue int) *pageStill { return &u.book.page.cues[cue].still }

// tap clicks at a place, and lets no time pass.
func (u *user) tap(at draw.Pt) {
	for _, kind := range []app.PointerKind{app.PointerMove, app.PointerDown, app.PointerUp} {
		u.Pointer(at.X, at.Y, kind)
	}
	u.Frame(u.size.X, u.size.Y)
}

// assertEveryCueHasItsStill reads a page by PgDn. No picture may lie on a paragraph, and no cue
// may move its figure.
func (u *user) assertEveryCueHasItsStill() {
	p, seen := u.book.page, map[int]bool{}
	u.pageThrough(0, func() {
		require.Nil(u.t, p.playingStill())
		assert.Empty(u.t, draw.Check(u.look()), "%v at %v", u.size, p.scroller.Offset)
		for i, c := range p.cues {
			f := &p.figures[c.cue.Figure]
			require.False(u.t, f.share > 0 && f.player.IsCued())
			if c.cue.SharesStill || c.still.box.Meet(p.scroller.Box).Empty() {
				continue
			}
			require.NoError(u.t, c.still.problem)
			seen[i] = c.still.LiveStill != nil && c.still.Line != ""
			text := u.textOf(c.cue)
			assert.InDelta(u.t, text.Bottom()+smallProseSize*blockGap, c.still.box.Y, 2)
			assert.LessOrEqual(u.t, c.still.box.H, float32(awaitedStill))
			for _, text := range p.selection.paragraphs {
				box := draw.B(text.corner.X, text.corner.Y, text.Pieces[0].Box.W, text.Height)
				isClear := box.Meet(c.still.box).Empty() && box.Meet(f.box).Empty()
				assert.True(u.t, isClear, text.Plain)
			}
		}
	})
	require.NotEmpty(u.t, p.cues)
	for i, c := range p.cues {
		assert.Equal(u.t, !c.cue.SharesStill, seen[i], "%v %+v", u.size, *c.cue)
		assert.Equal(u.t, c.cue.SharesStill, c.still.box.Empty(), "%v %+v", u.size, *c.cue)
	}
}

func TestWhereTheSceneCannotStandBesideTheTextEachCueHasAStill(t *testing.T) {
	post := strings.Replace(cuedSection("# Title"), "Elsewhere", "[](#cue=back)Again", 1)
	for _, size := range []draw.Pt{phone, lowWindow} {
		u := openSizedPost(t, post, size)
		figure := &u.book.page.figures[0]
		place := figure.box.Y
		u.assertEveryCueHasItsStill()
		assert.InDelta(t, place-u.book.page.scroller.Offset, figure.box.Y, 1)
		assert.Nil(t, u.still(3).LiveStill, "it repeats the cue before it")

		label := u.player(0).Report.Control.Label
		assert.Regexp(t, "^"+label+": 48.h", u.still(1).Value)
		assert.Regexp(t, "^"+label+": 6.h", u.still(2).Value)
		u.read("Middle")
		u.scrollBy(u.still(1).box.Y - toolbarHeight)
		assert.Contains(t, plainWords(u.text()), plainWords(u.still(1).Value))
		assert.Contains(t, plainWords(u.text()), plainWords(u.still(1).Line))
	}
}

func TestCuesThatDifferOnlyInAMoveHaveAStillEach(t *testing.T) {
	u := openSizedPost(t, "# Title\n\n```highwater\nlesson: basics-replicas\nscene: takeover\n```"+
		"\n\n[](#cue=back)One.\n\n[](#cue=back&move=follower)Another.\n", phone)
	u.assertEveryCueHasItsStill()
	assert.NotEqual(t, u.still(0).Value, u.still(1).Value)
}

func TestOnlyAFigureThatIsNotBesideItsTextHasStills(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), laptop)
	assert.Nil(t, u.still(0).LiveStill)
	u.read("Middle")
	u.scrollBy(400)
	u.size = lowWindow
	assert.InDelta(t, toolbarHeight, u.paragraph("Middle").Y, 2, "the reader keeps the place")
	u.assertEveryCueHasItsStill()

	twoFigures := cuedSection("# Title\n\n" + machinePost)
	u = openSizedPost(t, twoFigures, laptop)
	u.assertEveryCueHasItsStill()
}

func TestAStillRingsTheTermsOfItsParagraph(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), phone)
	for cue, want := range []int{0, 1, 0} {
		rings := 0
		for _, op := range u.still(cue).Frame.Ops {
			if op.Edge == prose.Cued.Edge {
				rings++
			}
		}
		assert.Equal(t, want, rings, cue)
	}
}

func TestAStillPlaysOnceWhenItIsAsked(t *testing.T) {
	for name, ask := range map[string]func(*user){
		"a click": func(u *user) { u.tap(u.still(1).box.Meet(u.layout.content).Mid()) },
		"a term":  func(u *user) { u.tap(u.find("that broker").Mid()) },
		"a key": func(u *user) {
			u.tabToPage("that broker")
			u.press("Tab")
			u.Key("Enter")
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := openSizedPost(t, cuedSection("# Title"), phone)
			u.read("Middle")
			s, own := u.still(1), u.shown()
			resting, height := s.Frame, u.book.page.scroller.Height
			ask(u)
			require.True(t, s.IsPlaying())
			pictures := map[string]bool{}
			for i := 0; i < 600 && !u.Idle(); i++ {
				pictures[u.Frame(u.size.X, u.size.Y).String()] = true
				require.InDelta(t, height, u.book.page.scroller.Height, 1)
				u.Tick(10 * frameTime)
			}
			assert.Greater(t, len(pictures), 3)
			assert.Same(t, resting, s.Frame)
			assert.Equal(t, own, u.shown())
			assert.False(t, u.still(1).box.Meet(u.layout.content).Empty())
		})
	}
}

func TestAnotherPressStopsAStill(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), phone)
	u.read("Middle")
	for _, plays := range []bool{true, false} {
		u.tap(u.still(1).box.Meet(u.layout.content).Mid())
		assert.Equal(t, plays, u.still(1).IsPlaying())
	}
}

func TestStillsThatArriveMoveNoText(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), phone)
	for offset := float32(0); offset < 3000; offset += 250 {
		p := u.book.page
		for i := range p.cues {
			p.cues[i].still = pageStill{}
		}
		u.Key("Home")
		u.Frame(u.size.X, u.size.Y)
		u.Wheel(u.size.X/2, u.size.Y/2, 0, offset/2, false)
		u.Frame(u.size.X, u.size.Y)
		require.Nil(t, u.still(0).LiveStill)
		before := slices.Clone(p.selection.paragraphs)
		u.look()
		require.NotNil(t, u.still(0).LiveStill)
		for i, text := range before {
			if p.scroller.Box.Has(text.corner) {
				assert.InDelta(t, text.corner.Y, p.selection.paragraphs[i].corner.Y, 1, offset)
			}
		}
	}
}

func TestStillsFollowTheThemeTheLanguageAndTheTextSize(t *testing.T) {
	u := openSizedPost(t, cuedSection("# Title"), draw.P(1000, 700))
	u.read("Middle")
	light, place := *u.still(1), u.paragraph("Middle")
	u.do("theme dark")
	u.dirty = true
	assert.Equal(t, place, u.paragraph("Middle"))
	assert.Equal(t, u.kit.T.Paper, u.still(1).Frame.Ground)
	assert.NotEqual(t, light.Frame.Ground, u.still(1).Frame.Ground)

	u.click("Русский")
	assert.Regexp(t, "[а-я]", u.still(1).Value)
	assert.Regexp(t, "[а-я]", u.still(1).Line)
	assert.Regexp(t, "[а-я]", u.still(1).Frame.String())

	u.settings.TextSize = 200
	u.look()
	assert.EqualValues(t, wideFigure, light.Frame.W)
	assert.EqualValues(t, narrowFigure, u.still(1).Frame.W)
}

func TestAQuestionSharesNoScreenWithTheFirstStill(t *testing.T) {
	post := askingPost(t)
	for _, size := range []draw.Pt{phone, lowWindow, {X: 900, Y: 1100}} {
		u := openSizedPost(t, post, size)
		answers := u.player(0).Quiz.Answers
		lastAnswer := u.paragraph(answers[len(answers)-1].Text)
		assert.Greater(t, u.paragraph("Early").Y-lastAnswer.Bottom(), u.book.page.scroller.Box.H)
	}
}
