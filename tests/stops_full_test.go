//go:build full

package tests

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// TestNeighbouringStopsDiffer: at every stop of the storage lessons there is something new to see,
// apart from the light on what the sentence speaks of.
func TestNeighbouringStopsDiffer(t *testing.T) {
	for _, name := range []string{"segments", "retention", "compaction", "tombstone-calendar"} {
		s := session(t, app.Options{Lang: "en", Chrome: app.Canvas, UI: "figure"})
		var before []draw.Op
		var last moment
		everyStop(t, s, name, func(m moment) {
			if cure := s.Status().Cure; cure != nil { // what is new there is the comparison
				require.NoError(t, s.Do(cure.Line))
			}
			var ops []draw.Op
			for _, o := range s.Frame(1000, 640).Ops {
				if o.Kind != draw.KindGlow {
					o.Clip, o.In, o.From = 0, 0, 0
					ops = append(ops, o)
				}
			}
			advice := m.stop == "production" // it comments on the previous stop's picture
			if !advice && m.variant == last.variant && slices.Equal(ops, before) {
				t.Errorf("%s shows the same as %s", m, last)
			}
			before, last = ops, m
		})
	}
}
