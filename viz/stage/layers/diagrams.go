package layers

import (
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/screen/ages"
	"highwater/viz/screen/checklist"
	"highwater/viz/screen/codecs"
	"highwater/viz/screen/indexes"
	"highwater/viz/screen/loupe"
	"highwater/viz/screen/recovery"
	"highwater/viz/screen/refusal"
	"highwater/viz/screen/sources"
	"highwater/viz/stage"
	"highwater/viz/ui"
)

// diagrams are those of other things than a cluster, which stand in a broker with its files.
var diagrams = []inset.Diagram{refusal.Diagram, ages.Diagram, codecs.Diagram, loupe.Diagram,
	checklist.Diagram, indexes.Diagram, sources.Diagram, recovery.Diagram}

// replacing returns the first diagram that takes the place of a log.
func replacing(files *logfiles.Log) (*inset.Diagram, bool) {
	for i := range diagrams {
		if d := &diagrams[i]; d.Replaces != nil && d.Replaces(files) {
			return d, true
		}
	}
	return nil, false
}

// addDiagrams keeps their room. Of several replicas, only the first has those beside its log.
func (b *draft) addDiagrams() {
	files := b.lane.files
	if b.log.Body == stage.Replaced {
		d, _ := replacing(files)
		b.log.Room = d.Room(inset.Unpainted(files, b.width))
	}
	for i, d := range diagrams {
		if d.Replaces != nil || d.Room == nil || b.seat != &b.seats[0] {
			continue
		}
		if room := d.Room(inset.Unpainted(files, b.width)); room.Height > 0 {
			b.add(stage.Row{Name: d.Name, Shape: stage.Inset, Rank: d.Rank + i, Room: room,
				Keep: stage.KeepDetail, Named: d.IsNamed(files)})
		}
	}
}

// drawDiagrams draws them where the stage has put a log.
func (s *partition) drawDiagrams(k ui.Kit, at stage.Places) {
	for i := range s.seats {
		l := s.laneIn(&s.seats[i])
		if l == nil || s.hostOf(l.Node) != at.Host {
			continue
		}
		canvas := &inset.Canvas{Kit: k, Log: l.files, Places: at}
		if own, isReplaced := replacing(l.files); isReplaced && s.hasBodies {
			own.Draw(canvas, at.Body)
		}
		for _, d := range diagrams {
			if d.Replaces == nil {
				d.Draw(canvas, at.Insets[d.Name])
			}
		}
	}
}
