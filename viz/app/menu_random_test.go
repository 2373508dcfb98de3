package app

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/sim/line"
	"highwater/tests/support/suite"
	"highwater/viz/draw"
)

var (
	menuActions = flag.Int("menu-actions", 200, "how many random menu actions to run")
	menuSeed    = flag.Uint64("menu-seed", 1, "seed of the random menu actions")
)

// TestRandomMenuActions plays every lesson, and the sandbox several times, by random clicks. Each
// offered action must succeed and be one Undo, and the result must draw and be shareable.
func TestRandomMenuActions(t *testing.T) {
	s := open(t, Options{})
	var lessons []string
	for _, l := range allLessons(t, s) {
		lessons = append(lessons, l.ID)
		if l.ID == "sandbox" {
			lessons = append(lessons, slices.Repeat([]string{l.ID}, 9)...)
		}
	}
	total := *menuActions
	length := min(max(total/len(lessons), 1), 40)
	if !suite.Full {
		total = 2 * length
	}
	for round := 0; round*length < total; round++ {
		id := lessons[round%len(lessons)]
		t.Run(fmt.Sprintf("%d-%s", round, id), func(t *testing.T) {
			u := randomUser{t, s, rand.New(rand.NewPCG(*menuSeed, uint64(round)))}
			u.play(id, length)
		})
	}
}

type randomUser struct {
	*testing.T
	s    *Session
	rand *rand.Rand
}

func oneOf[T any](u randomUser, list ...T) T { return list[u.rand.IntN(len(list))] }

func (u randomUser) do(line string) {
	u.Log(line)
	require.NoError(u, u.s.Do(line), line)
}

func (u randomUser) play(id string, actions int) {
	defer func() {
		if r := recover(); r != nil {
			u.Errorf("panic: %v\n%s", r, debug.Stack())
		}
	}()
	s := u.s
	do(u, s, "lesson "+id, "lang "+oneOf(u, "en", "ru"))
	if variants := s.variantChoices(); len(variants) > 0 {
		u.do(oneOf(u, variants...).Line)
	}
	u.do(oneOf(u, s.stopList()...).Line)
	size := oneOf(u, draw.P(1440, 900), draw.P(760, 460), draw.P(390, 844))
	for range actions {
		s.Frame(size.X, size.Y)
		line := u.pickAction()
		before := s.run().Lines
		u.do(line)
		if line != "do wait 10s" && u.rand.IntN(8) == 0 { // the running clock is no command
			u.do("undo")
			require.Equal(u, before, s.run().Lines)
			u.do("redo")
		}
		for range u.rand.IntN(30) {
			s.Tick(100 * time.Millisecond)
		}
		s.Frame(size.X, size.Y)
		if u.rand.IntN(4) > 0 {
			u.do("end")
		}
		require.NotEmpty(u, s.Status().Caption)
		require.NotRegexp(u, `\{[a-z]`, s.Status().Caption)
		require.Empty(u, s.cannotAct(), "dead end")
	}
	u.do("end")
	require.Equal(u, s.playhead.World().Hash(), reopenLink(u, s).playhead.World().Hash(),
		"the link")
}

// pickAction clicks through menus until it reaches a command for the cluster.
func (u randomUser) pickAction() string {
	s := u.s
	if u.rand.IntN(8) == 0 {
		return oneOf(u, s.jumpControls()...).Line
	}
	drawn := s.things()
	for range 200 {
		if !s.menuOpen() && len(drawn) > 0 && u.rand.IntN(2) == 0 {
			s.clickObject(oneOf(u, drawn...).name, draw.Box{})
		}
		if !s.menuOpen() {
			do(u, s, "menu "+indexMenu)
		}
		item := oneOf(u, s.menuStatus().Items...)
		require.NotRegexp(u, `\{[a-z]|^(menu|object)\.|verb-off\.`, item.Label+item.Reason)
		if item.Line != "" {
			_, err := line.Parse(strings.TrimPrefix(item.Line, "do "))
			require.NoError(u, err, item.Line)
		}
		switch {
		case item.Opens:
			do(u, s, item.Line)
		case item.Reason == "" && strings.HasPrefix(item.Line, "do "):
			s.Frame(s.output.size.X, s.output.size.Y)
			return item.Line
		case item.Reason == "" && strings.HasPrefix(item.Line, "view "):
			u.do(item.Line)
		default:
			do(u, s, "menu")
		}
	}
	require.Fail(u, "dead end: no action is offered")
	return ""
}
