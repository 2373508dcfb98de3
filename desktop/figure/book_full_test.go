//go:build full

package figure

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/publish/article"
	_ "highwater/tests/support/lessgc"
	"highwater/text/markup"
	"highwater/viz/app"
)

// The limits of a scene, in the time for which its picture moves.
const (
	firstDecisionWithin = 5 * time.Second
	outcomeWithin       = 10 * time.Second
)

func optionsFor(t *testing.T, doc *article.Document) article.Options {
	options := article.Options{Texts: assets.Texts, Lang: "ru", TrustsTerms: true}
	for _, id := range doc.Lessons() {
		text, err := os.ReadFile("../../assets/lessons/" + id + ".lesson")
		require.NoError(t, err)
		options.Lessons = append(options.Lessons,
			app.Source{Name: id + ".lesson", Text: string(text)})
	}
	return options
}

// forEachScene opens the figures of all chapters in Russian, whose lines take longer to read.
func forEachScene(t *testing.T, check func(*testing.T, *Player)) {
	for _, chapter := range course.Builtin().Chapters() {
		doc, err := article.Read("../../web/articles/" + chapter.ID + ".ru.md")
		require.NoError(t, err)
		options := optionsFor(t, doc)
		for i, f := range doc.Figures {
			if f.Scene() == "" || f.IsStepped() {
				continue
			}
			t.Run(chapter.ID+"/"+f.Scene(), func(t *testing.T) {
				live, err := doc.Open(i, options)
				require.NoError(t, err)
				live.Theme = "light"
				if !live.IsMachine {
					check(t, &Player{Live: live, session: live.Session,
						look: Look{Width: 720}, inBook: true})
				}
			})
		}
	}
}

// reader plays a scene in every way: with each move, and with each value of its control.
type reader struct {
	*Player
	// sees is called at every tick, and waited whenever an action has been played.
	sees   func()
	waited func(action string)
}

const opening = "the start"

const tick = 50 * time.Millisecond

func (r reader) playAll(t *testing.T) {
	require.NoError(t, r.Begin())
	r.watch(opening)
	h := r.Handle()
	if h == nil {
		return
	}
	for i, position := range r.Report.Control.Positions {
		if h.Form == "" {
			r.Slide(h.Places[i])
			assert.True(t, r.hasEnded(), "%s keeps its result", position.Line)
			r.resume(r.Report.Control.Choice) // the reader can still watch how it comes about
		} else {
			r.Choose(i)
		}
		assert.True(t, r.Report.Playing, "%s plays its consequence", position.Line)
		r.watch(position.Line)
	}
}

// watch plays what an action has begun, and then all that can follow.
func (r reader) watch(action string) {
	for !r.Session.Idle() {
		r.pass(tick)
		r.sees()
	}
	r.update()
	r.waited(action)
	place, moves := r.PlaceOf(r.Report.Stop), r.Report.Offer.Moves
	if len(moves) == 0 && !r.waits() && r.waitsForAnswer() {
		r.PlayOn(false)
		r.watch("the answer")
	}
	for _, move := range moves {
		if place.choice != "" {
			r.run(place.choice)
		}
		r.run("seek stop=" + place.stop)
		r.Move(move)
		r.watch(move.Line)
	}
}

// The time that the lines take to read has no limit, so this plays without them.
func TestASceneComesToItsDecisionAndToItsOutcomeSoon(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		p.Link = strings.Replace(p.Link, "&lines=on", "", 1)
		var motion time.Duration
		version := 0
		sees := func() {
			if version != p.Session.Version() {
				motion += tick
			}
			version = p.Session.Version()
		}
		waited := func(action string) {
			limit := outcomeWithin
			if action == opening && p.hasEnded() {
				limit += firstDecisionWithin
			} else if action == opening {
				limit = firstDecisionWithin
			}
			assert.LessOrEqual(t, motion, limit, "from %s to %s", action, p.Report.Stop)
			motion = 0
		}
		reader{Player: p, sees: sees, waited: waited}.playAll(t)
	})
}

func TestTheLineTellsEachActionForLongEnoughToRead(t *testing.T) {
	const lettersPerSecond = 25
	forEachScene(t, func(t *testing.T, p *Player) {
		var line string
		var shown time.Duration
		sees := func() {
			p.Report = p.Session.FigureReport()
			if p.Line() != line {
				read := int(lettersPerSecond * (shown + tick).Seconds())
				assert.GreaterOrEqual(t, read, utf8.RuneCountInString(line), line)
				line, shown = p.Line(), 0
			}
			shown += tick
			require.NotEmpty(t, line)
			if at := int(p.Position()); p.Position() > float32(at) {
				require.Contains(t, sentencesTowards(p, at+1), line)
			}
		}
		waited := func(action string) {
			assert.NotEmpty(t, p.Line(), action)
			assert.Equal(t, p.Live.Line(p.Report.Stop), p.Line(), action)
			line = ""
		}
		reader{Player: p, sees: sees, waited: waited}.playAll(t)
	})
}

// sentencesTowards lists what the lesson allows on the way to a stop of the figure. That includes
// the stop's own line only if nothing happens there.
func sentencesTowards(p *Player, position int) (sentences []string) {
	stops := p.Session.History().Stops
	find := func(position int) int {
		id := p.Report.Stops[position].ID
		return slices.IndexFunc(stops, func(stop lesson.Stop) bool { return stop.ID == id })
	}
	from, to := find(position-1), find(position)
	for _, stop := range stops[from+1 : to+1] {
		sentences = append(sentences, markup.Plain(stop.Watch.RU))
	}
	if stops[from].Step == stops[to].Step {
		sentences = append(sentences, markup.Plain(stops[to].Line.RU))
	}
	return sentences
}

func TestNoResultComesBeforeTheReaderActs(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		require.NoError(t, p.Restart())
		if !p.CanPlay() { // only its control changes it
			return
		}
		p.Arrive()
		for !p.Session.Idle() {
			p.pass(100 * time.Millisecond)
		}
		p.update()
		assert.True(t, p.waits(), "it plays to %s by itself; give it a move", p.Report.Stop)
		stops := p.Session.History().Stops
		if climax := lesson.Climax(stops, path.Base(p.Scene)); climax >= 0 {
			at := p.stopIndex(stops[climax].ID)
			assert.True(t, at < 0 || p.Position() < float32(at), "it shows its outcome untouched")
		}
		if p.Quiz != nil {
			assert.True(t, p.Report.Stops[p.stopIndex(p.Hold)].Waits,
				"it can play past its question; give the stop %s a move", p.Hold)
		}
		decision := p.Report.Stop
		p.look.Reduced = true
		require.NoError(t, p.Restart())
		assert.Equal(t, decision, p.Report.Stop, "without motion")
	})
}

func TestTheLineOfAStillStandsAlone(t *testing.T) {
	const leansOnAnother = `^(It|Its|They|Then|Он|Она|Оно|Они|Затем|Потом) `
	forEachScene(t, func(t *testing.T, p *Player) {
		stops, still := p.Session.History().Stops, p.Session.FigureReport().Still
		at := slices.IndexFunc(stops, func(stop lesson.Stop) bool { return stop.ID == still })
		assert.NotRegexp(t, leansOnAnother, stops[at].Line.EN)
		assert.NotRegexp(t, leansOnAnother, stops[at].Line.RU)
	})
}

func TestACardHasItsResultOnceThePictureHasShownIt(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		require.NoError(t, p.Restart())
		if h := p.Handle(); h == nil || h.Form == "" {
			return
		}
		for _, position := range p.Report.Control.Positions {
			require.NoError(t, p.Restart())
			p.Arrive()
			assert.False(t, p.found.shown, "at its first play")
			isShown := false
			for _, id := range p.Report.StopIDs() {
				p.Read(&article.Cue{Stop: id, Choice: position.Line}, false)
				run := p.Session.History()
				stop := run.Stops[slices.IndexFunc(run.Stops,
					func(stop lesson.Stop) bool { return stop.ID == id })]
				world := run.Timeline.World(stop.Step)
				drawn := stop.OutcomeAt(world, run.Timeline, stop.Step, "ru")
				isShown = isShown || markup.Plain(drawn.Text) == position.Outcome
				assert.Equal(t, isShown, p.found.shown, "%s at %s", position.Line, id)
			}
		}
	})
}

func TestEveryWrittenBranchOpensFromUnderItsFigure(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		require.NoError(t, p.Restart())
		if !p.OffersTry() {
			return
		}
		branches, err := p.Session.History().WhatIfs(path.Base(p.Scene))
		require.NoError(t, err)
		p.TogglePanel()
		require.GreaterOrEqual(t, len(p.Panel().Suggestions), len(branches))
		for _, suggestion := range p.Panel().Suggestions {
			place := p.PlaceOf(p.Report.Stop)
			require.True(t, p.Try(suggestion.Line), p.Refusal)
			assert.Contains(t, suggestion.Label, p.Panel().Result.Cards[1].Heading)
			p.CloseTry()
			assert.Equal(t, place, p.PlaceOf(p.Report.Stop), "back from %s", suggestion.Line)
		}
	})
}
