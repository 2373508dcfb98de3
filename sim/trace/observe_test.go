package trace

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
)

func playedOnThree(t *testing.T, lines ...string) *Player {
	p := NewPlayer(Empty(Journal{}), 0)
	setup := []string{"cluster brokers=3", "topic t assignment=(b1:b2:b3)", "producer p"}
	for _, l := range append(setup, lines...) {
		require.NoError(t, p.Do(l, StepsMax), l)
	}
	return p
}

func happenings(tl *Timeline, first, last int) (all []Happening) {
	tl.Observe(first, last, nil, func(h Happening, _ *world.World) bool {
		all = append(all, h)
		return true
	})
	return all
}

// requireFaithfulReplay keeps every world, which must disturb neither the replay nor the trace.
func requireFaithfulReplay(t require.TestingT, tl *Timeline) {
	var announced Happening
	worlds := make([]*world.World, tl.Len()+1)
	counts := make([]int, tl.Len()+1)
	events := make([][]event.Event, tl.Len()+1)
	underWay := map[int64]api.Time{}
	tl.Observe(1, tl.Len(), func(h Happening, w *world.World) bool {
		announced, worlds[h.Step] = h, w.Clone()
		return true
	}, func(h Happening, w *world.World) bool {
		require.True(t, announced.Index == h.Index && h.Index == counts[h.Step], h.Cause)
		require.True(t, announced.At == h.At && h.At == w.Now, h.Cause)
		if m := h.Message; m != nil {
			require.False(t, worlds[h.Step].Net.Message(m.ID).Arrived)
			require.True(t, underWay[m.ID] == m.Sent, "%s is sent, and delivered once", h.Cause)
			delete(underWay, m.ID)
		}
		for _, m := range h.Sent {
			underWay[m.ID] = h.At
		}
		counts[h.Step]++
		worlds[h.Step], events[h.Step] = w.Clone(), append(events[h.Step], h.Events...)
		return true
	})
	walk := tl.Walk()
	for n := 1; n <= tl.Len(); n++ {
		require.Equal(t, walk.World(n).Hash(), worlds[n].Hash(), "step %d", n)
		for _, e := range tl.Step(n).Events {
			i := slices.Index(events[n], e)
			require.True(t, i >= 0, "step %d lacks %v", n, e)
			events[n] = events[n][i+1:]
		}
	}
}

func TestObservingRepeatsCommandsWaitsJumpsAndTheClock(t *testing.T) {
	p := playedOnThree(t, "produce p t count=3 every=1s", "suspend b2", "send p t count=2",
		"wait 1s", "resume b2", "stop b3", "jump 1h", "start b3", "cut b1 b2",
		"send p t count=1")
	require.NoError(t, p.RunClock(2500*api.Millisecond))
	require.NoError(t, p.RunClock(api.Second))
	tl := p.Timeline()
	requireFaithfulReplay(t, tl)
	requireFaithfulReplay(t, tl.FoldClock(tl.Len(), 0))

	whole := happenings(tl, -1, tl.Len()+1)
	for n := 1; n <= tl.Len(); n++ {
		for _, h := range happenings(tl, n, n) {
			require.Equal(t, whole[0].Cause, h.Cause)
			require.Equal(t, whole[0].Events, h.Events)
			whole = whole[1:]
		}
	}
	require.Empty(t, whole)
	require.Empty(t, happenings(tl, tl.Len()+2, tl.Len()+3))
}

func TestObservingShowsWhatABurstHides(t *testing.T) {
	tl := playedOnThree(t, "produce p t count=2 every=1s").Timeline()
	acked := func(e event.Event) bool { return e.Kind == event.ClientAcked }
	require.False(t, slices.ContainsFunc(tl.Step(tl.Len()).Events, acked))
	var told []string
	for _, h := range happenings(tl, tl.Len(), tl.Len()) {
		switch {
		case h.Cause.Kind == event.CauseLine && len(h.Events) > 0:
			told = append(told, "send")
		case len(h.Served) > 0 && h.Served[0].Request.Kind == api.Produce:
			told = append(told, "serve")
		case slices.ContainsFunc(h.Events, acked):
			told = append(told, h.Message.Request.Kind.String())
		}
	}
	require.Equal(t, []string{"send", "serve", "Produce", "send", "serve", "Produce"}, told)
}

func TestObservingReportsLostMessages(t *testing.T) {
	tl := playedOnThree(t, "produce p t count=1", "cut b1 b2", "send p t count=1", "wait 1s",
		"crash p", "wait 1m").Timeline()
	all := happenings(tl, 1, tl.Len())
	require.True(t, slices.ContainsFunc(all, func(h Happening) bool {
		return h.Message != nil && h.Message.Lost == why.LinkCut
	}))
	require.True(t, slices.ContainsFunc(all, func(h Happening) bool {
		return len(h.Dropped) > 0 && h.Dropped[0].To.IsClient() &&
			h.Dropped[0].Lost == why.ConnClosed
	}))
}

func TestObservingStopsInsideAStep(t *testing.T) {
	tl := playedOnThree(t, "produce p t count=20 every=1s").Timeline()
	var lent *world.World
	var last Happening
	tl.Observe(tl.Len(), tl.Len(), nil, func(h Happening, w *world.World) bool {
		last, lent = h, w
		return h.Index < 5
	})
	require.Equal(t, 5, last.Index)
	require.Equal(t, last.At, lent.Now, "the replay went on")
	require.PanicsWithValue(t, "a bug", func() {
		tl.Observe(1, 1, func(Happening, *world.World) bool { panic("a bug") }, nil)
	})
}
