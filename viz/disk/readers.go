package disk

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a consumer's card, in points.
const (
	cardLeast, cardMost     = 50, 84 // its height
	cardName                = 96
	cardCell, cellNarrowest = 92, 72
	cardGap                 = 14
	heldLeast               = 5 // the cells that all cards together have on any stage
	// logLeast is the height that the cards leave to the log.
	logLeast = 84
)

// readers are the latest read of each consumer of the partition, up to a step.
func (s *scene) readers(step int) (list []*view.Reading) {
	for i := range s.in.Readings {
		r := &s.in.Readings[i]
		if r.Topic != s.topic || r.Part != s.part || r.Step > step {
			continue
		}
		known := slices.IndexFunc(list, func(o *view.Reading) bool { return o.Client == r.Client })
		if known >= 0 {
			list[known] = r
		} else {
			list = append(list, r)
		}
	}
	return list
}

// reading reports whether a read plays now.
func (s *scene) reading(r *view.Reading) bool { return r.Step == s.in.Step.N && s.t < 1 }

// cardHolders are the consumers that have a card in a row of some width, at the next stop. One that
// has read only records without keys has nothing to show.
func (s *scene) cardHolders(width float32) []*view.Reading {
	list := slices.DeleteFunc(s.readers(max(s.in.Cue.To, s.in.Step.N)), func(r *view.Reading) bool {
		return !s.followsClient(s.in.AtStop().After.Name(r.Client)) ||
			!r.Keyed() && (r.Records > 0 || s.tiered())
	})
	most := max(int(width/(cardName+2*cardCell)), 2)
	if width < 2*(cardName+cellNarrowest)+cardGap && s.subject.All {
		most = 1
	}
	return list[max(len(list)-most, 0):]
}

// hasCard reports whether a consumer is drawn as a card.
func (s *scene) hasCard(id api.NodeID) bool {
	return !s.cardRow.Empty() && slices.ContainsFunc(s.cardHolders(s.cardRow.W),
		func(r *view.Reading) bool { return r.Client == id })
}

// reserveCards takes the room for the consumers' cards from the bottom of a box.
func (s *scene) reserveCards(b draw.Box) draw.Box {
	if !s.draws("table") || len(s.cardHolders(b.W)) == 0 {
		return b
	}
	left := s.leaveToLog("table", logLeast)
	s.in.Need(b.H, left+cardLeast+30)
	if b.H < left+cardLeast {
		return b
	}
	height := min(b.H*0.3, cardMost)
	if s.cardOwns = s.hasOwner(b, left); s.cardOwns {
		height = nodeview.OwnerLow
	}
	if s.subject.All {
		height = min(height, b.H-s.needed())
	}
	s.cardRow, b = b.CutBottom(max(height, cardLeast), 6)
	return b
}

// hasOwner reports whether the only card is the owner's, and a box has room for the outcome in it.
func (s *scene) hasOwner(b draw.Box, logHeight float32) bool {
	holders := s.cardHolders(b.W)
	if len(holders) != 1 || s.in.AtStop().After.Name(holders[0].Client) != s.in.Cue.Owner {
		return false
	}
	s.in.Need(b.H, logHeight+nodeview.OwnerLow+30)
	return b.H >= logHeight+nodeview.OwnerLow || s.in.Bare
}

// drawOwner draws the card that holds the outcome, once its consumer has read anything.
func (s *scene) drawOwner(owner api.NodeID) {
	const cells = 2
	box, _ := s.cardRow.CutRight(min(s.cardRow.W, 2*nodeview.OwnerWidth), 0)
	s.in.Room.Outcome = box
	for _, r := range s.readers(s.in.Step.N) {
		if r.Client == owner {
			room := s.card(r, cardCell, cells).DrawOwner(s.Kit, box, s.in.Outcome.Text != "")
			s.in.DrawOutcome(s.Kit, room, s.in.Cue.Owner)
		}
	}
}

// heldBy returns the subject's records in a consumer's table, once it has read up to an offset. If
// there are more than some number, those that the stop names or that are deleted come first, and
// the others are counted.
func (s *scene) heldBy(r *view.Reading, upTo int64, most int) (rows []view.Record, omitted int) {
	rows = slices.DeleteFunc(r.Table(upTo), func(row view.Record) bool { return !s.follows(&row) })
	if len(rows) <= most {
		return rows, 0
	}
	rank := func(row view.Record) int {
		switch {
		case s.stressed(&row):
			return 0
		case row.Kind == view.KindTombstone || s.in.Diary.Missed(&row, s.in.Step.N):
			return 1
		}
		return 2
	}
	slices.SortStableFunc(rows, func(a, b view.Record) int { return rank(a) - rank(b) })
	return rows[:most], len(rows) - most
}

// drawCards draws the consumers at the right of the reserved row, after the log
// from which their records come.
func (s *scene) drawCards() {
	row := s.cardRow
	holders := s.cardHolders(row.W)
	if row.Empty() || len(holders) == 0 {
		return
	}
	if s.cardOwns {
		s.drawOwner(holders[0].Client)
		return
	}
	fixed := float32(len(holders))*(cardName+cardGap+8) - cardGap
	most := int((row.W - fixed) / cellNarrowest)
	if !s.subject.All {
		most = max(most, heldLeast)
	}
	most = max(most/len(holders), 1)
	var cells []float32
	var allCells float32
	for _, r := range holders {
		rows, _ := s.heldBy(r, r.To, most)
		cells = append(cells, float32(len(rows)))
		allCells += cells[len(cells)-1]
	}
	cell := min((row.W-fixed)/max(allCells, 1), cardCell)
	_, row = row.CutLeft(row.W-fixed-cell*allCells, 0)
	readers := s.readers(s.in.Step.N)
	for i, holder := range holders {
		var box draw.Box
		box, row = row.CutLeft(cardName+8+cell*cells[i], cardGap)
		for _, r := range readers {
			if r.Client == holder.Client {
				s.card(r, cell, max(int(cells[i]), 1)).Draw(s.Kit, box)
			}
		}
	}
}

// card is a consumer with the subject's records, in at most some cells of a width.
func (s *scene) card(r *view.Reading, cell float32, most int) nodeview.Consumer {
	const margin = 6
	name, status := s.in.After.Name(r.Client), s.in.Say("disk.consumer")
	if c := cluster.Consumer(s.in.After, r.Client); c != nil && c.Group == "" && !s.reading(r) {
		status = s.in.Say("disk.records", "n", r.Records)
	}
	card := nodeview.Consumer{NameWidth: cardName - margin - 2, Margin: margin, CellMost: cell,
		Reduced: s.in.Reduced}
	card.Title = nodeview.Text{Forms: []string{name}, Words: s.T.Words(s.px).Bold(),
		Shape: nodeview.Client}
	card.Status = nodeview.Text{Forms: []string{status}, Words: s.T.Words(theme.Body).In(s.T.Mute)}
	card.Target = nodeview.Target{Object: name, Say: s.in.Say("clients.consumer", "name", name),
		Selected: s.in.Select.Kind == view.SelectClient && s.in.Select.Node == r.Client}
	earlier, _ := s.heldBy(r, r.From, most)
	rows, omitted := s.heldBy(r, r.To, most)
	for i := range rows {
		held := nodeview.Held{Cell: s.heldCell(&rows[i], cell), From: s.spots[rows[i].Offset],
			Progress: s.wayToCard(r, rows[i].Offset)}
		if i < len(earlier) {
			replaced := s.heldCell(&earlier[i], cell)
			held.Replaces = &replaced
		}
		card.Held = append(card.Held, held)
	}
	if omitted > 0 {
		card.Status.Forms = []string{s.in.Say("replicas.more", "n", omitted),
			fmt.Sprint("+", omitted)}
	}
	return card
}

// wayToCard is how far a record has come from the log to a consumer. They leave in order.
func (s *scene) wayToCard(r *view.Reading, offset int64) float32 {
	const flight = 0.45 // of the read's time
	if !s.reading(r) || offset < r.From {
		return 1
	}
	leaves := (1 - flight) * float32(offset-r.From) / float32(max(r.To-r.From, 1))
	return theme.Clamp((s.t - leaves) / flight)
}

// heldCell is a record in a consumer. It has a red ring once its deletion can no longer be read.
func (s *scene) heldCell(r *view.Record, width float32) logview.Cell {
	c := s.cellOf(r, width-4)
	c.Marks = 0
	if s.in.Diary.Missed(r, s.in.Told()) {
		c.Marks = logview.Wrong
	}
	return c
}
