//go:build full

package desktop

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/publish/article"
	"highwater/sim/world"
	"highwater/viz/draw"
)

func eachChapter(t *testing.T, check func(t *testing.T, u *user)) {
	for _, r := range course.Builtin().Chapters() {
		for _, lang := range languages {
			t.Run(r.ID+"/"+lang, func(t *testing.T) {
				t.Parallel()
				u := openChapter(t, lang+"/articles/"+r.ID+"/")
				require.NoError(t, u.book.page.problems)
				check(t, u)
			})
		}
	}
}

func (u *user) unfoldAll() {
	for _, b := range u.book.page.blocks {
		u.book.page.unfold(b.ID)
	}
	u.look()
	require.NoError(u.t, u.book.page.problems)
}

func TestEveryChapterIsWholeAndLegibleAtEverySize(t *testing.T) {
	letters := func(text string) string { return strings.Join(strings.Fields(text), "") }
	eachChapter(t, func(t *testing.T, u *user) {
		p := u.book.page
		for i, f := range p.doc.Figures {
			assert.Equal(t, f.Aside == "", p.figures[i].isOpen(), "a closed aside loads nothing")
		}
		u.unfoldAll()
		for i, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 800, Y: 600}, {X: 390, Y: 844}} {
			u.size = size
			u.do("theme " + themes[i])
			u.pageThrough(0, func() {
				assert.Empty(t, draw.Check(u.look()), "%v at %v", size, p.scroller.Offset)
			})
		}
		u.size = draw.P(800, 30000)
		shown := ""
		u.pageThrough(0, func() { shown += strings.ReplaceAll(letters(u.text()), "→", "") })
		for _, b := range p.blocks {
			assert.Contains(t, shown, letters(article.PlainText(b.AllSpans())))
		}
	})
}

func TestEveryLinkOfTheChaptersOpens(t *testing.T) {
	eachChapter(t, func(t *testing.T, u *user) {
		p := u.book.page
		for _, address := range p.outline.Links {
			if !strings.HasPrefix(address, "../") {
				continue
			}
			p.place.goTo(0, 0)
			u.followInPage(p, &article.Link{Address: address}, u.layout.content)
			_, isTerm := u.linkedTerm(address)
			if strings.Contains(address, "/glossary/") {
				assert.True(t, isTerm, address)
			}
			hasLeft := u.screen == lessonScreen || u.book.page != p || p.place.block > 0
			assert.True(t, u.dialog != nil || hasLeft, address)
			assert.Empty(t, u.os.terminal+u.os.clipboard, address)
			u.showPage(p)
		}
	})
}

// slideFaults looks for crossed text in a figure's own frame: the tolerance for that is in points,
// and does not grow with a slide.
func (u *user) slideFaults() []draw.Fault {
	faults := draw.Check(u.look())
	if s := u.currentSlide(); s.Kind == article.FigureBlock {
		faults = slices.DeleteFunc(faults,
			func(f draw.Fault) bool { return f.Kind == draw.Crossed })
		faults = append(faults, draw.Check(u.player(s.Figure).Frame)...)
	}
	return faults
}

func TestEveryChapterCanBePresentedWithPageDownAlone(t *testing.T) {
	const pressesMax = 120
	eachChapter(t, func(t *testing.T, u *user) {
		p := u.book.page
		for _, u.size = range []draw.Pt{{X: 1920, Y: 1080}, {X: 1024, Y: 768}} {
			u.press("Home", "F5")
			before, hasEnded := "", map[int]bool{}
			for presses := 0; u.notice.text != u.say("desktop.talk-end"); presses++ {
				require.Less(t, presses, pressesMax)
				place := fmt.Sprint(u.size, " slide ", u.book.talk.at+1, ", press ", presses)
				assert.Empty(t, u.slideFaults(), place)
				assert.NotEqual(t, before, u.look().String(), "nothing happened at %s", place)
				s := u.currentSlide()
				if s.Kind != article.FigureBlock || u.player(s.Figure).Asks() {
					assert.False(t, u.book.talk.scroller.Overflows(), place)
				}
				if s.Kind == article.FigureBlock && u.player(s.Figure).Share() == 1 {
					hasEnded[s.Figure] = true // a cue may then lead back to an earlier stop
				}
				before = u.look().String()
				u.press("PageDown")
			}
			for i, f := range p.figures {
				if p.doc.Figures[i].Aside != "" {
					continue
				}
				assert.Empty(t, f.player.Refusal, "figure %d", i+1)
				assert.True(t, f.player.IsMachine || hasEnded[i], "figure %d", i+1)
			}
			clear(p.quizzes)
			u.press("Escape")
		}
	})
}

func TestEveryAsideHasASlideThatFits(t *testing.T) {
	eachChapter(t, func(t *testing.T, u *user) {
		u.size = draw.P(1366, 768)
		for _, section := range u.book.page.outline.Sections {
			for _, aside := range section.Asides {
				u.book.page.goToAnchor(aside.ID)
				u.press("F5")
				assert.Equal(t, aside.ID, u.currentSlide().aside)
				assert.Empty(t, u.slideFaults(), aside.ID)
				assert.False(t, u.book.talk.scroller.Overflows(), aside.ID)
				u.press("Escape")
			}
		}
	})
}

func TestAReaderWhoOnlyPagesSeesEveryCueOfTheChapters(t *testing.T) {
	eachChapter(t, func(t *testing.T, u *user) {
		u.unfoldAll()
		u.size = laptop
		for _, start := range []float32{0, 140, 270, 410} {
			u.assertPagingShowsEveryMoment(start)
		}
		for _, u.size = range []draw.Pt{phone, lowWindow} {
			u.assertEveryCueHasItsStill()
		}
	})
}

func TestEveryFigureOpensAsLinesThatLeadToTheSameWorld(t *testing.T) {
	for _, r := range course.Builtin().Chapters() {
		t.Run(r.ID, func(t *testing.T) {
			t.Parallel()
			u := openChapter(t, "en/articles/"+r.ID+"/")
			u.unfoldAll()
			p := u.book.page
			shown := func() *world.World {
				return u.session.Timeline().World(max(u.session.Status().Step, 1))
			}
			for _, f := range p.figures {
				if len(f.player.Report.Stops) > 1 && !f.player.Report.Endless {
					f.player.Scrub(1)
				}
				link := f.player.LessonLink().With("ui", "player").String()
				require.NoError(t, u.openLink(link))
				u.do("steps off")
				want := shown()
				u.showPage(p)
				view := figureView{Player: f.player}
				view.column, view.page = &column{App: u.App}, p
				u.showMenu("", draw.Pt{}, view.menuItems())
				u.click("Open as lines")
				if assert.NotNil(t, u.session.Status().Sandbox, link) {
					assert.Equal(t, want.Now, shown().Now, link)
					assert.Equal(t, want.Counters(), shown().Counters(), link)
					assert.Equal(t, want.Hash(), shown().Hash(), link)
				}
				u.showPage(p)
			}
		})
	}
}
