package lesson

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// The beginnings of a machine and of a scene, in the notation of blocks.
const (
	threeBrokers = "param n is=1 values=(1, 2).|param other is=1.|cluster brokers=3|" +
		"topic orders assignment=(b1:b2:b3)|producer shop acks=1|produce shop orders count=2|"
	machineStart = "lesson id=x screen=cluster clock=running.|" + threeBrokers +
		"sandbox at=free subject=all.|"
	sceneStart = "lesson id=x screen=cluster.|" + threeBrokers + "scene s control=n|say at=first.|"
)

// playBlocks returns the mistakes of parsing, playing and checking alike.
func playBlocks(lines string) (*Run, error) {
	l, err := Parse("x", []byte(blocks(lines)))
	if err != nil {
		return nil, err
	}
	run, err := l.Play("", nil)
	if err != nil {
		return nil, err
	}
	return run, errors.Join(run.Failed...)
}

// checkLastBlock expects each text after a beginning to be accepted, or to be refused with a
// message on the line of its last block.
func checkLastBlock(t *testing.T, start string, messages map[string]string) {
	for lines, want := range messages {
		_, err := playBlocks(start + lines)
		if want == "" {
			assert.NoError(t, err, lines)
			continue
		}
		all := start + lines
		line := strings.Count(blocks(all[:strings.LastIndex(all, "|")]), "\n") + 1
		assert.ErrorContains(t, err, want, lines)
		assert.ErrorContains(t, err, fmt.Sprintf("x:%d:", line), lines)
	}
}

func TestTheRulesOfAScenesMoves(t *testing.T) {
	const needsObject, setsControl = "needs the one object", "can only set its scene's control="
	checkLastBlock(t, sceneStart, map[string]string{
		"move m on=b1.":                       "",
		"move m on=response.":                 "",
		"move m on=late.|producer late":       "",
		"move m on=nobody if=(n=2).":          "",
		"move m.":                             "",
		"move m from=shop.":                   needsObject,
		"move m on=(b1, b2).":                 needsObject,
		"move m on=b1 do=(kill b1).":          setsControl,
		"move m on=b1 do=(set other=1).":      setsControl,
		"move m on=b1 do=(set n=2 other=1).":  setsControl,
		"move m on=b1 do=(set n=2, set n=1).": setsControl,
		"move m on=b1 do=(set n=3).":          `"3" is not among the values= of param n`,
		"move m on=b1 given=(b1.up=1).":       "a move after say takes no given=",
		"move m on=b1 task=(a).":              "a move after say takes no task=",
		"move m on=b1 icon=star.":             "power",
		"move m on=nobody.":                   "on=nobody: there is no broker",
		"move m on=b1 from=nobody.":           "from=nobody: there is no broker",
		"move m on=b1.|move m on=b1.":         `duplicate move "m" at stop first`,
		"counter fact=b1.leo.":                "a counter needs clock=running",

		"move m on=b2 from=shop key=alice icon=power do=(set n=2).": "",
		"scene t|say at=x.|move m on=b1 do=(set n=2).":              setsControl,
		"sandbox at=s until=(b1.leo=9).|move m on=b1 do=(kill b1).": "a task's move takes no on=",
	})
}

func TestAScenesMoveBelongsToTheStopAboveItIfThatIsShown(t *testing.T) {
	run, err := playBlocks(sceneStart + "move own on=b1.|say at=hidden if=(n=2).|" +
		"move lost on=b1.|say at=last.|move unshown on=b1 if=(n=2).")
	require.NoError(t, err)
	require.Len(t, run.Stops, 2)
	require.Len(t, run.Stops[0].Moves, 1)
	assert.Equal(t, "own", run.Stops[0].Moves[0].ID)
	assert.Empty(t, run.Stops[1].Moves)
	assert.False(t, run.Lesson.IsMachine())
}

func TestTheRulesOfAMachinesMovesAndCounters(t *testing.T) {
	const move, together = "move m do=(kill b1).|", "setting= and chosen= go together"
	const counter = "counter fact=b1.leo."
	full := numbered("move m%d on=(b1, b2, b3) do=(kill @).|", objectMovesMax/3)
	checkLastBlock(t, machineStart, map[string]string{
		"move m on=request do=(drop @).":                         "",
		"move m do=(set n=2).":                                   "",
		"move m on=b1 do=(kill @).|move m on=b2 do=(stop @).":    "",
		"move m setting=acks chosen=(shop.acks=1) do=(kill b1).": "",
		strings.TrimSuffix(full, "|"):                            "",
		move + strings.Repeat(counter+"|", 2) + counter:          "",

		"move m on=b1.":                  "a move needs 1 to 12 commands",
		"move m on=b1 do=(explode @).":   "explode",
		"move m do=(set size=2).":        "size",
		"move m do=(kill @).":            "so it needs on=",
		"move m from=shop do=(kill b1).": "from= needs the object to drag it to",
		"move m do=(kill b1) task=(a).":  "a machine's move takes no task=",

		"move m on=nobody do=(kill b1).":           "on=nobody: there is no broker",
		"move m on=(b1, b1) do=(kill @).":          `duplicate move "m" at stop free`,
		"move m do=(kill b{b1.nothing}).":          "b1.nothing",
		"move m on=b2 do=(kill @) given=(@.no=1).": "b2.no",
		"move m setting=acks do=(kill b1).":        together,
		"move m chosen=(b1.up=1) do=(kill b1).":    together,

		"move m setting=s chosen=(b1.no=1) do=(kill b1).":       "b1.no",
		"move m on=b1 setting=s chosen=(b1.up=1) do=(kill b1).": "remove on= or setting=",
		full + "move more do=(kill b1).":                        "at most 24 at a stop",
		move + "counter fact=b1.nothing.":                       "b1.nothing",
		move + "counter fact=b1.leo tone=loud.":                 "good, warn, bad",
		move + strings.Repeat(counter+"|", 3) + counter:         "too many counters: at most 3",
	})
}

func TestAMachineNeedsMovesASubjectAndFewDares(t *testing.T) {
	const move, dare = "move m do=(kill b1).", "task t%d until=(b1.leo=9).|"
	for lines, want := range map[string]string{
		machineStart + "counter fact=b1.leo.":                       "only a machine has counters",
		strings.Replace(machineStart, " subject=all", "", 1) + move: "needs a subject",
		machineStart + numbered(dare, daresMax+1) + move:            "a machine has at most 3",
	} {
		_, err := playBlocks(lines)
		assert.ErrorContains(t, err, want)
	}
	run, err := playBlocks(machineStart + numbered(dare, daresMax) + move)
	require.NoError(t, err)
	assert.True(t, run.Lesson.IsMachine())
}

// continued gives commands after a lesson's end. A duration runs the clock.
func continued(t *testing.T, tl *trace.Timeline, commands ...string) *trace.Timeline {
	p := trace.NewPlayer(tl, tl.Len())
	for _, command := range commands {
		if span, err := api.ParseSpan(command); err == nil {
			require.NoError(t, p.RunClock(span))
		} else {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
		}
	}
	return p.Timeline()
}

func TestAMoveThatSetsAParameterIsChosenWhileItHasThatValue(t *testing.T) {
	run, err := playBlocks(machineStart +
		"move one setting=n do=(set n=1).|move two setting=n do=(set n=2).")
	require.NoError(t, err)
	for _, c := range []struct {
		own  []Setting
		want []bool
	}{{nil, []bool{true, false}}, {[]Setting{{Name: "n", Value: "2"}}, []bool{false, true}}} {
		played, err := run.Lesson.Play("", c.own)
		require.NoError(t, err)
		var chosen []bool
		for _, m := range played.Stops[0].Moves {
			tl := played.Timeline
			chosen = append(chosen, m.Chosen(tl.World(tl.Len()), tl, tl.Len()))
		}
		assert.Equal(t, c.want, chosen, "%v", c.own)
	}
}

func TestAMachinesMoveFollowsItsObjectAndTheWorld(t *testing.T) {
	run, err := playBlocks(machineStart +
		"move off on=(b1, b2) do=(kill @, send shop orders records=(at={b1.leo})) " +
		"given=(@.up=1).|" +
		"move all setting=acks chosen=(shop.acks=-1) do=(restart shop acks=all).")
	require.NoError(t, err)
	state := func(commands ...string) (moves []string) {
		tl := continued(t, run.Timeline, commands...)
		w := tl.World(tl.Len())
		for _, m := range run.Stops[0].Moves {
			filled, err := m.CommandsIn(w, m.On)
			require.NoError(t, err)
			moves = append(moves, fmt.Sprint(filled, " offered=", m.Offered(w, tl, tl.Len()),
				" chosen=", m.Chosen(w, tl, tl.Len())))
		}
		return moves
	}
	assert.Equal(t, []string{
		"[kill b1 send shop orders records=(at=2)] offered=true chosen=false",
		"[kill b2 send shop orders records=(at=2)] offered=true chosen=false",
		"[restart shop acks=all] offered=true chosen=false",
	}, state())
	assert.Equal(t, []string{
		"[kill b1 send shop orders records=(at=3)] offered=true chosen=false",
		"[kill b2 send shop orders records=(at=3)] offered=false chosen=false",
		"[restart shop acks=all] offered=true chosen=true",
	}, state("produce shop orders", "kill b2", "restart shop acks=all"))
}

func TestACounterHasItsToneWhileItCountsSomething(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(),
		"cluster; topic orders; producer shop; produce shop orders count=2; wait 150s")
	for fact, want := range map[string]Reading{
		"b1.leo":         {Text: "2", Count: 2, Tone: "bad"},
		"total.lost":     {Text: "0"},
		"b1.tombstone":   {Text: "—"},
		"b1/removed.leo": {Text: "—"},
		"clock":          {Text: "2\u00a0min", Count: int64(2 * api.Minute), Tone: "bad"},
	} {
		counter := Counter{Fact: fact, tone: subject.Tone("bad")}
		assert.Equal(t, want, counter.In(w, "en"), fact)
	}
}

func TestADareCountsEventsFromTheLatestMove(t *testing.T) {
	run, err := playBlocks(machineStart + "move m do=(kill b1).|" +
		"task both until=(event down, shop.acks=-1).")
	require.NoError(t, err)
	done := func(commands ...string) []int {
		return Progress{}.Advance(&run.Stops[0], continued(t, run.Timeline, commands...)).DoneAt
	}
	assert.Empty(t, done("kill b3", "1s", "restart shop acks=all", "1s"))
	assert.Len(t, done("restart shop acks=all", "1s", "kill b3", "1s"), 1)
}

func TestProgressGoesOnFromTheLastCommandWhenTheClockIsFolded(t *testing.T) {
	run, err := playBlocks(machineStart + "move m do=(kill b1).|" +
		"task one until=(b3.up=0).|task two until=(b2.up=0).")
	require.NoError(t, err)
	stop, tl := &run.Stops[0], continued(t, run.Timeline, "1s", "kill b3", "1s", "1s", "1s")
	progress := Progress{}.Advance(stop, tl)
	folded := continued(t, tl.FoldClock(tl.Len(), 0), "kill b2")
	require.Len(t, progress.Advance(stop, folded).DoneAt, 2)
	assert.Equal(t, Progress{}.Advance(stop, folded).DoneAt, progress.Advance(stop, folded).DoneAt)
	assert.Empty(t, progress.Advance(stop, continued(t, run.Timeline, "1s", "kill b1")).DoneAt,
		"another history starts afresh")

	cost := func(commands int) float64 {
		for range commands {
			tl = continued(t, tl, "start b3", "1s", "kill b3", "1s", "1s")
		}
		before, next := Progress{}.Advance(stop, tl), tl.FoldClock(tl.Len(), 0)
		return testing.AllocsPerRun(1, func() { before.Advance(stop, next) })
	}
	early := cost(2)
	assert.Less(t, cost(30), 3*early)
}

// factsOf returns a function that tells some facts of a world.
func factsOf(t *testing.T, names string) func(*world.World) string {
	return func(w *world.World) string {
		var values []string
		for name := range strings.FieldsSeq(names) {
			v, err := Fact(w, name)
			require.NoError(t, err, name)
			values = append(values, v)
		}
		return strings.Join(values, " ")
	}
}

func TestTheFactsThatMovesDependOn(t *testing.T) {
	const start = "cluster brokers=2; topic orders assignment=(b1:b2); producer shop; " +
		"consumer billing orders group=g; wait 5s"
	const names = "b1.leads b2.leads b2.slowed b1.compacted shop.up billing.up"
	scenario.Check(t, start, factsOf(t, names),
		[]scenario.Row{
			{"at the start", "", "1 0 0s 0 1 1"},
			{"another leader", "stop b1; wait 5s", "0 1 0s 0 1 1"},
			{"a slow follower", "slow b2 by=6s", "1 0 6s 0 1 1"},
			{"a compacted topic", "alter orders cleanup.policy=compact; wait 1s", "1 0 0s 1 1 1"},
			{"clients that have ended", "crash shop; close billing", "1 0 0s 0 0 0"},
			{"and started again", "crash shop; close billing; restart shop; restart billing",
				"1 0 0s 0 1 1"},
		})
	scenario.Check(t, scenario.TwoSites, factsOf(t, "sites.linked"), []scenario.Row{
		{"two sites are linked", "", "1"},
		{"until the link is cut", "network cut 1 2", "0"},
		{"and when it has healed", "network cut 1 2; network heal 1 2", "1"},
	})
	scenario.Check(t, "cluster", factsOf(t, "sites.linked"),
		[]scenario.Row{{"one site has no link", "", "0"}})
}

func TestSingleCountsTheRecordsThatOnlyOneDiskHas(t *testing.T) {
	const start = "cluster brokers=2; topic orders assignment=(b1:b2); producer shop acks=1; " +
		"produce shop orders count=2; wait 1s"
	const uncopied = "slow b2 by=1m; wait 1s; produce shop orders count=3"
	const diverged = uncopied + "; kill b1; wait 15s; produce shop orders"
	scenario.Check(t, start, factsOf(t, "orders-0.single"), []scenario.Row{
		{"all are copied", "", "0"},
		{"the follower lags", uncopied, "3"},
		{"a stopped broker keeps its disk", uncopied + "; kill b1; kill b2; wait 15s", "3"},
		{"one offset has two records", diverged, "4"},
		{"the old leader has truncated", diverged + "; start b1; wait 15s", "0"},
	})
}

func TestSlowFollowersCountWhileTheyCanBeElected(t *testing.T) {
	const start = "cluster brokers=3; topic orders assignment=(b1:b2:b3); producer shop acks=1"
	const slowed = "slow b2 by=5m; wait 1s; produce shop orders"
	scenario.Check(t, start, factsOf(t, "orders-0.slow"), []scenario.Row{
		{"none is slow", "", "0"},
		{"one is", slowed, "1"},
		{"it has left the ISR", slowed + "; wait 1m", "0"},
		{"it is off", slowed + "; kill b2", "0"},
		{"it has become the leader", slowed + "; kill b1; wait 15s", "0"},
	})
}
