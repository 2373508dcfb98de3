package app

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// bareScene opens a scene as a figure. The link may go on with a variant.
func bareScene(t *testing.T, link string) *Session {
	s := open(t, Options{Chrome: Canvas, Lang: "en"})
	require.NoError(t, s.OpenLink("#ui=bare&v=15&"+link))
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
		{"lesson=basics-partitions&scene=shared-work", "same-log",
			[]string{"hash(bob)", "mod 2 = 0"}},
		{"lesson=basics-replicas&scene=takeover", "moved", []string{"elected broker 2"}},
		{"lesson=compaction&scene=last-value", "updated", []string{"no pass yet"}},
		{"lesson=compaction&scene=last-value", "rebuilt", []string{"alice → 4", "bob → 3"}},
		{"lesson=compaction&scene=experiment&variant=article", "count-506",
			[]string{"258 + 250 new − 2 tombstones = 506", "−24", "biz-key-1", "biz-key-6"}},
		{"lesson=beyond-idempotence&scene=no-commit", "reread", []string{"committed offset 0"}},
		{"lesson=offsets-mm2&scene=rounding&set.sync=false", "repeats", []string{"with earliest"}},
		{"lesson=configs&scene=no-restart", "dynamic", []string{"cleanup.policy", "compact"}},
		{"lesson=reorder&scene=late-retry&variant=article-idempotent", "final-order",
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

func TestAFigureSaysWhatItRestsOn(t *testing.T) {
	for _, c := range []struct{ link, words, unless string }{
		{"failover&scene=blackout", "prototype refuses", "hide=notes"},
		{"first-mirror&scene=in-the-broker", "proposal KIP-1279", "hide=notes"},
		{"pause-resume&scene=maintenance", "long pause misses", "hide=notes"},
		{"mcco-mtro&scene=held-tombstone", "Redpanda", "hide=notes"},
		{"new-leader&set.rule=unknown-blocks", "missing reports are ignored", "hide=notes"},
		{"stuck-lso&scene=frozen&variant=coordinated", "Redpanda", "variant=kafka"},
		{"lost-response&scene=duplicate", "Idempotence is off", "variant=idempotent"},
		{"offsets-mm2&scene=rounding", "offset.lag.max", "hide=notes"},
	} {
		s := bareScene(t, "lesson="+c.link)
		assert.Contains(t, figureText(s, wideFigure), c.words, c.link)
		require.NoError(t, s.OpenLink("#ui=bare&v=15&lesson="+c.link+"&"+c.unless))
		assert.NotContains(t, figureText(s, wideFigure), c.words, c.unless)
	}
}

// eachText visits the labels of a figure throughout its range.
func eachText(s *Session, visit func(op draw.Op, group draw.Group)) {
	const frames = 200
	rests := s.figure.Span(s.run()).Rests(s.run())
	for i := range frames {
		s.playhead.Beat = draw.Lerp(rests[0], rests[len(rests)-1], float32(i)/frames)
		s.changed()
		frame := figureFrame(s, wideFigure)
		for _, op := range frame.Ops {
			if op.Kind == draw.KindText {
				visit(op, frame.Groups[op.Group])
			}
		}
	}
}

func TestAStruckOutTileNamesTheRecordThatWasDeleted(t *testing.T) {
	struck := map[string]bool{}
	s := bareScene(t, "lesson=failback&scene=homecoming&set.way=a-to-b&motion=full")
	eachText(s, func(op draw.Op, group draw.Group) {
		if strings.HasPrefix(group.ID, "absent") && strings.HasPrefix(op.Text, "#") {
			struck[op.Text] = true
		}
	})
	assert.Equal(t, map[string]bool{"#1": true, "#2": true, "#3": true, "#6": true, "#7": true},
		struck)
}

func TestAFetchKeepsPointingAtTheOffsetThatItAsksFor(t *testing.T) {
	places := map[float32]bool{}
	s := bareScene(t, "lesson=deleted-comes-back&scene=key-returns&motion=full")
	eachText(s, func(op draw.Op, _ draw.Group) {
		if plainSpaces(op.Text) == "fetch from offset 2" {
			places[op.X] = true
		}
	})
	assert.Len(t, places, 1)
}

func TestAThresholdStandsApartFromTheValueBeforeIt(t *testing.T) {
	s := bareScene(t, "lesson=stuck-lso&scene=frozen&set.outage=24h")
	do(t, s, "end")
	for s.Study(1) {
	}
	labels := map[string]draw.Box{}
	for _, op := range figureFrame(s, wideFigure).Ops {
		labels[plainSpaces(op.Text)] = op.Box()
	}
	require.Contains(t, labels, "24 h")
	assert.Greater(t, labels["≥ 26 h"].X-labels["24 h"].Right(), float32(20))
}

func TestADescriptionPairsEachCardWithItsOwnValue(t *testing.T) {
	s := bareScene(t, "lesson=idempotence&scene=number&at=once")
	assert.Contains(t, describedPicture(s, wideFigure), "off: Try it this way, on (Shown above)")
}
