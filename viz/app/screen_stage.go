package app

import (
	"highwater/core/world"
	"highwater/viz/disk"
	"highwater/viz/draw"
	"highwater/viz/internal/player"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// stageScreen shows the files of a partition in bytes (viz/disk).
type stageScreen struct{ disk.Files }

// calendarScreen shows them along time.
type calendarScreen struct{ stageScreen }

// Draw implements view.Screen.
func (calendarScreen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	disk.Calendar{}.Draw(k, in, area, f)
}

// checklistScreen shows them with what keeps the cleaner away.
type checklistScreen struct{ stageScreen }

// Draw implements view.Screen.
func (checklistScreen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	disk.Checklist{}.Draw(k, in, area, f)
}

// indexScreen shows them with the indexes of one of them.
type indexScreen struct{ stageScreen }

// Draw implements view.Screen.
func (indexScreen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	disk.Index{}.Draw(k, in, area, f)
}

// moment adds what the cleaner says of the logs, what consumers have read, and when what happened.
func (stageScreen) moment(in *view.Input, before, after *player.State) {
	in.Cleanings = [2][]view.Cleaning{before.Cleanings(), after.Cleanings()}
	r := after.Run
	in.Diary, in.Readings = r.Diary()
	if !r.OnClusterScreen() { // too costly after every tick
		in.Copies = r.Copies()
	}
}

func (stageScreen) jumps() bool { return true }

func (stageScreen) runsOn() bool { return false }

func (stageScreen) facts(s *Session, w *world.World, sel *view.Selection, out *Selected) bool {
	switch sel.Kind {
	case view.SelectBroker:
		s.describer().brokerFacts(w, sel, out)
	case view.SelectMessage:
		s.describer().messageFacts(w, sel, out)
	case view.SelectClient:
		s.describer().clientFacts(w, sel, out)
	case view.SelectLink:
		s.describer().linkFacts(w, sel, out)
	case view.SelectBatch:
		s.batchFacts(sel, out)
	default:
		l := replica(w, sel)
		if l == nil {
			return false
		}
		if sel.Kind == view.SelectSegment {
			s.describer().segmentFacts(l, sel, out)
		} else {
			s.describer().recordFacts(l, sel, out)
		}
	}
	return true
}

// tables are folded: the picture says the same.
func (stageScreen) tables(s *Session, w *world.World) []Table {
	return replicasScreen{}.tables(s, w)
}

// lanes: nothing lasts but the log itself, which is the picture.
func (stageScreen) lanes(*Session, *player.Run) []view.TrackLane { return nil }
