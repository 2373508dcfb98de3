//go:build full

package app

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

var flowStage, flowPhone = draw.P(760, 340), draw.P(390, 420)

// placesOf returns where a stage has a text.
func placesOf(s *Session, size draw.Pt, text string) (places []draw.Pt) {
	for _, op := range s.Frame(size.X, size.Y).Ops {
		if op.Kind == draw.KindText && op.Text == text {
			places = append(places, op.Box().Mid())
		}
	}
	return places
}

func TestARecordTravelsFromItsProducerAsOneCell(t *testing.T) {
	const frames = 40
	s := open(t, Options{Start: "basics", Chrome: Canvas, Lang: "en", Motion: "full"})
	from, to := s.run().StopBeat(0), s.run().StopBeat(1)
	var path []float32
	for i := range frames + 1 {
		do(t, s, fmt.Sprint("seek beat=", draw.Lerp(from, to, float32(i)/frames)))
		places := placesOf(s, flowStage, "placed")
		require.Len(t, places, 1, "frame %d", i)
		if len(path) == 0 || places[0].X > path[len(path)-1]+1 {
			path = append(path, places[0].X)
		}
	}
	assert.Greater(t, len(path), 5, "it is seen on its way")
}

func TestConsumersKeepWhatTheyHaveRead(t *testing.T) {
	s := open(t, Options{Start: "basics-consumers", Chrome: Canvas, Lang: "en", Motion: "none"})
	for stop, copies := range map[string]int{"lag": 1, "resumed": 2, "free": 2} {
		do(t, s, "seek stop="+stop)
		assert.Len(t, placesOf(s, flowStage, "paid"), copies, stop)
		assert.Len(t, placesOf(s, flowPhone, "paid"), copies, stop)
	}
}

func TestASmallStageKeepsTheValuesThatTellRecordsApart(t *testing.T) {
	s := open(t, Options{Start: "partitions", Chrome: Canvas, Lang: "en", Motion: "none"})
	do(t, s, "seek stop=order")
	for _, size := range []draw.Pt{flowPhone, draw.P(320, 300+sliderRoom)} {
		assert.Len(t, placesOf(s, size, "sent"), 1, "in the log")
		assert.Len(t, placesOf(s, size, "done"), 2, "in the log and in mail-2")
	}
}

func TestTheLearnersActionKeepsTheFlowAndItsColours(t *testing.T) {
	s := open(t, Options{Start: "consumer-groups", Chrome: Canvas, Lang: "en", Motion: "none"})
	do(t, s, "seek stop=free", "send shop orders key=#7 value=placed")
	const taskRows = 76
	texts := strings.Join(stageTexts(s, draw.P(flowPhone.X, flowPhone.Y+taskRows)), "|")
	for _, text := range []string{"#7", "alice", "commit", "|0|"} {
		assert.Contains(t, texts, text)
	}
	assert.NotContains(t, texts, "HW")
	tints := s.run().Overview()
	require.GreaterOrEqual(t, tints.Tint("#7"), 0)
	for _, key := range []string{"alice", "carol", "bob", "dave", "kim", "eve", "fay"} {
		assert.NotEqual(t, tints.Tint(key), tints.Tint("#7"), key)
	}
}

func TestAFlowFoldsThePartitionsThatItCannotHold(t *testing.T) {
	for _, partitions := range []int{1, 12, 13} {
		s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
		require.NoError(t, s.OpenLesson(figure("cluster", fmt.Sprint("cluster brokers=3\n",
			"topic t replicas=3 partitions=", partitions, "\nproducer p\n",
			"produce p t key=a value=1\nkill b2\nwait 20s"), "")))
		for _, size := range []draw.Pt{flowStage, flowPhone} {
			text, where := stageText(s, size), fmt.Sprint(partitions, size)
			assert.Equal(t, partitions > 1, strings.Contains(text, "|+ t-"), where)
			assert.Contains(t, text, fmt.Sprint("t-", partitions-1, "|"), where)
			assert.Contains(t, text, "|offline|", where)
			frame := s.Frame(size.X, size.Y)
			assert.True(t, hasHit(frame, "select b2"), where)
			assert.Empty(t, draw.Check(frame), where)
		}
	}
}
