package app

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

var (
	impatientActions = flag.Int("impatient-actions", 0, "how often the impatient reader acts")
	impatientSeed    = flag.Uint64("impatient-seed", 1, "the seed of those actions")
)

// impatientReader acts at any instant, without waiting for the picture to rest. It plays one game
// in two sessions, and looks at only one of them, so any difference is the work of drawing.
type impatientReader struct {
	t            *testing.T
	random       *rand.Rand
	seen, unseen *Session
	width        float32
	actions      []string
}

// gameState is what no change of view may change.
type gameState struct {
	Link    string
	Beat    float32
	Moving  bool
	History uint64
}

var viewKeys = regexp.MustCompile(`&(lang|theme)=\w+`)

func gameStateOf(s *Session) gameState {
	return gameState{Link: viewKeys.ReplaceAllString(s.Link(), ""), Beat: s.playhead.Beat,
		Moving: !s.Idle(), History: s.run().Timeline.Step(max(s.playhead.Told(), 1)).Hash}
}

func anyOf[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }

// give allows a refusal, as long as both sessions refuse.
func (r *impatientReader) give(command string) {
	r.actions = append(r.actions, command)
	require.Equal(r.t, fmt.Sprint(r.unseen.Do(command)), fmt.Sprint(r.seen.Do(command)))
}

// wait is mostly shorter than an animation.
func (r *impatientReader) wait() {
	ticks := anyOf(r.random, 0, 1, 1, 2, 3, 40)
	elapsed := time.Duration(1+r.random.IntN(100)) * time.Millisecond
	r.actions = append(r.actions, fmt.Sprint(ticks, " ticks of ", elapsed))
	for range ticks {
		r.seen.Tick(elapsed)
		r.unseen.Tick(elapsed)
	}
}

// look draws as a page does: at the figure's own height, or at one that the page has chosen.
func (r *impatientReader) look() {
	const pageHeight = 520
	height := float32(pageHeight)
	if r.seen.figure.IsBare() && r.random.IntN(2) == 0 {
		height = r.seen.FigureHeight(r.width)
	}
	require.NotEmpty(r.t, r.seen.Frame(r.width, height).Groups)
}

func (r *impatientReader) changeView() {
	const narrowest, widest = 300, 1200
	before := gameStateOf(r.seen)
	switch r.random.IntN(4) {
	case 0:
		r.give("lang " + anyOf(r.random, "en", "ru"))
	case 1:
		r.give("theme " + anyOf(r.random, "light", "dark", "contrast"))
	default:
		r.width = float32(narrowest + r.random.IntN(widest-narrowest))
		r.actions = append(r.actions, fmt.Sprint("width ", r.width))
	}
	r.look()
	require.Equal(r.t, before, gameStateOf(r.seen), "after a change of view")
}

// press takes a move, a card, a dial or a value that the last frame has offered.
func (r *impatientReader) press() {
	report, offered := r.seen.FigureReport(), []string{"play until=move"}
	for _, move := range report.Offer.Moves {
		offered = append(offered, move.Line)
	}
	if report.Control != nil {
		for _, position := range report.Control.Positions {
			offered = append(offered, position.Line)
		}
	}
	r.give(anyOf(r.random, offered...))
}

// drag moves the time bar or the handle.
func (r *impatientReader) drag() {
	share := r.random.Float32()
	if r.seen.run().IsMachine() {
		r.give(anyOf(r.random, fmt.Sprintf("machine share=%.3f", share), "machine earlier"))
		return
	}
	span := r.seen.figure.Span(r.seen.run())
	r.give(anyOf(r.random, fmt.Sprintf("slide share=%.3f", share),
		fmt.Sprintf("seek beat=%.3f", span.First+share*(span.Last-span.First))))
}

func (r *impatientReader) steer() { r.give(anyOf(r.random, "play", "play", "toggle", "begin")) }

// step enters "Step by step", and presses a few of its buttons.
func (r *impatientReader) step() {
	for range 1 + r.random.IntN(4) {
		r.give("steps " + anyOf(r.random, "next", "next", "next", "to=5", "back", "why", "unfold",
			"fields", "list", "faults", "if=1", "off"))
		r.look()
	}
}

func (r *impatientReader) act() {
	r.wait()
	anyOf(r.random, r.press, r.press, r.press, r.changeView, r.changeView, r.drag, r.steer,
		r.step)()
	r.look()
	require.Equal(r.t, gameStateOf(r.unseen), gameStateOf(r.seen))
}

// anyScene returns the keys of a link to a scene of any lesson and variant.
func anyScene(t *testing.T, random *rand.Rand) string {
	library := open(t, Options{}).library
	for {
		l, err := library.Find(anyOf(random, library.Lessons...).ID)
		require.NoError(t, err)
		keys, variant := l.ID, ""
		if len(l.Variants) > 0 {
			variant = anyOf(random, l.Variants...).ID
			keys += "&variant=" + variant
		}
		run, err := library.Play(l, variant, nil)
		require.NoError(t, err)
		if scenes := run.SceneNames(); len(scenes) > 0 && !run.Live() {
			return keys + "&scene=" + anyOf(random, scenes...)
		}
	}
}

func TestAnImpatientReaderBreaksNothing(t *testing.T) {
	const actionsPerGame = 40
	games := 3
	if *impatientActions > 0 {
		games = (*impatientActions + actionsPerGame - 1) / actionsPerGame
	} else if suite.Full {
		games = 12
	}
	levels := builtInLevels(t)
	machines := slices.DeleteFunc(slices.Concat(gameNames(t), machineNames(t)),
		func(id string) bool { return slices.Contains(levels, id) })
	for game := range games {
		random := rand.New(rand.NewPCG(*impatientSeed, uint64(game)))
		var keys string
		switch game % 3 {
		case 0:
			keys = anyOf(random, machines...)
		case 1:
			keys = anyScene(t, random)
		default:
			keys = anyOf(random, levels...)
		}
		link := "#lesson=" + keys + []string{"&ui=bare", ""}[game%2]
		t.Run(fmt.Sprint(game), func(t *testing.T) {
			options := Options{Chrome: Canvas, Motion: "full"}
			r := &impatientReader{t: t, random: random, width: phoneFigure,
				seen: open(t, options), unseen: open(t, options)}
			defer func() { t.Log(link, strings.Join(r.actions, "; ")) }()
			require.NoError(t, r.seen.OpenLink(link))
			require.NoError(t, r.unseen.OpenLink(link))
			r.look()
			for range actionsPerGame {
				r.act()
			}
		})
	}
}

func TestEveryMachinePlaysOnWhileItsFrameNarrows(t *testing.T) {
	const frames, height = 6, 600
	for _, id := range gameNames(t) {
		s := openMachine(t, id)
		do(t, s, usefulMoves(s, offeredMoves(s, wideFigure))[0].Line, "play")
		for i := range frames {
			s.Tick(tickTime)
			before := gameStateOf(s)
			s.Frame(wideFigure-float32(i+1), height)
			require.Equal(t, before, gameStateOf(s), id)
		}
	}
}
