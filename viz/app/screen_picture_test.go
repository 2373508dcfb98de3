package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// stageTexts lists what the stage says at a size.
// sliderRoom is the height that a page adds to its stage at a stop with a slider.
const sliderRoom = 68

func stageFrame(s *Session, size draw.Pt) *draw.Frame {
	if p, _ := s.run().SliderAhead(s.playhead.Beat); p != nil {
		size.Y += sliderRoom
	}
	return s.Frame(size.X, size.Y)
}

func stageTexts(s *Session, size draw.Pt) (texts []string) {
	for _, op := range stageFrame(s, size).Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op.Text)
		}
	}
	return texts
}

func TestPicturesTellTheStory(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, stop  string
		shown, hidden []string
	}{
		{"mcco-mtro", "unasked", []string{"tombstone"}, []string{"received MTRO 2"}},
		{"mcco-mtro", "collected", []string{"reported MCCO 4", "MTRO = min(4, 4, 2) = 2"},
			[]string{"received MTRO 2"}},
		{"mcco-mtro", "announced", []string{"received MTRO 2"}, nil},
		{"mxfo-mxro", "missed", []string{"MXRO = min(1, 1, 1) = 1"}, []string{"Weakened rule"}},
		{"mxfo-mxro", "data-removed", []string{"reported MXFO 1", "previous report: 1"}, nil},
		{"transactions", "fenced", []string{"INVALID_PRODUCER_EPOCH"}, nil},
		{"transactions", "ended", []string{"LSO 5"}, nil},
		{"new-replica", "steady", []string{"min = 0, MTRO stays 3", "MTRO 3"}, nil},
		{"power-loss", "acked", []string{"acknowledged"}, nil},
		{"in-sync-is-safe", "behind", []string{"stalled, in ISR"}, nil},
		{"transactions", "open", []string{"bank"}, nil},
		{"stuck-lso", "cured", []string{"250"}, nil},
		{"cure-lets-a-zombie-in", "fenced", []string{"old-shop",
			"INVALID_PRODUCER_EPOCH", "PID 1: epoch 0", "PID 1: epoch 1"}, nil},
		{"cure-lets-a-zombie-in", "zombie", []string{"wrote offset 7"}, nil},
		{"new-leader", "guess", []string{"min(?, 5, ?) = ?"}, []string{"not counted"}},
		{"failover", "reopened", []string{"2 only in A"}, nil},
	} {
		do(t, s, "lesson "+c.lesson, "picture full", "seek stop="+c.stop)
		for _, size := range stageSizes {
			texts := stageTexts(s, size)
			assert.Subset(t, texts, c.shown, "%s %s %v", c.lesson, c.stop, size)
			for _, text := range c.hidden {
				assert.NotContains(t, texts, text, "%s %s %v", c.lesson, c.stop, size)
			}
		}
	}
}

func TestOnlyAWeakenedRuleIsAnnounced(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Start: "take-a-rule-away"})
	for ignores, isWeakened := range map[string]bool{"nothing": false, "unknown-blocks": true} {
		do(t, s, "set ignores="+ignores, "picture full", "seek stop=decided")
		for _, size := range stageSizes {
			assert.Equal(t, isWeakened, strings.Contains(stageText(s, size), "|Weakened rule|"),
				"%s %v", ignores, size)
		}
	}
}

func TestAFetchInFlightNamesItsOffset(t *testing.T) {
	s := atTheEnd(t, "replicas", `cluster brokers=2 latency=1ms
topic orders replicas=2
producer shop linger.ms=0
produce shop orders records=(alice=placed)
wait 1s
send shop orders records=(bob=placed)
wait 4ms`, "subject=(offset:1) show=(fetches)")
	for _, size := range stageSizes {
		assert.Contains(t, stageTexts(s, size), "fetch from offset 2", size)
	}
}

func TestAPartitionWithoutALeaderIsUnavailableAndNotEmpty(t *testing.T) {
	s := atTheEnd(t, "replicas", `cluster brokers=2
topic orders replicas=2 min.insync.replicas=1
producer shop
produce shop orders records=(alice=placed)
wait 1s
stop b2
produce shop orders records=(alice=paid)
kill b1
start b2
wait 15s`, "subject=(all) show=(table)")
	for _, size := range stageSizes {
		assert.Contains(t, stageTexts(s, size), "unavailable to consumers", size)
		assert.NotContains(t, stageTexts(s, size), "—", size)
	}
}

// A small stage drops these, to keep the outcome and legible text.
func TestALargeStageHasTheDetails(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, stop string
		shown        []string
	}{
		{"deleted-comes-back", "first-pass", []string{"removed by compaction"}},
		{"stuck-lso", "cured", []string{"never replicated"}},
		{"mxfo-mxro", "missed", []string{"transactional flag", "MXFO 1"}},
		{"mcco-mtro", "applied", []string{"a new consumer", "leader epoch 0"}},
	} {
		do(t, s, "lesson "+c.lesson, "picture full", "seek stop="+c.stop)
		assert.Subset(t, stageTexts(s, stageSizes[0]), c.shown, "%s %s", c.lesson, c.stop)
	}
}

func TestTableCountsEveryKey(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson mcco-mtro", "picture full", "seek stop=unasked",
		"produce shop accounts count=100 key=k%d value=v", "end")
	assert.Contains(t, stageTexts(s, stageSizes[0]), "98 more keys", "5 of 103 keys have a row")
}

func TestKeysKeepTheirColours(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson mcco-mtro", "seek stop=unasked")
	for _, line := range []string{"produce shop accounts records=(x=1)",
		"send shop accounts records=(y=1)"} {
		before := s.still().Overview.Keys
		do(t, s, line)
		assert.Subset(t, s.still().Overview.Keys, before, line)
		assert.Len(t, s.still().Overview.Keys, len(before)+1, line)
	}
}

// During catch-up, a record that is already in place holds still while a new one crosses the rows.
func TestCatchUpMovesOnlyNewRecords(t *testing.T) {
	s := open(t, Options{Chrome: Canvas})
	require.NoError(t, s.OpenLesson(figure("replicas", "cluster brokers=3\ntopic t replicas=3\n"+
		"producer p\nstop b3\nproduce p t key=carol value=1\nwait 1s\n\n"+
		"say at=behind why=none\nen: Broker 3 is behind.\n\nstart b3\nwait 5s", "")))
	stop := s.run().FindStop("end")
	places, heights := map[draw.Box]bool{}, []float32{}
	for beat := s.run().StopBeat(stop-1) + 0.1; beat < s.run().StopBeat(stop); beat += 0.05 {
		s.rest(beat)
		f := s.Frame(1440, 560)
		for _, hit := range f.Hits {
			if hit.Line == "select t-0/b2/0" {
				places[hit.Box] = true
			}
		}
		for _, op := range f.Ops {
			if op.Text == "carol" && op.Flags&draw.Fading != 0 {
				heights = append(heights, op.Y)
			}
		}
	}
	require.Len(t, places, 1)
	require.NotEmpty(t, heights)
	for middleRow := range places {
		assert.Less(t, heights[0], middleRow.Y)
		assert.Greater(t, heights[len(heights)-1], middleRow.Bottom())
	}
}

func TestSingleRecordIsNotAPile(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson mcco-mtro", "picture full", "seek stop=applied", "experiment on")
	texts := stageTexts(s, draw.P(320, 424))
	assert.Contains(t, texts, "75")
	assert.NotContains(t, texts, "×1")
}

func TestFollowerAwaitsTheLeadersMTRO(t *testing.T) {
	s := atTheEnd(t, "replicas", `cluster brokers=3 compaction=coordinated \
  log.cleaner.backoff.ms=864000000
topic accounts replicas=3 cleanup.policy=compact segment.ms=9500 min.cleanable.dirty.ratio=0.01
producer shop linger.ms=0
produce shop accounts records=(alice=100, bob=250, carol=75, alice, bob) every=10s
clean b2
wait 10s
produce shop accounts records=(dave=10)
clean b1
clean b3
wait 59m11s`, // the reports come after an hour, and the announcement a little later
		"subject=(key:alice, key:bob) show=(mtro, reports, tombstones) hide=(clients)")
	assert.Subset(t, stageTexts(s, stageSizes[0]), []string{"awaits MTRO", "awaits broker 2"})
}

func TestPanelFollowsTheClusterOnStage(t *testing.T) {
	s := atTheEnd(t, "replicas", `cluster brokers=3
cluster brokers=3
topic accounts replicas=3
topic accounts replicas=3 on=2
producer shop
producer shop-b on=2
produce shop accounts records=(alice=100)

say at=first subject=(all)
en: The first cluster.

produce shop-b accounts records=(bob=250)
wait 1s`, "focus=2b1")
	buttons := func() (lines string) {
		for _, c := range s.Status().Verbs {
			if !c.Off {
				lines += c.Line + "\n"
			}
		}
		return lines
	}
	for _, c := range [][3]string{{"first", "Broker 1", "Broker 3: alice 100"},
		{"end", "Broker 1 (B)", "Broker 3: bob 250"}} {
		do(t, s, "seek stop="+c[0])
		st := s.Status()
		require.Len(t, st.Tables, 3)
		require.Len(t, st.Lanes, 3)
		assert.Equal(t, c[1]+" · accounts-0", st.Tables[0].Title)
		assert.Equal(t, c[1], st.Lanes[0].Name)
		assert.NotEmpty(t, st.Lanes[0].Spans, "it is the leader")
		assert.Contains(t, st.Description, c[2])
	}
	do(t, s, "select shop-b")
	assert.Contains(t, buttons(), "shop-b accounts")
	do(t, s, "select 2b2")
	assert.Contains(t, buttons(), "do elect accounts preferred to=2b2")

	s = mirrorLessonAt(t, "first-mirror", "free")
	tables := s.Status().Tables
	assert.NotContains(t, tables[0].Title, "(B)")
	assert.Contains(t, tables[len(tables)-1].Title, "(B)")
	assert.Contains(t, buttons(), "do send shop-b orders")
}
