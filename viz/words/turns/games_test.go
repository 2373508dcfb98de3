package turns_test

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/tests/support/suite"
	"highwater/viz/app"
	"highwater/viz/app/player"
	"highwater/viz/words/turns"
)

// game is the keys of a link, and pauses and moves that do harm there.
type game struct {
	keys  string
	moves []string
}

var (
	solution = regexp.MustCompile(`(?ms)^task \S+ (?:if=\((\S+)\))?.*?solution=\((.*?)\)`)
	// foldedOK is an author's choice. Without it, the general rules must tell a harmed record's OK.
	foldedOK = regexp.MustCompile(`(?m)^fold kind=.*\bok\b.*$`)
	accident = regexp.MustCompile(`(?m)^verdict (\S+) \S+ design=\((.*?)\) accident=\((.*?)\)`)
)

// eachLessonsGames passes a machine's solutions, or a level's stored accidents.
// Where a lesson has a line that matches one of also, it is passed once more without that line.
func eachLessonsGames(t *testing.T, check func(*testing.T, *app.Session, []game),
	also ...*regexp.Regexp) {
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	items := func(list string) []string {
		return strings.Split(strings.NewReplacer(", ", "_", " ", "~").Replace(list), "_")
	}
	for _, file := range files {
		id := strings.TrimSuffix(file, ".lesson")
		lesson, keys := source(t, id), "#v=15&lesson="+id
		var games []game
		for _, m := range accident.FindAllStringSubmatch(lesson.Text, -1) {
			games = append(games, game{moves: items(m[3]), keys: keys + "&by=reader&round=" + m[1] +
				"&design=" + strings.Join(items(m[2]), "_")})
		}
		for _, m := range solution.FindAllStringSubmatch(lesson.Text, -1) {
			g := game{keys: keys, moves: items(m[2])}
			if m[1] != "" { // the world of its dare
				g.keys += "&set." + m[1]
			}
			games = append(games, g)
		}
		if games != nil && strings.Contains(lesson.Text, " card=") &&
			(suite.Full || id == "machine-acks") {
			run := func(t *testing.T) {
				s, err := app.New(app.Options{Lessons: []app.Source{lesson}, Texts: assets.Texts})
				require.NoError(t, err)
				check(t, s, games)
			}
			t.Run(id, run)
			for _, line := range also {
				if line.MatchString(lesson.Text) {
					lesson.Text = line.ReplaceAllString(lesson.Text, "")
					t.Run(id+" without that line", run)
				}
			}
		}
	}
}

func (g game) link() string { return g.keys + "&moves=" + strings.Join(g.moves, "_") }

func (g game) play(t *testing.T, s *app.Session) (*player.Run, *turns.Told) {
	t.Log(g.link())
	require.NoError(t, s.OpenLink(g.link()))
	r := player.RunOf(s.History())
	return r, checkRange(t, r, turns.RangeAt(r, &player.Figure{}, r.Plan.Total))
}

func TestStoredAccidents(t *testing.T) {
	eachLessonsGames(t, func(t *testing.T, s *app.Session, games []game) {
		for i, g := range suite.Sample(games, 0, len(games)/3+1) {
			t.Run(fmt.Sprint(i), func(t *testing.T) {
				r, told := g.play(t, s)
				checkAccident(t, r, told)
				if i == 0 {
					checkBranches(t, r, told)
				}
			})
		}
	}, foldedOK)
}

// Each game is a known accident, with some more of its lesson's moves at random places.
func TestSeededGames(t *testing.T) {
	eachLessonsGames(t, func(t *testing.T, s *app.Session, games []game) {
		var lengths []int
		for seed := range seeds(3, 6, 40) {
			random := rand.New(rand.NewPCG(seed, 0))
			g := games[random.IntN(len(games))]
			var moves []string
			for _, other := range games {
				if other.keys == g.keys {
					moves = append(moves, slices.DeleteFunc(slices.Clone(other.moves), isPause)...)
				}
			}
			for range 1 + random.IntN(3) {
				g.moves = slices.Insert(slices.Clone(g.moves), random.IntN(len(g.moves)+1),
					moves[random.IntN(len(moves))], fmt.Sprint(1+random.IntN(4), "s"))
			}
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				if r, told := g.play(t, s); checkAccident(t, r, told) {
					lengths = append(lengths, len(told.Turns))
				}
			})
		}
		slices.Sort(lengths)
		t.Log("presses:", lengths)
	}, foldedOK)
}

func isPause(item string) bool {
	_, err := time.ParseDuration(item)
	return err == nil
}

// checkAccident reports whether a game has a harmed record, and checks that its story is whole.
func checkAccident(t *testing.T, r *player.Run, told *turns.Told) bool {
	if told.Question.Record == nil {
		return false
	}
	require.NotNil(t, told.Followed)
	for what, is := range map[string]func(*conversation.Turn) bool{
		"write": func(o *conversation.Turn) bool { return o.Event.Kind == event.Appended },
		"OK": func(o *conversation.Turn) bool {
			return strings.HasPrefix(string(o.Name), string(conversation.OK)) && o.To.IsClient()
		},
	} {
		isOwn := func(o *conversation.Turn) bool {
			return is(o) && slices.ContainsFunc(o.Records.Named, func(r conversation.Record) bool {
				return r.ID == told.Followed.ID
			})
		}
		hadIt := what == "write" && told.Followed.Offset >= 0 || slices.ContainsFunc(told.Turns,
			func(o *conversation.Turn) bool { return slices.ContainsFunc(o.Folded, isOwn) })
		if what == "OK" && !restsOnOK(told.Question.Record.Harm) && isFoldedByAuthor(told, isOwn) {
			continue
		}
		assert.True(t, !hadIt || slices.ContainsFunc(told.Turns, isOwn), "its %s is folded", what)
	}
	assert.NotEmpty(t, told.Turns[len(told.Turns)-1].Causes, "its fate has no press")
	if told.Question.Record.Harm != nil {
		checkNecessaryMoves(t, r, told)
	}
	return true
}

// restsOnOK reports whether a harm cannot be told without what the producer was answered.
func restsOnOK(harm *world.Damage) bool {
	return harm != nil && (harm.Kind == "lost" || harm.Kind == "duplicated")
}

func isFoldedByAuthor(told *turns.Told, is func(*conversation.Turn) bool) bool {
	return slices.ContainsFunc(told.Turns, func(press *conversation.Turn) bool {
		return slices.ContainsFunc(press.Folded,
			func(o *conversation.Turn) bool { return is(o) && o.Edit != nil && o.Edit.Folds })
	})
}

// checkNecessaryMoves replays the game without each move that has no press. The harm has to stay.
func checkNecessaryMoves(t *testing.T, r *player.Run, told *turns.Told) {
	harm, entries := told.Question.Record.Harm, r.Timeline.Journal().Lines
	for _, turn := range told.Turns {
		for _, move := range turn.Folded {
			step := move.Address.Step
			if !move.IsMove() || step <= r.Steps[0] || slices.ContainsFunc(told.Turns,
				func(o *conversation.Turn) bool { return o.Address.Step == step }) {
				continue
			}
			p, isWhole := trace.NewPlayer(r.Timeline, step-1), true
			for _, entry := range entries {
				if entry.At >= step && p.Again(entry, trace.StepsMax) != nil {
					isWhole = false // a later move has needed it, if only to be possible
				}
			}
			require.NoError(t, p.Do("wait 20s", trace.StepsMax))
			assert.True(t, !isWhole || slices.ContainsFunc(p.World().Damage(),
				func(d world.Damage) bool { return d.Kind == harm.Kind }),
				"without %s, which is folded, nothing is %s", r.Timeline.Step(step).Cause,
				harm.Kind)
		}
	}
}

func TestWhyFollowsTheHarmThatTheSentenceNames(t *testing.T) {
	s, err := app.New(app.Options{Lessons: []app.Source{source(t, "machine-two-sites")},
		Texts: assets.Texts})
	require.NoError(t, err)
	g := game{keys: "#v=15&lesson=machine-two-sites", moves: strings.Fields("800ms cut~a-to-b 3s " +
		"heal~a-to-b 3s cut~a-to-b 3s off~cluster:1 2s fail-over~cluster:2 5s100ms")}
	_, told := g.play(t, s)
	assert.Equal(t, "#8", told.Followed.Value, "billing has repeated #8, #9 and #10")

	g.moves = append(g.moves, "20s")
	_, told = g.play(t, s)
	assert.Equal(t, "#11", told.Followed.Value, "what had not crossed is stranded")
}

func TestAGamesSentenceAppearsOnlyWhereItsFactsHold(t *testing.T) {
	const crash, otherCrash = "The leader, broker 1, crashes.", "Broker 3 goes down"
	s, err := app.New(app.Options{Lessons: []app.Source{source(t, "machine-acks")},
		Texts: assets.Texts})
	require.NoError(t, err)
	lines := func(keys, moves string) string {
		_, told := game{keys: "#v=15&lesson=machine-acks" + keys,
			moves: strings.Fields(moves)}.play(t, s)
		return strings.ReplaceAll(strings.Join(told.Lines(), "\n"), "\u00a0", " ")
	}
	const loss = "1500ms slow~b2 1s slow~b3 5500ms off~b1 "
	told := lines("", loss+"7s")
	assert.Contains(t, told, crash)
	assert.Contains(t, told, "The leader writes bob=#5 at offset 4.")
	assert.Equal(t, 1, strings.Count(told, "The leader writes"), "words add no step")
	assert.Contains(t, told, "which already had an OK", "it ends with the game's own line")
	assert.Contains(t, lines("", loss+"30s"), "but the order is lost", "or its author's")

	told = lines("&set.acks=all", "1500ms off~b3 1500ms off~b2 10s")
	assert.Contains(t, told, otherCrash)
	assert.NotContains(t, told, "The leader, broker")
}
