package tests

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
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

// askedReasons are the reasons that stand as questions under the sentences of a lesson's stops.
type askedReasons map[[2]string]bool

func (asked askedReasons) add(stop string, questions []app.WhyItem) {
	for _, w := range questions {
		asked[[2]string{stop, w.Key}] = true
		for _, cause := range w.Chain {
			asked[[2]string{stop, cause.Reason}] = true
		}
	}
}

var namedReasons = regexp.MustCompile(`(?m)^say at=(\S+)(?:[^\n]|\\\n)*? why=\(?([^)\n]+)\)?$`)

// check requires that each reason that the lesson names for a stop is asked for there, in one
// variant at least.
func (asked askedReasons) check(t *testing.T, lesson string) {
	text, err := fs.ReadFile(assets.Lessons(), lesson+".lesson")
	require.NoError(t, err)
	for _, named := range namedReasons.FindAllStringSubmatch(string(text), -1) {
		for key := range strings.SplitSeq(named[2], ", ") {
			if key != "none" && !asked[[2]string{named[1], key}] {
				t.Errorf("%s: nothing asks for %s at %s", lesson, key, named[1])
			}
		}
	}
}
