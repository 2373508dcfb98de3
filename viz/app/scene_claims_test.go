package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// bareScene opens a scene as a figure. The link may go on with a variant.
func bareScene(t *testing.T, link string) *Session {
	s := open(t, Options{Chrome: Canvas, Lang: "en"})
	require.NoError(t, s.OpenLink("#ui=bare&v=10&"+link))
	return s
}

func figureText(s *Session, width float32) string {
	return stageText(s, draw.P(width, s.FigureHeight(width)))
}

func TestAStillShowsTheCauseOfItsOutcome(t *testing.T) {
	for _, c := range []struct {
		link, stop string
		labels     []string
	}{
		{"lesson=basics-partitions&scene=sharing", "same-log", []string{"hash(bob)", "mod 2 = 0"}},
		{"lesson=basics-replicas&scene=takeover", "moved", []string{"elected broker 2"}},
		{"lesson=compaction&scene=last-value", "updated", []string{"no pass yet"}},
		{"lesson=compaction&scene=last-value", "rebuilt", []string{"alice → 4", "bob → 3"}},
		{"lesson=compaction&scene=experiment&variant=article", "count-506",
			[]string{"34 → 258 → 506", "−24", "biz-key-1", "biz-key-6"}},
		{"lesson=beyond-idempotence&scene=no-commit", "reread", []string{"committed offset 0"}},
		{"lesson=configs&scene=no-restart", "dynamic", []string{"cleanup.policy", "compact"}},
		{"lesson=reorder&scene=overtaking&variant=article-idempotent", "final-order",
			[]string{"NOT_ENOUGH_REPLICAS", "OUT_OF_ORDER_SEQUENCE_NUMBER"}},
	} {
		s := bareScene(t, c.link)
		do(t, s, "seek stop="+c.stop)
		for _, width := range []float32{360, 720} {
			for _, label := range c.labels {
				assert.Contains(t, figureText(s, width), label, "%s at %v", c.link, width)
			}
		}
	}
}

func TestALostResponseDiesWithinHalfASecond(t *testing.T) {
	s := bareScene(t, "lesson=lost-response&scene=duplicate")
	do(t, s, "seek stop=sent", "move lose")
	for range 10 {
		s.Tick(50 * time.Millisecond)
	}
	assert.Contains(t, figureText(s, 720), "response lost")
}
