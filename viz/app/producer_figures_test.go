package app

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
)

func figureLabels(t *testing.T, s *Session, link string) (labels []string) {
	t.Helper()
	if link != "" {
		require.NoError(t, s.OpenLink("#ui=bare&lang=en&"+link))
	}
	for _, op := range s.Frame(720, s.FigureHeight(720)).Ops {
		if op.Kind == draw.KindText {
			labels = append(labels, op.Text)
		}
	}
	return labels
}

func sessionOf(t *testing.T, lesson string) *Session {
	t.Helper()
	text, err := fs.ReadFile(assets.Lessons(), lesson+".lesson")
	require.NoError(t, err)
	s, err := New(Options{Lessons: []Source{{Name: lesson, Text: string(text)}},
		Texts: assets.Texts, Chrome: Plate, Motion: "none"})
	require.NoError(t, err)
	return s
}

func TestRenamedBrokersAndValuesFollowAChangeOfVariant(t *testing.T) {
	s := sessionOf(t, "lost-response")
	labels := figureLabels(t, s, "variant=article&at=retry&rename=broker:0%3D101,value:paid%3Ddone")
	assert.Subset(t, labels, []string{"Broker 101", "done"})
	require.NoError(t, s.Do("variant plain"))
	assert.Subset(t, figureLabels(t, s, ""), []string{"Broker 101", "done"})
	assert.Contains(t, figureLabels(t, s, "variant=article&at=retry"), "Broker 0")
	assert.Contains(t, figureLabels(t, s, "variant=plain&at=retry"), "Broker 1")
}

func TestTheOutboxMarksOnlyAcknowledgedEvents(t *testing.T) {
	s := sessionOf(t, "beyond-idempotence")
	assert.Subset(t, figureLabels(t, s, "at=outbox"),
		[]string{"marked as sent", "still to be sent"})
	labels := figureLabels(t, s, "at=restart&show=outbox")
	assert.Contains(t, labels, "marked as sent")
	assert.NotContains(t, labels, "still to be sent")
}

// A request takes 10 ms on the network and 10 ms in the broker, which handles one at a time.
func TestRoundTripsAddUpOnlyWithOneRequestInFlight(t *testing.T) {
	labels := figureLabels(t, sessionOf(t, "reorder"), "variant=article&at=round-trips")
	assert.Subset(t, labels, []string{"8 responses in 160\u00a0ms", "8 responses in 90\u00a0ms"})
}
