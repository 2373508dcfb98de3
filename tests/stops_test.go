package tests

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/tests/parity"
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

// TestReasonsAreAskedFor: each reason that a lesson names for a stop stands under its sentence as a
// question, in one variant at least.
func TestReasonsAreAskedFor(t *testing.T) {
	if testing.Short() {
		t.Skip("plays every variant of every lesson")
	}
	named := regexp.MustCompile(`(?m)^say at=(\S+)(?:[^\n]|\\\n)*? why=\(?([^)\n]+)\)?$`)
	sources, err := parity.Sources()
	require.NoError(t, err)
	s := session(t, app.Options{Lang: "en", Motion: "none"})
	for _, src := range sources {
		name := strings.TrimSuffix(src.Name, ".lesson")
		stops := named.FindAllStringSubmatch(src.Text, -1)
		if len(stops) == 0 {
			continue
		}
		asked := map[string]bool{}
		everyStop(t, s, name, func(m moment) {
			for _, w := range s.Status().Why {
				asked[m.stop+" "+w.Key] = true
				for _, cause := range w.Chain {
					asked[m.stop+" "+cause.Reason] = true
				}
			}
		})
		for _, st := range stops {
			for key := range strings.SplitSeq(st[2], ", ") {
				if key != "none" && !asked[st[1]+" "+key] {
					t.Errorf("%s: nothing asks for %s at %s", name, key, st[1])
				}
			}
		}
	}
}
