package layers

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/machine"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Flow is the stage with logs that scroll. Records travel from the producers into those, and from
// there into the consumers, which keep them. In a comparison, Input.Beside has a Flow of its own.
type Flow struct {
	Before, After *Summary
	// Live is nil unless the cluster's clock runs.
	Live *Live
	// IsWhole draws every broker with its zone and its site, and the menus of a sandbox.
	IsWhole bool
	// Only is the one partition that such a picture has, or nil for all.
	Only *api.TP
	// Saved marks the records that a change has saved.
	Saved machine.Saved
}

// Live makes a flow the picture of a running cluster. Its logs and clients are those of one world
// at rest, and only its messages move. Nothing in it reads more than the end of the history.
type Live struct {
	// Now is the time on display, which is later than that of the world.
	Now api.Time
	// Worlds have the messages that may be in flight then, the latest world first.
	Worlds []*world.World
	// Recent are the latest LossTicks clock steps.
	Recent []event.Step
	// ReadAt returns when the records of a poll at some time set out. It is 0 if they do not move.
	ReadAt func(poll api.Time) api.Time
	// KeepsHarm keeps the records of the gravest harm in view, for a verdict that names them.
	KeepsHarm bool
}

// LossTicks is for how many clock steps a lost message leaves its mark.
const LossTicks = 25

// HasOneSite reports whether a stop has partitions, and only one cluster.
func HasOneSite(cue *view.Cue) bool {
	return cue.End != nil && len(cue.End.Clusters) == 1 && len(cluster.Partitions(cue.End)) > 0
}

// Draw implements view.Screen.
func (sc Flow) Draw(k ui.Kit, in *view.Input, area draw.Box, _ view.Form) {
	const sideBySide, gap, columnGap = 1.5, 8, 28
	view.WithLegend(k, in, area.Pad(Margin(area), 0), func(area draw.Box) {
		if in.Beside == nil {
			sc.drawRun(k, in, area)
			return
		}
		first, second := area.CutTop((area.H-gap)/2, gap)
		if area.W > sideBySide*area.H {
			first, second = area.CutLeft((area.W-columnGap)/2, columnGap)
		}
		sc.drawRun(k, in, first)
		if other, isFlow := in.Beside.Screen.(Flow); isFlow {
			hits := len(k.Hits)
			other.drawRun(k, in.Beside, second)
			k.Hits = k.Hits[:hits] // menus describe the first run
		}
	})
}

// Margin is the room at both sides of a flow.
func Margin(area draw.Box) float32 { return min(max(area.W/50, 10), 24) }

func (sc Flow) drawRun(k ui.Kit, in *view.Input, area draw.Box) {
	const titleHeight, titleGap = 20, 4
	f := sc.at(in)
	if !cluster.Made(f.World) {
		logview.Placeholder(k, area, in.Say("stage.empty"))
		return
	}
	if in.Name != "" {
		var title draw.Box
		title, area = area.CutTop(titleHeight, titleGap)
		name := strings.ReplaceAll(in.Name, "`", "")
		short, _, _ := strings.Cut(name, ": ")
		nodeview.Text{Forms: []string{name, short}, Words: k.T.Words(theme.Lead).Bold()}.
			Write(k, title)
	}
	model, layout := f.modelIn(area)
	if in.Steps != nil {
		f.yieldToSteps(k, model, layout)
	}
	painted := stage.Paint(k, layout, model)
	in.Report(layout.Shortage)
	in.Room.Outcome = cmp.Or(painted.Outcome, in.Room.Outcome)
}

// yieldToSteps declares the ways that the steps' messages may take, and leaves out the links and
// the attempts that those are on.
func (f *flow) yieldToSteps(k ui.Kit, m *stage.Model, l *stage.Layout) {
	for _, r := range l.Routes(m) {
		wire := stepview.Wire{From: r.From, To: r.To, Way: r.Way}
		if r.From == f.in.Say("cluster.controller") {
			wire.From = partController
		}
		if r.Partition >= 0 {
			wire.Partition = m.Partitions[r.Partition].Name
		}
		// A request to a coordinator names no partition.
		bypassesLogs := r.Partition >= 0 && f.in.Steps.Partition == "" && l.HasCard(r.From) &&
			!f.hasAttempts()
		if bypassesLogs || !f.in.Steps.Takes(k, wire) || r.Partition < 0 {
			continue
		}
		m.Links = slices.DeleteFunc(m.Links, func(link stage.Link) bool {
			isOnIt := link.From == r.From && link.Host == r.Host ||
				link.From == r.Host && link.Host == r.From
			return isOnIt && link.Partition == r.Partition && link.Kind != stage.Feeds
		})
	}
	m.Messages = slices.DeleteFunc(m.Messages, func(a stage.Message) bool {
		request := f.requestOf[a.ID]
		if a.Shape != stage.Attempt || !f.in.Steps.TellsRequest(request) {
			return false
		}
		wire := stepview.Wire{From: f.cast.producers[0], To: m.Hosts[0].Logs[0].Node,
			Way: l.WayOf(m, &a)}
		return f.in.Steps.TakesOnly(k, wire,
			func(told stepview.Message) bool { return told.Request == request })
	})
}
