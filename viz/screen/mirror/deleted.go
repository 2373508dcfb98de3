package mirror

import (
	"cmp"
	"fmt"

	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// deletedFrom lists the lost records that a machine's log once had, and that no site has now.
func (s *scene) deletedFrom(l *sitelogs.Lane) (list []world.DamagedRecord) {
	if s.In.Machine == nil || l.Follows || l.Source != nil || !s.In.Cue.Parts.Shows(partLosses) {
		return nil
	}
	for _, lost := range logrow.Lost(s.In, s.Topic, s.Part) {
		for _, r := range lost.Records {
			if r.Offset >= 0 && lost.Origin == l.Site && !s.isOnDisk(&lost, r.Offset) {
				list = append(list, r)
			}
		}
	}
	return list
}

// listsReplaced reports whether a scene's log has lost records that it can no longer show in their
// places, and a row for them. Before the layout is made, it reports whether it needs that row.
func (s *scene) listsReplaced(l *sitelogs.Lane) bool {
	mayList := !s.IsLive() && s.Scale() == 1 && !l.Follows
	hasRow := mayList && (s.room == nil || !s.room.deletedRow(l).Empty())
	return hasRow && s.hasReplacedLoss(l)
}

func (s *scene) hasReplacedLoss(l *sitelogs.Lane) bool {
	gone, offsets := s.goneFrom(l)
	return gone != nil && hasReplaced(l, offsets.From)
}

// widthBesideOutcome is what a site's outcome leaves free for that list, or 0 if it is too little.
func (p *planner) widthBesideOutcome(site int) float32 {
	const least = 220
	seat, width := &p.seats[site], p.body.W-2*sitePadding
	outcome := p.in.OutcomeRoom(width, seat.owners...).X
	free := (width - outcome) / 2
	if p.gable > 0 || outcome == 0 || free < least || len(seat.logs) > 1 {
		return 0
	}
	return free
}

// deletedRow is the place of that list. It is empty on a stage that is too low.
func (y *layout) deletedRow(l *sitelogs.Lane) draw.Box {
	if width := y.seats[l.Site].besideOutcome; width > 0 {
		row, _ := y.outcomeBox(l.Site).CutLeft(width, 0)
		return row
	}
	return y.clearOfClients(y.logRow(l, rowDeleted))
}

func (s *scene) drawReplaced(k ui.Kit, l *sitelogs.Lane) {
	if s.listsReplaced(l) {
		gone, _ := s.goneFrom(l)
		row := s.room.deletedRow(l)
		s.drawDeleted(k, gone, row.Pad(0, (row.H-textLeast-1)/2))
	}
}

// labelOf tells a record from the others: by its key if that is a number, or else by its value.
func labelOf(r world.DamagedRecord) string {
	if subject.IsName(r.Key) {
		return cmp.Or(r.Value, r.Key)
	}
	return cmp.Or(r.Key, r.Value)
}

// drawDeleted counts records at the start of a line under a log, since other records have taken
// their offsets. It strikes out as many of the latest as fit, and returns the rest of the line.
func (s *scene) drawDeleted(k ui.Kit, records []world.DamagedRecord, line draw.Box) draw.Box {
	const padding, overhang, forOtherMarks = 6, 2, 60
	if len(records) == 0 || line.H < textLeast {
		return line
	}
	words := k.T.Words(theme.Body).Bold().In(k.T.Gone.Edge)
	text := s.In.Say("sites.deleted-list", "n", len(records))
	var width float32
	for _, r := range records {
		width = max(width, words.Width(labelOf(r))+2*padding)
	}
	room := line.W - words.Width(text+" …") - forOtherMarks
	if most := max(int(room/(width+partsApart)), 0); most < len(records) {
		records, text = records[len(records)-most:], text+" …"
	}
	title, line := line.CutLeft(words.Width(text)+1, partsApart)
	logview.Note(k, "deleted", title, func() { logview.Whole(k, title, words, text) })
	for _, r := range records {
		var place draw.Box
		place, line = line.CutLeft(width, partsApart)
		cell := logview.Cell{ID: fmt.Sprint("deleted ", r.Epoch, r.Offset), Marks: logview.Lost,
			Key: r.Key, Say: fmt.Sprintf("%s %s (%s)", r.Key, r.Value, s.In.Say("cell.lost"))}
		cell.Relabel(labelOf(r))
		cell.Draw(s.Kit, place.Pad(0, -overhang))
	}
	return line
}
