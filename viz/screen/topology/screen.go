package topology

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/counterpart"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/nodeview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// PartitionsMax is how many partitions the screen shows.
const PartitionsMax = 12

// Summary is what the screen derives from one world. Callers keep it between frames.
type Summary struct {
	World      *world.World
	Partitions []api.TP // of all clusters, without internal topics
	Groups     []world.GroupDescription
	Counters   world.Counters
	Metrics    world.Metrics // of the first cluster
	Damage     []world.Damage

	mirroring []world.Mirroring
	// stuck are the partitions with acknowledged records that cannot be read.
	stuck       []api.TP
	writesStand bool
	internal    world.Metrics // the share of internal topics in Metrics
	pins        map[api.TP]*pins
	// compared is what the damage of another run's summary has become in this one.
	compared struct {
		with *Summary
		runs *counterpart.Runs
		pins map[api.TP]*pins
	}
}

// WithoutDamage returns the summary as it is shown while a question is open.
func (m *Summary) WithoutDamage() *Summary {
	return &Summary{World: m.World, Partitions: m.Partitions, Groups: m.Groups, Metrics: m.Metrics,
		mirroring: m.mirroring, internal: m.internal, pins: map[api.TP]*pins{},
		Counters: world.Counters{Acknowledged: m.Counters.Acknowledged, Lag: m.Counters.Lag}}
}

// Summarize reads a world.
func Summarize(w *world.World) *Summary {
	if !cluster.Made(w) {
		return &Summary{World: w}
	}
	outcome := w.Outcome()
	return &Summary{World: w, Partitions: Partitions(w), Groups: w.DescribeGroups(),
		Counters: w.Counters(), Metrics: w.Metrics(0), Damage: w.Damage(),
		stuck: outcome.Unreadable.Partitions, internal: w.InternalMetrics(0),
		mirroring: outcome.Mirroring, writesStand: outcome.Writes.Open, pins: map[api.TP]*pins{}}
}

// Partitions lists the partitions of the users' topics. A mirrored partition counts once.
func Partitions(w *world.World) (list []api.TP) {
	for i := range w.Clusters {
		for id, topic := range cluster.TopicList(w, i) {
			for n := 0; topic.Exists() && !topic.Internal() && n < len(topic.Parts); n++ {
				list = append(list, api.TP{Topic: int32(id), Partition: int32(n)})
			}
		}
	}
	sorting.Stable(list, api.TP.Compare)
	return slices.Compact(list)
}

// Screen draws one moment of a run. In a comparison, Input.Beside has a Screen of its own.
type Screen struct {
	Before, After *Summary
	// Recent are the latest clock steps, if the step that plays is one.
	Recent []event.Step
	// Full labels every record, and adds offsets, watermarks, positions and counters.
	Full bool
	// Only is the one partition to draw, or nil for all.
	Only *api.TP
	// Original is the run that a grid is compared with, whose damaged records it points out.
	Original *Summary
	// Live is nil unless the flow is a machine's.
	Live *Live
}

// scene is the state of drawing one run.
type scene struct {
	ui.Kit
	*Summary // of the world on display
	layout
	// original is the first run of a comparison, while the second is drawn.
	original *Summary
	// focused is set if only the affected records have colours and labels.
	focused bool
	full    bool
	// recordKit draws records, which keep their colours on a dark broker.
	recordKit ui.Kit
	in        *view.Input
	recent    []event.Step
	now       api.Time
	change    float32 // progress from the world before the step to the world after it
}

// Draw implements view.Screen.
func (sc Screen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	area = area.Pad(margin(area), 0)
	if in.Cue.End == nil {
		sc.drawRuns(k, in, area)
		return
	}
	view.WithLegend(k, in, area, func(b draw.Box) { sc.drawRuns(k, in, b) })
}

func (sc Screen) drawRuns(k ui.Kit, in *view.Input, area draw.Box) {
	flows := Flows(&in.Cue)
	isAffected := func(m *Summary) bool { return m != nil && m.affected() }
	focused := !flows && !sc.Full && (isAffected(sc.After) || isAffected(sc.Original))
	if in.Beside == nil {
		sc.drawRun(&scene{Kit: k, in: in, focused: focused, original: sc.Original}, area)
		return
	}
	first, second := area.CutTop(area.H/2-4, 8)
	// Long rows above each other show more pinned records than columns side by side.
	if area.W > 1.5*area.H && (flows || area.H < 440) {
		first, second = area.CutLeft(area.W/2-14, 28)
	}
	own := &scene{Kit: k, in: in, focused: focused}
	other, ok := in.Beside.Screen.(Screen)
	if !ok {
		sc.drawRun(own, first)
		return
	}
	beside := *own
	sc.drawRun(own, first)
	beside.in = in.Beside
	hits := len(k.Hits)
	other.drawRun(&beside, second)
	k.Hits = k.Hits[:hits] // menus describe the first run
}

func margin(area draw.Box) float32 { return min(max(area.W/50, 10), 24) }

// drawRun completes a scene that has its input, and draws it.
func (sc Screen) drawRun(s *scene, area draw.Box) {
	in := s.in
	s.Summary, s.recent = sc.After, sc.Recent
	s.full, s.recordKit = sc.Full, s.Kit
	s.now, s.change = in.Clock(), 1
	if in.Phase < 1 {
		s.change = story.Window{From: in.Beat.Still(), To: 1}.Ease(in.Phase)
		if s.change == 0 || len(sc.Recent) > 0 {
			s.Summary = sc.Before
		}
	}
	flows := Flows(&in.Cue)
	if beforeMachine := sc.Live != nil && len(s.Partitions) == 0; !flows && !beforeMachine {
		in.Need(area.H, 340)
	}
	if !cluster.Made(s.World) {
		s.label(area, s.muted(theme.Lead).At(draw.Middle), in.Say("stage.empty"))
		return
	}
	if in.Name != "" {
		var title draw.Box
		title, area = area.CutTop(20, 4)
		short, _, _ := strings.Cut(unmarked(in.Name), ": ")
		s.label(title, s.T.Words(theme.Lead).Bold(), unmarked(in.Name), short)
	}
	if flows {
		sc.drawFlow(s, area)
		return
	}
	s.shown = s.Partitions[:min(len(s.Partitions), PartitionsMax)]
	if sc.Only != nil && slices.Contains(s.Partitions, *sc.Only) {
		s.shown = []api.TP{*sc.Only}
	}
	s.At(draw.Boxes, func() {
		s.arrange(s.counters(area))
		s.brokers()
		s.producers()
		s.groups()
	})
	s.links()
	s.requests()
}

// label writes the first of the texts that fits into a box, and returns its width.
func (s *scene) label(b draw.Box, w draw.Words, texts ...string) float32 {
	return nodeview.Text{Forms: texts, Words: w}.Write(s.Kit, b)
}

// hides reports whether a lesson hides a part of the picture.
func (s *scene) hides(part string) bool { return !s.in.Cue.Parts.Shows(part) }

func (s *scene) muted(px float32) draw.Words { return s.T.Words(px).In(s.T.Mute) }

// target makes a box open the menu of an object, if it is large enough to be pointed at.
func (s *scene) target(b draw.Box, object, name string) {
	nodeview.Target{Object: object, Say: name}.Mark(s.Kit, b)
}

// highlight draws a ring around an object that is selected or that the lesson points at.
func (s *scene) highlight(b draw.Box, is func(*view.Selection) bool) {
	nodeview.Ring(s.Kit, b.Inset(-1), is(&s.in.Select) || is(&s.in.Cue.Focus))
}

// focusing rings an actor that is selected itself, and not for one of its replicas, or that the
// lesson points at.
func (s *scene) focusing(a actor.Actor) actor.Actor {
	a.Selected = s.pointsAt(a.Target.Object)
	return a
}

func (s *scene) pointsAt(object string) bool {
	return slices.ContainsFunc([]view.Selection{s.in.Select, s.in.Cue.Focus},
		func(q view.Selection) bool {
			isClient := q.Kind == view.SelectClient && s.World.Name(q.Node) == object
			isBroker := q.Kind == view.SelectBroker && q.Topic < 0 && q.Node.String() == object
			return isClient || isBroker
		})
}

func unmarked(text string) string {
	return string(slices.DeleteFunc([]byte(text), func(c byte) bool { return c == '`' }))
}
