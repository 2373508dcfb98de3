package app

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/tests/support/suite"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
)

// timedMove is a press, as the test remembers it.
type timedMove struct {
	at   api.Span
	line string
	// record is the one that a move on a message is about.
	record string
}

// playSeededGame presses, waits, rewinds and changes worlds. It returns the moves that remain.
func playSeededGame(t *testing.T, s *Session, seed uint64) (moves []timedMove) {
	const turns, ticksMax = 7, 70
	random := rand.New(rand.NewPCG(seed, 0))
	worlds := len(boardOf(s).Cards)
	perform(t, s, fmt.Sprint("begin; machine world=", worlds))
	for range turns {
		switch random.IntN(8) {
		case 0:
			perform(t, s, fmt.Sprintf("machine share=%.2f", random.Float64()))
		case 1, 2:
			perform(t, s, fmt.Sprint("machine world=", 1+random.IntN(worlds)))
		}
		offered := usefulMoves(s, offeredMoves(s, phoneFigure))
		move := timedMove{at: clocked(s), line: offered[random.IntN(len(offered))].Line}
		moves = slices.DeleteFunc(moves, func(m timedMove) bool { return m.at > move.at })
		playOn(t, s, fmt.Sprintf("%s; %d00ms", move.line, random.IntN(ticksMax)))
		if !strings.Contains(move.line, " on=") {
			move.record = s.run().Following.Script[len(moves)].Object
		}
		moves = append(moves, move)
	}
	perform(t, s, "pause")
	return moves
}

// playAfresh makes the moves in the same machine without cards, which has no script and no second
// world. It counts those that are refused.
func playAfresh(t *testing.T, fresh *Session, home *player.Run, moves []timedMove,
	end api.Span) (count *recount, refused int) {
	plain := *home
	plain.Stops = []lesson.Stop{home.Stops[0]}
	plain.Stops[0].Game = nil
	sequels := cutAtPauses(&plain.Stops[0])
	fresh.start(&plain)
	count = newRecount(t)
	count.follow(fresh)
	count.longestWait = fresh.playhead.World().LongestAck() // the setup has no ticks
	var waiting []timedMove
	isOver := func(move timedMove) bool {
		over, isRefused := dropByHand(t, fresh, move)
		count.follow(fresh)
		if isRefused {
			refused++
		}
		return over
	}
	var due sequel
	giveDue := func() {
		if left := due.after - clocked(fresh); left > 0 {
			due.commands = append([]string{"jump " + left.String()}, due.commands...)
		}
		if due.commands != nil {
			require.NoError(t, fresh.performAll(due.commands))
			count.follow(fresh)
		}
		due = sequel{}
	}
	for _, move := range append(slices.Clip(moves), timedMove{at: end, line: "pause"}) {
		for clocked(fresh) < move.at {
			fresh.Tick(tickTime / 2)
			count.follow(fresh)
			waiting = slices.DeleteFunc(waiting, isOver)
			if clocked(fresh) >= due.after {
				giveDue()
			}
		}
		id, isMove := strings.CutPrefix(move.line, "move ")
		if isMove {
			giveDue()
		}
		if move.record != "" {
			waiting = append(waiting, move)
		} else if fresh.Do(move.line) != nil {
			refused++
		} else {
			due = sequels[strings.Fields(id)[0]]
			due.after += move.at
		}
		count.follow(fresh)
		waiting = slices.DeleteFunc(waiting, isOver)
	}
	return count, refused
}

// sequel is the commands of a move that come after its pause.
type sequel struct {
	after    api.Span
	commands []string
}

// cutAtPauses leaves each move its first commands, and returns the others by its name.
func cutAtPauses(stop *lesson.Stop) map[string]sequel {
	sequels := map[string]sequel{}
	stop.Moves = slices.Clone(stop.Moves)
	for i, move := range stop.Moves {
		for j, command := range move.Commands {
			if pause, notTime := api.ParseSpan(command); notTime == nil {
				sequels[move.ID] = sequel{after: pause, commands: move.Commands[j+1:]}
				stop.Moves[i].Commands = move.Commands[:j]
			}
		}
	}
	return sequels
}

var digitRun = regexp.MustCompile(`\d+`)

// numberIn is the first one of a text, or 0.
func numberIn(text string) int64 {
	n, _ := strconv.ParseInt(digitRun.FindString(text), 10, 64)
	return n
}

// cardRecounts has the check of each machine's card.
var cardRecounts = map[string]func(*testing.T, *recount, machine.Card, string){
	"machine-cleanup":     recountCleanup,
	"machine-deleted-key": recountTombstone,
	"machine-two-sites":   recountFailoverCard,
	"machine-acks": func(t *testing.T, c *recount, card machine.Card, link string) {
		const rounding = 600 * api.Millisecond // to a second, and to a tick
		require.Equal(t, c.lost, countOn(card, 0), link)
		require.Equal(t, c.repeated, countOn(card, 1), link)
		longest := c.longestWait
		for batch := range c.pending {
			longest = max(longest, c.waitOf(batch))
		}
		require.InDelta(t, int64(longest), countOn(card, 3)*int64(api.Second),
			float64(rounding), link)
	},
	"machine-bookmark": recountBookmark,
	"machine-retries":  recountRetries,
}

func TestEachWorldOfASeededGameEqualsAFreshRun(t *testing.T) {
	games := uint64(10)
	if suite.Full {
		games = 200
	}
	for _, name := range gameNames(t) {
		require.Contains(t, cardRecounts, name)
		s, fresh := openMachine(t, name), openMachine(t, name)
		for seed := range games {
			moves := playSeededGame(t, s, seed)
			now := s.playhead.World().Now
			for i, card := range boardOf(s).Cards {
				perform(t, s, fmt.Sprint("machine world=", i+1))
				require.Equal(t, now, s.playhead.World().Now, "both worlds have one clock")
				count, refused := playAfresh(t, fresh, s.run().Home(), moves, clocked(s))
				require.Equal(t, fresh.playhead.World().Hash(), s.playhead.World().Hash(), s.Link())
				require.EqualValues(t, refused, numberIn(card.Remark), s.Link())
				cardRecounts[name](t, count, card, s.Link())
				require.Empty(t, draw.Check(figureFrame(s, phoneFigure)), s.Link())
			}
			require.NoError(t, fresh.OpenLink(s.Link()))
			require.Equal(t, s.machineReport(), fresh.machineReport())
		}
	}
}
