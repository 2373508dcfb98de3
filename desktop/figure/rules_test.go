package figure

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/publish/article"
	"highwater/viz/bare"
	"highwater/viz/draw"
)

// rulesFile is also played by the page. It describes its own format.
const rulesFile = "../../web/testdata/figure/rules.txt"

// scripted is a session that reports what the table says, and notes its commands.
type scripted struct {
	session
	report   bare.Report
	commands []string
	silent   string // the stop without a line
}

func (s *scripted) OpenLink(string) error          { return nil }
func (s *scripted) Tick(time.Duration)             {}
func (s *scripted) Idle() bool                     { return !s.report.Playing }
func (s *scripted) FigureReport() bare.Report      { return s.report }
func (s *scripted) FigureHeight(float32) float32   { return 0 }
func (s *scripted) Frame(_, _ float32) *draw.Frame { return new(draw.Frame) }

func (s *scripted) Do(command string) error {
	s.commands = append(s.commands, command)
	return nil
}

func (s *scripted) lineOf(stop string) string { return strings.TrimPrefix(stop, s.silent) }

func (s *scripted) noteIf(holds bool, text string) {
	if holds {
		s.commands = append(s.commands, text)
	}
}

// words holds a text such as "at=b playing".
type words map[string]string

func wordsOf(text string) words {
	w := words{}
	for word := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(word, "=")
		w[name] = cmp.Or(value, name)
	}
	return w
}

func (w words) has(name string) bool { return w[name] != "" }

func reportOf(traits, state words) bare.Report {
	const beatsPerStop = 10
	ids := "abcde"
	if traits.has("still") || traits.has("machine") {
		ids = "a"
	}
	r := bare.Report{Stop: cmp.Or(state["at"], "a"), Playing: state.has("playing"),
		Endless: traits.has("machine")}
	r.Beat = beatsPerStop * float32(strings.Index(ids, r.Stop))
	for i, id := range ids {
		r.Stops = append(r.Stops, bare.Stop{ID: string(id), Beat: beatsPerStop * float32(i),
			Waits:     strings.ContainsRune(traits["waits"], id),
			Forks:     strings.ContainsRune(traits["forks"], id),
			Concludes: traits["concludes"] == string(id)})
		if strings.ContainsRune(traits["actions"], id) {
			r.Stops[i].Action = "towards " + string(id)
		}
	}
	value := cmp.Or(state["n"], "2")
	r.Control = &bare.Control{Choice: "set n=" + value, Value: value,
		ByMoves: traits.has("by-moves"),
		Positions: []bare.Position{{Label: "1", Line: "set n=1"}, {Label: "2", Line: "set n=2"},
			{Label: "3", Line: "set n=3"}},
		Handle: &bare.Handle{Form: traits["form"], Preview: traits["preview"],
			Awaited: traits.has("awaited"), Share: float32(strings.Index("123", value)) / 2}}
	if traits.has("cards") {
		r.Offer.Machine = &bare.Machine{Game: &bare.Game{}}
	}
	if state.has("opened") {
		r.Offer.Steps = &bare.Steps{Closes: true, Escape: "steps off",
			IsBranch: state.has("branch")}
	}
	if state.has("offers") || state.has("tried") {
		r.Try = &bare.Try{}
	}
	if state.has("tried") {
		r.Try.Result = &bare.TryResult{Line: "again " + state["tried"]}
	}
	if state.has("beyond") {
		r.Beat += beatsPerStop / 2
	}
	if state.has("choices") {
		r.Offer.Moves = []bare.Move{{Choice: "set n=3"}}
	}
	return r
}

// cueOf reads "b>d n=3".
func cueOf(text string) *article.Cue {
	stops, value, hasValue := strings.Cut(text, " ")
	cue := &article.Cue{Stop: stops}
	if from, stop, isRange := strings.Cut(stops, ">"); isRange {
		cue.From, cue.Stop = from, stop
	}
	if hasValue {
		cue.Choice = "set " + value
	}
	return cue
}

func actionsOf(p *Player, s *scripted, argument string) map[string]func() {
	number, _ := strconv.ParseFloat(argument, 32) // not every argument is one
	move := bare.Move{Line: "move m"}
	if argument != "" {
		move.Choice = "set n=" + argument
	}
	return map[string]func(){
		"":           func() {},
		"arrive":     p.Arrive,
		"toggle":     p.Toggle,
		"answer":     func() { p.PlayOn(false) },
		"move":       func() { p.Move(move) },
		"take-back":  p.TakeBack,
		"task-move":  func() { p.MoveInTask("m") },
		"task-again": p.StartTaskAgain,
		"choose":     func() { p.Choose(int(number) - 1) },
		"point":      func() { p.Preview(int(number) - 1) },
		"press":      func() { p.Choose(int(number) - 1) },
		"slide":      func() { p.Slide(float32(number)) },
		"tap":        p.Hurry,
		"show":       func() { p.PlayOn(true) },
		"greyed-move": func() {
			p.Move(bare.Move{Line: "move m", Unavailable: true})
		},
		"tab": func() {
			if p.HasMovesAhead() {
				p.GoToFirstMove()
			}
		},
		"read":            func() { p.Read(cueOf(argument), true) },
		"reread":          func() { p.Read(cueOf(argument), false) },
		"read-invitation": func() { p.Read(nil, false) },
		"press-term":      func() { p.AskCue(cueOf(argument)) },

		"panel":     p.TogglePanel,
		"try":       func() { p.Try("again " + argument) },
		"close-try": p.CloseTry,
		"offer": func() {
			s.noteIf(p.Panel() != nil, "panel")
			s.noteIf(p.CanReturnToTry(), "return")
		},

		"urged":    func() { s.noteIf(p.UrgesTakeBack(), "urged") },
		"replaced": func() { s.noteIf(p.ReplacedValue() != "", p.ReplacedValue()) },
		"line":     func() { s.noteIf(true, p.lineWith(s.lineOf)) },
		"pointer":  func() { s.noteIf(p.PointsToQuestion(), "question-below") },
		"steps":    p.ToggleSteps,
		"escape":   func() { p.Escape() },
		"question": func() { s.noteIf(p.ShowsQuestion(), "shown") },
		"verdict":  func() { s.noteIf(p.hasEnded(), "due") },
		"found":    func() { s.noteIf(p.found.shown, fmt.Sprint(p.found.from, "..", p.found.to)) },
		"type":     func() { p.Type(argument) },
		"step":     func() { p.Step(int(number)) },
		"scrub":    func() { p.Scrub(float32(number)) },
		"go":       func() { p.GoTo(argument) },
		"button": func() {
			key, usable := p.TakeBackKey()
			if key != "" && !usable {
				key = "disabled"
			}
			s.commands = append(s.commands, strings.TrimPrefix(key, "embed."))
		},
	}
}

func playRule(t *testing.T, traits words, rows string) {
	live := &article.Live{Scene: traits["scene"], IsMachine: traits.has("machine"),
		Hold: traits["asks"], Typed: "n", IsStepped: traits.has("steps"),
		PlaysThrough: traits.has("through")}
	if traits.has("asks") {
		live.Question = &article.Question{}
	}
	if traits.has("task") {
		live.Task = &lesson.Task{}
	}
	s := &scripted{report: reportOf(traits, nil), silent: traits["silent"]}
	p := &Player{Live: live, session: s, look: Look{Reduced: traits.has("reduced")}}
	require.NoError(t, p.Restart())
	for row := range strings.Lines(rows) {
		cells := strings.Split(row, "|")
		require.Len(t, cells, 3, row)
		s.commands = nil
		if state := wordsOf(cells[0]); len(state) > 0 {
			s.report = reportOf(traits, state)
			if p.Quiz != nil {
				p.Quiz.InView = !state.has("below")
			}
			p.pass(time.Millisecond)
			p.update()
		}
		verb, argument, _ := strings.Cut(strings.TrimSpace(cells[1]), " ")
		action := actionsOf(p, s, argument)[verb]
		require.NotNil(t, action, row)
		action()
		assert.Equal(t, strings.TrimSpace(cells[2]), strings.Join(s.commands, "; "), row)
	}
}

func TestTheWindowFollowsTheRulesOfAFigure(t *testing.T) {
	table, err := os.ReadFile(rulesFile)
	require.NoError(t, err)
	rules := strings.Split(string(table), "\n\n")[1:]
	require.NotEmpty(t, rules)
	for _, rule := range rules {
		heading, rows, _ := strings.Cut(rule, "]\n")
		sentence, listed, _ := strings.Cut(heading, " [")
		require.NotEmpty(t, rows, heading)
		if traits := wordsOf(listed); !traits.has("page") {
			t.Run(sentence, func(t *testing.T) { playRule(t, traits, rows) })
		}
	}
}

func TestOnePressOfATalkIsOneStop(t *testing.T) {
	s := &scripted{report: reportOf(nil, wordsOf("at=b beyond playing"))}
	p := &Player{Live: &article.Live{}, session: s, Report: s.report}
	assert.True(t, p.Advance())
	s.report.Offer.Machine = &bare.Machine{Game: &bare.Game{IsUnderWay: true, HasStopBehind: true}}
	p.update()
	assert.True(t, p.Advance())
	require.NoError(t, p.Retreat())
	assert.Equal(t, []string{"next", "machine advance", "machine back"}, s.commands)
}

func TestAFigureThatWaitsIsInUseUnlessTheTextLedItThere(t *testing.T) {
	p := &Player{Live: &article.Live{}}
	p.Report = reportOf(wordsOf("waits=b"), wordsOf("at=b"))
	assert.True(t, p.IsInUse(Place{}))
	assert.False(t, p.IsInUse(p.PlaceOf("b")))
	p.Report = reportOf(wordsOf("waits=b"), wordsOf("at=c"))
	assert.False(t, p.IsInUse(Place{}))
}
