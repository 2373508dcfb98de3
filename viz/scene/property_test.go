package scene

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/event"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/story"
	"highwater/viz/view"
)

// camera takes frames of a film, each from scratch.
type camera struct {
	t    testing.TB
	f    *film
	plan story.Plan
	in   *view.Input
}

func newCamera(t testing.TB, f *film) *camera {
	return &camera{t: t, f: f, plan: story.Make(f, nil, nil), in: still(t, f, 0, 1, 1440, 900)}
}

// at draws the moment of a beat.
func (c *camera) at(beat float32) *draw.Frame {
	step, phase := c.plan.At(beat)
	in := *c.in
	in.Phase, in.After = phase, c.f.World(step)
	in.Before = in.After
	if step > 0 {
		in.Step, in.Beat = c.f.Step(step), c.plan.Beats[step-1]
		if phase < 1 {
			in.Before = c.f.World(step - 1)
		}
	}
	in.Cleanings = [2][]view.Cleaning{view.Cleanings(in.Before), view.Cleanings(in.After)}
	in.Track = trackFor(c.f, &c.plan, 0)
	out := new(draw.Frame)
	Build(out, &in)
	return out
}

func films(t testing.TB) map[string]*film {
	return map[string]*film{"segments": segmentsFilm(t), "compaction": compactionFilm(t),
		"replicas": replicasFilm(t)}
}

// replicasFilm: three replicas of one partition.
func replicasFilm(t testing.TB) *film {
	f := newFilm(t, 3, "cleanup.policy=compact segment.bytes=1048576")
	f.produce(5, kv{key: "k1", value: "1"}, kv{key: "k2", value: "7"}, kv{key: "k1", value: "2"})
	f.produce(5, fillers("f", 300, 5000)...)
	f.wait(3_600_000)
	f.clean()
	return f
}

// TestOneStepEndsWhereTheNextBegins: just before a step is complete the picture is nearly that of
// the step at rest, and just after it has begun nearly that of the one before.
func TestOneStepEndsWhereTheNextBegins(t *testing.T) {
	for name, f := range films(t) {
		// A log is laid out for a whole transition.
		cells := view.Cue{To: f.Len(), Start: f.World(0), End: f.World(f.Len())}
		bytes := cells
		bytes.Parts.Wanted = []string{"byte-scale"}
		for scale, cue := range map[string]view.Cue{"bytes": bytes, "cells": cells} {
			c := newCamera(t, f)
			c.in.Cue = cue
			for n := 1; n <= f.Len(); n++ {
				b, step := c.plan.Beats[n-1], fmt.Sprintf("%s in %s, step %d", name, scale, n)
				near(t, "end of "+step, c.at(b.End()-0.002), c.at(b.End()))
				near(t, "beginning of "+step, c.at(b.Start+0.002), c.at(b.Start))
			}
		}
	}
}

// near compares the large opaque boxes of two frames: every one in the picture at rest has one at
// its place in the picture that is about to be it. Labels, which are round at their ends, may come
// and go.
func near(t *testing.T, what string, moving, rest *draw.Frame) {
	const slack = 6
	for i := range rest.Ops {
		o := &rest.Ops[i]
		if o.Kind != draw.KindRect && o.Kind != draw.KindPoly || o.W*o.H < 600 || o.Fill.A < 255 ||
			2*o.R >= o.H {
			continue
		}
		found := false
		for j := range moving.Ops {
			m := &moving.Ops[j]
			found = found || m.Kind == o.Kind && close(m.X, o.X, slack) && close(m.Y, o.Y, slack) &&
				close(m.W, o.W, slack) && close(m.H, o.H, slack)
		}
		assert.Truef(t, found, "%s: nothing like %v at %.0f,%.0f %.0f×%.0f", what, o.Fill, o.X, o.Y,
			o.W, o.H)
	}
}

func close(a, b, slack float32) bool { return a-b < slack && b-a < slack }

// TestAFrameHasNoHistory: scrubbing to a moment by any way gives the same frame.
func TestAFrameHasNoHistory(t *testing.T) {
	f := compactionFilm(t)
	warm := newCamera(t, f)
	rapid.Check(t, func(rt *rapid.T) {
		beat := float32(rapid.Float64Range(0, float64(warm.plan.Total)).Draw(rt, "beat"))
		warm.at(float32(rapid.Float64Range(0, float64(warm.plan.Total)).Draw(rt, "detour")))
		fresh := *warm.in
		fresh.Cache = view.NewCache()
		cold := &camera{t: t, f: f, plan: warm.plan, in: &fresh}
		a, b := warm.at(beat), cold.at(beat)
		require.Equal(rt, a.Ops, b.Ops)
		require.Equal(rt, a.Hits, b.Hits)
		require.Equal(rt, a.Pts, b.Pts)
	})
}

// TestTheCardSaysWhatTheCleanerSays: that min.compaction.lag.ms or a pass that failed holds it, and
// not that a pass is about to run.
func TestTheCardSaysWhatTheCleanerSays(t *testing.T) {
	f := newFilm(t, 1, "cleanup.policy=compact min.cleanable.dirty.ratio=0.01 "+
		"min.compaction.lag.ms=600000 segment.bytes=1048576")
	f.produce(5, fillers("f", 300, 5000)...)
	said := func(step int) string {
		frame := new(draw.Frame)
		Build(frame, still(t, f, step, 1, 1440, 900))
		require.Empty(t, draw.Check(frame))
		return texts(frame)
	}
	require.Contains(t, said(1), "< min.compaction.lag.ms")
	require.NotContains(t, said(1), "Compaction starts above")
	f.wait(700_000)
	require.Contains(t, said(2), "Compaction starts above 1\u00a0%")
	f.shoot(event.Cause{Line: "clean"}, func(w *world.World) []event.Event {
		w.EditBroker(1).Own(0).Uncleanable = true
		return []event.Event{{Kind: event.CleanFailed, Node: 1}}
	})
	require.Contains(t, said(3), "uncleanable until a restart")
}
