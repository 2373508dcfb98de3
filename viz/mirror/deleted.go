package mirror

import (
	"cmp"
	"fmt"

	"highwater/core/world"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// deletedFrom lists the lost records that a machine's log once had, and that no site has now.
func (s *scene) deletedFrom(l *lane) (list []world.DamagedRecord) {
	if s.in.Machine == nil || l.follows || l.source != nil || !s.in.Cue.Parts.Shows(partLosses) {
		return nil
	}
	for _, lost := range logrow.Lost(s.in, s.topic, s.part) {
		for _, r := range lost.Records {
			if r.Offset >= 0 && lost.Origin == l.at && s.siteOfLoss(&lost, r.Offset) >= 0 {
				list = append(list, r)
			}
		}
	}
	return list
}

// drawDeleted counts those at the start of the line under a log, since other records have taken
// their offsets. It strikes out as many of the latest as fit, and returns the rest of the line.
func (s *scene) drawDeleted(k ui.Kit, l *lane, line draw.Box) draw.Box {
	const padding, overhang, forOtherMarks = 6, 2, 60
	records := s.deletedFrom(l)
	if len(records) == 0 || line.H < textLeast {
		return line
	}
	words := k.T.Words(theme.Body).Bold().In(k.T.Gone.Edge)
	text := s.in.Say("sites.deleted-list", "n", len(records))
	var width float32
	for _, r := range records {
		width = max(width, words.Width(cmp.Or(r.Value, r.Key))+2*padding)
	}
	room := line.W - words.Width(text+" …") - forOtherMarks
	if most := max(int(room/(width+partsApart)), 0); most < len(records) {
		records, text = records[len(records)-most:], text+" …"
	}
	title, line := line.CutLeft(words.Width(text)+1, partsApart)
	logview.Note(k, "deleted", title, func() { view.Whole(k, title, words, text) })
	for _, r := range records {
		var place draw.Box
		place, line = line.CutLeft(width, partsApart)
		cell := logview.Cell{ID: fmt.Sprint("deleted ", r.Epoch, r.Offset), Marks: logview.Lost,
			Key: r.Key, Say: fmt.Sprintf("%s %s (%s)", r.Key, r.Value, s.in.Say("cell.lost"))}
		cell.Relabel(cmp.Or(r.Value, r.Key))
		cell.Draw(s.Kit, place.Pad(0, -overhang))
	}
	return line
}
