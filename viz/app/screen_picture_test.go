package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// stageTexts lists what the stage says at a size.
func stageTexts(s *Session, size draw.Pt) (texts []string) {
	for _, op := range s.Frame(size.X, size.Y).Ops {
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
		{"mcco-mtro", "deleted", []string{"tombstone"},
			[]string{"no report yet", "leader epoch 0"}},
		{"mcco-mtro", "reports", []string{"reported MCCO 6", "min(7, 4, 6) = 4"},
			[]string{"received MTRO 4"}},
		{"mcco-mtro", "limit", []string{"received MTRO 4"}, nil},
		{"mxfo-mxro", "ended", []string{"Weakened rule", "received MXRO 4"}, nil},
		{"mxfo-mxro", "real-rule", []string{"received MXRO 0"}, []string{"Weakened rule"}},
		{"drill", "again", []string{"missing at failover", "report reread 349",
			"billing reread 50", "399"}, []string{"lost for good"}},
		{"drill", "cut", []string{"missing at failover", "lost for good"}, nil},
		{"transactions", "fenced", []string{"INVALID_PRODUCER_EPOCH", "rejected"}, nil},
		{"transactions", "ended", []string{"LSO · HW · LEO 5"}, nil},
		{"new-replica", "never-falls", []string{"min(5, 5, 0) = 0", "MTRO 5"}, nil},
		{"failover", "own", []string{"lost: 3"}, nil},
	} {
		do(t, s, "lesson "+c.lesson, "seek stop="+c.stop)
		for _, size := range stageSizes {
			texts := stageTexts(s, size)
			assert.Subset(t, texts, c.shown, "%s %s %v", c.lesson, c.stop, size)
			for _, text := range c.hidden {
				assert.NotContains(t, texts, text, "%s %s %v", c.lesson, c.stop, size)
			}
		}
	}
}

func TestTableCountsEveryKey(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson mcco-mtro", "seek stop=setting",
		"produce app accounts count=100 key=k%d value=v", "end")
	assert.Contains(t, stageTexts(s, stageSizes[0]), "98 more keys", "5 of 103 keys have a row")
}

func TestKeysKeepTheirColours(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson mcco-mtro", "seek stop=deleted")
	for _, line := range []string{"produce app accounts records=(x=1)",
		"send app accounts records=(y=1)"} {
		before := s.still().Overview.Keys
		do(t, s, line)
		assert.Subset(t, s.still().Overview.Keys, before, line)
		assert.Len(t, s.still().Overview.Keys, len(before)+1, line)
	}
}

// During catch-up, a record that is already in place holds still while a new one crosses the rows.
func TestCatchUpMovesOnlyNewRecords(t *testing.T) {
	s := open(t, Options{Chrome: Canvas})
	do(t, s, "lesson mxfo-mxro")
	stop := s.run.findStop("joined")
	places, heights := map[draw.Box]bool{}, []float32{}
	for beat := s.run.stopBeat(stop-1) + 0.1; beat < s.run.stopBeat(stop); beat += 0.05 {
		s.rest(beat)
		f := s.Frame(1440, 560)
		for _, hit := range f.Hits {
			if hit.Line == "select accounts-0/b2/3" {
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
