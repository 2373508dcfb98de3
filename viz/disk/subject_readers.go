package disk

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a consumer's card in a picture with a subject, in points.
const (
	cardLeast, cardMost = 50, 84 // its height
	cardName            = 96
	cardCell            = 92
	cardGap             = 14
	heldMost            = 5 // cells, in all cards together
	// logLeast is the height that the cards leave to the log.
	logLeast = 84
)

// reserveCards takes the room for the consumers' cards from the bottom of a box.
func (s *scene) reserveCards(b draw.Box) draw.Box {
	if !s.draws("table") || len(s.cardHolders()) == 0 {
		return b
	}
	s.in.Need(b.H, logLeast+cardLeast+30)
	if b.H < logLeast+cardLeast {
		return b
	}
	s.cardRow, b = b.CutBottom(min(max(b.H*0.3, cardLeast), cardMost), 6)
	s.cards = true
	return b
}

// cardHolders are the latest reads, at the next stop, of the consumers that have a card.
func (s *scene) cardHolders() (list []*view.Reading) {
	for i := range s.in.Readings {
		r := &s.in.Readings[i]
		if r.Topic != s.topic || r.Part != s.part || r.Step > max(s.in.Cue.To, s.in.Step.N) ||
			!s.followsClient(s.in.AtStop().After.Name(r.Client)) {
			continue
		}
		known := slices.IndexFunc(list, func(o *view.Reading) bool { return o.Client == r.Client })
		if known >= 0 {
			list[known] = r
		} else {
			list = append(list, r)
		}
	}
	return list[max(len(list)-2, 0):]
}

// heldBy returns the subject's records in a consumer's table, once it has read up to an offset.
func (s *scene) heldBy(r *view.Reading, upTo int64) []view.Record {
	rows := slices.DeleteFunc(r.Table(upTo), func(row view.Record) bool { return !s.follows(&row) })
	return rows[:min(len(rows), heldMost/max(len(s.cardHolders()), 1))]
}

// drawCards draws the consumers in the reserved row, after the log from which their records come.
func (s *scene) drawCards() {
	if s.cardRow.Empty() {
		return
	}
	holders, row := s.cardHolders(), s.cardRow
	var cells []float32
	var allCells float32
	for _, r := range holders {
		cells = append(cells, float32(len(s.heldBy(r, r.To))))
		allCells += cells[len(cells)-1]
	}
	fixed := float32(len(holders))*(cardName+cardGap+8) - cardGap
	cell := min((row.W-fixed)/max(allCells, 1), cardCell)
	x := row.X + (row.W-fixed-cell*allCells)/2
	readers := s.readers()
	for i, holder := range holders {
		card := draw.B(x, row.Y, cardName+8+cell*cells[i], row.H)
		x = card.Right() + cardGap
		for j := range readers {
			if readers[j].Client == holder.Client {
				s.card(&readers[j], card, cell)
			}
		}
	}
}

// card draws a consumer with the subject's records in it.
func (s *scene) card(r *reader, b draw.Box, cell float32) {
	name := s.in.After.Name(r.Client)
	status := s.in.Say("disk.consumer")
	if c := cluster.Consumer(s.in.After, r.Client); c != nil && c.Group == "" && !r.live {
		status = s.in.Say("disk.records", "n", r.Records)
	}
	card := nodeview.Card{
		Title:  nodeview.Text{Forms: []string{name}, Words: s.T.Words(s.px).Bold()},
		Status: nodeview.Text{Forms: []string{status}, Words: s.T.Words(theme.Body).In(s.T.Mute)},
		Target: nodeview.Target{Object: name, Say: s.in.Say("clients.consumer", "name", name),
			Selected: s.in.Select.Kind == view.SelectClient && s.in.Select.Node == r.Client}}
	title := draw.B(b.X+10, b.Mid().Y-20, cardName-10, 20)
	s.At(draw.Boxes, func() { card.Draw(s.Kit, b, title, title.Shift(0, 20)) })
	earlier := s.heldBy(r.Reading, r.From)
	for i, held := range s.heldBy(r.Reading, r.To) {
		place := draw.B(b.X+cardName+float32(i)*cell, b.Y, cell, b.H).Pad(2, 6)
		if place.Right() > b.Right() {
			break
		}
		way := s.wayToCard(r, held.Offset)
		if way >= 1 {
			s.heldCell(&held, place)
			continue
		}
		if i < len(earlier) {
			s.heldCell(&earlier[i], place)
		}
		if from, drawn := s.spots[held.Offset]; drawn && way > 0 {
			view.InFlight(s.Kit, func() { s.heldCell(&held, from.Lerp(place, theme.InOut(way))) })
		}
	}
}

// wayToCard is how far a record has come from the log to a consumer. They leave in order.
func (s *scene) wayToCard(r *reader, offset int64) float32 {
	const flight = 0.45 // of the read's time
	if !r.live || offset < r.From {
		return 1
	}
	leaves := (1 - flight) * float32(offset-r.From) / float32(max(r.To-r.From, 1))
	return theme.Clamp((s.t - leaves) / flight)
}

// heldCell is a record in a consumer. It has a red ring once its deletion can no longer be read.
func (s *scene) heldCell(r *view.Record, b draw.Box) {
	c := s.cellOf(r, b.W)
	c.Marks = 0
	if s.in.Diary.Missed(r, s.in.Step.N) {
		c.Marks = logview.Wrong
	}
	c.Draw(s.Kit, b)
}
