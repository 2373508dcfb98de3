package app

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/tests/support/suite"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/web/articles"
)

// eachSceneOfTheBook opens its steps in a figure. The quick suite takes one with each kind of wire.
func eachSceneOfTheBook(t *testing.T, check func(*testing.T, *Session)) {
	quick := []string{"late-retry", "slow-follower", "full-file", "same-bytes", "lowest-mcco"}
	block := regexp.MustCompile(`lesson: (\S+)\n(?:\w.*\n)*?scene: (\S+)\n(?:\w.*\n)*`)
	key := regexp.MustCompile(`(?m)^(variant|from|to): (\S+)`)
	chapters, err := fs.Glob(articles.Chapters, "*.en.md")
	require.NoError(t, err)
	s, seen := open(t, Options{Motion: "full"}), map[string]bool{}
	for _, chapter := range chapters {
		text, err := fs.ReadFile(articles.Chapters, chapter)
		require.NoError(t, err)
		for _, m := range block.FindAllStringSubmatch(string(text), -1) {
			link := "#ui=bare&v=15&lang=ru&lesson=" + m[1] + "&scene=" + m[2]
			for _, pair := range key.FindAllStringSubmatch(m[0], -1) {
				link += "&" + pair[1] + "=" + pair[2]
			}
			if seen[link] || !suite.Full && !slices.Contains(quick, m[2]) {
				continue
			}
			seen[link] = true
			t.Run(m[1]+"/"+m[2], func(t *testing.T) {
				require.NoError(t, s.OpenLink(link))
				do(t, s, "steps on")
				check(t, s)
			})
		}
	}
	require.GreaterOrEqual(t, len(seen), len(quick))
}

func drawnMessages(f *draw.Frame) map[int64]draw.Pt {
	places := map[int64]draw.Pt{}
	for _, g := range f.Groups {
		var id int64
		if _, err := fmt.Sscanf(g.ID, "steps message %d", &id); err == nil {
			places[id] = g.Box.Mid()
		}
	}
	return places
}

// The simulator's network says what travels. A message may also wait at its receiver, for as long
// as the clock stands still.
func TestToldMessagesAreDrawnExactlyWhileTheyTravel(t *testing.T) {
	eachSceneOfTheBook(t, func(t *testing.T, s *Session) {
		rows, told := s.turnInput(describedSize).Steps.Rows, map[int64]bool{}
		arrived := map[int64]api.Time{}
		for at, row := range rows {
			do(t, s, fmt.Sprint("steps to=", at))
			w, drawn := s.steps.State().World, drawnMessages(figureFrame(s, wideFigure))
			travels := func(id int64) bool {
				m := cluster.MessageNamed(w, id)
				return m != nil && !m.Arrived
			}
			told[row.Message] = !row.Lost
			if row.Message != 0 && !row.Lost {
				assert.Contains(t, drawn, row.Message, "step %d is about it", at)
			}
			for later := at + 1; later < len(rows); later++ {
				if r := rows[later]; !r.Departs && later-r.Flight == at {
					assert.Contains(t, drawn, r.Message, "the diagram has it leave at step %d", at)
				}
			}
			for id := range drawn {
				if !travels(id) && cluster.MessageNamed(w, id) == nil {
					assert.Positive(t, at, "m%d is drawn before it has left", id)
				}
				told[id] = id != row.Message || !row.Lost
				_, has := arrived[id]
				if travels(id) {
					delete(arrived, id)
				} else if !has {
					arrived[id] = w.Now
				}
				assert.True(t, travels(id) || arrived[id] == w.Now, "step %d keeps m%d", at, id)
			}
			for id, isTold := range told {
				if isTold && travels(id) && cluster.MessageNamed(w, id).Due > w.Now {
					assert.Contains(t, drawn, id, "step %d", at)
				}
			}
		}
	})
}

// inkOf lists what can be seen of a frame above its words.
func inkOf(f *draw.Frame) (ops []draw.Op) {
	const faint = 40
	words := slices.IndexFunc(f.Groups,
		func(g draw.Group) bool { return strings.HasPrefix(g.ID, "steps words") })
	for _, op := range f.Ops {
		if max(op.Fill.A, op.Edge.A) > faint && op.Y < f.Groups[words].Box.Y &&
			op.Kind != draw.KindLine {
			ops = append(ops, op)
		}
	}
	return ops
}

func requireSameInk(t *testing.T, a, b []draw.Op, moment string) {
	t.Helper()
	near := func(x, y float32) bool { return max(x-y, y-x) < 1 }
	for _, pair := range [][2][]draw.Op{{a, b}, {b, a}} {
		for _, op := range pair[0] {
			require.True(t, slices.ContainsFunc(pair[1], func(o draw.Op) bool {
				return o.Kind == op.Kind && o.Text == op.Text && near(o.X, op.X) &&
					near(o.Y, op.Y) && near(o.W, op.W) && near(o.H, op.H)
			}), "%s: %q at %v jumps", moment, op.Text, op.Box())
		}
	}
}

// filmPress returns the ink at the start, after a third, two thirds and at the end of a motion.
func filmPress(t *testing.T, s *Session, command string) (film [][]draw.Op) {
	const ticks, strideMost = 60, 70
	require.NoError(t, s.Do(command))
	tick := time.Duration(s.steps.Way().Pace.Seconds()*float32(time.Second)/ticks) -
		time.Microsecond
	var before map[int64]draw.Pt
	for i := 0; i <= ticks; i++ {
		require.False(t, s.Idle())
		f := figureFrame(s, wideFigure)
		if i%(ticks/3) == 0 {
			film = append(film, inkOf(f))
		}
		now := drawnMessages(f)
		for id, at := range now {
			if was, has := before[id]; has {
				require.Less(t, draw.Length([]draw.Pt{was, at}, false), float32(strideMost),
					s.Link())
			}
		}
		before = now
		s.Tick(tick)
	}
	return film
}

func TestAPressMovesWithoutAJumpAndBackReversesIt(t *testing.T) {
	eachSceneOfTheBook(t, func(t *testing.T, s *Session) {
		for at := range s.steps.Count() {
			do(t, s, fmt.Sprint("steps to=", at))
			rest := inkOf(figureFrame(s, wideFigure))
			film := filmPress(t, s, "steps next")
			requireSameInk(t, rest, film[0], fmt.Sprint("leaving ", at))
			requireSameInk(t, inkOf(figureFrame(s, wideFigure)), film[3],
				fmt.Sprint("reaching ", at+1))
			for i, ink := range filmPress(t, s, "steps back") {
				requireSameInk(t, film[3-i], ink, fmt.Sprint("back to ", at))
			}
		}
	})
}

func TestFiveRequestsInFlightAreFiveMessages(t *testing.T) {
	for id, scene := range map[string]string{"five-in-flight": "five-slots",
		"reorder": "one-or-five"} {
		s, most := figureOfScene(t, id, "scene="+scene+"&steps=start"), 0
		for range s.steps.Count() {
			do(t, s, "steps next")
			most = max(most, len(drawnMessages(figureFrame(s, wideFigure))))
		}
		assert.GreaterOrEqual(t, most, 5, scene)
	}
	s := figureOfScene(t, "five-in-flight", "scene=five-slots&steps=start")
	do(t, s, "steps unfold to=2", "steps to=1")
	assert.Len(t, drawnMessages(figureFrame(s, wideFigure)), 5, "with an opened fold")
}

func TestAPreparedPressIsTheOneThatWouldHaveBeenDrawn(t *testing.T) {
	for moves, isUsed := range map[string]bool{"steps next": true, "steps back": false,
		"theme dark; steps next": false, "steps to=1; steps next": false} {
		usual, early := openSteps(t, numberedSend), openSteps(t, numberedSend)
		do(t, usual, "steps to=3")
		do(t, early, "steps to=3")
		early.Frame(1440, 900)
		require.True(t, early.Study(0))
		require.False(t, early.Study(1))
		prepared := early.output.stage.press.Motion
		perform(t, usual, moves+"; 200ms")
		perform(t, early, moves+"; 200ms")
		assert.Equal(t, usual.Frame(1440, 900).String(), early.Frame(1440, 900).String(), moves)
		assert.Equal(t, isUsed, prepared == early.output.stage.press.Motion, moves)
	}
}

func TestQuickPressesAllCount(t *testing.T) {
	s := openSteps(t, numberedSend)
	for _, action := range strings.Fields("next next next back next next") {
		require.NoError(t, s.Do("steps "+action))
		s.Tick(time.Second / 20)
	}
	assert.Equal(t, 4, s.Status().Turn.At)
}

// A page shrinks a figure by up to 18% to keep it in the window with its buttons; see shapeStill.
func TestStepsFitALowLaptopAndAPhone(t *testing.T) {
	const bars, leastScale = 84, 0.82
	eachSceneOfTheBook(t, func(t *testing.T, s *Session) {
		assert.LessOrEqual(t, s.FigureHeight(wideFigure)*leastScale, float32(650-bars))
		assert.LessOrEqual(t, s.FigureHeight(phoneFigure)*leastScale, float32(844-bars))
	})
}

// BenchmarkPress has the first frame of each press, and some frames of its motion.
func BenchmarkPress(b *testing.B) {
	s := openSteps(b, keyReturns)
	for b.Loop() {
		if turn := s.Status().Turn; turn.At == turn.Last {
			require.NoError(b, s.Do("steps to=0"))
		}
		require.NoError(b, s.Do("steps next"))
		for range 3 {
			s.Frame(1440, 900)
			s.Tick(time.Second / 10)
		}
	}
}
