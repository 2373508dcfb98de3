//go:build full

package figure

import (
	"os"
	"path"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/internal/base/markup"
	"highwater/internal/course"
	"highwater/internal/publish/article"
	_ "highwater/internal/testutil/lessgc"
	"highwater/viz/app"
)

// The limits of a scene, in playback time.
const (
	firstDecisionWithin = 5 * time.Second
	outcomeWithin       = 10 * time.Second
)

// forEachScene opens the figures of all chapters in Russian, whose lines take longer to read.
func forEachScene(t *testing.T, check func(*testing.T, *Player)) {
	for _, chapter := range course.Builtin().Chapters() {
		doc, err := article.Read("../../../web/articles/" + chapter.ID + ".ru.md")
		require.NoError(t, err)
		options := article.Options{Texts: assets.Texts, Lang: "ru", TrustsTerms: true}
		for _, id := range doc.Lessons() {
			text, err := os.ReadFile("../../../assets/lessons/" + id + ".lesson")
			require.NoError(t, err)
			options.Lessons = append(options.Lessons,
				app.Source{Name: id + ".lesson", Text: string(text)})
		}
		for i, f := range doc.Figures {
			if f.Scene() == "" {
				continue
			}
			t.Run(chapter.ID+"/"+f.Scene(), func(t *testing.T) {
				live, err := doc.Open(i, options)
				require.NoError(t, err)
				live.Theme = "light"
				if !live.IsMachine {
					check(t, &Player{Live: live, session: live.Session,
						look: Look{Width: 720}})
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
	waited func(action string, playback time.Duration)
}

const opening = "the start"

func (r reader) playAll(t *testing.T) {
	require.NoError(t, r.Begin())
	r.watch(opening)
	h := r.Handle()
	if h == nil {
		return
	}
	for i, position := range r.Report.Control.Positions {
		if h.Form == "" {
			r.Slide(h.Places[i], true)
		} else {
			r.Choose(i)
		}
		assert.True(t, r.Report.Playing, "%s plays its consequence", position.Line)
		r.watch(position.Line)
	}
}

// watch plays what an action has begun, and then all that can follow.
func (r reader) watch(action string) {
	const tick = 50 * time.Millisecond
	var playback time.Duration
	for ; !r.Session.Idle(); playback += tick {
		r.pass(tick)
		r.sees()
	}
	r.update()
	r.waited(action, playback)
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

func TestASceneComesToItsDecisionAndToItsOutcomeSoon(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		waited := func(action string, playback time.Duration) {
			limit := outcomeWithin
			if action == opening && p.hasEnded() {
				limit += firstDecisionWithin
			} else if action == opening {
				limit = firstDecisionWithin
			}
			if playback > limit {
				t.Errorf("from %s to %s: %v, over %v", action, p.Report.Stop, playback, limit)
			}
		}
		reader{Player: p, sees: func() {}, waited: waited}.playAll(t)
	})
}

func TestNoLineOfASceneComesBeforeItsEvent(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		sees := func() {
			p.Report = p.Session.FigureReport()
			line := p.Line()
			hasHappened := func(stop lesson.Stop) bool {
				return stop.Step <= p.Report.Step && markup.Plain(stop.Line.RU) == line
			}
			isDue := line == "" || slices.ContainsFunc(p.Session.History().Stops, hasHappened)
			require.True(t, isDue, "%q at step %d", line, p.Report.Step)
		}
		waited := func(action string, _ time.Duration) { assert.NotEmpty(t, p.Line(), action) }
		reader{Player: p, sees: sees, waited: waited}.playAll(t)
	})
}

func TestNoResultComesBeforeTheReaderActs(t *testing.T) {
	forEachScene(t, func(t *testing.T, p *Player) {
		require.NoError(t, p.Restart())
		if !p.CanPlay() { // only its control changes it
			return
		}
		p.Arrive()
		p.finish()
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
