package app

import (
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
)

const sandboxLesson = "sandbox"

// operate opens the sandbox and performs moves on it.
func operate(t testing.TB, moves string) *Session {
	s := open(t, Options{Chrome: Canvas, Start: sandboxLesson})
	perform(t, s, moves)
	return s
}

// perform runs moves separated by semicolons: commands, and durations to watch for.
func perform(t testing.TB, s *Session, moves string) {
	for move := range strings.SplitSeq(moves, "; ") {
		left, err := time.ParseDuration(move)
		if err != nil {
			require.NoError(t, s.Do(move), move)
		}
		for ; left > 0; left -= 100 * time.Millisecond {
			s.Tick(left)
		}
	}
}

func requireLinkReopens(t *testing.T, s *Session) *Session {
	start := sandboxLesson
	if s.run().IsMachine() {
		start = s.run().Lesson.ID
	}
	other := open(t, Options{Chrome: Canvas, Start: start})
	require.NoError(t, other.OpenLink(s.Link()))
	require.Equal(t, s.playhead.World().Hash(), other.playhead.World().Hash())
	require.Equal(t, s.Link(), other.Link())
	return other
}

func TestSandboxActsAtTheMomentOnDisplay(t *testing.T) {
	s := operate(t, "5050ms")
	before := s.playhead.World()
	requireLinkReopens(t, s)
	perform(t, s, "kill b1")
	assert.Equal(t, before.Now, s.playhead.World().Now)
	assert.False(t, cluster.Up(s.playhead.World(), 1), "the very next frame shows it")

	perform(t, s, "11s")
	assert.Contains(t, s.caption(), "Broker 2 became the leader")
	for _, session := range []*Session{requireLinkReopens(t, s), s} {
		perform(t, session, "undo")
		assert.Equal(t, before.Hash(), session.playhead.World().Hash())
	}
}

func TestSandboxHistoryStaysShort(t *testing.T) {
	s := operate(t, "1s; stop b2; wait 10s; start b2")
	steps := s.run().Timeline.Len()
	perform(t, s, "3m")
	assert.LessOrEqual(t, s.run().Timeline.Len(), steps+1+player.TicksMax)
	assert.Less(t, len(s.Link()), 500)
	requireLinkReopens(t, s)

	perform(t, s, "seek "+itoa(s.playhead.Told()-50))
	rewound := s.playhead.World().Now
	perform(t, s, "kill b3")
	assert.Equal(t, rewound, s.playhead.World().Now)
	requireLinkReopens(t, s)
}

func TestPlayRunsTheClockAfterAnActionInALesson(t *testing.T) {
	for id, stop := range map[string]string{"retention": "placed", "lost-response": "setting",
		"high-watermark": "in-step", "failover": "lagging"} {
		s := operate(t, "lesson "+id+"; seek stop="+stop+"; kill b1; end")
		start := s.playhead.World().Now
		perform(t, s, "toggle")
		for range 20 {
			perform(t, s, "1s")
			s.Frame(760, 300)
		}
		assert.Greater(t, s.playhead.World().Now, start.Add(api.Second), id)
		requireLinkReopens(t, s)
		perform(t, s, "start b1; end")
		requireLinkReopens(t, s)
		perform(t, s, "undo; undo")
		assert.False(t, s.run().Forked, id)
	}
}

func TestSandboxNamesItsLimits(t *testing.T) {
	for kind, limit := range map[string]struct {
		room int
		text string
	}{"broker": {4, "7 brokers"}, "topic": {9, "12 partitions"}, "partition": {9, "12 partitions"},
		"producer": {5, "6 producers"}, "consumer": {6, "8 consumers"}, "mirror": {1, "one mirror"},
	} {
		s := operate(t, strings.Repeat("add "+kind+"; 1s; ", limit.room))
		before := s.Link()
		assert.Error(t, s.Do("add "+kind))
		assert.Contains(t, s.caption(), limit.text)
		assert.Equal(t, before, s.Link())
	}
}

func TestZoomKeepsTheMoment(t *testing.T) {
	s := operate(t, "12s")
	moment := s.playhead.World().Hash()
	for _, level := range [][2]string{
		{"view replicas orders-2/b1/1", "select orders-2/b3/"},
		{"view segments", "select orders-2/b1/0.log"},
		{"view bytes", "00 00 00 00 00 00 00 01"},
		{"view cluster", "Group billing"},
	} {
		perform(t, s, level[0]+"; 1s")
		assert.Equal(t, moment, s.playhead.World().Hash())
		assert.Contains(t, requireLinkReopens(t, s).Frame(1440, 600).String(), level[1])
	}
	assert.Error(t, s.Do("view bytes shop"))
}

var solutions = map[string]string{
	"loss":        "cut b1 b2; cut b1 b3; 3s; kill b1; 14s",
	"duplicate":   "drop-response shop; 10s",
	"reorder":     "stop b3; 6s; start b3; 15s",
	"deleted-key": missDelete + "; 20s; jump 1h; 20s; start b3; 15s",
	"lso":         "txn bank begin; send bank orders; 4s; crash bank; 25s",
	"failover": "traffic shop orders stop; 5s; mirror a-to-b stop topics=(orders); 15s; " +
		"restart shop on=2; send shop orders; 5s",
}

// partings are what the replay of each solution says where it rests.
var partings = map[string]string{
	"loss": "`bob=#29`, `carol=#30`, `alice=#31`, from offset 28",
	"duplicate": "at offsets 16 and 17. In the other, the leader has " +
		"`bob=#17` at offset 16.",
	"reorder":     "In the end: *no duplicates, order kept.*",
	"deleted-key": "the tombstone was kept, and broker 3 has it at offset 10.",
	"lso":         "the transaction of `bank` was aborted",
}

// checkParting demands that the replay rests where only the own run has the damage, and that the
// runs part at its first step.
func checkParting(t *testing.T, s *Session, caption string) {
	step := s.comparison.Replay().Parting
	require.True(t, s.Idle())
	require.Equal(t, s.comparison.Replay().Rest, s.playhead.Told())
	damaged := func(r *player.Run, n int) bool {
		outcome := r.World(n).Outcome()
		return s.comparison.Replay().Measure.Of(&outcome) > 0
	}
	assert.True(t, damaged(s.run(), step))
	assert.True(t, damaged(s.run(), s.playhead.Told()))
	assert.False(t, damaged(s.comparison.Beside(), s.comparison.Beside().Complete(besideBeat(s))))
	before, other := s.run().World(step-1).Outcome(),
		s.comparison.Beside().World(s.comparison.Replay().Aligned(step-1)).Outcome()
	assert.Equal(t, s.comparison.Replay().Measure.Of(&other) > 0,
		s.comparison.Replay().Measure.Of(&before) > 0, "a step earlier, the runs are alike")
	assert.LessOrEqual(t, s.run().Timeline.ClockSpan(step), player.TickLength)
	assert.Contains(t, strings.ReplaceAll(s.caption(), "\u00a0", " "), caption)
}

func TestChallengesAndTheirFixes(t *testing.T) {
	for name, moves := range solutions {
		t.Run(name, func(t *testing.T) {
			s := operate(t, "variant challenge-"+name+"; 20s")
			require.False(t, s.goals()[0].Done)
			perform(t, s, moves)
			require.True(t, s.solved(), "%v", s.goals())
			require.True(t, requireLinkReopens(t, s).solved())
			requireClosingSentence(t, s)
			if name == "failover" {
				require.ErrorContains(t, s.Do("fix"), "Nothing has gone wrong")
				return
			}
			link := s.Link()
			perform(t, s, "fix; 1s")
			assert.True(t, s.solved(), "the replay leaves the goals ticked")
			perform(t, s, "12s")
			checkParting(t, s, partings[name])
			perform(t, s, "toggle; 2m")
			requireFixHelps(t, s)
			assert.Empty(t, s.comparison.Replay().Skipped)
			assert.True(t, s.comparison.Replay().Change.Remedy.Damaged(s.playhead.World(),
				s.run().Timeline, 0, s.playhead.Told()))
			require.NoError(t, s.OpenLink(s.Link()))
			perform(t, s, "fix")
			assert.Equal(t, link, s.Link())
		})
	}
}

func TestPresetsDoWhatTheirCaptionsSay(t *testing.T) {
	s := operate(t, "variant storage; wait 90s")
	assert.Positive(t, cluster.Log(s.playhead.World(), 1, 0, 0).LogStart, "retention")
	assert.Positive(t, cluster.Log(s.playhead.World(), 1, 1, 0).CleanerCheckpoint, "compaction")

	perform(t, s, "variant compaction-bug; start b3; 15s; jump 1d; 5s; jump 1d; 5s")
	assert.Nil(t, s.remedy())
	perform(t, s, "variant compaction-bug; "+strings.Repeat("jump 1h; 6s; ", 3)+"start b3; 15s")
	assert.NotNil(t, s.remedy(), "alice is back")
	perform(t, s, "variant compaction-bug; 20s; jump 1h; 20s; start b3; 15s")
	assert.NotNil(t, s.remedy(), "alice is back")
}

func TestHastyFailoverDoesNotSolveTheChallenge(t *testing.T) {
	s := operate(t, "variant challenge-failover; mirror a-to-b stop topics=(orders); 15s; "+
		"restart shop on=2; 10s")
	outcome := s.playhead.World().Outcome()
	assert.Positive(t, outcome.Stranded)
	assert.Zero(t, outcome.Lost)
	assert.False(t, s.goals()[0].Done)
	assert.Regexp(t, "can no longer be completed.*stranded in A", s.goals()[0].Feedback)
}

func BenchmarkSandboxFrame(b *testing.B) {
	for _, moves := range []string{"1m", "30m", "30m; view replicas; play",
		"30m; view segments; play"} {
		b.Run(moves, func(b *testing.B) {
			s := operate(b, "stop b3; start b3; "+moves)
			for b.Loop() {
				s.Tick(time.Second / 60)
				s.Frame(1440, 620)
			}
			var memory runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.HeapAlloc)/1e6, "heap-MB")
			runtime.KeepAlive(s)
		})
	}
}

func spaced(text string) string { return strings.ReplaceAll(text, "\u00a0", " ") }
