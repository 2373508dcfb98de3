package layers

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/stepview"
	"highwater/viz/parts/strip"
	"highwater/viz/screen/refusal"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of the picture, in points.
const (
	// The heights in which two runs can stand above each other: of several replicas, and of one.
	besideLeast, besideLeastAlone = 300, 260
	wideLeast                     = 600 // from this width on, the picture has its usual margins
	// wireLane is the room beside the brokers in which the messages of the steps travel.
	wireLane, wireLaneLeast = 20, 16
)

// Shown is a run that has been drawn, so that another can be compared with it.
type Shown struct {
	moment
	layout *stage.Layout
}

// DrawRuns gives a picture its margins and its legend, and draws it for each run. That returns nil
// if it has no logs.
func DrawRuns(k ui.Kit, in *view.Input, area draw.Box, f view.Form,
	drawOne func(*view.Input, draw.Box) *Shown) {
	const narrowMargin = 8
	margin := f.Margin()
	if area.W < wideLeast {
		margin = narrowMargin
	}
	area = area.Pad(margin, 0)
	switch {
	case in.InSteps && margin == narrowMargin: // a client's arrow runs in the left margin
		area.W += narrowMargin - wireLaneLeast
	case in.InSteps: // the wires have a lane, and use the margins for it
		area.X, area.W = area.X-narrowMargin, area.W+2*narrowMargin-wireLane
	}
	view.WithLegend(k, in, area, func(area draw.Box) {
		least := float32(besideLeast)
		if in.Cue.Parts.HidesFollowers() {
			least = besideLeastAlone
		}
		first, second := view.Halves(k, in, area, least)
		one := drawOne(in, view.Named(k, in, first))
		if second.Empty() {
			return
		}
		other := drawOne(in.Beside, view.Named(k, in.Beside, second))
		if one != nil && other != nil && second.Y > first.Y && in.Cue.Subject.HasAll() {
			one.markDifference(k, other, second.Y-narrowMargin)
		}
	})
}

// markDifference marks between two runs the first offset at which their leaders hold another
// record.
func (s *Shown) markDifference(k ui.Kit, other *Shown, y float32) {
	a, b := s.moment[0].leading(), other.moment[0].leading()
	if a == nil || b == nil || s.moment[0].hasBodies {
		return
	}
	for _, c := range s.layout.Axes[0].Cols {
		if !c.Single() || strip.Same(a.Has.At(c.From), b.Has.At(c.From)) {
			continue
		}
		difference := logview.Marker{ID: "difference", Label: s.moment[0].in.Say("replicas.parts")}
		half, body := difference.Width(k.T)/2, s.layout.Body
		difference.Badge(k, draw.P(min(max(s.layout.Middle(0, c.From), body.X+half),
			body.Right()-half), y))
		return
	}
}

// DrawRun draws the stage for one run. It returns nil if that has no partition yet.
func DrawRun(k ui.Kit, in *view.Input, area draw.Box) *Shown {
	at := in.Cue.Cluster(in.Select)
	now := readAll(in, at, shownPartitions(in, at))
	// Files that are made on the way to a stop have their broker from the start.
	if !now.exists() && !(now[0].isFiled && readAll(in.AtStop(), at, now.names()).exists()) {
		if !now[0].isFiled || !refusal.DrawAlone(k, in, area) {
			logview.Placeholder(k, area, in.Say("stage.empty"))
		}
		return nil
	}
	plan := now.planIn(area)
	model := now.model(plan.cast, plan.Axes)
	var told []string
	for _, r := range plan.routesFor(in, model) {
		if in.Steps.Takes(k, stepview.Wire{From: r.From, To: r.To, Way: r.Way}) {
			told = append(told, r.From)
		}
	}
	if now.hasReaders() {
		now.addReaders(model, plan)
	} else {
		now.addClients(model, plan, told)
	}
	painted := stage.PaintWith(k, plan.Layout, model,
		func(at stage.Places) { now[at.Partition].drawDiagrams(k, at) })
	in.Report(plan.Shortage)
	in.Room.Outcome = cmp.Or(painted.Outcome, in.Room.Outcome)
	for _, symbol := range painted.Legend {
		in.Explain(legendOf(symbol))
	}
	if !painted.Handle.Empty() {
		in.Strip.DrawOnBar(k, painted.Handle)
	}
	return &Shown{moment: now, layout: plan.Layout}
}

// inLegend and legendOf carry a symbol through the stage, whose zero stands for none.
func inLegend(s view.Symbol) stage.Symbol { return stage.Symbol(s) + 1 }

func legendOf(s stage.Symbol) view.Symbol {
	if s == stage.CutLegend {
		return view.SymbolCut
	}
	return view.Symbol(s - 1)
}
