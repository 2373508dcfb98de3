package app

import (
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
		{"mcco-mtro", "deleted", []string{"tombstone"}, []string{"received MTRO 4"}},
		{"mcco-mtro", "one-gone", []string{"reported MCCO 4", "previous report: 6"}, nil},
		{"mcco-mtro", "reports", []string{"reported MCCO 6", "MTRO = min(7, 4, 6) = 4"},
			[]string{"received MTRO 4"}},
		{"mcco-mtro", "limit", []string{"received MTRO 4"}, nil},
		{"mxfo-mxro", "ended", []string{"Weakened rule", "MXRO = min(4, 4) = 4"}, nil},
		{"mxfo-mxro", "real-rule", []string{"MXRO = min(0, 0) = 0"}, []string{"Weakened rule"}},
		{"transactions", "fenced", []string{"INVALID_PRODUCER_EPOCH"}, nil},
		{"transactions", "ended", []string{"LSO 5"}, nil},
		{"new-replica", "never-falls", []string{"min = 0, MTRO stays 5", "MTRO 5"}, nil},
		{"high-watermark", "copied", []string{"fetch from offset 5"}, nil},
		{"power-loss", "acked", []string{"acknowledged"}, nil},
		{"unclean-election", "nobody", []string{"unavailable to consumers"}, []string{"—"}},
		{"in-sync-is-safe", "behind", []string{"frozen, in ISR"}, nil},
		{"transactions", "open", []string{"bank"}, nil},
		{"stuck-lso", "cured", []string{"250"}, nil},
		{"cure-lets-a-zombie-in", "fenced", []string{"old-shop",
			"INVALID_PRODUCER_EPOCH", "PID 1: epoch 0", "PID 1: epoch 1"}, nil},
		{"cure-lets-a-zombie-in", "zombie", []string{"wrote offset 7"}, nil},
		{"new-leader", "guess", []string{"min(?, 5, ?) = ?"}, []string{"not counted"}},
		{"mxfo-mxro", "real-rule", []string{"MXFO 0"}, nil},
		{"failover", "moved", []string{"4 only in A"}, nil},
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

// A small stage drops these, to keep the outcome and legible text.
func TestALargeStageHasTheDetails(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, stop string
		shown        []string
	}{
		{"deleted-comes-back", "first-pass", []string{"removed by compaction"}},
		{"stuck-lso", "cured", []string{"never replicated"}},
		{"mxfo-mxro", "real-rule", []string{"transactional flag"}},
		{"price-of-safety", "way-out", []string{"ann", "ben", "cat"}},
	} {
		do(t, s, "lesson "+c.lesson, "picture full", "seek stop="+c.stop)
		assert.Subset(t, stageTexts(s, stageSizes[0]), c.shown, "%s %s", c.lesson, c.stop)
	}
}

func TestTableCountsEveryKey(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson mcco-mtro", "picture full", "seek stop=setting",
		"produce shop accounts count=100 key=k%d value=v", "end")
	assert.Contains(t, stageTexts(s, stageSizes[0]), "98 more keys", "5 of 103 keys have a row")
}

func TestKeysKeepTheirColours(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson mcco-mtro", "seek stop=deleted")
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
	do(t, s, "lesson mcco-mtro", "picture full", "seek stop=all-gone", "experiment on")
	texts := stageTexts(s, draw.P(320, 424))
	assert.Contains(t, texts, "75")
	assert.NotContains(t, texts, "×1")
}

func TestFollowerAwaitsTheLeadersMTRO(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson mcco-mtro", "seek stop=reports")
	assert.Subset(t, stageTexts(s, stageSizes[0]), []string{"awaits MTRO", "awaits broker 2"})
}

func TestPanelFollowsTheClusterOnStage(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	buttons := func() (lines string) {
		for _, c := range s.Status().Verbs {
			if !c.Off {
				lines += c.Line + "\n"
			}
		}
		return lines
	}
	do(t, s, "lesson mxfo-mxro")
	for _, c := range [][3]string{{"joined", "Broker 1", "alice 250 (undecided), missed COMMIT"},
		{"free", "Broker 1 (B)", "Broker 3: alice 250, COMMIT"}} {
		do(t, s, "seek stop="+c[0])
		st := s.Status()
		require.Len(t, st.Tables, 3)
		require.Len(t, st.Lanes, 3)
		assert.Equal(t, c[1]+" · accounts-0", st.Tables[0].Title)
		assert.Equal(t, c[1], st.Lanes[0].Name)
		assert.NotEmpty(t, st.Lanes[0].Spans, "it is the leader")
		assert.Contains(t, st.Description, c[2])
	}
	assert.Contains(t, buttons(), "do send app2 accounts")
	do(t, s, "select 2b2")
	assert.Contains(t, buttons(), "do elect accounts preferred to=2b2")

	do(t, s, "lesson first-mirror", "seek stop=free")
	tables := s.Status().Tables
	assert.NotContains(t, tables[0].Title, "(B)")
	assert.Contains(t, tables[len(tables)-1].Title, "(B)")
	assert.Contains(t, buttons(), "do send shop-b orders")
}
