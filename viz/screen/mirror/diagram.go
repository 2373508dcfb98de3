package mirror

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/screen/costs"
	"highwater/viz/screen/routes"
	"highwater/viz/screen/states"
	"highwater/viz/screen/synced"
	"highwater/viz/screen/threads"
)

// diagramLeast is the height below which no diagram is legible.
const diagramLeast = 118

const diagramWidest = 760

// diagram draws the diagram that the stop asks for, if any, in place of the logs.
func (s *scene) diagram(area draw.Box) (drawn, wanted bool) {
	var paint func(*sitecanvas.Canvas, draw.Box)
	var height float32
	switch cue := &s.In.Cue; {
	case s.Link == nil || s.Link.Copy == nil:
		return false, false
	case cue.Parts.Wants("mirror-components") && s.Relays != nil:
		paint, height = routes.DrawProcesses, routes.Height(area)
	case cue.Parts.Wants("mirror-components"):
		paint, height = threads.Draw, threads.Height(&s.Canvas, area)
	case cue.Parts.Wants("mirror-metadata"):
		paint, height = synced.Draw, synced.Height
	case cue.Parts.Wants("mirror-batches") && s.Relays != nil:
		paint, height = routes.DrawBatches, routes.Height(area)
	default:
		return false, false
	}
	s.In.Need(area.H, height)
	if area.H < diagramLeast {
		return false, true
	}
	area.H = min(area.H, height)
	paint(&s.Canvas, area.Pad(max(area.W-diagramWidest, 0)/2, 2))
	return true, true
}

// under makes a row of a diagram that stands under the sites.
func under(paint func(*sitecanvas.Canvas, draw.Box)) func(*scene, draw.Box) {
	return func(s *scene, b draw.Box) { paint(&s.Canvas, b) }
}

func (s *scene) showsMachine() bool { return s.In.Cue.Parts.Names(partMachine) }

func (s *scene) showsCosts() bool { return costs.Shows(s.Sites) }

func (p *planner) machinePart() part {
	const row = 32
	return part{Name: partMachine, Size: states.GraphRows*row + partsApart,
		Least: states.GraphRows*finger + partsApart, Priority: keepMachine,
		Draw: under(states.DrawGraph)}
}

func (p *planner) lifeCyclePart() part {
	return part{Name: partLifeCycle, Size: states.LifeCycleHeight(p.wide), Priority: keepMachine,
		Draw: under(states.DrawLifeCycle)}
}

func stopStepsPart() part {
	return part{Name: partStopSteps, Size: states.StopStepsHeight, Priority: keepMachine,
		Draw: under(states.DrawStopSteps)}
}

func (p *planner) costsPart() part {
	const tableRows, tableRowsNarrow = 3, 5
	const strip = partsApart + labelRow + logview.BarHeight
	row := part{Name: partCosts, Size: strip + labelRow, Least: strip, Priority: keepCosts,
		Draw: under(costs.Draw)}
	if p.anyStop((*scene).ComparesTools) {
		row.Size, row.Least = tableRowsNarrow*labelRow+partsApart, 0
		if p.wide {
			row.Size = tableRows*labelRow + 2*partsApart
		}
	}
	return row
}
