package picture

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/bare"
)

func TestAHandleIsComparedAcrossItsThreshold(t *testing.T) {
	for outcomes, want := range map[string][]int{
		"bad:a warn:b good:c good:d": {0, 2},
		"bad:a bad:b warn:c warn:d":  {0, 2},
		":a :b :c :":                 {0, 2},
		"good:a good:a":              nil,
	} {
		var c bare.Control
		for outcome := range strings.FieldsSeq(outcomes) {
			tone, text, _ := strings.Cut(outcome, ":")
			c.Positions = append(c.Positions, bare.Position{Tone: tone, Outcome: text})
		}
		assert.Equal(t, want, acrossThreshold(&c), outcomes)
	}
}

func compared(t *testing.T, scene string) (*app.Session, Options) {
	const width = 360
	s := plate(t, "idempotence")
	require.NoError(t, s.OpenLink("#ui=bare&lesson=idempotence&hide=moves&scene="+scene))
	o := Options{Width: width, Height: s.FigureHeight(width), Scale: 0.2,
		Comparison: Compare(s, width)}
	require.NotNil(t, o.Comparison)
	return s, o
}

func TestAGIFPlaysBothCardsToTheirEnds(t *testing.T) {
	s, o := compared(t, "order")
	var ended []int
	o.Format = "gif"
	o.Progress = func(done, _ int) error {
		if report := s.FigureReport(); done > 0 && report.Stop == report.Still {
			ended = append(ended, report.Control.At)
		}
		return nil
	}
	require.NoError(t, Write(io.Discard, s, o))
	require.NoError(t, o.Progress(1, 1)) // the last frame
	assert.Equal(t, []int{1, 0}, slices.Compact(ended))
}

func TestAPNGHasAPanelForEachButton(t *testing.T) {
	s, o := compared(t, "check")
	f, err := o.Comparison.panels(s, o)
	require.NoError(t, err)
	tops := map[string]float32{}
	for _, op := range f.Ops {
		tops[op.Text] = op.Y
	}
	require.Len(t, o.Comparison.shown, 3)
	for n, position := range o.Comparison.shown {
		title := tops[o.Comparison.title(position)]
		assert.Greater(t, title, float32(n)*o.Height)
		assert.Greater(t, tops[o.Comparison.control.Positions[position].Outcome], title)
	}
}
