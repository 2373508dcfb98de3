package desktop

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/book/link"
	"highwater/publish/article"
	"highwater/viz/app"
	"highwater/viz/draw"
)

const deletedKeyMachine = "en/articles/compaction-bug/#" + article.HookMachine

const machinePost = "```highwater\nlesson: machine-deleted-key\n```\n"

// machine is the first one of the open page.
func (u *user) machine() *pageFigure {
	figures := u.book.page.figures
	return &figures[slices.IndexFunc(figures,
		func(f pageFigure) bool { return f.player != nil && f.player.IsMachine })]
}

// moves are those in its link.
func (u *user) moves() string {
	return link.MustParse(u.machine().player.Report.Link).Get("moves")
}

// makeMove presses the first of its moves that acts on broker 2, and returns all moves so far.
func (u *user) makeMove() string {
	for _, move := range u.machine().player.Report.Offer.Moves {
		if strings.HasSuffix(move.Line, "b2") {
			u.click(move.Name)
			break
		}
	}
	require.Contains(u.t, u.moves(), "b2")
	return u.moves()
}

func TestAGameOutlivesAChangeOfLanguageAndTheRun(t *testing.T) {
	options := Options{Args: []string{defaultSite + deletedKeyMachine},
		SettingsFile: tempFile(t, "desktop.json", "{}")}
	u := launch(t, options)
	moves := u.makeMove()
	u.click("Русский")
	assert.Equal(t, moves, u.moves())
	assert.Equal(t, "ru", u.machine().player.Report.Lang)
	u.press("Control+KeyQ")
	assert.True(t, u.Quitting())
	u.Close()

	u = launch(t, options)
	u.press("F5")
	assert.Equal(t, moves, u.moves(), "a game that was prepared the day before")
	u.click(u.say("embed.start-again"))
	assert.Empty(t, u.settings.Games)
}

func TestASavedGameThatDoesNotFitStartsAgain(t *testing.T) {
	const saved = `{"games": {"compaction-bug/machine-deleted-key": "moves=1s_fly_1s"}}`
	u := launch(t, Options{Args: []string{defaultSite + deletedKeyMachine},
		SettingsFile: tempFile(t, "desktop.json", saved)})
	assert.Contains(t, u.os.terminal, "fly")
	assert.Contains(t, u.notice.text, "did not open")
	assert.Empty(t, u.settings.Games)
	u.makeMove()
}

func TestASceneAndALevelOutliveAChangeOfLanguage(t *testing.T) {
	for chapter, move := range map[string]string{
		"producer": "The response: Lose it", "design": "Let the ghost try",
	} {
		u := openChapter(t, "en/articles/"+chapter+"/")
		u.tabToPage(move)
		u.press("Enter")
		before := momentOf(u.player(0))
		require.True(t, before.isOwn)
		u.click("Русский")
		assert.Equal(t, before, momentOf(u.player(0)))
	}
}

func TestAMoveBringsItsMachineIntoViewAndTheContentsFollow(t *testing.T) {
	u := openChapter(t, "en/articles/compaction-bug/")
	u.size = draw.P(1440, 691) // low, and wide enough for the contents
	p := u.book.page
	p.goToAnchor(article.HookMachine)
	u.look()
	require.False(t, p.scroller.Box.Holds(u.machine().box, 1))
	u.makeMove()
	assert.True(t, p.scroller.Box.Holds(u.machine().box, 1))
	for _, key := range []string{"End", "Home"} {
		u.press(key)
		title := p.headingText(p.outline.Sections[p.section()])
		entry := slices.IndexFunc(p.hand.stops,
			func(s pageStop) bool { return s.aside && s.label == title })
		assert.True(t, p.contents.Box.Holds(p.hand.stops[entry].box, 1), key)
	}
}

func TestEveryAnchorLeadsToTheSameHeadingInBothLanguages(t *testing.T) {
	u := launch(t, Options{Lang: "en"})
	for _, r := range course.Builtin().Chapters() {
		var pages []*page
		for _, lang := range languages {
			u.do("lang " + lang)
			pages = append(pages, u.chapterPage(r))
		}
		for i, p := range pages {
			for place, b := range pages[1-i].blocks {
				if b.ID != "" && assert.True(t, p.goToAnchor(b.ID), b.ID) {
					assert.Equal(t, place, p.place.block, b.ID)
				}
			}
		}
	}
}

func TestAPanicStopsOnlyItsFigure(t *testing.T) {
	for name, provoke := range map[string]func(*user){
		"a tick":  func(u *user) { u.Tick(time.Second) },
		"a frame": func(u *user) { u.Frame(400, 900) },
		"a key":   func(u *user) { u.Key("Enter") },
		"a talk": func(u *user) {
			u.Key("F5")
			u.Key("PageDown")
		},
		"a click": func(u *user) {
			at := u.book.page.hand.focus.box.Mid()
			u.Pointer(at.X, at.Y, app.PointerDown)
			u.Pointer(at.X, at.Y, app.PointerUp)
		},
	} {
		t.Run(name, func(t *testing.T) {
			u, _ := openPost(t, machinePost)
			moves := u.makeMove()
			u.tabToPage(u.say("embed.start-again"))
			broken := u.machine().player
			*broken.Session, broken.Live = app.Session{}, nil
			provoke(u)
			require.Contains(t, u.os.terminal, "panic:")
			u.os.terminal = ""
			assert.Contains(t, u.text(), u.say("embed.died"))
			assert.Empty(t, draw.Check(u.look()))
			u.click(u.say("embed.died-go-on"))
			assert.Equal(t, moves, u.moves())
		})
	}
}

func TestAPanicWhileAFigureOpensOffersAFreshStart(t *testing.T) {
	u, _ := openPost(t, machinePost)
	u.makeMove()
	u.rereadPage()
	doc := u.book.page.doc
	figures := doc.Figures
	doc.Figures = nil
	u.Wait()
	require.Contains(t, u.os.terminal, "panic:")
	doc.Figures, u.os.terminal = figures, ""
	u.click(u.say("embed.died-afresh"))
	assert.Empty(t, u.moves())
	assert.Empty(t, u.settings.Games)
}

func TestAnswersAndStepsOutliveAChangeOfLanguage(t *testing.T) {
	u := openChapter(t, "en/articles/replication/")
	quiz := func() *quiz { return u.book.page.quizOf(u.book.page.questions()[0]) }
	quiz().Toggle(1)
	u.player(0).ToggleSteps()
	u.player(0).Step(3)
	u.click("Русский")
	assert.True(t, quiz().Shown[1])
	assert.Regexp(t, "[а-я]", quiz().Text)
	assert.True(t, u.player(0).HasOpenedSteps())
	assert.Equal(t, "ru step-3", u.player(0).Report.Lang+" "+u.player(0).Report.Stop)
}

func TestAPanicInTheLessonPlayerLeavesTheWindowOpen(t *testing.T) {
	for name, provoke := range map[string]func(*user){
		"a frame": func(u *user) { u.Frame(1440, 900) },
		"a tick":  func(u *user) { u.Tick(time.Second) },
		"a key":   func(u *user) { u.Key("ArrowRight") },
	} {
		t.Run(name, func(t *testing.T) {
			u := launch(t, Options{Link: defaultSite + "en/#lesson=compaction&at=pass&ui=player"})
			u.save()
			*u.session = app.Session{}
			provoke(u)
			require.Contains(t, u.os.terminal, "panic:")
			u.os.terminal = ""
			assert.Contains(t, u.text(), u.say("desktop.stopped"))
			u.click(u.say("embed.died-go-on"))
			assert.Equal(t, "pass", u.session.Status().Stop)
		})
	}
}
