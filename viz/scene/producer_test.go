package scene

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/tests/support/suite"
	"highwater/tests/support/viewtest"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/screen/wire"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// tapes plays stories of producers by the beginning of their names.
func tapes(t testing.TB, names ...string) []*viewtest.Tape {
	return tapesOf(t, wire.Screen{}, "producer/", names...)
}

// tapesOf plays the stories of a folder for a screen.
func tapesOf(t testing.TB, s view.Screen, folder string, names ...string) []*viewtest.Tape {
	for i := range names {
		names[i] = folder + names[i]
	}
	out, err := viewtest.Tapes(names...)
	require.NoError(t, err)
	for _, p := range out {
		p.Screen = s
	}
	return out
}

func frameOf(in *view.Input) *draw.Frame {
	f := new(draw.Frame)
	Build(f, in)
	return f
}

// TestProducerStepsMeet: just before a step is complete the picture is nearly that of the step at
// rest, just after it has begun nearly that of the one before.
func TestProducerStepsMeet(t *testing.T) {
	for _, p := range tapes(t, "s02", "s03", "s04", "s06", "s16", "s20") {
		whole := new(view.Scene)
		for n := 1; n <= p.Run.Len(); n++ {
			whole.Stops = append(whole.Stops, p.After(n))
		}
		frameAt := func(beat float32) *draw.Frame {
			in := p.At(beat)
			in.Scene = whole
			return frameOf(in)
		}
		for n := 2; n <= p.Run.Len(); n++ {
			b := p.Plan.Beats[n-1]
			near(t, p.Name+": end", frameAt(b.End()-0.002), frameAt(b.End()))
			near(t, p.Name+": beginning", frameAt(b.Start+0.002), frameAt(b.Start))
			if t.Failed() {
				t.Fatalf("%s step %d", p.Name, n)
			}
		}
	}
}

// TestEveryMomentOfAProducerIsFaultless: no text is cut, covered or pale after any step of any
// story, in any of the three forms.
func TestEveryMomentOfAProducerIsFaultless(t *testing.T) {
	faultless(t, tapes(t, "s", "e", "a", "b", "c"))
}

// TestEveryMomentOfReplicasIsFaultless: the same of a partition with up to four replicas, of which
// the storage stage shows the one that is selected, with its records in every size.
func TestEveryMomentOfReplicasIsFaultless(t *testing.T) {
	list := tapesOf(t, filesScreen{}, "replication/", "")
	faultless(t, list)
	for _, p := range list {
		for _, size := range sizes {
			in := p.After(p.Run.Len())
			in.Chrome, in.W, in.H = view.Canvas, size[0], size[1]
			for r := range cluster.Replicas(in.After) {
				if r.Log.EndOffset > r.Log.LogStart {
					in.Select = view.Selection{Kind: view.SelectRecord, Node: r.Node,
						Topic: r.Topic, Part: r.Part, ID: r.Log.EndOffset - 1}
					f := frameOf(in)
					last := fmt.Sprintf("select %s-%d/%s/%d", cluster.TopicName(in.After, r.Topic),
						r.Part, r.Node, r.Log.EndOffset-1)
					shows := func(h draw.Hit) bool { return h.Line == last }
					assert.True(t, slices.ContainsFunc(f.Hits, shows), "%s %v: %s", p.Name, size,
						last)
				}
			}
		}
	}
}

// sizes are those of the stages on the page's three forms.
var sizes = [...][2]float32{{1440, 644}, {760, 320}, {390, 516}}

func faultless(t *testing.T, list []*viewtest.Tape) {
	t.Helper()
	for _, p := range list {
		for n := 0; n <= p.Run.Len(); n++ {
			if !suite.Full && n%7 != 0 {
				continue
			}
			in := p.After(n)
			in.Chrome = view.Canvas
			size := sizes[n%len(sizes)]
			in.W, in.H = size[0], size[1]
			if n%2 == 1 {
				in.Lang, in.Theme = i18n.RU, theme.Night()
			}
			for i, fault := range draw.Check(frameOf(in)) {
				if i < 2 {
					t.Errorf("%s step %d %v: %v", p.Name, n, size, fault)
				}
			}
		}
	}
}

// Without motion, every message under way still has its place and its menu.
func TestReducedMotionShowsEveryMessage(t *testing.T) {
	p, seen := tapes(t, "s01")[0], 0
	for n := 1; n <= p.Run.Len(); n++ {
		in := p.After(n)
		in.Reduced = true
		hits := frameOf(in).Hits
		for _, m := range in.After.Messages() {
			if !m.Internal() && m.Request.Kind == api.Produce && !m.Arrived {
				selects := func(h draw.Hit) bool { return h.Line == fmt.Sprint("select m", m.ID) }
				require.True(t, slices.ContainsFunc(hits, selects), "step %d: m%d", n, m.ID)
				seen++
			}
		}
	}
	require.Positive(t, seen)
}
