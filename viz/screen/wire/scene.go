package wire

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// scene is one moment of a run.
type scene struct {
	ui.Kit
	in     *view.Input
	play   strip.Play
	step   int     // of the later world
	clock  float64 // microseconds since the start
	client api.NodeID
	parts  []partID
}

// newScene chooses the producer and the partitions of a diagram.
func newScene(k ui.Kit, in *view.Input) *scene {
	scope := ScopeOf(in)
	return &scene{Kit: k, in: in, play: strip.Playing(in), step: in.Step.N,
		clock:  view.SinceStart(in.Clock()),
		client: scope.Main, parts: partsOf(scope, DiagramPartitions)}
}

// Screen draws the request diagram of a run, or those of two runs.
type Screen struct{}

// Draw implements view.Screen.
func (Screen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	margin := f.Margin()
	if area.W < narrowWidth {
		margin = narrowMargin
	} else if area.W < widthUsual {
		margin = logview.LogPadding
	}
	view.WithLegend(k, in, area.Pad(margin, 1), func(b draw.Box) { drawRuns(k, in, b) })
}

func drawRuns(k ui.Kit, in *view.Input, area draw.Box) {
	// Two runs stand above each other in the first height. Where they cannot stand side by side,
	// the second one will do, which has room for two logs alone.
	const twoDiagrams, twoLogs, besideWidth = 440, 170, 632
	least := float32(twoDiagrams)
	if area.W < besideWidth {
		least = twoLogs
	}
	first, second := view.Halves(k, in, area, least)
	newScene(k, in).draw(view.Named(k, in, first))
	if !second.Empty() {
		newScene(k, in.Beside).draw(view.Named(k, in.Beside, second))
	}
}

// draw fills an area with a run.
func (s *scene) draw(area draw.Box) {
	switch {
	case len(s.parts) == 0:
		logview.Placeholder(s.Kit, area, s.in.Say("stage.empty"))
	case s.in.Cue.Parts.Wants("round-trips"),
		s.in.Cue.Scene.Name != "" && s.in.Cue.Parts.Names("round-trips"): // until the scene ends
		s.drawRoundTrips(area)
	default:
		s.drawRequests(area)
	}
}

// partID names a partition.
type partID struct{ topic, part int32 }

// partsOf returns up to most partitions of a scope, in the order of their names.
func partsOf(scope Scope, most int) (out []partID) {
	for _, tp := range slices.Concat(scope.Partitions, scope.Others) {
		if id := (partID{tp.Topic, tp.Partition}); len(out) < most && !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	sorting.Stable(out, func(a, b partID) int {
		return cmp.Or(cmp.Compare(a.topic, b.topic), cmp.Compare(a.part, b.part))
	})
	return out
}

// since is the step after which the picture's history begins.
func (s *scene) since() int {
	if subject := s.in.Cue.Subject; subject != nil {
		return max(subject.Since, s.in.Cue.Scene.From)
	}
	return s.in.Cue.Scene.From
}

// partName is a partition's number, or its whole name among those of several topics.
func (s *scene) partName(id partID) string {
	if s.parts[0].topic != s.parts[len(s.parts)-1].topic {
		return ScopeOf(s.in).End.PartName(id.topic, id.part)
	}
	return s.in.Say("order.part", "n", int(id.part))
}

// hides reports whether a stop has hidden a part that is otherwise drawn without being named.
func (s *scene) hides(part string) bool { return slices.Contains(s.in.Cue.Parts.Hidden, part) }

// world is what a node shows now: the world before, until the step has come to it.
func (s *scene) world(node api.NodeID) *world.World {
	if s.turn(node) < 0.5 {
		return s.in.Before
	}
	return s.in.After
}

// turn is how far a step is for a node: up to the middle of its first event it shows the world
// before, from there on the world after.
func (s *scene) turn(node api.NodeID) float32 {
	if s.in.Phase >= 1 {
		return 1
	}
	first, last := float32(2), float32(0)
	for i, win := range s.play.Wins {
		if e := &s.in.Step.Events[i]; e.Node == node && e.Kind != event.Arrived {
			first, last = min(first, win.From), max(last, win.To)
		}
	}
	if last == 0 {
		return theme.Phase(s.in.Phase, s.in.Beat.Still(), 1)
	}
	return theme.Phase(s.in.Phase, first, min(last, first+0.35))
}

// time is the clients' clock now.
func (s *scene) time() api.Time { return api.Start + api.Time(s.clock) }

// chosen draws the ring around what is selected.
func (s *scene) chosen(b draw.Box, on bool) { nodeview.Ring(s.Kit, b.Inset(-2.5), on) }

// reached is how far an event has played: 0 before it, and 1 after it.
func (s *scene) reached(m requestlog.Moment) float32 {
	switch {
	case m.Step > s.step && s.isToldEarly(m):
		return 1
	case m.Step == 0 || m.Step > s.step:
		return 0
	case m.Step < s.step || m.Event >= len(s.play.Wins):
		return 1
	}
	return s.play.Wins[m.Event].Ease(s.in.Phase)
}

// leaderLog is the log of a partition's leader; an empty one if there is none.
func (s *scene) leaderLog(id partID) *strip.Log {
	leader := cluster.LeaderOf(s.in.After, id.topic, id.part)
	after := cluster.Log(s.in.After, leader, id.topic, id.part)
	if after == nil {
		return &strip.Log{Node: leader, Topic: id.topic, Part: id.part}
	}
	before := cluster.Log(s.in.Before, leader, id.topic, id.part)
	if before == nil || s.in.Phase >= 1 {
		before = after
	}
	log := s.play.Log(leader, id.topic, id.part, before, after)
	return &log
}
